import type { Offer } from "../../../../notary/src/notary/witness/pairing/pairing-protocol.ts";
import { stub, testCases } from "../../../test-kit/cases.ts";
import {
  active,
  birch,
  cedar,
  ended,
  lostMemory,
  memory,
  offerOf,
  type ServedLog,
  serve,
  stateOf,
} from "../../../test-kit/pairing-stubs.ts";
import { findSuccession } from "./find-succession.ts";
import type { FormerPartnerRecord } from "./former-partner-records.ts";
import type { Pairing } from "./pairing-store.ts";
import type { WitnessMemory } from "./witness-memory.ts";

/** By default, Birch has kept only its key, and its new log lacks two entries. */
interface Case {
  readonly offer?: Partial<Offer>;
  readonly earlier?: Partial<Pairing>;
  readonly log?: ServedLog;
  readonly noted?: "shorter" | "rewritten";
  readonly memory?: WitnessMemory;
}

const elm = offerOf("elm", 1);
const withOtherKey = { partner: { ...birch, logKeys: cedar.logKeys } };
const rewritten = { size: 5, isRewritten: true };

testCases(
  "the entries that a log of another name lacks",
  async ({ offer, earlier, log, noted, ...deps }: Case) => {
    const formerRecords = new Map([[ended.id, stub<FormerPartnerRecord>({ noted: noted && { condition: noted } })]]);
    const state = stateOf([{ ...ended, ...earlier }], { formerRecords });
    const fetch = serve({ origin: "elm", size: 3, ...log });
    return (await findSuccession({ ...active, partner: { ...elm, ...offer } }, state, { memory, fetch, ...deps }))
      ?.missingEntries;
  },
  {
    "an office is known by its key": [{}, 2],
    "by any of its keys": [{ earlier: { partner: { ...birch, logKeys: [...cedar.logKeys, ...birch.logKeys] } } }, 2],
    "by its address": [{ earlier: withOtherKey, offer: { url: birch.url } }, 2],
    "by its name": [{ earlier: withOtherKey, offer: { organization: birch.organization } }, 2],
    "another office is not compared": [{ earlier: withOtherKey }, undefined],
    "nor the same log": [{ offer: birch }, undefined],
    "nor one that does not ask": [{ offer: { asksToCosign: false } }, undefined],
    "nor one that never asked": [{ earlier: { partner: { ...birch, asksToCosign: false } } }, undefined],
    "nor one that was never confirmed": [{ earlier: { wasConfirmed: false } }, undefined],
    "nor one without a cosigned head": [{ memory: lostMemory }, undefined],
    "a whole log lacks none": [{ log: { size: 6 } }, 0],
    "a rewrite must raise its alarm first": [{ log: rewritten }, "VERIFY_CONSISTENCY"],
    "a noted loss does not excuse it": [{ log: rewritten, noted: "shorter" }, "VERIFY_CONSISTENCY"],
    "a noted rewrite does": [{ log: rewritten, noted: "rewritten" }, 1],
    "so does the pairing's alarm": [{ log: rewritten, earlier: { rewrittenAt: 1 } }, 1],
    "silence does not pass": [{ log: { isSilent: true } }, "UNAVAILABLE_SERVER"],
    "nor does a log that was not offered": [{ log: { origin: "fir" } }, "UNAVAILABLE_SERVER"],
  },
);
