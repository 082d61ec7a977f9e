// node scripts/accept.js FILE [PROOF]: asks the contract to accept a permit.
import { readFile } from "node:fs/promises";
import { readContractProof } from "attestry";
import { sha256 } from "viem";
import { openDesk, printRefusal, readJson, viem } from "./desk.js";

const [file, proofFile = `${file}.proof`] = process.argv.slice(2);
const { chainId, anchors } = await readJson("ledger/connection.json");
const { proof } = await readContractProof(proofFile, { chainId, anchors });
const permit = sha256(await readFile(file));
const desk = await openDesk();

try {
  await desk.simulate.accept([permit, proof]); // a refusal costs nothing here, and has its reason
  const hash = await desk.write.accept([permit, proof]);
  const { status, gasUsed } = await (await viem.getPublicClient()).waitForTransactionReceipt({ hash });
  if (status !== "success") throw new Error(`The transaction ${hash} has failed.`);
  console.log(`Accepted, for ${gasUsed} gas`);
} catch (error) {
  printRefusal(error);
}
