// node scripts/deploy.js OFFICE_KEY PARCEL: compiles and deploys the contract.
import { writeFile } from "node:fs/promises";
import { tasks } from "hardhat";
import { readParameters, viem } from "./desk.js";

const { anchors, origin, office, land } = await readParameters(...process.argv.slice(2));
await tasks.getTask("build").run({ quiet: true });
const { address } = await viem.deployContract("PermitDesk", [anchors, origin, office, land]);
await writeFile("ledger/desk.json", JSON.stringify({ address }));
console.log(`PermitDesk is at ${address}`);
