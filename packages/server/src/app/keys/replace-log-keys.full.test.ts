/** Tests replacing the log's keys. An earlier copy of the notary's folder acts as the thief. */

import assert from "node:assert/strict";
import { cpSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import {
  checkKeyChanges,
  followKeys,
  parseProofFile,
  parseTrustFile,
  sha256,
  type Trust,
  trustFileLogs,
  verify,
} from "@attestry/core";
import {
  createNotaryClient,
  followPin,
  judge,
  keysToPin,
  type Pin,
  reachNotary,
  showsTrustedKeys,
} from "@attestry/core/client";
import { createHeadResigner } from "../../../../notary/src/log/head-resigner.ts";
import { createHeadSigner, openLogKeys } from "../../../../notary/src/log/head-signer.ts";
import { keyChangesFileName, keyFileNames } from "../../../../notary/src/log/key-change-files.ts";
import { createLogReader } from "../../../../notary/src/log/log-reader.ts";
import { openSqliteStore } from "../../../../notary/src/log/store/sqlite/sqlite-log-store.ts";
import { createNotary } from "../../../../notary/src/notary/create-notary.ts";
import { startWitness } from "../../../../notary/src/notary/witness/start-witness.ts";
import { retireFolder } from "../../../../platform/src/folder/restore-markers.ts";
import {
  now,
  randomDigest,
  refusal,
  startTestServer,
  type TestServer,
  temporaryFolder,
  trustIn,
} from "../../../test-kit/notary.ts";
import { auditData } from "../audit/audit-data.ts";
import { replaceLogKeys } from "./replace-log-keys.ts";

interface Proven {
  readonly proof: Uint8Array;
  readonly digest: Uint8Array;
  readonly index: number;
}

async function notarize({ url, issuer }: TestServer): Promise<Proven> {
  const client = createNotaryClient({ url });
  const [digest, after] = [randomDigest(), await client.newestCheckpoint()];
  const [result] = await client.register([await issuer.statement({ digest, ...(after && { after }) })]);
  assert.ok(result && "proof" in result);
  return { ...result, digest };
}

const verdict = async (proven: Proven, trust: Trust) => (await verify({ ...proven, trust })).verdict;
const fetched = async ({ notary }: TestServer, old: Proven) => ({ ...old, proof: await notary.proofFile(old.index) });
const statusOf = ({ url }: TestServer) => createNotaryClient({ url }).status();
const findings = (data: string) => Array.fromAsync(auditData({ data }));

function copyOf(t: TestContext, data: string): string {
  const copy = temporaryFolder(t);
  cpSync(data, copy, { recursive: true });
  return copy;
}

/** A stopped notary with two entries, and a copy from when it had one. */
async function begin(t: TestContext) {
  const first = await startTestServer(t);
  await notarize(first);
  const pin: Pin = { ...keysToPin(await statusOf(first)), firstSeen: "2026-01-01" };
  await first.close();
  const { data } = first;
  const copy = copyOf(t, data);
  const again = await startTestServer(t, { data });
  const old = await notarize(again);
  await again.close();
  return { data, copy, old, pin, trust: trustIn(first.notary) };
}

/** Verifies as the command line does, with one pin. */
async function judged(proven: Proven, { url }: TestServer, first: Pin) {
  let pin = first;
  const add = (keys: Parameters<typeof keysToPin>[0]): void => {
    pin = followPin(pin, keys);
  };
  const answer = await judge(proven, { pins: { list: () => [pin], add }, reach: () => reachNotary({ url }) });
  return { pin, said: [answer.outcome, ...answer.warnings.map(({ kind }) => kind)] };
}

test("planned changes", async (t) => {
  const { data, copy, old, pin, trust } = await begin(t);
  await replaceLogKeys({ data });
  const keys = await replaceLogKeys({ data });
  const server = await startTestServer(t, { data });
  const fresh = await notarize(server);
  const thief = await startTestServer(t, { data: copy });
  const [inside, beyond] = [await notarize(thief), await notarize(thief)];

  await t.test("trust in the first keys verifies old and new proofs offline, and the audit passes", async () => {
    for (const one of [old, fresh, await fetched(server, fresh)]) assert.equal(await verdict(one, trust), "verified");
    assert.deepEqual(await findings(data), []);
  });
  await t.test(
    "an old entry is proven under the new keys alone, with its original and its new receipt time",
    async () => {
      const before = await verify({ ...old, trust });
      const after = await verify({ ...(await fetched(server, old)), trust: trustIn(server.notary) });
      assert.equal(after.verdict, "verified");
      assert.ok(before.notBefore);
      assert.deepEqual([after.notBefore, after.notAfter], [before.notBefore, before.notAfter]);
    },
  );
  await t.test("each change is an entry with a proof", async () => {
    for (const { size: index, bytes } of server.notary.keyChanges)
      assert.equal(await verdict(await fetched(server, { ...old, index, digest: sha256(bytes) }), trust), "verified");
  });
  await t.test("a pin moves to the new keys, and never back to the old ones", async () => {
    const moved = await judged(old, server, pin);
    assert.deepEqual([moved.said, moved.pin.receiptKey], [["verified"], keys.receiptKey]);
    assert.deepEqual((await judged(beyond, thief, moved.pin)).said, ["untrusted", "keys_changed"]);
    assert.ok((await judged(inside, server, moved.pin)).said.includes("entry_lost"));
  });
  await t.test("trust in the new keys does not extend to the replaced ones", async () => {
    assert.equal(await verdict(inside, followKeys(trustIn(server.notary), keys)), "untrusted");
  });
  await t.test("checkpoints by replaced keys cannot stop the log", async () => {
    const noteOf = ({ proof }: Proven) => parseProofFile(proof).receipts[0]?.evidence.checkpoint as Uint8Array;
    for (const one of [inside, beyond])
      await assert.rejects(server.notary.compareCheckpoint(noteOf(one)), refusal("VERIFY_UNTRUSTED"));
    for (const one of [old, await fetched(server, old)]) assert.ok(await server.notary.compareCheckpoint(noteOf(one)));
    await notarize(server);
  });
  await t.test("the new keys do not sign a head of another tree that the old keys signed", async (t) => {
    const open = (folder: string) => openSqliteStore({ folder, readOnly: true });
    const [store, forged] = [await open(data), await open(copy)];
    t.after(() => Promise.all([store.close(), forged.close()]));
    const signer = createHeadSigner(store.origin, await openLogKeys(join(data, "keys"), { create: false }));
    const head = await forged.readHeadOf(inside.index);
    assert.ok(head);
    await signer.check(head);
    await assert.rejects(createHeadResigner(signer, createLogReader(store)).resign(head), refusal("FATAL_CORRUPT"));
  });
  await t.test("changes that are damaged, cut or out of order are refused", async () => {
    const [a, b] = server.notary.keyChanges.map(({ bytes }) => bytes) as [Uint8Array, Uint8Array];
    for (const list of [[b], [b, a], [a, a]]) await assert.rejects(checkKeyChanges(list), refusal("VERIFY_SIGNATURE"));
    const start = Buffer.from(fresh.proof).indexOf(a);
    for (let at = start; at < start + a.length; at += 61) {
      const proof = fresh.proof.with(at, (fresh.proof[at] as number) ^ 1);
      assert.equal(await verdict({ ...fresh, proof }, trust), "invalid", `byte ${at - start}`);
    }
  });
  await t.test("new keys are not trusted without their key changes, nor with another server's", async () => {
    const { keyChanges, ...bare } = await statusOf(server);
    const ask = (status: object) =>
      createNotaryClient({ url: server.url, fetch: async () => Response.json(status) }).status();
    assert.equal(showsTrustedKeys(await ask(bare), trust), false);
    await assert.rejects(ask({ ...(await statusOf(thief)), keyChanges }), refusal("VERIFY_UNTRUSTED"));
  });
  await t.test("a verifier that knows of a change does not follow a second change by the same old keys", async (t) => {
    await thief.close();
    await replaceLogKeys({ data: copy });
    const rival = await startTestServer(t, { data: copy });
    const forged = await notarize(rival);
    assert.equal(await verdict(forged, followKeys(trust, keys)), "untrusted");
    assert.deepEqual((await judged(forged, rival, followPin(pin, keys))).said, ["untrusted", "keys_changed"]);
  });
});

test("after a theft trust does not follow automatically, and old proofs count once the new keys sign them", async (t) => {
  const { data, copy, old, pin, trust } = await begin(t);
  const thief = await startTestServer(t, { data: copy });
  const forged = await notarize(thief);
  const stopped = await startTestServer(t, { data });
  assert.equal(await stopped.notary.compareCheckpoint(thief.notary.checkpoint), false);
  await stopped.close();
  await assert.rejects(replaceLogKeys({ data }), refusal("UNAVAILABLE_LOG"));
  // The theft is dated after the time that the forged proof states, since a thief can backdate a proof.
  const keys = await replaceLogKeys({ data, stolenSince: new Date(Date.now() + 60_000) });
  const server = await startTestServer(t, { data });
  const fresh = await notarize(server);
  assert.match((await verify({ ...fresh, trust })).summary, /were stolen.*attestry key accept/);
  const told = await judged(fresh, server, pin);
  assert.deepEqual(told.said, ["untrusted", "keys_changed"]);
  assert.deepEqual((await judged(forged, thief, told.pin)).said, ["untrusted", "keys_changed"]);

  const accepted = parseTrustFile(JSON.stringify({ logs: trustFileLogs(keys) }));
  const verdicts = await Promise.all([fresh, old, forged].map((one) => verdict(one, accepted)));
  assert.deepEqual(verdicts, ["verified", "untrusted", "untrusted"]);
  const successor = accepted.logs.map((log) => ({ ...log, origin: "successor.example" }));
  assert.equal(await verdict(forged, { ...trust, logs: [...trust.logs, ...successor] }), "untrusted");
  assert.deepEqual((await judged(old, server, { ...pin, ...keys })).said, ["verified"]);
  assert.deepEqual((await judged(forged, server, { ...pin, ...keys })).said, ["untrusted"]);
  assert.deepEqual(await findings(data), []);
});

test("a witness follows a planned change, waits for its operator after a theft, and dates older proofs", async (t) => {
  const { data, pin, trust: logOnly } = await begin(t);
  const folder = temporaryFolder(t);
  /** Restarts the witness with that log key, and registers one statement. */
  async function witnessed(at: string, { verifierKeys }: Pick<Pin, "verifierKeys">, witnessWait = 20_000) {
    const { url, witness, close } = await startWitness({ data: folder, port: 0, logs: verifierKeys.slice(0, 1) });
    t.after(close);
    const witnesses = [{ url, verifierKeys: witness.verifierKeys.map(({ text }) => text) }];
    const server = await startTestServer(t, { data: at, witnesses, witnessWait });
    const proven = await notarize(server);
    const state = () => server.notary.status.witnesses[0];
    while (state()?.code === undefined && state()?.lastSize !== proven.index + 1) await sleep(10);
    const isCosigned = state()?.lastSize === proven.index + 1;
    await server.close();
    await close();
    return { ...proven, isCosigned, trust: { ...logOnly, witnesses: witness.verifierKeys, quorum: 1 } };
  }
  const old = await witnessed(data, pin);
  const { trust } = old;
  await replaceLogKeys({ data });
  assert.equal(await verdict(await witnessed(data, pin), trust), "verified");

  const copy = copyOf(t, data);
  const keys = await replaceLogKeys({ data, stolenSince: new Date((now() + 1) * 1000) });
  assert.equal((await witnessed(data, pin, 0)).isCosigned, false);
  assert.equal(
    (await witnessed(copy, pin, 0)).isCosigned,
    false,
    "the thief's tree extends the witness's, and is refused",
  );
  assert.equal((await witnessed(data, keys)).isCosigned, true);

  const report = await verify({ ...old, trust: followKeys(trust, keys) });
  assert.deepEqual([report.verdict, report.registeredAt, report.notBefore], ["verified", undefined, undefined]);
  const logs = trust.logs.map((log) => ({ ...log, stolenSince: report.notAfter?.time }));
  assert.equal(await verdict(old, { ...trust, logs }), "untrusted");
  const server = await startTestServer(t, { data });
  const again = await verify({
    ...(await fetched(server, old)),
    trust: { ...trust, logs: trustIn(server.notary).logs },
  });
  assert.deepEqual([again.verdict, again.notAfter], ["verified", report.notAfter]);
  assert.deepEqual(await findings(data), []);
});

test("an interrupted change is finished or discarded; keys older or newer than the log are refused", async (t) => {
  const { data, pin } = await begin(t);
  const before = copyOf(t, data);
  const keys = await replaceLogKeys({ data });
  const names = [...Object.values(keyFileNames), keyChangesFileName];
  const file = (folder: string, name: string): string => join(folder, "keys", name);
  async function keyOf(folder: string): Promise<string> {
    const notary = await createNotary({ data: folder });
    await notary.close();
    return notary.receiptKeyUri;
  }
  for (const moved of names.keys()) {
    const at = copyOf(t, data);
    for (const name of names.slice(moved)) {
      renameSync(file(at, name), file(at, `${name}.next`));
      if (existsSync(file(before, name))) cpSync(file(before, name), file(at, name));
    }
    assert.equal(await keyOf(at), keys.receiptKey);
  }
  const unwritten = copyOf(t, before);
  for (const name of names) cpSync(file(data, name), file(unwritten, `${name}.next`));
  assert.equal(await keyOf(unwritten), pin.receiptKey);
  assert.notEqual((await replaceLogKeys({ data: unwritten })).receiptKey, keys.receiptKey);

  await retireFolder(unwritten, "It has moved.");
  await assert.rejects(replaceLogKeys({ data: unwritten }), refusal("UNAVAILABLE_LOG"));

  for (const name of names) cpSync(file(data, name), file(before, name));
  await assert.rejects(keyOf(before), /which this copy of the log lacks/);
  assert.match((await findings(before))[0]?.message ?? "", /does not have that change/);
  writeFileSync(file(data, keyChangesFileName), readFileSync(file(data, keyChangesFileName)).subarray(4));
  await assert.rejects(keyOf(data), /log.changes is damaged/);
  rmSync(file(data, keyChangesFileName));
  await assert.rejects(keyOf(data), /log.changes is missing/);
});
