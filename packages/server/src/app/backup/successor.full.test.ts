import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { leafHash, parseProofFile, parseStatement, type Trust } from "@attestry/core";
import { createNotaryClient, judge, reachNotary } from "@attestry/core/client";
import { findingsOf, startCopy } from "../../../test-kit/backup.ts";
import { randomDigest, startTestServer, temporaryFolder, trustIn } from "../../../test-kit/notary.ts";
import { edit } from "../../../test-kit/tampering.ts";
import { replaceLogKeys } from "../keys/replace-log-keys.ts";
import type { RunningServer } from "../server.ts";
import { backUp } from "./backup.ts";
import { restore } from "./restore.ts";

test("a log can get a successor after a key change, and no other notary can pose as the successor", async (t) => {
  const first = await startTestServer(t);
  const { data, issuer } = first;
  const digest = randomDigest();
  const statement = await issuer.statement({ digest });
  await first.notary.register([statement]);
  await first.close();
  await replaceLogKeys({ data });
  const { notary: old } = await startCopy(t, { data });
  const proof = await old.proofFile(0);
  const home = temporaryFolder(t);
  const options = { location: join(home, "backup"), data: join(home, "new") };
  await backUp({ ...options, data });
  await restore({ ...options, successor: "log.example/2" });
  assert.deepEqual(await findingsOf(options), []);

  /**
   * Verifies the old proof with the help of a notary that claims the old log's receipt key. Returns the status of the
   * check for later statements.
   */
  async function laterAt({ url, notary: { origin, verifierKeys } }: RunningServer): Promise<string | undefined> {
    const notary = createNotaryClient({ url });
    const { receiptKeyUri } = old;
    const status = { ...(await notary.status()), receiptKey: receiptKeyUri };
    const logs = [old, { origin, verifierKeys, receiptKeyUri }].flatMap((log) => trustIn(log).logs);
    const reach = async () => ({ url, notary, status, issuers: notary.listIssuers });
    const context = { trust: { ...trustIn(old), logs }, pins: { list: () => [], add() {} }, reach };
    return (await judge({ proof, digest }, context)).report?.checks.find(({ name }) => name === "later")?.status;
  }
  assert.equal(await laterAt(await startCopy(t, { data: options.data })), "pass");
  const other = await startTestServer(t);
  await other.notary.issuers.addKey(issuer.signer.publicKey);
  await other.notary.register([statement]);
  assert.equal(await laterAt(other), "unknown");
});

test("proofs signed by keys that are newer than the snapshot show which entries are lost", async (t) => {
  const first = await startTestServer(t);
  const { data, issuer } = first;
  const home = temporaryFolder(t);
  const location = join(home, "backup");
  await first.notary.register([await issuer.statement({ subject: "record 16" })]);
  const kept = { path: "kept", proof: parseProofFile(await first.notary.proofFile(0)) };
  await first.close();
  await backUp({ data, location });
  await replaceLogKeys({ data });
  const { notary } = await startCopy(t, { data });
  await notary.register([await issuer.statement({ subject: "record 17" })]);
  const proof = parseProofFile(await notary.proofFile(2));

  const { missing, registers } = await restore({
    location,
    data: join(home, "a"),
    proofs: [kept, { path: "lost", proof }],
  });
  assert.deepEqual([registers, missing?.missingHead?.size, missing?.hasOldKeys], [false, 3, true]);
  assert.deepEqual(missing?.lostProofs, [{ path: "lost", index: 2, subject: "record 17" }]);

  const bare = { ...proof, receipts: proof.receipts.map((receipt) => ({ ...receipt, evidence: {} })) };
  const open = await restore({ location, data: join(home, "b"), proofs: [kept, { path: "bare", proof: bare }] });
  assert.deepEqual(
    [open.registers, open.missing?.missingHead, open.missing?.sourceResponses.at(-1)?.who],
    [false, undefined, "bare"],
  );
});

test("a revocation in a successor log is not missed, even if the verifier cannot link the two logs", async (t) => {
  const { data, issuer, notary: old, close } = await startTestServer(t);
  const digest = randomDigest();
  const statements = [
    await issuer.statement({ digest }),
    await issuer.statement({ digest, subject: "wrong" }),
  ] as const;
  for (const statement of statements) await old.register([statement]);
  const proofs = [await old.proofFile(0), await old.proofFile(1)];
  await close();
  await replaceLogKeys({ data });
  await replaceLogKeys({ data });
  const home = temporaryFolder(t);
  const options = { location: join(home, "backup"), data: join(home, "new") };
  await backUp({ ...options, data });
  await restore({ ...options, successor: "log.example/2" });
  const { url, notary } = await startCopy(t, { data: options.data });
  const target = leafHash(parseStatement(statements[1]).entry);
  await notary.register([await issuer.statement({ relation: { kind: "revokes", target, reason: "a mistake" } })]);

  const context = { pins: { list: () => [], add() {} }, reach: () => reachNotary({ url }) };
  const outcomes = (more: { trust?: Trust; takesKeysOfProofs?: boolean }) =>
    Promise.all(proofs.map(async (proof) => (await judge({ proof, digest }, { ...context, ...more })).outcome));
  assert.deepEqual(await outcomes({ trust: trustIn(old) }), ["verified", "incomplete"], "the old trust file");
  assert.deepEqual(await outcomes({ takesKeysOfProofs: true }), ["verified", "revoked"], "a first command");
  assert.deepEqual(await outcomes({}), ["verified", "revoked"], "a first visit to the portal");
  const logs = [...trustIn(old).logs.map((log) => ({ ...log, stolenSince: 0 })), ...trustIn(notary).logs];
  assert.equal((await outcomes({ trust: { ...trustIn(old), logs } }))[0], "untrusted", "stolen keys");
  assert.ok(parseProofFile(await notary.proofFile(2)).evidence.coseKey, "monitors get the key of the first change");
});

test("a successor of an earlier version's snapshot is not migrated, so that version can continue with it", async (t) => {
  const { data, batch, issuer, close } = await startTestServer(t);
  await batch([await issuer.statement()]);
  await close();
  const dropped = ["kind", "seal"].map((column) => `ALTER TABLE anchor DROP COLUMN ${column};`).join("");
  edit(join(data, "anchors.db"), `${dropped} PRAGMA user_version = 1`);
  const home = temporaryFolder(t);
  const options = { location: join(home, "backup"), data: join(home, "new") };
  await backUp({ ...options, data });
  await restore({ ...options, successor: "log.example/2" });
  using anchors = new DatabaseSync(join(options.data, "anchors.db"), { timeout: 10_000 });
  assert.equal(anchors.prepare("PRAGMA user_version").get()?.["user_version"], 1);
});
