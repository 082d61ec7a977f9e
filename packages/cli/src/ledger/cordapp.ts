/** `attestry ledger cordapp`: what a consortium builds for its Corda nodes. */

import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { quotePath, sanitize } from "../terminal/output.ts";

const notes: readonly string[] = [
  "For Corda 4.12 and later, build with -Dplatform.version=140 -Dmaven.compiler.release=17.",
  "The bridge's RPC user must be allowed to start the flows of gov.attestry.corda.flows, and to call nodeInfo, " +
    "networkMapSnapshot, notaryIdentities, stateMachinesSnapshot, currentNodeTime and killFlow.",
  "Keys may be Ed25519, P-256 or RSA. Corda's notary must not have a composite key.",
  "An anchor adds about 2 kB to a proof. Each consumes the previous one. If every member has lost the newest anchor, " +
    "restore the node that made it, or replace the log's key.",
  "To upgrade from version 1, whose proofs stay valid: first upgrade Attestry and all verifiers. Then each member " +
    "drains its flows, replaces both jars, and restarts its node and bridge. Anchors wait until a quorum has " +
    "upgraded.",
  "To upgrade a network that Attestry created, write its files again, and install them one machine at a time. For a " +
    'trial on one machine, repeat "install corda" and "network up".',
];

export function addCordapp(ledger: Command): void {
  const command = ledger
    .command("cordapp")
    .summary("Writes the CorDapp that stores anchors on a Corda network.")
    .description(
      "Writes the source of the CorDapp and of its bridge, as a Maven project. More in docs/trust/ledgers.md#corda.",
    )
    .argument("<dir>", "a new folder")
    .option("--json", "print one JSON object");
  addExamplesHelp(command, { "attestry ledger cordapp anchors": "prints the next steps" });
  addNotesHelp(command, notes);
  setAction(command, (context, _options, dir) => runCordapp(context, dir as string));
}

async function runCordapp({ output }: CommandContext, dir: string): Promise<ExitCode> {
  if ((await readdir(dir).catch(fallbackIf(isMissing, []))).length > 0)
    throw new AttestryError("CONFLICT_EXISTS", `${dir} is not empty. Name a new folder.`);
  const { readCordapp } = await import("@attestry/ledger/corda");
  for (const [path, text] of Object.entries(await readCordapp())) {
    await mkdir(dirname(join(dir, path)), { recursive: true });
    await writeFile(join(dir, path), text);
  }
  output.printJson({ folder: dir });
  output.line(`Build it for your nodes' version: mvn --file ${quotePath(sanitize(dir))} package -Dcorda.version=4.10`);
  return 0;
}
