import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import {
  leafHash,
  parseProofFile,
  parseStatement,
  type StatementClaims,
  signStatement,
  type Trust,
  verify,
  verifyRecordStatus,
  withStatusProof,
} from "@attestry/core";
import { encodeStatusProof, parseStatusProof } from "@attestry/core/map";
import { recordSubject, stepContentType } from "@attestry/core/register";
import { positions } from "../../../core/test-kit/runs.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { claimsOf, createIssuer, now, temporaryFolder, trustIn } from "../../../server/test-kit/notary.ts";
import { loadNotaryIssuer } from "../access/notary-issuer.ts";
import { successionKind } from "../log/log-succession.ts";
import { createNotary } from "./create-notary.ts";

/** A notary with a clock that the test sets, and a clerk. */
async function open(t: TestContext, data = temporaryFolder(t)) {
  const clock = { seconds: now() };
  const notary = await createNotary({ data, clock: () => clock.seconds * 1000 });
  t.after(() => notary.close());
  notary.nameRegisters(async () => ["land"]);
  const clerk = createIssuer();
  await notary.issuers.addKey(clerk.signer.publicKey);
  const own = await loadNotaryIssuer({ notary, path: dataFolder(data).custodyKey, now: () => clock.seconds });
  const trust = trustIn(notary);
  async function register(claims: Partial<StatementClaims> = {}, issuer = clerk, isSignedHere = false) {
    const statement = await issuer.statement({ issuedAt: clock.seconds, ...claims });
    const { index } = (await notary.register([statement], { isSignedHere })).outcomes[0] as { index: number };
    const { entry, digest } = parseStatement(statement);
    const revocation = { relation: { kind: "revokes", target: leafHash(entry), reason: "error" } } as const;
    const proof = await notary.proofFile(index);
    const check = async (status: Uint8Array | undefined, more: Partial<Trust> = {}) =>
      verify({
        proof: status ? withStatusProof(proof, status) : proof,
        digest,
        trust: { ...trust, ...more },
        now: clock.seconds,
      });
    return { index, revocation, check, status: () => notary.statusProof(index, 10) };
  }
  return { data, clock, notary, clerk, own, trust, register, size: () => notary.status.head.size };
}

test("a status proof states when no later statement existed, and counts for as long as the trust file allows", async (t) => {
  const { clock, register } = await open(t);
  const deed = await register();
  const [status, asOf] = [await deed.status(), clock.seconds];
  assert.ok(status.length <= 10_000);
  const outcome = async (given: Uint8Array | undefined, maxStatusAge?: number) => {
    const { verdict, currentAsOf } = await deed.check(given, { maxStatusAge });
    return [verdict, currentAsOf];
  };
  clock.seconds += 60;
  assert.deepEqual(await outcome(status), ["verified", asOf]);
  assert.deepEqual(await outcome(status, 60), ["verified", asOf]);
  assert.deepEqual(await outcome(status, 59), ["incomplete", asOf]);
  assert.deepEqual(await outcome(undefined, 60), ["incomplete", undefined]);
  assert.deepEqual(await outcome(undefined), ["verified", undefined]);
});

test("an entry registered after its issuer's revocation took effect gets no status proof", async (t) => {
  const { notary, clerk, clock, register } = await open(t);
  const [before, since] = [await register(), clock.seconds];
  clock.seconds += 5;
  const after = await register();
  await notary.issuers.revoke((await notary.issuers.addKey(clerk.signer.publicKey)).id, "stolen", since);
  assert.equal((await before.check(await before.status())).currentAsOf, clock.seconds);
  await assert.rejects(after.status(), { code: "POLICY_ISSUER_REVOKED" });
});

test("a revocation cannot be left out, and counts only if its signer may revoke", async (t) => {
  const { notary, register } = await open(t);
  const [revoked, contested] = [await register(), await register()];
  await revoked.status(); // a recent root from before the revocation is not reused
  const court = createIssuer();
  await notary.issuers.addKey(court.signer.publicKey);
  await register(revoked.revocation);
  await register(contested.revocation, court);
  const [status, other] = [await revoked.status(), await contested.status()];
  const left = await revoked.check(status);
  assert.deepEqual([left.verdict, left.currentAsOf], ["incomplete", undefined]);
  assert.match(left.summary, /later statement about it by .* which this proof does not show/);
  assert.equal(typeof (await contested.check(other)).currentAsOf, "number");
  assert.equal((await contested.check(other, { revokers: [court.name] })).verdict, "incomplete");

  const [proof, foreign] = [parseStatusProof(status), parseStatusProof(other)];
  const forgeries = {
    "no values": { ...proof, answers: proof.answers.map(({ path }) => ({ value: undefined, path })) },
    "the twin's answer twice": { ...proof, answers: proof.answers.map(() => proof.answers[1]!) },
    "no answers": { ...proof, answers: [] },
    "another entry's answers": { ...proof, answers: foreign.answers },
    "another entry's place": { ...proof, entry: foreign.entry },
  };
  for (const [name, forged] of Object.entries(forgeries))
    assert.equal((await revoked.check(encodeStatusProof(forged))).verdict, "invalid", name);
});

test("only the log's own key states a root, and no byte of a status proof can be changed", async (t) => {
  const { notary, register } = await open(t);
  const deed = await register();
  const status = await deed.status();
  for (const at of positions(status.length))
    assert.equal((await deed.check(status.with(at, status[at]! ^ 1))).currentAsOf, undefined, `byte ${at}`);

  const proof = parseStatusProof(status);
  const { subject, contentType, digest, mapRoot } = parseProofFile(proof.root).statement;
  const { size, rootHash } = notary.status.head;
  const claims = { subject, contentType, digest, mapRoot, after: { origin: notary.origin, size, rootHash } };
  const imitation = await register(claims as Partial<StatementClaims>, undefined, true); // as earlier versions admitted it
  const forged = encodeStatusProof({ ...proof, root: await notary.proofFile(imitation.index) });
  assert.match((await deed.check(forged)).summary, /no statement of the map's root by the log/);
  const elsewhere = await (await open(t)).register();
  assert.equal((await deed.check(await elsewhere.status())).verdict, "invalid");
});

test("requests for status proofs add at most one entry in ten seconds, and an idle log does not grow", async (t) => {
  const { clock, notary, register, size } = await open(t);
  const deed = await register();
  await notary.registerRoot();
  assert.equal(size(), 1, "the map is empty");
  await Promise.all(Array.from({ length: 20 }, (_, maxAge) => notary.statusProof(0, maxAge)));
  clock.seconds += 9;
  await notary.recordStatusProof({ register: "land", record: "1" }, 0);
  await assert.rejects(notary.statusProof(1, 0), { code: "NOT_FOUND" });
  assert.equal(size(), 2);
  clock.seconds += 1;
  await notary.statusProof(0, 11);
  assert.equal(size(), 2);
  await deed.status();
  assert.equal(size(), 3);

  await register(deed.revocation);
  for (const _look of [1, 2, 3]) await notary.registerRoot();
  assert.equal(size(), 5, "one root for the changed map");
});

test("a record's status proof shows that it does not exist, or which step is its last", async (t) => {
  const { clock, notary, own, trust } = await open(t);
  const about = { contentType: stepContentType, subject: recordSubject("land", "1") };
  const first = await own.register(Uint8Array.of(1), about);
  const split = await own.register(Uint8Array.of(2), { ...about, also: [recordSubject("land", "2")] });
  const ask = async (register: string, record: string, lastEntry?: number, shownFor = record) => {
    const proof = await notary.recordStatusProof({ register, record }, 10);
    const { verdict, currentAsOf } = await verifyRecordStatus({ register, record: shownFor, lastEntry, proof, trust });
    return [verdict, currentAsOf];
  };
  assert.deepEqual(await ask("land", "3"), ["verified", clock.seconds]);
  assert.deepEqual(await ask("land", "1", split.index), ["verified", clock.seconds]);
  assert.deepEqual(await ask("land", "1", first.index), ["superseded", undefined]);
  assert.deepEqual(await ask("land", "1"), ["superseded", undefined]);
  assert.deepEqual(await ask("land", "2"), ["superseded", undefined]);
  assert.deepEqual(await ask("land", "1", undefined, "2"), ["invalid", undefined]);
  assert.deepEqual(await ask("births", "3"), ["incomplete", undefined], "its steps do not name their records");
});

test("a successor of a log that lost entries proves the status only of statements registered after the loss", async (t) => {
  const before = await open(t);
  const inherited = await before.register();
  const after = { origin: "log.example/old", size: 5, rootHash: new Uint8Array(32) };
  const succession = claimsOf(before.own.name, { ...successionKind, after });
  await before.own.submit(await signStatement(succession, before.own.signer));
  await before.notary.close();

  const { notary, register } = await open(t, before.data);
  const [resubmitted, fresh] = [await register({ issuedAt: succession.issuedAt - 1 }), await register()];
  const told = [];
  for (const { index, check } of [inherited, resubmitted, fresh]) {
    const { verdict, currentAsOf } = await check(await notary.statusProof(index, 10));
    const { laterUnknown } = parseProofFile(await notary.proofFile(index)).evidence;
    const [state] = await notary.entryStates([index]);
    told.push([verdict, currentAsOf !== undefined, laterUnknown === undefined, state?.hasLater === false]);
  }
  const unknown = ["verified", false, false, false];
  assert.deepEqual(told, [unknown, unknown, ["verified", true, true, true]]);
});
