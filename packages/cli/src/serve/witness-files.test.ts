import assert from "node:assert/strict";
import { test } from "node:test";
import { createVerifierKey, signatureType } from "@attestry/core";
import { createIssuer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { readWitnessSettings } from "./witness-files.ts";

const settingOf = (name: string): string =>
  `${createVerifierKey(name, createIssuer("ed25519").signer.publicKey, signatureType.ed25519Cosignature).text}=https://${name}`;

test("public witnesses get the declared pace, and count toward no quorum", async (t) => {
  const folder = temporaryFolder(t);
  const options = { witness: [settingOf("near.example")], publicWitness: [settingOf("far.example")] };
  const readIntervals = async (change: object) =>
    (await readWitnessSettings({ ...options, ...change }, folder)).witnesses.map(({ intervalMs }) => intervalMs);
  assert.deepEqual(await readIntervals({}), [undefined, 600_000]);
  assert.deepEqual(await readIntervals({ publicWitnessPerDay: "288" }), [undefined, 300_000]);
  await assert.rejects(readIntervals({ publicWitnessPerDay: "0" }), { code: "USAGE" });
  await assert.rejects(readIntervals({ quorum: "2" }), { code: "USAGE" });
  await assert.rejects(readIntervals({ publicWitness: options.witness }), { message: /Name it only once/ });
});
