/** `attestry ledger chaincode`: what an organization installs on its peers of a Hyperledger Fabric channel. */
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { quotePath, sanitize } from "../terminal/output.ts";

interface Options {
  readonly address: string;
}

const notes: readonly string[] = [
  "The chaincode needs Node 24. If your peers run in containers, give --address.",
  "It accepts an anchor only with the log's signature, and never replaces one.",
  "To endorse only some organizations' anchors, start it with ATTESTRY_WRITERS=CountyMSP,CourtMSP.",
  "To upgrade it, each organization runs this command again, and restarts the chaincode. Anchors wait while the " +
    "versions differ.",
];

export function addChaincode(ledger: Command): void {
  const command = ledger
    .command("chaincode")
    .summary("Writes the chaincode that stores anchors on a Hyperledger Fabric channel.")
    .description(
      "Writes the chaincode that stores anchors on a Hyperledger Fabric channel: a package for your organization's peers, and the " +
        "program that runs beside them. More in docs/trust/ledgers.md#hyperledger-fabric.",
    )
    .argument("<dir>", "folder for both")
    .option("--address <host:port>", "where your peers will reach the program", "127.0.0.1:7052")
    .option("--json", "print one JSON object");
  addExamplesHelp(command, { "attestry ledger chaincode anchors": "prints the next steps" });
  addNotesHelp(command, notes);
  setAction(command, runChaincode);
}

async function runChaincode({ output }: CommandContext, { address }: Options, dir: string): Promise<ExitCode> {
  if (!/^[\w.-]+:\d{1,5}$/.test(address))
    throw new AttestryError(
      "USAGE",
      `--address takes a host and a port, such as chaincode.county.example:7052, not "${address}".`,
    );
  const { writeChaincode } = await import("@attestry/ledger/fabric");
  const result = await writeChaincode(dir, address);
  output.printJson(result);
  output.line(`1. On each of your peers:   peer lifecycle chaincode install ${quotePath(sanitize(result.package))}`);
  output.line(`2. Beside them:             cd ${quotePath(sanitize(result.program))} && npm ci`);
  output.line(`                            npm start -- --chaincode-address ${address} --chaincode-id ${result.id}`);
  output.line(
    `3. For your organization:   peer lifecycle chaincode approveformyorg … --name attestry-anchors --package-id ${result.id}`,
  );
  return 0;
}
