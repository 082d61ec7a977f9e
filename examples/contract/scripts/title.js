// node scripts/title.js PARCEL KEY [RECORD.json]: asks the contract what the key's owner holds of the parcel.
import { readRecord } from "attestry";
import { openDesk, printRefusal, readJson, thumbprintOf } from "./desk.js";

/** The `entries` of the template for land, in their order. */
const kindNames = ["mortgage", "easement", "lease", "notice", "restriction", "freeze", "reservation", "lien"];

const [parcel, keyFile, savedRecord] = process.argv.slice(2);
const { ledger } = await (savedRecord === undefined ? readRecord("land", parcel) : readJson(savedRecord));
if (ledger?.encoded === undefined) throw new Error(`The record is not in force on a ledger (${ledger?.state}).`);
const desk = await openDesk();

try {
  const { parts, whole, isBlocked, rights } = await desk.read.titleOf([
    parcel,
    await thumbprintOf(keyFile),
    ledger.encoded,
  ]);
  const rightNames = rights.map(({ kind }) => kindNames[kind] ?? `kind ${kind}`).join(", ") || "none";
  console.log(
    `${keyFile} holds ${parts}/${whole} of ${parcel}. Blocked: ${isBlocked ? "YES" : "no"}. Rights of others: ${rightNames}`,
  );
} catch (error) {
  printRefusal(error);
}
