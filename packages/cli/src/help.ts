/** The help of `attestry` and `attestry --help`: first steps, then every command. */
import type { Command } from "commander";

/** The commands by task. One that is not named here is listed under the last. */
const commandsByTask: Readonly<Record<string, string>> = {
  "Set up": "demo init up service install completion grant",
  "Notarize and check files": "notarize seal container watch verify inspect find revoke proof renew",
  "Keep records": "register vault custody feed guard",
  "Sign recordings": "record devices clip",
  "Give access": "staff token issuer key",
  "Let others vouch for the log": "trust witness monitor mirror anchors ledger network",
  "Look after a notary": "",
};

export function formatMainHelp(commands: readonly { name: string; summary: string }[]): string {
  const titles = Object.keys(commandsByTask);
  const commandsByTitle = Map.groupBy(
    commands,
    ({ name }) => titles.find((title) => commandsByTask[title]?.split(" ").includes(name)) ?? titles.at(-1),
  );
  // Scripts read the commands from the indented lines below "Commands:", so the titles are indented too.
  const sections = titles.map((title) =>
    [
      ` ${title}:`,
      ...(commandsByTitle.get(title) ?? []).map(({ name, summary }) => `  ${name.padEnd(10)} ${summary}`),
    ].join("\n"),
  );
  return `Attestry proves who made a file, that it has not changed, and when it existed. The file's signed thumbprint (hash,
time and signature) is anchored on a blockchain, while the file stays off the chain: with you, or stored encrypted.

Start here:
  attestry demo                        try it in five minutes, in your browser
  attestry init                        set up a notary for your office
  attestry up                          start a notary on this machine (leave it running)
  attestry notarize deed.pdf           sign and register its thumbprint, and write deed.pdf.proof
  attestry verify deed.pdf --in-force  check that it is genuine, and holds today
  attestry verify deed.pdf --offline   check it against its proof, without a network
  attestry notarize --store deed.pdf   also store the file at the notary, encrypted

Without --store the file itself never leaves this machine: only its thumbprint, signed with your key, is registered.
Whoever has the file and its proof can verify it, without an account and, if need be, without the notary.

Commands:
${sections.join("\n")}

Each has examples: attestry COMMAND [SUBCOMMAND] --help. Most take --json, for scripts.
Exit codes: 0 done or verified · 1 a negative verdict · 2 wrong usage · 3 unknown: try again later

Settings (options take precedence):
  ATTESTRY_SERVER      the notary's address      (the data folder's notary, or http://127.0.0.1:8080)
  ATTESTRY_DATA        keys, and a notary's data (~/.attestry)
  ATTESTRY_PASSPHRASE  passphrase of encrypted keys
  ATTESTRY_TOKEN       your token for vault and administration (admin.token, for its own notary)
`;
}

/** Lists each subcommand by the first sentence of its description, unless it has a summary. Its own help has the rest. */
export function summarizeSubcommands(command: Command): void {
  for (const subcommand of command.commands) {
    if (subcommand.summary() === "") subcommand.summary(subcommand.description().replace(/(?<=\.)\s.*/s, ""));
    summarizeSubcommands(subcommand);
  }
}

/** The examples under a command's help: pairs of a command line and what it does. */
function formatExamples(...pairs: readonly (readonly [command: string, meaning: string])[]): string {
  // Double quotes work in every shell; cmd does not know single ones.
  const toPortableQuotes = (command: string): string => command.replace(/(?<= )'([^']*)'(?= |$)/g, '"$1"');
  const lines = pairs.map(([command, meaning]) => `  ${toPortableQuotes(command)}\n      ${meaning}`);
  return `\nExamples:\n${lines.join("\n")}\n`;
}

/** Adds examples to a command's help: what each command line does. */
export function addExamplesHelp(command: Command, meanings: Readonly<Record<string, string>>): void {
  command.addHelpText("after", formatExamples(...Object.entries(meanings)));
}

/** Adds what the exit codes mean, below the examples. */
export function addExitCodesHelp(command: Command, meanings: string): void {
  command.addHelpText("after", `Exit codes: ${meanings}\n`);
}

/** Adds a command's limits and rare cases, wrapped like the rest of the help. Call it after examples and exit codes. */
export function addNotesHelp(command: Command, notes: readonly string[]): void {
  command.addHelpText("after", () => {
    const help = command.createHelp();
    const width = (help.helpWidth ?? command.configureOutput().getOutHelpWidth?.() ?? 80) - 4;
    const items = notes.map((note) => `  * ${help.boxWrap(note, width).replaceAll("\n", "\n    ")}`);
    return `\nNotes:\n${items.join("\n")}\n`;
  });
}
