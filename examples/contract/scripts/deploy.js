// npm run deploy: compiles and deploys the contract. Without a trial: node scripts/deploy.js OFFICE_KEY PARCEL
import { writeFile } from "node:fs/promises";
import { tasks } from "hardhat";
import { publicClient, readParameters, viem } from "./desk.js";
import { fail } from "./trial.js";

const build = tasks.getTask("build");
await build.run({ quiet: true }).catch((error) => fail(error.message));

const { anchors, origin, office, land } = await readParameters(...process.argv.slice(2));
const { address } = await viem.deployContract("PermitDesk", [anchors, origin, office, land], {
  client: { public: publicClient },
});
await writeFile("ledger/desk.json", JSON.stringify({ address }));
console.log(`PermitDesk is at ${address}`);
