/** The help of `attestry` itself: the main commands on one screen, or every command with `--all`. */
import type { Command } from "commander";

const introduction = `Attestry proves who signed a file, when it existed, and that it has not changed.
The file's thumbprint (hash, time and signature) is anchored on a blockchain.
The file stays off-chain: with you, or encrypted on your agency's server.`;

/** Scripts look for `demo`, `init`, `seal`, `mirror` and `guard` in the short help, so those must stay. */
const mainCommandsByTask: Readonly<Record<string, string>> = {
  "Get started": "demo init up",
  "Files and records": "notarize seal verify revoke record register",
  Operate: "doctor backup network mirror guard",
};

/** A command that is not named here is listed under the last task. */
const allCommandsByTask: Readonly<Record<string, string>> = {
  "Set up": "demo init up service install completion grant",
  "Notarize and check files": "notarize seal container watch verify inspect find revoke proof renew",
  "Keep records": "register vault custody feed guard",
  "Sign recordings": "record devices clip",
  "Give access": "staff token issuer key",
  "Let others confirm the log": "trust witness monitor mirror anchors ledger network",
  "Operate a server": "",
};

export function formatShortMainHelp(program: Command): string {
  const sections = Object.entries(mainCommandsByTask).map(([title, names]) => {
    const commands = names.split(" ").flatMap((name) => program.commands.filter((one) => one.name() === name));
    return formatSection(title, commands);
  });

  return `${introduction}

${sections.join("\n\n")}

Example:
  attestry notarize deed.pdf
  attestry verify deed.pdf

Run "attestry COMMAND --help" for options and examples.
Run "attestry --help --all" for all ${program.commands.length} commands, exit codes and settings.
`;
}

export function formatFullMainHelp(program: Command): string {
  const titles = Object.keys(allCommandsByTask);
  const commandsByTitle = Map.groupBy(
    program.commands,
    (command) => titles.find((title) => allCommandsByTask[title]?.split(" ").includes(command.name())) ?? titles.at(-1),
  );
  // Scripts read the commands from the indented lines below "Commands:", so the titles are indented too.
  const sections = titles.map((title) => formatSection(` ${title}`, commandsByTitle.get(title) ?? []));

  return `${introduction}

Start here:
  attestry demo                        try it in five minutes, in your browser
  attestry init                        set up a server for your agency
  attestry up                          start a server on this machine (leave it running)
  attestry notarize deed.pdf           sign and register the thumbprint, and write deed.pdf.proof
  attestry verify deed.pdf             check that the file is genuine and still in force
  attestry verify deed.pdf --offline   check the file against its proof, without a network
  attestry notarize --store deed.pdf   also store the file on the server, encrypted

Without --store, the file never leaves this machine. Only its thumbprint, signed with your key, is registered.
Anyone who has the file and its proof can verify it, without an account and even without the server.

Commands:
${sections.join("\n")}

For examples, run attestry COMMAND [SUBCOMMAND] --help. Most commands take --json, for scripts.
Exit codes: 0 done or verified · 1 a negative verdict · 2 wrong usage · 3 unknown: try again later

Settings (options take precedence):
  ATTESTRY_SERVER      the server's URL             (the data folder's server, or http://127.0.0.1:8080)
  ATTESTRY_DATA        folder for keys and data     (~/.attestry)
  ATTESTRY_PASSPHRASE  passphrase of encrypted keys
  ATTESTRY_TOKEN       your access token            (admin.token, for the data folder's server)
`;
}

function formatSection(title: string, commands: readonly Command[]): string {
  const lines = commands.map((command) => `  ${command.name().padEnd(10)} ${command.summary()}`);
  return [`${title}:`, ...lines].join("\n");
}
