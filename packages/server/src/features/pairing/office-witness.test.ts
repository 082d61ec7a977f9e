import { AttestryError, emptyRoot, encodeUtf8, signKeyChange } from "@attestry/core";
import { testSigner } from "../../../../core/test-kit/log.ts";
import { ed25519Signer } from "../../../../core/test-kit/note.ts";
import { hashText } from "../../../../notary/src/notary/witness/pairing/pairing-protocol.ts";
import { stub, testCases } from "../../../test-kit/cases.ts";
import { active, birch, cedar, ended, lostMemory, signHead, stateOf } from "../../../test-kit/pairing-stubs.ts";
import { createOfficeWitness } from "./office-witness.ts";
import type { Pairing, WitnessKeys } from "./pairing-store.ts";
import type { WitnessMemory } from "./witness-memory.ts";

interface Case {
  readonly pairing?: Partial<Pairing>;
  readonly memory?: WitnessMemory;
  readonly isComplete?: boolean;
  readonly isClosed?: boolean;
}

const keys: WitnessKeys = {
  id: "keys",
  name: "alder/witness",
  verifierKeys: [],
  keys: { ed25519: testSigner("EdDSA"), mlDsa44: testSigner("ML-DSA-44") },
};
const emptyMemory = (isStored: boolean): WitnessMemory =>
  stub({ read: async () => ({ replaceHead: async () => isStored, replaceKeyHistory: async () => isStored }) });
const unasking = { partner: { ...birch, asksToCosign: false } };
const request = encodeUtf8(`old 0\n\n${(await signHead()).note}`);

const witnessOf = ({ pairing, memory = emptyMemory(true), isComplete = true, isClosed }: Case) =>
  createOfficeWitness({
    store: stub({
      read: async () =>
        stateOf(
          [
            { ...active, partner: cedar },
            { ...active, ...pairing },
          ],
          { isComplete, getKeys: () => keys },
        ),
    }),
    restrictedMode: stub({
      check: async () => (isClosed ? { error: new AttestryError("UNAVAILABLE_LOG") } : undefined),
    }),
    memory,
    now: () => 1,
  });

testCases(
  "an office cosigns",
  (given: Case) =>
    witnessOf(given)
      .addCheckpoint(request)
      .then(({ status }) => status),
  {
    "for a partner": [{}, 200],
    "not before the code is confirmed": [{ pairing: { state: "comparing" } }, 404],
    "not after the end": [{ pairing: ended }, 404],
    "not unless it was asked": [{ pairing: unasking }, 404],
    "not with new keys": [{ pairing: { keysId: "earlier" } }, "UNAVAILABLE_LOG"],
    "not without its memory": [{ memory: lostMemory }, "UNAVAILABLE_LOG"],
    "not if another request has stored a head first": [{ memory: emptyMemory(false) }, 409],
    "not as a closed copy": [{ isClosed: true }, "UNAVAILABLE_LOG"],
    "not while an action is missing": [{ isComplete: false }, "UNAVAILABLE_MISMATCH"],
  },
);

testCases(
  "the witness's page names",
  async (pairing: Partial<Pairing>) => (await witnessOf({ pairing }).readView(hashText("birch"))).origins,
  {
    "a former partner": [ended, ["birch"]],
    "no unconfirmed office": [{ wasConfirmed: false }, []],
    "no office that never asked": [unasking, []],
  },
);

const logKeysOf = (seed: number) => ({
  ed25519: ed25519Signer(seed),
  mlDsa44: testSigner("ML-DSA-44"),
  es256: testSigner(),
});
testCases(
  "a partner's new keys are taken",
  async ({ isStored = true, oldKey = 1 }: { isStored?: boolean; oldKey?: number }) => {
    const change = await signKeyChange(
      { origin: "birch", size: 0, rootHash: emptyRoot, time: 1 },
      { from: logKeysOf(oldKey), to: logKeysOf(3), before: undefined },
    );
    return witnessOf({ memory: emptyMemory(isStored) }).addKeyChanges([change]);
  },
  {
    "once they are stored": [{}, true],
    "not from an unknown key": [{ oldKey: 2 }, false],
    "not if the row has changed meanwhile": [{ isStored: false }, false],
  },
);
