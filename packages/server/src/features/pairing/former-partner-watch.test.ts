import type { RecordedAction } from "../../../../notary/src/access/action-event.ts";
import type { Offer } from "../../../../notary/src/notary/witness/pairing/pairing-protocol.ts";
import { createTestGate } from "../../../../notary/test-kit/task-gate.ts";
import { stub, testCases } from "../../../test-kit/cases.ts";
import {
  active,
  birch,
  cedar,
  ended,
  lostMemory,
  memory,
  type ServedLog,
  serve,
  signHead,
  stateOf,
} from "../../../test-kit/pairing-stubs.ts";
import { deriveFormerRecords } from "./former-partner-records.ts";
import { createFormerPartnerWatch } from "./former-partner-watch.ts";
import type { Pairing } from "./pairing-store.ts";
import type { WitnessMemory } from "./witness-memory.ts";

interface Case {
  /** What Birch serves at each visit. At "noted", the administrator takes note of the difference. */
  readonly visits?: readonly (ServedLog | "noted")[];
  readonly pairing?: Partial<Pairing>;
  readonly earlier?: readonly Pairing[];
  readonly later?: readonly Pairing[];
  readonly memory?: WitnessMemory;
  readonly endDetails?: object;
  readonly isClosed?: boolean;
}

const cosigned = (await signHead()).note;
const rewritten = { isRewritten: true };
const shorter = { size: 4 };

/** What the page shows in the end, and how many differences were logged. */
async function visit({ visits = [rewritten], earlier = [], later = [], ...given }: Case): Promise<string> {
  const pairing = { ...ended, ...given.pairing };
  const actions: RecordedAction[] = [];
  const record = (action: string, details: object = {}) =>
    void actions.push({ ...stub<RecordedAction>({ action }), details: { ...details, formerPairing: pairing.id } });
  const read = async () => stateOf([...earlier, pairing, ...later], { formerRecords: deriveFormerRecords(actions) });
  let log: ServedLog = {};
  const watch = createFormerPartnerWatch({
    notary: stub({ gate: createTestGate(given.isClosed ? ["acts-to-repeat"] : []) }),
    store: stub({ read, recordFormer: async (_actor, action, _pairing, details) => record(action, details) }),
    memory: given.memory ?? memory,
    fetch: (url, init) => serve(log)(url, init),
  });
  record("pairing-changed", given.endDetails ?? { cosigned });
  for (const next of visits) {
    if (next === "noted") record("partner-difference-noted");
    else log = next;
    await watch.visitAll(new AbortController().signal);
  }
  const { condition, comparison = "unwatched" } = watch.describe(pairing, await read());
  return `${condition ?? comparison} ${actions.filter(({ action }) => action.startsWith("partner-log")).length}`;
}

testCases("a former partner's log", visit, {
  grows: [{ visits: [{ size: 6 }] }, "agrees 0"],
  "is gone": [{ visits: [{ isSilent: true }] }, "unknown 0"],
  "is rewritten": [{}, "rewritten 1"],
  "is rewritten, and the witness's row is deleted": [{ memory: lostMemory }, "rewritten 1"],
  "has no checkpoint to be compared with": [{ memory: lostMemory, endDetails: {} }, "unknown 0"],
  "is rewritten while this copy is closed": [{ isClosed: true }, "differs 0"],
  "is rewritten, and put back": [{ visits: [rewritten, {}] }, "rewritten 1"],
  "is rewritten under another name": [{ visits: [{ ...rewritten, origin: "elm" }] }, "rewritten 1"],
  "has lost entries, and a false status denies it": [
    { visits: [{ origin: "elm", size: 3, laterCount: 4, claimedSize: 6 }] },
    "successor 1",
  ],
  "keeps shrinking": [{ visits: [shorter, { size: 3 }] }, "shorter 1"],
  "shrinks, and is then rewritten": [{ visits: [shorter, rewritten] }, "rewritten 2"],
  "stays as short as was noted": [{ visits: [shorter, "noted"] }, "differs 1"],
  "shrinks further than was noted": [{ visits: [shorter, "noted", { size: 3 }] }, "shorter 2"],
  "fills a noted gap with other entries": [
    { visits: [{ ...shorter, ...rewritten }, "noted", rewritten] },
    "rewritten 2",
  ],
  "grows from a noted rewrite": [{ visits: [rewritten, "noted", { ...rewritten, size: 6 }] }, "differs 1"],
  "shrinks after a noted rewrite": [{ visits: [rewritten, "noted", shorter] }, "shorter 2"],
});

const pairedAgain = (changes: Partial<Offer>): Case => ({
  later: [{ ...active, id: "new", partner: { ...cedar, ...changes } }],
});
testCases("the watch", visit, {
  "goes on beside another office's pairing": [pairedAgain({}), "rewritten 1"],
  "goes on beside a pairing that does not ask": [pairedAgain({ ...birch, asksToCosign: false }), "rewritten 1"],
  "goes on beside an unconfirmed one": [
    { later: [{ ...active, id: "new", state: "comparing", wasConfirmed: false }] },
    "rewritten 1",
  ],
  "passes to a pairing with that address": [pairedAgain({ url: birch.url }), "unwatched 0"],
  "passes to one with that log": [pairedAgain({ origin: birch.origin }), "unwatched 0"],
  "passes to one with that key": [pairedAgain({ logKeys: birch.logKeys }), "unwatched 0"],
  "passes to one in force that was invited first": [{ earlier: [{ ...active, id: "new" }] }, "unwatched 0"],
  "passes to a later one that has ended too": [{ later: [{ ...ended, id: "new" }], visits: [{}] }, "unwatched 0"],
  "keeps an open difference when it passes on": [
    { ...pairedAgain(birch), endDetails: { condition: "shorter", missingEntries: 1, served: new Uint8Array() } },
    "shorter 0",
  ],
  "keeps an alarm that the partner's own end would hide": [
    { pairing: { rewrittenAt: 1, endedBy: "them" } },
    "rewritten 0",
  ],
  "drops it once this office has ended the pairing": [{ pairing: { rewrittenAt: 1 } }, "unwatched 0"],
  "or has withdrawn it": [{ pairing: { rewrittenAt: 1, endedBy: "them", state: "withdrawn" } }, "unwatched 0"],
  "takes an end alone for no alarm": [{ pairing: { endedBy: "them" }, visits: [{}] }, "agrees 0"],
});
