// node scripts/revoke.js FILE: presents the office's revocation of a permit. Anybody may, with the permit's refreshed proof.
import { readContractProof } from "attestry";
import { printRefusal, readJson, sendToDesk } from "./desk.js";

const { chainId, anchors } = await readJson("ledger/connection.json");

try {
  const { fileHash, proof } = await readContractProof(process.argv[2], { chainId, anchors, revocation: true });
  console.log(`Revoked, for ${await sendToDesk("revoke", [fileHash, proof])} gas`);
} catch (error) {
  if (error.code === "NOT_FOUND") console.log(error.message);
  else printRefusal(error);
  process.exitCode = 1;
}
