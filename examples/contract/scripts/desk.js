// What the scripts share.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { keyThumbprint, loadKey, readRecord } from "attestry";
import { network } from "hardhat";
import { ContractFunctionRevertedError, toHex } from "viem";
import { fail, importTitle, officeKeyFile, requireTrial } from "./trial.js";

export const { viem } = await network.create("ledger");

export const publicClient = await viem
  .getPublicClient({ pollingInterval: 250 })
  .catch((error) => fail(`No node of the ledger answers. For a trial, run: npm start\n${error.message}`));

export const readJson = async (path) => JSON.parse(await readFile(path, "utf8"));

/** A key's thumbprint, by which the log knows a signer and a register knows a party. */
export const thumbprintOf = async (keyFile) => toHex(keyThumbprint((await loadKey(keyFile)).publicKey));

/** Whom the contract is to trust. Any parcel tells the register's address. The default is the trial's sample. */
export async function readParameters(officeKey = officeKeyFile, parcel = undefined) {
  if (parcel === undefined) {
    await requireTrial();
    await importTitle("4711");
    return readParameters(officeKey, "4711");
  }

  const { anchors } = await readJson("ledger/connection.json");
  const status = await fetch(new URL("/v1/status", process.env.ATTESTRY_SERVER ?? "http://127.0.0.1:8080"));
  const { origin } = await status.json();
  const { ledger } = await readRecord("land", parcel);
  if (ledger === undefined) throw new Error("Start the notary with --ledger-registers land.");
  return { anchors, origin, office: await thumbprintOf(officeKey), land: ledger.contract };
}

export async function openDesk() {
  const address = existsSync("ledger/desk.json") ? (await readJson("ledger/desk.json")).address : undefined;
  if (address === undefined || (await publicClient.getCode({ address })) === undefined)
    fail("The contract is not on the ledger. Run: npm run deploy");
  return viem.getContractAt("PermitDesk", address);
}

/** Calls a function in a transaction, and returns the gas that it used. */
export async function sendToDesk(name, args) {
  const desk = await openDesk();
  await desk.simulate[name](args); // a refusal costs nothing here, and has its reason
  const hash = await desk.write[name](args);
  const { status, gasUsed } = await publicClient.waitForTransactionReceipt({ hash });
  if (status !== "success") throw new Error(`The transaction ${hash} has failed.`);
  return gasUsed;
}

/** The name of the contract's error. Any other failure is thrown again. */
function reasonOf(error) {
  const reason = error.walk?.((cause) => cause instanceof ContractFunctionRevertedError)?.data?.errorName;
  if (reason === undefined) throw error;
  return reason;
}

/** Prints the contract's reason, if it has refused a call. */
export function printRefusal(error) {
  console.log(`Refused: ${reasonOf(error)}`);
  process.exitCode = 1;
}

/** Prints why the contract refuses a call, and fails if the contract accepts it. */
export function expectRefusal(what, call) {
  return call.then(
    () => fail(`${what}: accepted, but the contract should refuse it`),
    (error) => console.log(`${what}: refused (${reasonOf(error)})`),
  );
}

/** The `entries` of the template for land, in their order. */
const kindNames = ["mortgage", "easement", "lease", "notice", "restriction", "freeze", "reservation", "lien"];

/** Puts the result of the contract's `titleOf` into words. */
export function describeTitle(parcel, { parts, whole, isBlocked, rights }) {
  const rightNames = rights.map(({ kind }) => kindNames[kind] ?? `kind ${kind}`).join(", ") || "none";
  return `holds ${parts}/${whole} of ${parcel}. Blocked: ${isBlocked ? "YES" : "no"}. Rights of others: ${rightNames}`;
}
