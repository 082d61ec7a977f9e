// node scripts/deploy.js OFFICE_KEY PARCEL: compiles and deploys the contract. Any parcel tells the register's address.
import { writeFile } from "node:fs/promises";
import { readRecord } from "attestry";
import { tasks } from "hardhat";
import { readJson, thumbprintOf, viem } from "./desk.js";

const [officeKey, parcel] = process.argv.slice(2);
const { anchors } = await readJson("ledger/connection.json");
const status = await fetch(new URL("/v1/status", process.env.ATTESTRY_SERVER ?? "http://127.0.0.1:8080"));
const { origin } = await status.json();
const { ledger } = await readRecord("land", parcel);
if (ledger === undefined) throw new Error("Start the notary with --ledger-registers land.");

await tasks.getTask("build").run({ quiet: true });
const office = await thumbprintOf(officeKey);
const { address } = await viem.deployContract("PermitDesk", [anchors, origin, office, ledger.contract]);
await writeFile("ledger/desk.json", JSON.stringify({ address }));
console.log(`PermitDesk is at ${address}`);
