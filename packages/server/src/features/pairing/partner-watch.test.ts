import assert from "node:assert/strict";
import { test } from "node:test";
import type { ErrorCode } from "@attestry/core";
import { AttestryError } from "@attestry/core";
import { createTestGate } from "../../../../notary/test-kit/task-gate.ts";
import { stub, testCases } from "../../../test-kit/cases.ts";
import {
  active,
  birch,
  ended,
  lostMemory,
  memory,
  offerOf,
  type ServedLog,
  serve,
  stateOf,
} from "../../../test-kit/pairing-stubs.ts";
import type { Pairing } from "./pairing-store.ts";
import { createPartnerWatch, type PartnerWatchDeps } from "./partner-watch.ts";
import type { WitnessMemory } from "./witness-memory.ts";

interface Case {
  readonly pairing?: Partial<typeof active>;
  readonly log?: ServedLog;
  readonly memory?: WitnessMemory;
  readonly now?: number;
  readonly isClosed?: boolean;
  /** How the partner answers a request for a cosignature, or the news of an end. */
  readonly error?: ErrorCode;
}

function setUp(given: Case) {
  const pairing = { ...active, ...given.pairing };
  const state = stateOf([pairing]);
  const writes: Pairing[] = [];
  const ask = async () => given.error && Promise.reject<void>(new AttestryError(given.error));
  const deps = stub<PartnerWatchDeps>({
    notary: { probeWitness: ask, gate: createTestGate(given.isClosed ? ["acts-to-repeat"] : []) },
    store: { read: async () => state, put: async (_actor, _previous, next) => void writes.push(next) },
    messages: { sendEnd: ask },
    memory: given.memory ?? memory,
    fetch: serve(given.log),
    now: () => given.now ?? 0,
  });
  const watch = createPartnerWatch(deps);
  return {
    watch,
    deps,
    pairing,
    writes,
    readCondition: async () => (await watch.checkHealth(pairing, state.getKeys())).condition,
  };
}

const rewritten = { isRewritten: true };
const earlierKeys = [{ verifierKeys: birch.logKeys, stolenSince: "1970-01-01T00:00:01Z" }];
const afterTheft = stub<WitnessMemory>({
  read: async (...args) => ({ ...(await memory.read(...args)), keyHistory: { verifierKeys: [], earlierKeys } }),
});
const unasking = { partner: { ...birch, asksToCosign: false } };
testCases(
  "a visit",
  async (given: Case) => {
    const { watch, pairing, writes, readCondition } = setUp(given);
    await watch.visitAll();
    const isLogged = writes[0]?.rewrittenAt !== undefined;
    return [await readCondition(), watch.hasAlarm(pairing) && "alarm", isLogged && "logged"].filter(Boolean).join(", ");
  },
  {
    "an idle log": [{ now: 601 }, "working"],
    "a log that has just grown": [{ log: { size: 6 }, now: 600 }, "working"],
    "one that grows without asking": [{ log: { size: 6 }, now: 601 }, "silent"],
    "no answer": [{ log: { isSilent: true } }, "silent"],
    "a shorter log": [{ log: { size: 4 } }, "shorter, alarm"],
    "a successor": [{ log: { origin: "elm" } }, "successor"],
    "a rewrite": [{ log: rewritten }, "rewritten, alarm, logged"],
    "a rewrite under another name": [{ log: { ...rewritten, origin: "elm" } }, "rewritten, alarm, logged"],
    "a false status makes no rewrite of a loss": [
      { log: { origin: "elm", size: 3, laterCount: 4, claimedSize: 6 } },
      "successor",
    ],
    "a theft of the log's keys": [{ memory: afterTheft }, "silent"],
    "it hides no rewrite": [{ memory: afterTheft, log: rewritten }, "rewritten, alarm, logged"],
    "nor missing entries": [{ memory: afterTheft, log: { size: 4 } }, "shorter, alarm"],
    "unknown keys prove no rewrite": [
      { pairing: { partner: { ...birch, logKeys: offerOf("birch", 2).logKeys } }, log: rewritten },
      "silent",
    ],
    "a rewrite that is logged already": [{ log: rewritten, pairing: { rewrittenAt: 1 } }, "rewritten, alarm"],
    "a closed copy logs nothing": [{ log: rewritten, isClosed: true }, "rewritten, alarm"],
    "the witness has new keys": [{ pairing: { keysId: "earlier" } }, "outdated"],
    "they hide no alarm": [{ pairing: { keysId: "earlier" }, log: { size: 4 } }, "shorter, alarm"],
    "it has lost its memory": [{ memory: lostMemory }, "memory-lost"],
    "neither matters unless it is asked": [
      { pairing: { ...unasking, keysId: "earlier" }, memory: lostMemory },
      "working",
    ],
    "a log is not read unless it is asked": [{ pairing: unasking, log: rewritten }, "working"],
  },
);

test("a successor whose status fails is not said to lack every entry", async () => {
  const { deps, pairing } = setUp({});
  const successor = serve({ origin: "elm", size: 4 });
  const watch = createPartnerWatch({
    ...deps,
    fetch: (url, init) => (url.endsWith("/status") ? serve({ isSilent: true }) : successor)(url, init),
  });
  await watch.visitAll();
  assert.deepEqual(await watch.checkHealth(pairing, stateOf([]).getKeys()), {
    condition: "successor",
    missingEntries: 1,
  });
});

testCases(
  "a confirmed pairing",
  async (given: Case) => {
    const { watch, writes, readCondition } = setUp({ pairing: { state: "confirmed" }, ...given });
    await watch.probeConfirmed(new AbortController().signal);
    return writes[0]?.state ?? readCondition();
  },
  {
    "is relied on after a cosignature": [{}, "active"],
    "not before": [{ error: "UNAVAILABLE_SERVER" }, "waiting"],
    "not if the partner knows another history": [{ error: "VERIFY_CONSISTENCY" }, "refuses"],
    "not by a closed copy": [{ isClosed: true }, "waiting"],
    "is made active only once": [{ pairing: active }, "working"],
  },
);

testCases(
  "in two rounds, an end is sent",
  async (given: Case, t) => {
    const { watch, deps } = setUp({ pairing: ended, ...given });
    const sendEnd = t.mock.method(deps.messages, "sendEnd");
    await watch.sendEnds();
    await watch.sendEnds();
    return sendEnd.mock.callCount();
  },
  {
    once: [{}, 1],
    "again after a failure": [{ error: "UNAVAILABLE_SERVER" }, 2],
    "not after a week": [{ now: 7 * 86_400 }, 0],
    "never for a pairing in force": [{ pairing: active }, 0],
  },
);
