// npm run try: the contract accepts a genuine permit, and refuses a forged one and a revoked one.
import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { loadKey, notarize, readContractProof, revoke } from "attestry";
import { sha256 } from "viem";
import { expectRefusal, openDesk, readJson, sendToDesk } from "./desk.js";
import {
  attestry,
  findUnusedNumber,
  ignoreNotFound,
  officeKeyFile,
  requireTrial,
  waitFor,
  writeSample,
} from "./trial.js";

await requireTrial();
const desk = await openDesk();
const key = await loadKey(officeKeyFile);
const { chainId, anchors } = await readJson("ledger/connection.json");

/** The contract's evidence for a file or for its revocation, as soon as the notary has anchored that on the ledger. */
function waitForEvidence(file, { revocation }) {
  return waitFor("an anchor", async () => {
    await attestry("proof", "refresh", file, "--no-status");
    return readContractProof(file, { chainId, anchors, revocation }).catch(ignoreNotFound);
  });
}

// A revocation is final, so each run issues a new permit.
const nameOf = (number) => `permit-${number}.txt`;
const permit = await writeSample(nameOf(findUnusedNumber(1, nameOf)), `Permit ${randomUUID()}: a garage.`);
await notarize(permit, { key });
console.log(`The office has notarized ${permit}. Waiting for the ledger.`);
const { fileHash, proof } = await waitForEvidence(permit, { revocation: false });
console.log(`Genuine permit: accepted, for ${await sendToDesk("accept", [fileHash, proof])} gas`);

const forgedHash = sha256(Buffer.from((await readFile(permit, "utf8")).replace("garage", "hotel")));
await expectRefusal("Forged permit", desk.simulate.accept([forgedHash, proof]));

// A contract learns of a revocation only when somebody presents it.
await revoke(permit, { key, reason: "issued in error" });
console.log("The office has revoked the permit. Waiting for the ledger.");
const revocation = await waitForEvidence(permit, { revocation: true });
await sendToDesk("revoke", [fileHash, revocation.proof]);
await expectRefusal("Revoked permit", desk.simulate.accept([fileHash, proof]));
