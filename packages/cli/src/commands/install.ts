/** `attestry install`: installs optional libraries beside this program, and ledger nodes in the user's cache. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { type AddOnName, addOns } from "@attestry/platform/internal/add-ons";
import { Argument, type Command } from "commander";
import { type CommandContext, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { installLedgerProgram, isProgram, ledgerPrograms } from "../network/install-program.ts";
import { installLibraries } from "../settings/install-libraries.ts";

const notes: readonly string[] = [
  "A ledger's programs are never taken from the PATH. To use your own, set ATTESTRY_GETH, ATTESTRY_BESU_HOME (26.7.1 or later, with Java " +
    "25), ATTESTRY_FABRIC_HOME (3.1.4 or later) or ATTESTRY_CORDA.",
  "Each download is checked against a checksum, and the command says which one. Attestry has its own SHA-256 of Corda, " +
    "Fabric and Java; those of Fabric and Java 25 come from third parties. Besu, and Java 11 for macOS, are compared " +
    "with the SHA-256 beside the download, and geth with an MD5. These detect damage, but not a forgery on that server.",
];

export function configure(command: Command): void {
  const formatList = (items: Readonly<Record<string, { readonly about: string }>>): string =>
    Object.entries(items)
      .map(([name, { about }]) => `  ${name.padEnd(13)} ${about}`)
      .join("\n");
  command
    .description(
      "Installs optional libraries from npm's registry, beside this program. Install them again after each update " +
        `of Attestry.\n\n${formatList(addOns)}\n\nOr downloads a ledger's programs from their publishers, into your cache.\n\n${formatList(ledgerPrograms)}` +
        "\n\nfabric installs both: the libraries, and then fabric-nodes.",
    )
    .addArgument(
      new Argument("<name>", "what to install").choices([...Object.keys(addOns), ...Object.keys(ledgerPrograms)]),
    )
    .option("--from <place>", "for a ledger's programs: a folder or a mirror URL that has the publishers' files")
    .option("--libraries-only", "for fabric: leave out the programs, which only a trial network needs")
    .option("--json", "print one JSON object");
  addExamplesHelp(command, {
    "attestry install postgres": "before attestry up --database postgres://…",
    "attestry install geth": "before attestry network up",
  });
  addNotesHelp(command, notes);
  setAction<Options>(command, async (context, { from, librariesOnly = false }, requestedName) => {
    const name = requestedName === "fabric" && from !== undefined && !librariesOnly ? "fabric-nodes" : requestedName;
    if (from !== undefined && !isProgram(name))
      throw new AttestryError(
        "USAGE",
        "--from is for a ledger's programs. Libraries come from npm's own registry setting.",
      );
    if (librariesOnly && isProgram(name))
      throw new AttestryError("USAGE", `${name} has no libraries. Leave out --libraries-only.`);
    const folder = isProgram(name)
      ? await installLedgerProgram(context, name, from)
      : installLibraries(name as AddOnName);
    const nodesFolder = name === "fabric" && !librariesOnly ? await addFabricNodes(context) : undefined;
    context.output.printJson({ installed: name, folder, nodes: nodesFolder });
    context.output.line(nodesFolder === null ? "Fabric's libraries are installed." : `${name} is installed.`);
    return 0;
  });
}

interface Options {
  readonly from?: string;
  readonly librariesOnly?: boolean;
}

/**
 * Installs Fabric's programs if possible. A notary needs only the libraries, and its machine may reach only a package
 * registry, so the only failure that is fatal is a download with the wrong checksum.
 * @returns the programs' folder; null if they cannot be installed here
 */
async function addFabricNodes(context: CommandContext): Promise<string | null> {
  try {
    return await installLedgerProgram(context, "fabric-nodes", undefined);
  } catch (error) {
    if (!isAttestryError(error) || error.code === "VERIFY_DIGEST") throw error;
    context.output.note(`Fabric's programs, which only a trial network needs, are not installed. ${error.message}`);
    return null;
  }
}
