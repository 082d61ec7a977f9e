// node scripts/accept.js FILE [PROOF]: asks the contract to accept a permit.
import { readFile } from "node:fs/promises";
import { readContractProof, verifyFile } from "attestry";
import { sha256 } from "viem";
import { openDesk, printRefusal, readJson, sendToDesk } from "./desk.js";

const [file, proofFile = `${file}.proof`] = process.argv.slice(2);
const { chainId, anchors } = await readJson("ledger/connection.json");
const { proof } = await readContractProof(proofFile, { chainId, anchors });
const permit = sha256(await readFile(file));

// The contract knows only the revocations that somebody has presented, so the notary is asked too.
const { isReliable, summary } = await verifyFile(file, { proof: proofFile });

try {
  await (await openDesk()).simulate.accept([permit, proof]);
  if (!isReliable) {
    console.log(`Not sent. ${summary}`);
    process.exit(1);
  }
  console.log(`Accepted, for ${await sendToDesk("accept", [permit, proof])} gas`);
} catch (error) {
  printRefusal(error);
}
