// node scripts/title.js PARCEL KEY [RECORD.json]: asks the contract what the key's owner holds of the parcel.
import { readRecord } from "attestry";
import { describeTitle, openDesk, printRefusal, readJson, thumbprintOf } from "./desk.js";

const [parcel, keyFile, savedRecord] = process.argv.slice(2);
const { ledger } = await (savedRecord === undefined ? readRecord("land", parcel) : readJson(savedRecord));
if (ledger?.encoded === undefined) throw new Error(`The record is not in force on a ledger (${ledger?.state}).`);
const desk = await openDesk();

try {
  const title = await desk.read.titleOf([parcel, await thumbprintOf(keyFile), ledger.encoded]);
  console.log(`${keyFile} ${describeTitle(parcel, title)}`);
} catch (error) {
  printRefusal(error);
}
