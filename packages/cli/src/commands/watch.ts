/** `attestry watch`: notarizes new files in a folder. */

import { statSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { checkClock, checkServerVersion } from "@attestry/core/client";
import { formatDuration } from "@attestry/core/internal/units";
import type { Command } from "commander";
import { type CommandContext, createInterruptSignal, type ExitCode, setAction } from "../command.ts";
import { withFileErrors } from "../file-errors.ts";
import { excludeFlag } from "../files/exclude.ts";
import { reportUnmatchedExcludes } from "../files/unmatched-excludes.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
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
  "--replace-changed": "let a changed file replace its earlier version; the record number is kept",
  "--once": "stop when every present file has its result",
  "--json": "print one JSON object per file, each on its own line",
};

type Options = OptionsOf<typeof flags> & IdentityOptions;

export function configure(command: Command): void {
  command
    .description(
      "Notarizes each new file in a folder once, also across restarts. A file is notarized when nothing has written to it " +
        "for a few seconds. If the server cannot be reached, the command keeps trying. Ctrl-C stops after the current batch.\n\n" +
        "A file that no longer matches its proof is reported and is not notarized, and the exit code is then 1. " +
        "Empty files, unfinished downloads and copies, and names that begin with a dot are skipped.",
    )
    .argument("<folder>", "the folder, including its subfolders");
  addOptions(command, flags);
  addIdentityOptions(command);
  addExamplesHelp(command, {
    "attestry watch /srv/scans": "every new scan gets its proof within seconds",
    "attestry watch footage --out proofs --once": "for scheduled runs: the files that are new since the last one",
  });
  addNotesHelp(command, [
    "Each start reads every file, to compare it with its proof.",
    "If a scanner pauses between sheets, set --settle to more than its longest pause.",
  ]);
  setAction(command, watch);
}

async function watch(context: CommandContext, options: Options, folder: string): Promise<ExitCode> {
  const { output } = context;
  checkFolder(folder);
  if (options.replaceChanged && options.out !== undefined) {
    const message =
      "--replace-changed excludes --out, because a proof there may belong to another folder's file of the same name. " +
      "Keep the proofs beside the files, or replace each reported file with attestry notarize --supersedes.";
    throw new AttestryError("USAGE", message);
  }
  await reportUnmatchedExcludes([folder], options.exclude, output);
  const quietMs = parseWholeNumber(options.settle, "--settle", 1, 3600) * 1000;
  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  const signal = createInterruptSignal(context);
  let target = { server, origin: "the server" };
  const connect = async (): Promise<IssuerConnection> => {
    const { notary, status } = await contactNotary(server, dataDir);
    checkServerVersion(status, server, "signing");
    await checkClock({ url: server });
    const identity = await loadIdentity(options, { dataDir, server, notary }, output);
    target = { server, origin: status.origin };
    return { notary, identity, logOrigins: listLogOrigins(status) };
  };
  const summary = createRunSummary(output, createProgress("", false), () => target, {
    isLive: true,
  });
  output.note(`Watching ${sanitize(folder)}. ${options.once ? "" : "Ctrl-C stops."}`);
  const { out, exclude } = options;
  await watchAndNotarize(
    {
      folder,
      quietMs,
      exclude,
      replacesChanged: options.replaceChanged === true,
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
