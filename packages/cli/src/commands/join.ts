/** `attestry join`: copies the keys and settings of a notary on a shared database to an additional notary. */
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { privateUmask, readFolderPassphrase, withPassphrase } from "../serve/serving-options.ts";
import { dataFolder } from "../settings/cli-settings.ts";
import { quotePath, sanitize } from "../terminal/output.ts";

const flags = {
  "--export": "write the file, from the folder of a server that has started at least once",
  "--data <dir>": "the server's data folder (default: $ATTESTRY_DATA or ~/.attestry)",
  "--passphrase-file <file>": "file with the passphrase of the keys (or set ATTESTRY_PASSPHRASE)",
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags>;

export function configure(command: Command): void {
  command
    .description(
      "Gives a new server the keys and settings of one that uses a shared database. They travel in a join file, " +
        "which is encrypted with the passphrase of the keys. One file serves any number of servers (docs/set-up/several-notaries.md#add-a-server).",
    )
    .argument("<file>", "the join file");
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry join --export notary.join --data /var/lib/attestry": "on a running server",
    "attestry join notary.join --data /var/lib/attestry": "on the new machine; then attestry up",
    "attestry up --join notary.join --data /var/lib/attestry": "joins and starts, in one command",
  });
  setAction<Options>(command, (context, options, file) => joinNotary(context, options, String(file)));
}

async function joinNotary({ output }: CommandContext, options: Options, file: string): Promise<ExitCode> {
  process.umask(privateUmask);
  const data = dataFolder(options.data);
  const passphrase = await readFolderPassphrase(options);
  const settings = { data, file, ...(passphrase !== undefined && { passphrase }) };
  const { applyJoinFile, writeJoinFile } = await import("@attestry/server/join");
  if (options.export === true) {
    const files = await withPassphrase(settings, writeJoinFile);
    output.printJson({ file, files });
    output.line(
      sanitize(`Wrote ${file}. Anyone with this file and the passphrase has all keys, so keep the two apart.`),
    );
    output.line(
      sanitize(`On each new server: attestry up --join ${quotePath(file)}, with this server's other options.`),
    );
    return 0;
  }
  if (!(await withPassphrase(settings, applyJoinFile)))
    throw new AttestryError("CONFLICT_EXISTS", `${data} already has server keys. Name a new folder: --data DIR.`);
  output.printJson({ data });
  output.line(sanitize(`${data} has the server's keys and settings.`));
  output.line("Start it with attestry up, with the same --database and other options as the first server.");
  return 0;
}
