/** `attestry watch`: notarizes new files in a folder. */

import { statSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { checkClock } from "@attestry/core/client";
import { formatDuration } from "@attestry/core/internal/units";
import type { Command } from "commander";
import { type CommandContext, createInterruptSignal, type ExitCode, setAction } from "../command.ts";
import { withFileErrors } from "../file-errors.ts";
import { excludeFlag } from "../files/exclude.ts";
import { reportUnmatchedExcludes } from "../files/unmatched-excludes.ts";
import { addExamplesHelp } from "../help.ts";
import { askLogOriginsOnce } from "../notarize/ask-log-origins.ts";
import type { IssuerConnection } from "../notarize/issuer-connection.ts";
import { listLogOrigins } from "../notarize/proof-status.ts";
import { createRunSummary } from "../notarize/run-summary.ts";
import { watchAndNotarize } from "../notarize/watch-and-notarize.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { dataFolder, parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { addIdentityOptions, type IdentityOptions, isIdentityNamed, loadIdentity } from "../settings/identity.ts";
import { sanitize } from "../terminal/output.ts";
import { createProgress } from "../terminal/progress.ts";

const flags = {
  ...serverFlag,
  "--data <dir>": "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)",
  "--out <dir>": "write the proofs into this folder instead, laid out like the files",
  ...excludeFlag,
  "--settle <seconds>": { help: "how long a file must be unchanged before it is notarized", defaultValue: "2" },
  "--once": "stop when every present file has its proof",
  "--json": "print one JSON object per file, each on its own line",
};

type Options = OptionsOf<typeof flags> & IdentityOptions;

export function configure(command: Command): void {
  command
    .description(
      "Notarizes each new file in a folder once, also across restarts. A file is notarized when nothing has written to it " +
        "for a few seconds. If the server cannot be reached, the command keeps trying. Ctrl-C stops after the current batch.\n\n" +
        "A changed file is notarized again, with a warning: its earlier version stays in force until you replace or revoke " +
        "it, and that version's proof is kept as FILE.proof.1. Content that you have revoked or replaced is skipped, " +
        "as are unfinished downloads (.crdownload) and names that begin with a dot.",
    )
    .argument("<folder>", "the folder, including its subfolders");
  addOptions(command, flags);
  addIdentityOptions(command);
  addExamplesHelp(command, {
    "attestry watch /srv/scans": "every new scan gets its proof within seconds",
    "attestry watch footage --out proofs --once": "for scheduled runs: the files that are new since the last one",
  });
  setAction(command, watch);
}

async function watch(context: CommandContext, options: Options, folder: string): Promise<ExitCode> {
  const { output } = context;
  checkFolder(folder);
  await reportUnmatchedExcludes([folder], options.exclude, output);
  const quietMs = parseWholeNumber(options.settle, "--settle", 1, 3600) * 1000;
  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  const signal = createInterruptSignal(context);
  let target = { server, origin: "the server" };
  const connect = async (): Promise<IssuerConnection> => {
    const { notary, status } = await contactNotary(server, dataDir);
    await checkClock({ url: server });
    const identity = await loadIdentity(options, { dataDir, server, notary }, output);
    target = { server, origin: status.origin };
    return { notary, identity, logOrigins: listLogOrigins(status) };
  };
  const summary = createRunSummary(output, createProgress("", false), () => target, {
    maxLines: Number.POSITIVE_INFINITY,
  });
  output.note(`Watching ${sanitize(folder)}. ${options.once ? "" : "Ctrl-C stops."}`);
  const { out, exclude } = options;
  await watchAndNotarize(
    {
      folder,
      quietMs,
      exclude,
      stopWhenDone: options.once === true,
      refusesOtherNotaries: isIdentityNamed(options),
      connect,
      fetchLogOrigins: askLogOriginsOnce(server, output),
      signal,
      ...(out === undefined ? {} : { out }),
    },
    {
      walkEvents: summary.walkEvents,
      fileEvents: summary.fileEvents,
      onOutage: (error, delayMs) =>
        output.note(`${sanitize(error.message)} Trying again in ${formatDuration(delayMs / 1000)}.`),
    },
  );
  return summary.finish(undefined);
}

function checkFolder(folder: string): void {
  if (withFileErrors(folder, "watched", () => statSync(folder)).isDirectory()) return;
  throw new AttestryError("USAGE_FILE", `${folder} is not a folder.`, { data: { path: folder } });
}
