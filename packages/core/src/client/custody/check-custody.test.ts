import assert from "node:assert/strict";
import { test } from "node:test";
import { clerk, keeper, nameOf, openOffice, origin } from "../../../test-kit/content-vectors/office.ts";
import { decodeBase64, encodeBase64 } from "../../bytes.ts";
import { type CborMap, type CborValue, decodeCbor, encodeCbor } from "../../cose/cbor.ts";
import { custodyContentType, encodeCustodyEvent } from "../../custody/custody-event.ts";
import { emptyTrust, parseTrustFile } from "../../trust/trust-file.ts";
import type { CustodyEntry } from "../api-types.ts";
import { checkCustody, checkCustodyEvent, readCustody } from "./check-custody.ts";

const objectId = "aebagbafaydqqcikbmga2dqpca";

/** An event as a notary lists it. Only its bytes count, not the fields beside them. */
function listed(sequence: number, about: { objectId?: string; who?: string } = {}): CustodyEntry {
  const event = encodeCustodyEvent({
    objectId,
    sequence,
    contentHash: new Uint8Array(32),
    subject: "record 17",
    who: "clerk",
    purpose: "filing",
    time: 1_700_000_000,
    salt: new Uint8Array(16),
    action: "read",
    ...about,
  });
  const time = "2023-11-14T22:13:20Z";
  const said = { objectId, who: "somebody else", purpose: "none", time, inLog: true } as const;
  return { action: "read", ...said, entryIndex: sequence, event: encodeBase64(event) };
}

const problems = (ref: string, events: CustodyEntry[]) =>
  readCustody(ref, { issuer: "notary", events }).map(({ problem }) => problem);

test("each object's events must be numbered from 0 without a gap, whether listed by id or by hash", () => {
  const other = "bebagbafaydqqcikbmga2dqpca";
  const good = [listed(0), listed(1), listed(2)];
  assert.deepEqual(problems(objectId, good), [undefined, undefined, undefined]);
  assert.deepEqual(problems("00".repeat(32), [listed(0), listed(0, { objectId: other }), listed(1)]), [
    undefined,
    undefined,
    undefined,
  ]);
  assert.deepEqual(problems(objectId, [listed(1)]), ["gap"]);
  assert.deepEqual(problems(objectId, [listed(0), listed(2)]), [undefined, "gap"]);
  assert.deepEqual(problems(objectId, [listed(0), listed(0)]), [undefined, "order"]);
  assert.deepEqual(problems(objectId, [listed(0, { objectId: other })]), ["another_object"]);
  assert.deepEqual(problems("11".repeat(32), good), ["another_object", "another_object", "another_object"]);
  for (const event of ["", "AA==", "!", encodeBase64(new Uint8Array(9000))])
    assert.deepEqual(problems(objectId, [{ ...listed(0), event }]), ["malformed"]);
});

test("an event's facts are read from its bytes, not from the fields that the notary adds", () => {
  const [read] = readCustody(objectId, { issuer: "notary", events: [listed(0)] });
  assert.equal(read?.event?.who, "clerk");
});

test("an inconsistent event is reported as broken without asking the log", async () => {
  const [read] = readCustody(objectId, { issuer: "notary", events: [listed(3)] });
  const notary = { proofFile: () => assert.fail("it was asked") };
  assert.ok(read);
  const checked = await checkCustodyEvent(read, "notary", { notary, trust: emptyTrust, origin: "log" });
  assert.deepEqual([checked.status, checked.problem], ["broken", "gap"]);
});

function withMember(entry: CustodyEntry, key: string, value: CborValue): CustodyEntry {
  const members = decodeCbor(decodeBase64(entry.event)) as CborMap;
  return { ...entry, event: encodeBase64(encodeCbor(members.set(key, value))) };
}

/** Logs three events with `signed` in the middle, and checks them with `shown` in its place. */
async function checkChain(signed: CustodyEntry, shown = signed, claims: object = {}): Promise<unknown[]> {
  const { log, register, trustWithKeeper } = openOffice();
  const trust = parseTrustFile(JSON.stringify(trustWithKeeper));
  const usual = { by: keeper, subject: "record 17", contentType: custodyContentType };
  for (const entry of [listed(0), signed, listed(2)])
    await register(decodeBase64(entry.event), { ...usual, ...(entry === signed && claims) });
  const custody = { issuer: nameOf(keeper), events: [listed(0), shown, listed(2)] };
  const notary = { proofFile: (index: number) => log.proof(index) };
  const checked = await checkCustody(objectId, custody, { notary, trust, origin });
  return checked.map(({ status, problem, summary = "" }) =>
    /newer verifier/.test(summary) ? `${status}, too new` : (problem ?? status),
  );
}

test("a genuine event with a new member or action asks for a newer verifier, and leaves no gap", async () => {
  for (const event of [withMember(listed(1), "idea", 1), withMember(listed(1), "action", "later idea")])
    assert.deepEqual(await checkChain(event), ["holds", "unknown, too new", "holds"]);
});

test("one chain may have events that name their record in the log, and events that do not", async () => {
  assert.deepEqual(await checkChain(listed(1), listed(1), { subject: "vault:*" }), ["holds", "holds", "holds"]);
});

test("an event that only looks too new is broken like any other", async () => {
  const event = withMember(listed(1), "idea", 1);
  assert.deepEqual(await checkChain(listed(1), event), ["holds", "edited", "holds"]);
  assert.equal((await checkChain(event, event, { by: clerk }))[1], "another_signer");
  assert.equal((await checkChain(event, event, { contentType: "text/plain" }))[1], "another_statement");
  assert.equal((await checkChain(event, event, { subject: "record 18" }))[1], "another_statement");
  assert.equal((await checkChain(withMember(event, "object", "bebagbafaydqqcikbmga2dqpca")))[1], "another_object");
  assert.deepEqual(await checkChain(withMember(event, "sequence", 2)), ["holds", "gap", "order"]);
});
