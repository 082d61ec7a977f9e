/** The anchors' chaincode as each node runs it: as a service beside the peer. */
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { addressPlaceholder, writeChaincode } from "@attestry/ledger/fabric";

export const chaincodeName = "attestry-anchors";

export interface ChaincodePackage {
  /** The package id: peers identify the package by it, and the program must be started with it. */
  readonly id: string;
  readonly packageBytes: Uint8Array;
  /** The program's files, by name. */
  readonly files: Readonly<Record<string, string>>;
}

/** The chaincode's package, which is the same on every computer, and its program. */
export async function readChaincode(): Promise<ChaincodePackage> {
  const folder = await mkdtemp(join(tmpdir(), "attestry-chaincode-"));
  try {
    const chaincodeOutput = await writeChaincode(folder, addressPlaceholder);
    const names = (await readdir(chaincodeOutput.program)).sort();
    const files = await Promise.all(
      names.map(async (name) => [name, await readFile(join(chaincodeOutput.program, name), "utf8")]),
    );
    return {
      id: chaincodeOutput.id,
      packageBytes: await readFile(chaincodeOutput.package),
      files: Object.fromEntries(files),
    };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
