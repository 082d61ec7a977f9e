// What the three scripts share.
import { readFile } from "node:fs/promises";
import { keyThumbprint, loadKey } from "attestry";
import { network } from "hardhat";
import { ContractFunctionRevertedError, toHex } from "viem";

export const { viem } = await network.create("ledger");

export const readJson = async (path) => JSON.parse(await readFile(path, "utf8"));

/** A key's thumbprint, by which the log knows a signer and a register knows a party. */
export const thumbprintOf = async (keyFile) => toHex(keyThumbprint((await loadKey(keyFile)).publicKey));

export const openDesk = async () => viem.getContractAt("PermitDesk", (await readJson("ledger/desk.json")).address);

/** Prints the contract's reason, if it has refused a call. */
export function printRefusal(error) {
  const reason = error.walk?.((cause) => cause instanceof ContractFunctionRevertedError)?.data?.errorName;
  if (reason === undefined) throw error;
  console.log(`Refused: ${reason}`);
  process.exitCode = 1;
}
