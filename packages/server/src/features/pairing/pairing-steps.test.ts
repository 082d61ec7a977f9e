import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import {
  encodeInvitation,
  hashOffer,
  type Offer,
} from "../../../../notary/src/notary/witness/pairing/pairing-protocol.ts";
import { stub, testCases } from "../../../test-kit/cases.ts";
import {
  active,
  birch,
  cedar,
  ended,
  memory,
  offerOf,
  serve,
  signHead,
  stateOf,
} from "../../../test-kit/pairing-stubs.ts";
import type { FormerPartnerRecord } from "./former-partner-records.ts";
import {
  pairingPrincipal as actor,
  createPairingSteps,
  type PairingSteps,
  type PairingStepsDeps,
} from "./pairing-steps.ts";
import type { Pairing } from "./pairing-store.ts";

interface Case {
  /** The pairing that the step is about. */
  readonly pairing?: Pairing;
  readonly others?: readonly Pairing[];
  readonly activatedIds?: readonly string[];
  readonly now?: number;
  readonly hasAddress?: boolean;
  readonly hasAlarm?: boolean;
  readonly difference?: "shorter" | "rewritten";
  readonly fetch?: PairingStepsDeps["fetch"];
}

const id = "1".repeat(32);
const twoWeeks = 14 * 86_400;
const invited: Pairing = { id, state: "invited", since: 0, asksToCosign: true, keysId: "keys" };
const comparing: Pairing = { ...invited, state: "comparing", partner: birch, code: "1234 5678" };
const unasking: Offer = { ...birch, asksToCosign: false };
const four = new Array<Pairing>(4).fill({ ...active, partner: cedar });
const five = [...four, { ...active, partner: cedar }];

function setUp({
  pairing,
  others = [],
  now = 0,
  hasAddress = true,
  hasAlarm = false,
  difference,
  fetch,
  activatedIds = [],
}: Case) {
  const formerRecords = new Map(
    difference ? [[active.id, stub<FormerPartnerRecord>({ open: { condition: difference, missingEntries: 2 } })]] : [],
  );
  const state = stateOf(pairing ? [...others, pairing] : others, { formerRecords, activatedIds });
  const writes: string[] = [];
  const deps = stub<PairingStepsDeps>({
    notary: { origin: "alder", verifierKeys: [] },
    access: {
      now: () => now,
      getOwnUrl: () => (hasAddress ? "https://alder.example" : undefined),
      notaryIssuer: { deriveSecret: (purpose) => sha256(encodeUtf8(purpose)) },
    },
    store: {
      read: async () => state,
      put: async (_actor, _previous, next) =>
        void writes.push(next.endedBy ? `${next.state} by ${next.endedBy}` : next.state),
      recordFormer: async (_actor, action) => void writes.push(action),
    },
    memory: { ...memory, prepare: async () => {} },
    fetch,
    fetchFormer: fetch,
    visitLog: async () => {},
    hasAlarm: () => hasAlarm,
  });
  return { ...createPairingSteps(deps), deps, state, writes };
}

/** What the step has stored, and then the code of its refusal. */
async function take(given: Case, step: (steps: PairingSteps) => Promise<unknown>): Promise<string> {
  const { steps, writes } = setUp(given);
  await step(steps).catch((error) => writes.push(error.code ?? error));
  return writes.join(", ");
}

testCases(
  "inviting",
  (given: Case & { asks?: boolean }) => take(given, (steps) => steps.invite(actor, given.asks ?? true)),
  {
    "a fifth witness": [{ others: four }, "invited"],
    "a sixth": [{ others: five }, "POLICY_TOO_LARGE"],
    "a sixth that is not asked to cosign": [{ others: five, asks: false }, "invited"],
    "an ended pairing does not count": [{ others: [...four, ended] }, "invited"],
    "nor does one that is not asked": [{ others: [...four, { ...active, asksToCosign: false }] }, "invited"],
    "nor one with earlier keys": [{ others: [...four, { ...active, keysId: "earlier" }] }, "invited"],
    "without an address": [{ hasAddress: false }, "MALFORMED_REQUEST"],
  },
);

testCases(
  "an invitation",
  (given: Case & { offer?: Offer }) =>
    take({ pairing: invited, ...given }, (steps) => steps.answerOffer(id, given.offer ?? birch)),
  {
    "lasts 14 days": [{ now: twoWeeks - 1 }, "comparing"],
    "and not a second longer": [{ now: twoWeeks }, "NOT_FOUND"],
    "ends with the witness's keys": [{ pairing: { ...invited, keysId: "earlier" } }, "NOT_FOUND"],
    "must be known": [{ pairing: { ...invited, id: "other" } }, "NOT_FOUND"],
    "answers the same offer again": [{ pairing: comparing }, ""],
    "not once it is cancelled": [{ pairing: { ...comparing, state: "withdrawn" } }, "NOT_FOUND"],
    "takes no second offer": [{ pairing: comparing, offer: cedar }, "NOT_FOUND"],
    "is not for the office itself": [{ offer: { ...birch, origin: "alder" } }, "MALFORMED_REQUEST"],
    "works if only the inviter asks": [{ offer: unasking }, "comparing"],
    "works if only the other asks": [{ pairing: { ...invited, asksToCosign: false } }, "comparing"],
    "not if neither asks": [{ pairing: { ...invited, asksToCosign: false }, offer: unasking }, "POLICY_AUTHORITY"],
  },
);

testCases(
  "an invitation is shown",
  (given: Case) => {
    const { messages, state } = setUp(given);
    return messages.findInvitation(invited, state) !== undefined;
  },
  {
    "while it is open": [{}, true],
    "not once it has expired": [{ now: twoWeeks }, false],
    "not without an address": [{ hasAddress: false }, false],
  },
);

const answer = (body: object, status = 200): Case => ({ fetch: async () => Response.json(body, { status }) });
testCases(
  "accepting",
  ({ promised = birch, ...given }: Case & { promised?: Offer }) => {
    const invitation = encodeInvitation({ url: birch.url, id, commitment: hashOffer(id, promised) });
    return take({ ...answer(promised), ...given }, (steps) => steps.accept(actor, invitation, true));
  },
  {
    "the promised offer": [{ others: four }, "comparing"],
    "another offer": [answer({ ...birch, organization: "Mal" }), "VERIFY_SIGNATURE"],
    "an offer for another address": [{ promised: cedar }, "VERIFY_SIGNATURE"],
    "an offer under this office's name": [
      { promised: { ...offerOf("alder", 3), url: birch.url } },
      "MALFORMED_REQUEST",
    ],
    "a second time": [{ pairing: comparing }, "CONFLICT_EXISTS"],
    "a used invitation": [answer({}, 404), "NOT_FOUND"],
    "where neither asks": [answer({ code: "POLICY_AUTHORITY" }, 403), "POLICY_AUTHORITY"],
    "behind a firewall": [answer({}, 403), "UNAVAILABLE_SERVER"],
  },
);

const offering = (changes: Partial<Offer>): Case => ({
  others: [active],
  pairing: { ...comparing, partner: { ...birch, ...changes } },
});
const successor = { ...offering({ origin: "birch/2" }), fetch: serve({ origin: "birch/2", size: 3 }), missing: 2 };
const renewed = "ended by renewal, confirmed";
testCases(
  "confirming",
  ({ code = "1234-5678", missing, ...given }: Case & { code?: string; missing?: number }) =>
    take({ pairing: comparing, ...given }, (steps) => steps.confirm(actor, id, code, missing)),
  {
    "waits for the first cosignature": [{ others: four }, "confirmed"],
    "beside an open invitation": [{ others: [{ ...invited, id: "other" }] }, "confirmed"],
    "unless none is asked for": [{ pairing: { ...comparing, asksToCosign: false }, others: five }, "active"],
    "another code": [{ code: "1234 5679" }, "VERIFY_SIGNATURE"],
    "a cancelled pairing": [{ pairing: { ...comparing, state: "withdrawn" } }, "NOT_FOUND"],
    "with earlier keys": [{ pairing: { ...comparing, keysId: "earlier" } }, "NOT_FOUND"],
    "a sixth witness": [{ others: five }, "POLICY_TOO_LARGE"],
    "a sixth by a renewal": [{ others: [...five, { ...active, asksToCosign: false }] }, "POLICY_TOO_LARGE"],
    "a renewal of the fifth": [{ others: [...four, active] }, renewed],
    "a renewal during an alarm": [{ others: [active], hasAlarm: true }, "VERIFY_CONSISTENCY"],
    "a former partner during an alarm": [{ others: [ended], hasAlarm: true }, "VERIFY_CONSISTENCY"],
    "beside another office's alarm": [{ others: [{ ...ended, partner: cedar }], hasAlarm: true }, "confirmed"],
    "a former partner's successor notes its loss": [
      { ...successor, others: [ended], hasAlarm: true, difference: "shorter" },
      "partner-difference-noted, confirmed",
    ],
    "but not a larger loss": [
      { ...successor, others: [ended], difference: "shorter", fetch: serve({ origin: "birch/2" }), missing: 0 },
      "confirmed",
    ],
    "nor a loss at another address": [
      { ...successor, others: [{ ...ended, partner: { ...birch, url: cedar.url } }], difference: "shorter" },
      "confirmed",
    ],
    "but not its rewrite": [{ ...successor, others: [ended], difference: "rewritten" }, "confirmed"],
    "a partner's log at another address": [offering({ url: cedar.url }), "CONFLICT_EXISTS"],
    "another office at a partner's address": [offering({ ...cedar, url: birch.url }), "CONFLICT_EXISTS"],
    "a successor settles missing entries": [{ ...successor, hasAlarm: true }, renewed],
    "a successor with a name that was cosigned before": [
      { ...successor, others: [{ ...ended, id: "first", partner: { ...birch, origin: "birch/2" } }, active] },
      "CONFLICT_EXISTS",
    ],
    "only by their number": [{ ...successor, missing: 1 }, "VERIFY_INCLUSION"],
    "a successor settles no rewrite": [{ ...successor, others: [{ ...active, rewrittenAt: 1 }] }, "VERIFY_CONSISTENCY"],
  },
);

testCases(
  "the witness must still remember a log",
  async (earlier: Pairing, t) => {
    const { steps, deps } = setUp({ pairing: comparing, others: [earlier] });
    const prepare = t.mock.method(deps.memory, "prepare");
    await steps.confirm(actor, id, "12345678");
    return prepare.mock.calls[0]?.arguments[2];
  },
  {
    "that its keys may have cosigned": [ended, true],
    "not with new keys": [{ ...ended, keysId: "earlier" }, false],
    "not if it was never confirmed": [{ ...ended, wasConfirmed: false }, false],
    "not if it was never asked": [{ ...ended, partner: unasking }, false],
    "not for another office's sake": [{ ...ended, partner: cedar }, false],
  },
);

test("pairing again hands the last cosigned checkpoint to the new keys", async (t) => {
  const { steps, deps } = setUp({ pairing: comparing, others: [{ ...active, keysId: "earlier" }] });
  const prepare = t.mock.method(deps.memory, "prepare");
  await steps.confirm(actor, id, "12345678");
  assert.deepEqual(prepare.mock.calls[0]?.arguments[3], await signHead());
});

testCases("ending", (given: Case) => take(given, (steps) => steps.end(actor, active.id)), {
  "a pairing in force": [{ pairing: active }, "ended by us"],
  "an unconfirmed one leaves nothing to trust": [{ pairing: { ...comparing, id: active.id } }, "withdrawn by us"],
  "takes note of the other's end": [{ pairing: { ...ended, endedBy: "them" } }, "ended by us"],
  "takes note of a difference": [{ pairing: ended, difference: "shorter" }, "partner-difference-noted"],
  "a second time": [{ pairing: ended }, "NOT_FOUND"],
  "does not undo a withdrawal": [{ pairing: { ...ended, state: "withdrawn" } }, "NOT_FOUND"],
});

test("the end logs the last cosigned checkpoint, whose row can be deleted", async (t) => {
  const { steps, deps } = setUp({ pairing: active });
  const put = t.mock.method(deps.store, "put");
  await steps.end(actor, active.id);
  assert.deepEqual(put.mock.calls[0]?.arguments[3], { formerPairing: active.id, cosigned: (await signHead()).note });
});

testCases(
  "the other office's end",
  (given: Case & { secret?: string }) => take(given, (steps) => steps.acceptEnd(active.id, given.secret ?? "secret")),
  {
    "with its secret": [{ pairing: active }, "ended by them"],
    "without it": [{ pairing: active, secret: "guess" }, "NOT_FOUND"],
    "does not undo a withdrawal": [{ pairing: { ...ended, state: "withdrawn" } }, ""],
  },
);

const earlier: Pairing = { ...ended, id: "earlier", endedBy: "renewal" };
const renamed: Pairing = { ...ended, partner: { ...birch, organization: "elm" } };
const withdrawn = "withdrawn by us";
testCases(
  "withdrawing",
  (given: Case) => take({ pairing: ended, ...given }, (steps) => steps.withdraw(actor, ended.id)),
  {
    "an ended pairing": [{}, withdrawn],
    "one in force": [{ pairing: active }, "NOT_FOUND"],
    "covers an earlier pairing with the same keys": [{ others: [earlier] }, `withdrawn by renewal, ${withdrawn}`],
    "not one with other keys": [
      { others: [{ ...earlier, partner: { ...birch, witnessKeys: cedar.witnessKeys } }] },
      withdrawn,
    ],
    "nor one that relied on no cosignature": [{ others: [{ ...earlier, asksToCosign: false }] }, withdrawn],
    "nor one in force": [{ others: [{ ...active, id: "later" }] }, withdrawn],
    "covers the office's earlier name": [
      { pairing: renamed, others: [earlier], activatedIds: [ended.id] },
      `withdrawn by renewal, ${withdrawn}`,
    ],
    "not an office whose keys it has only copied": [{ pairing: renamed, others: [earlier] }, withdrawn],
    "nor if it was never asked to use them": [
      { pairing: { ...renamed, asksToCosign: false }, others: [earlier], activatedIds: [ended.id] },
      withdrawn,
    ],
    "nor if it could cosign with a key of its own": [
      {
        pairing: { ...ended, partner: { ...cedar, witnessKeys: [...cedar.witnessKeys, ...birch.witnessKeys] } },
        others: [earlier],
        activatedIds: [ended.id],
      },
      withdrawn,
    ],
  },
);

testCases("telling of an end", (status: number) => setUp(answer({}, status)).messages.sendEnd(ended), {
  "an office that takes note": [200, undefined],
  "one that has forgotten the pairing": [404, undefined],
  "one that fails": [503, "UNAVAILABLE_SERVER"],
});
