import type { TestContext } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import type { AccessRow } from "../../../../notary/src/access/access-schema.ts";
import { stub, testCases } from "../../../test-kit/cases.ts";
import { birch, serve } from "../../../test-kit/pairing-stubs.ts";
import { createPairingStore } from "./pairing-store.ts";
import { loadPairings, type PairingsDeps } from "./pairings.ts";

type Row = Partial<AccessRow<"pairings">>;

/** A log with one action, and one pairing: by default, Birch cosigns for this office. */
function createAccess(changes: Row, action = "pairing-changed", lostEntries: number[] = []): PairingsDeps["access"] {
  const partner = JSON.stringify({ ...birch, asksToCosign: false });
  const row = { id: "a", state: "active", since: 0, asks: 1, partner, ...changes };
  const writtenRows = new Map([["pairings", { rows: new Map([["a", { row }]]) }]]);
  const history = { actions: [{ action, event: encodeUtf8(action), details: {} }], writtenRows, lostEntries };
  return stub({
    now: () => 14 * 86_400,
    getOwnUrl: () => "https://alder.example",
    notaryIssuer: { deriveSecret: (purpose) => sha256(encodeUtf8(purpose)) },
    sources: { readHistory: async () => history as never },
  });
}

async function load(row: Row, t: TestContext) {
  const trusted: string[] = [];
  const notary = stub<PairingsDeps["notary"]>({
    origin: "alder",
    status: { witnesses: [] },
    isolation: { guardFetch: () => serve() as never },
    replacePartners: async ({ current, formerKeys }) =>
      void trusted.push(...current.map(() => "current"), ...formerKeys.map(() => "former")),
  });
  const pairings = await loadPairings({ ...stub<PairingsDeps>({}), notary, access: createAccess(row) });
  t.after(pairings.close);
  return { trusted, isListed: (await pairings.list()).pairings.length > 0 };
}

testCases("the trust file and the list of pairings", load, {
  "an active partner": [{}, { trusted: ["current"], isListed: true }],
  "one that was not asked to cosign": [{ asks: 0 }, { trusted: [], isListed: true }],
  "one whose code is not confirmed": [{ state: "comparing" }, { trusted: [], isListed: true }],
  "one that has not cosigned yet": [{ state: "confirmed" }, { trusted: [], isListed: true }],
  "a former one": [{ state: "ended" }, { trusted: ["former"], isListed: true }],
  "a withdrawn one": [{ state: "withdrawn" }, { trusted: [], isListed: false }],
  "an expired invitation": [
    { state: "invited", partner: null },
    { trusted: [], isListed: false },
  ],
  "a state of a later version": [{ state: "paused" }, { trusted: [], isListed: false }],
});

const read = (...args: Parameters<typeof createAccess>) => createPairingStore(createAccess(...args), "alder").read();

testCases(
  "the witness has new keys",
  async (action: string) => (await read({}, action)).getKeys().id !== (await read({})).getKeys().id,
  {
    "after a restore": ["restore-confirmed", true],
    "after they were replaced": ["witness-keys-replaced", true],
    "after no other action": ["token-added", false],
  },
);

testCases(
  "the pairings are all known",
  async (lostEntries: number[]) => (await read({}, undefined, lostEntries)).isComplete,
  {
    "with all actions": [[], true],
    "not if one is lost": [[7], false],
  },
);

testCases("a stored pairing", async (row: Row) => (await read(row)).pairings[0]?.wasConfirmed, {
  "was confirmed": [{ was_confirmed: 1 }, true],
  "was not": [{ was_confirmed: 0 }, false],
});
