/** `attestry mirror`: copies a log into static files that answer without the notary. */
import { fileURLToPath } from "node:url";
import { AttestryError } from "@attestry/core";
import { repeatUntilDone } from "@attestry/core/internal/every";
import { formatIsoTime } from "@attestry/core/internal/report";
import { type MirrorOptions, mirrorLog } from "@attestry/core/mirror";
import type { Command } from "commander";
import { type CommandContext, createInterruptSignal, type ExitCode, setAction } from "../command.ts";
import { asAttestryError } from "../file-errors.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { copyPage } from "../mirror/mirror-page.ts";
import { openMirrorStore } from "../mirror/mirror-store.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { formatUtcTime } from "../terminal/format-time.ts";
import { type Output, printError, sanitize } from "../terminal/output.ts";
import { createProgressLogger, formatNumber } from "../terminal/progress.ts";
import { readTrust } from "../trust/read-trust.ts";

const flags = {
  "--server <url>": "the same as <url> (default: $ATTESTRY_SERVER)",
  "--data <dir>": "the data folder whose server is the default for --server",
  "--to <location>": "a folder, s3://BUCKET/FOLDER, or the URL of a container in Blob Storage",
  "--every <seconds>": "run as a service, with this pause between passes",
  "--keep <seconds>": { help: "how long replaced files stay, for readers and caches", defaultValue: "3600" },
  "--trust <file>": "trust file with the log's keys (default: follow those of the first pass)",
  "--json": "print each pass as one JSON object on its own line",
};

type Options = OptionsOf<typeof flags>;

const portalFolder = fileURLToPath(new URL("../../../portal/dist/", import.meta.url));

const notes: readonly string[] = [
  "Each pass adds one entry to the server's log. At the default rate limit, the first pass takes three hours for a " +
    "million entries that were registered one by one. We calculate that ten million entries write 17 GB of index, of " +
    "which 450 MB remain.",
  "If the log's keys were stolen and replaced, give a trust file with the new keys. A successor log needs a new --to.",
  "If you upload the folder yourself, keep the order in docs/format/mirror.md, and delete old files last. No cache " +
    "may keep v1/status longer than --keep.",
  "A mirror cannot ask a register's ledger for changes that the server has lost. If the log's root does not name " +
    "the revoked signers, a mirror can hide that a signer was revoked.",
];

export function configure(command: Command): void {
  command
    .description(
      "Copies a server's log as static files, and checks what it copies. On any web server, these files serve attestry verify, " +
        "proof refresh and monitor, and include a page for verifying files. Run it again to copy what is new. Anyone can run it: it needs no account.",
    )
    .usage("<url> --to <location> [options]")
    .argument("[url]", "the URL of the server, or of another mirror");
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry mirror https://notary.example.gov --to /var/www/mirror": "one pass",
    "attestry mirror https://notary.example.gov --to s3://county-mirror --every 60": "as a service",
    "attestry verify deed.pdf --server https://mirror.example.org": "asks the mirror, and says how old it is",
  });
  addExitCodesHelp(command, "0 copied · 1 the log failed a check · 2 wrong usage · 3 try again later");
  addNotesHelp(command, notes);
  setAction<Options>(command, (context, options, url) =>
    runMirror(context, options, (url as string | undefined) ?? options.server ?? process.env["ATTESTRY_SERVER"]),
  );
}

async function runMirror(context: CommandContext, options: Options, address?: string): Promise<ExitCode> {
  const { to } = options;
  const { output } = context;
  if (!address || !to)
    throw new AttestryError("USAGE", "Name the server, and where the copy goes: attestry mirror URL --to FOLDER");
  const url = serverUrl(address);
  const intervalSeconds =
    options.every === undefined ? undefined : parseWholeNumber(options.every, "--every", 1, 604_800);
  const keepSeconds = parseWholeNumber(options.keep, "--keep", 0, 31_536_000);
  const trust = options.trust === undefined ? undefined : readTrust(options.trust);
  const store = await openMirrorStore(to);
  const signal = createInterruptSignal(context);
  const copyOnce = (): Promise<void> => mirrorOnce({ url, store, keep: keepSeconds, trust, signal }, to, output);
  if (intervalSeconds === undefined) return copyOnce().then(() => 0);
  await repeatUntilDone(async () => {
    await copyOnce().catch((thrown: unknown) => {
      // As a service the mirror keeps running if the notary is down or the disk fails, but stops if the log fails a
      // check.
      const error = asAttestryError(thrown);
      if (error.code.startsWith("VERIFY_") || error.code.startsWith("USAGE")) throw error;
      if (!signal.aborted) printError(error, output);
    });
    return intervalSeconds * 1000;
  }, signal);
  return 0;
}

async function mirrorOnce(options: MirrorOptions, location: string, output: Output): Promise<void> {
  let hasPage = false;
  const { origin, size, asOf, entries, files } = await mirrorLog({
    ...options,
    async beforePublishing(isFullCopy) {
      hasPage = await copyPage(portalFolder, options.store, isFullCopy);
    },
    onProgress: createProgressLogger(output, (done, total) => `At entry ${done} of ${total}.`),
  });
  output.printJson({ origin, location, size, asOf: formatIsoTime(asOf), entries, files, page: hasPage });
  const summary = `${formatNumber(size)} entries (${formatNumber(entries)} new), as of ${formatUtcTime(asOf)}`;
  output.line(sanitize(`✓ ${location} mirrors ${origin}: ${summary}`));
  if (!hasPage) output.note("It has no page, since the portal is not built. Run: npm run portal");
}
