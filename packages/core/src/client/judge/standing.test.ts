/** The rows of docs/format/standing.md that need a notary. The vectors have the others. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { storedFileIssuer } from "../../statement/reserved-claims.ts";
import type { PaperStep } from "../api-types.ts";
import { recordStandingOfSteps } from "./gather-record-standings.ts";
import type { JudgedContent, JudgeResult } from "./judge-types.ts";
import { decideStanding, type StandingContext, standingOfVersion } from "./standing.ts";

const now = Date.parse("2027-01-10T06:00Z") / 1000;
const answered = [{ name: "later", status: "pass" }];

/** A verified file, for which the notary has answered. */
function resultOf(members: object = {}, reportMembers: object = {}): JudgeResult {
  const report = { checks: answered, later: [], ...reportMembers };
  return { verdict: "verified", outcome: "verified", contact: "reached", report, ...members } as unknown as JudgeResult;
}
function endedByRegister(reason: string, recordStanding?: object): JudgeResult {
  const later = [{ kind: "revokes", issuer: "urn:key", issuedAt: now, ending: { reason } }];
  return resultOf({ verdict: "revoked", outcome: "revoked", recordStanding }, { later });
}
const copy = { issuedBy: { capacity: "copy" } };
const offline = { contact: "not_asked" };
const stored = { statement: { issuer: storedFileIssuer } };
const hashOnly = (contentType?: string, members = {}) =>
  resultOf({ unchecked: ["content"], ...members }, { statement: { contentType } });
const holding = (state: string) => ({ attachments: [{ name: "a", answer: { standing: { state } } as JudgedContent }] });

const cases: Record<string, [expected: string, result: JudgeResult, context?: Partial<StandingContext>]> = {
  "a file for which the notary answered": ["in_force", resultOf()],
  "one for which it did not": ["unanswered", resultOf({ contact: "unreachable" }, { checks: [] })],
  "a redacted file whose recording was not asked for": ["unanswered", resultOf({}, { source: { checks: [] } })],
  "one whose signer was revoked": ["signer", resultOf({ verdict: "issuer_revoked" })],
  "an incomplete one": ["unproven", resultOf({ verdict: "incomplete", outcome: "incomplete" })],
  "at a mirror of last night": ["in_force", resultOf({ mirrorAsOf: now - 30_000 })],
  "at a mirror of last week": ["stale", resultOf({ mirrorAsOf: now - 600_000 })],
  "a copy whose register answered": ["in_force", resultOf({ recordStanding: {} }, copy)],
  "a copy whose register did not": ["register", resultOf({}, copy)],
  "a copy of a closed record": ["register", resultOf({ recordStanding: { isClosed: true } }, copy)],
  "a paper whose register may lack a step": ["register", resultOf({ recordStanding: { behind: "It is old." } })],
  "a paper whose register failed": ["register", resultOf({ recordStanding: { incomplete: true } })],
  "an instrument to which others refer": [
    "later_instruments",
    resultOf({ recordStanding: { isUnclear: true, incomplete: true } }),
  ],
  "an extract with a list of instruments, without its register": [
    "register",
    resultOf({}, { record: { force: "full", listsInstruments: true } }),
  ],
  "an extract of unknown force": ["register", resultOf({}, { record: {} })],
  "a reason of a later version": ["closed", resultOf({ recordStanding: { ended: { reason: "lapsed" } } })],
  "a copy whose source was not followed": ["source", resultOf({ unchecked: ["source"] })],
  "a PDF whose source was not asked for": ["source", resultOf(), { sources: [resultOf({}, { checks: [] })] }],
  "a last day that goes on in Hawaii": ["in_force", resultOf({}, { record: { force: "full", lastDay: "2027-01-09" } })],
  "a last day that is over everywhere": ["expired", resultOf({}, { record: { force: "full", lastDay: "2027-01-08" } })],
  "an archive with a revoked permit": ["attachment", resultOf(), holding("ended")],
  "an archive with an unknown file": ["in_force", resultOf(), holding("unknown")],
  "the same archive with a revoked permit, offline": [
    "attachment",
    resultOf(offline, { checks: [] }),
    holding("ended"),
  ],
  "a stored file": ["stored", resultOf({}, stored)],
  "a stored file, offline": ["stored", resultOf(offline, { ...stored, checks: [] })],
  "a stored file whose server is down": ["unanswered", resultOf({ contact: "unreachable" }, { ...stored, checks: [] })],
  "a stored file that vouches for itself": [
    "unvouched",
    resultOf(offline, { ...stored, vouchedBy: { signer: "nobody" } }),
  ],
  "the hash of a PDF": ["content", hashOnly("application/pdf")],
  "the hash of a file of unknown type": ["content", hashOnly()],
  "the hash of a video": ["in_force", hashOnly("video/mp4")],
  "the hash of a step's document": ["content", hashOnly("text/plain", { behindSteps: [], recordStanding: {} })],
  "a struck copy, without its register": ["void", endedByRegister("void")],
  "a struck copy, after the order was taken back": ["replaced", endedByRegister("void", {})],
  "an expired certificate, after a renewal": ["expired", endedByRegister("expired", {})],
};
for (const [name, [expected, result, context]] of Object.entries(cases))
  test(`${name}: ${expected}`, () => {
    const standing = decideStanding(result, { now, ...context });
    if (standing.state === "unknown") assert.equal(standing.cause, expected);
    else assert.equal(standing.state === "ended" ? standing.reason : standing.state, expected);
  });

test("a document has ended only if the whole effect of every step has", () => {
  const reasonOf = (...endings: (object | undefined)[]) =>
    recordStandingOfSteps(endings.map((ended) => ({ ended }) as PaperStep)).ended?.reason;
  assert.equal(reasonOf({ reason: "void" }), "void");
  assert.equal(reasonOf({ reason: "void" }, undefined), undefined, "it was recorded again");
  assert.equal(reasonOf({ reason: "void" }, { reason: "released" }), "released");
  assert.equal(reasonOf({ reason: "replaced", isPartly: true }), undefined);
});

test("an address without facts is in force only if its record is shown to be", () => {
  assert.deepEqual(standingOfVersion("current", {}), { state: "in_force" });
  assert.deepEqual(standingOfVersion("current", { isClosed: true }), { state: "unknown", cause: "register" });
  const instrumentsChanged = { entryIndex: 7, at: "2026-06-01T00:00:00Z" };
  assert.deepEqual(standingOfVersion("current", { instrumentsChanged }), { state: "unknown", cause: "register" });
  assert.deepEqual(standingOfVersion("unknown", {}), { state: "unknown", cause: "register" });
  assert.deepEqual(standingOfVersion("outdated", {}), { state: "ended", reason: "replaced" });
});
