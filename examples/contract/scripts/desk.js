// What the scripts share.
import { readFile } from "node:fs/promises";
import { keyThumbprint, loadKey, readRecord } from "attestry";
import { network } from "hardhat";
import { ContractFunctionRevertedError, toHex } from "viem";

export const { viem } = await network.create("ledger");

export const readJson = async (path) => JSON.parse(await readFile(path, "utf8"));

/** A key's thumbprint, by which the log knows a signer and a register knows a party. */
export const thumbprintOf = async (keyFile) => toHex(keyThumbprint((await loadKey(keyFile)).publicKey));

/** Whom the contract is to trust. Any parcel tells the register's address. */
export async function readParameters(officeKey, parcel) {
  const { anchors } = await readJson("ledger/connection.json");
  const status = await fetch(new URL("/v1/status", process.env.ATTESTRY_SERVER ?? "http://127.0.0.1:8080"));
  const { origin } = await status.json();
  const { ledger } = await readRecord("land", parcel);
  if (ledger === undefined) throw new Error("Start the notary with --ledger-registers land.");
  return { anchors, origin, office: await thumbprintOf(officeKey), land: ledger.contract };
}

export const openDesk = async () => viem.getContractAt("PermitDesk", (await readJson("ledger/desk.json")).address);

/** Calls a function in a transaction, and returns the gas that it used. */
export async function sendToDesk(name, args) {
  const desk = await openDesk();
  await desk.simulate[name](args); // a refusal costs nothing here, and has its reason
  const hash = await desk.write[name](args);
  const { status, gasUsed } = await (await viem.getPublicClient()).waitForTransactionReceipt({ hash });
  if (status !== "success") throw new Error(`The transaction ${hash} has failed.`);
  return gasUsed;
}

/** Prints the contract's reason, if it has refused a call. */
export function printRefusal(error) {
  const reason = error.walk?.((cause) => cause instanceof ContractFunctionRevertedError)?.data?.errorName;
  if (reason === undefined) throw error;
  console.log(`Refused: ${reason}`);
  process.exitCode = 1;
}
