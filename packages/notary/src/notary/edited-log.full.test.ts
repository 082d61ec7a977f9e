import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeHex, leafHash, parseProofFile, parseStatement, withStatusProof } from "@attestry/core";
import { judge, reachNotary, reachNotaryForMany } from "@attestry/core/client";
import {
  bytesOf,
  startTestServer,
  type TestServer,
  temporaryFolder,
  trustIn,
} from "../../../server/test-kit/notary.ts";
import { createGroupedRegistration } from "./group-statements.ts";

/** Starts a notary with four entries, each in its own batch. Entry 2 revokes entry 0. */
async function startWithRevocation(t: TestContext) {
  const server = await startTestServer(t);
  const statements = [await server.issuer.statement(), await server.issuer.statement()];
  const target = leafHash(parseStatement(statements[0]!).entry);
  statements.push(await server.issuer.statement({ relation: { kind: "revokes", target, reason: "error" } }));
  statements.push(await server.issuer.statement());
  const proofs: Uint8Array[] = [];
  for (const [index, statement] of statements.entries()) {
    await server.batch([statement]);
    proofs.push(await server.notary.proofFile(index));
  }
  return { server, statements, proofs, target };
}

/** The outcome, the check `later`, and the state of the contact. */
async function ask({ url, notary }: TestServer, proof: Uint8Array, reach = reachNotary) {
  const { digest } = parseProofFile(proof).statement;
  const context = { trust: trustIn(notary), pins: { list: () => [], add() {} }, reach: () => reach({ url }) };
  const { outcome, report, contact } = await judge({ proof, digest }, context);
  return [outcome, report?.checks.find(({ name }) => name === "later")?.status, contact];
}

test("after any edit of the log's rows, an answer is unchanged or refused", async (t) => {
  const { server, statements, proofs, target } = await startWithRevocation(t);
  const paths = [
    ...["/v1/entries/0", "/v1/entries/1", "/v1/entries/2", "/v1/entries", "/v1/entry-states?indexes=0,1"],
    ...[`/v1/entries?relatesTo=${encodeHex(target)}`, "/log/tile/0/000.p/4", "/log/tile/entries/000.p/4"],
    `/v1/entries?hash=${encodeHex(parseStatement(statements[1]!).digest)}`,
  ];
  const read = async (path: string) => {
    const answer = await server.fetch(path);
    const body = encodeHex(await bytesOf(answer));
    return answer.status === 500 ? "refused" : `${answer.status} ${body}`;
  };
  const before = await Promise.all(paths.map(read));
  using db = new DatabaseSync(join(server.data, "log.db"), { timeout: 5000 });
  const tables = db.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").all();
  const lookUps = String(tables.find(({ name }) => /look/i.test(String(name)))?.["name"]);
  const edits = [
    [lookUps, `DELETE FROM ${lookUps}`, "served"],
    ["entry", "DELETE FROM entry WHERE idx = 2", "refused"],
    ["entry", "UPDATE entry SET entry = (SELECT entry FROM entry WHERE idx = 1) WHERE idx = 2", "refused"],
    ["head", "DELETE FROM head WHERE size = 3", "refused"],
    ["head", "UPDATE head SET time = time - 86400 WHERE size = 3", "refused"],
    ["head", "UPDATE head SET root_hash = (SELECT root_hash FROM head WHERE size = 2) WHERE size = 3", "refused"],
  ];
  for (const [table, edit, expected] of edits as [string, string, string][]) {
    db.exec(`CREATE TEMP TABLE kept AS SELECT * FROM ${table}; ${edit}`);
    const after = await Promise.all(paths.map(read));
    for (const [at, answer] of after.entries())
      assert.ok([before[at], "refused"].includes(answer), `${edit}: ${paths[at]}`);
    assert.equal(after.includes("refused"), expected === "refused", edit);
    const { mismatches } = server.notary.state;
    assert.ok(mismatches.list().length > 0, edit);
    mismatches.clear({ part: "log", kind: "search-index" });
    for (const reach of [reachNotary, reachNotaryForMany])
      assert.equal((await ask(server, proofs[0]!, reach))[1], expected === "served" ? "fail" : "unknown", edit);
    db.exec(`DELETE FROM ${table}; INSERT INTO ${table} SELECT * FROM kept; DROP TABLE kept`);
    assert.deepEqual(await Promise.all(paths.map(read)), before, `mended: ${edit}`);
  }

  for (const index of [3, 99]) {
    db.exec(`UPDATE seen SET idx = ${index}`);
    for (const register of [
      (one: Uint8Array) => server.notary.register([one]),
      createGroupedRegistration(server.notary),
    ]) {
      const [again, fresh] = await Promise.allSettled(
        [statements[1]!, await server.issuer.statement()].map((one) => register(one)),
      );
      assert.deepEqual(
        [again?.status === "rejected" && again.reason.code, fresh?.status],
        ["FATAL_CORRUPT", "fulfilled"],
      );
    }
  }
});

test("an older copy reports the revocations that it has, but never says that an entry is current", async (t) => {
  const { server, proofs } = await startWithRevocation(t);
  await server.close();
  const data = temporaryFolder(t);
  cpSync(server.data, data, { recursive: true });
  const newer = await startTestServer(t, { data: server.data });
  await newer.batch([await newer.issuer.statement()]);
  const lost = await newer.notary.proofFile(4);
  const status = await newer.notary.statusProof(1, 10);
  const withStatus = withStatusProof(proofs[1]!, status);

  const old = await startTestServer(t, { data });
  assert.deepEqual(await ask(old, proofs[1]!), ["verified", "pass", "reached"]);
  assert.deepEqual(await ask(old, withStatus), ["verified", "unknown", "behind"], "the proof shows a newer tree");
  assert.match(old.notary.behind ?? "", /A client has seen this log with 6 entries, but this copy has 4/);
  await assert.rejects(old.notary.checkReady(), /restore the newest copy\..* attestry reopen --decide /);
  for (const reach of [reachNotary, reachNotaryForMany]) {
    assert.deepEqual(await ask(old, proofs[1]!, reach), ["verified", "unknown", "behind"]);
    assert.deepEqual(await ask(old, proofs[0]!, reach), ["revoked", "fail", "behind"]);
  }
  const context = { pins: { list: () => [], add() {} }, reach: () => reachNotary({ url: old.url }) };
  const found = await judge({ digest: parseProofFile(lost).statement.digest }, context);
  assert.deepEqual([found.outcome, found.obstacle], ["incomplete", "behind"]);
  const paths = ["/v1/entries/1/status", "/v1/record-status?register=land&record=1"];
  for (const path of paths) assert.equal((await old.fetch(path)).status, 503, path);
  const issuers = await old.fetch("/v1/issuers");
  assert.deepEqual([issuers.status, issuers.headers.has("x-attestry-behind")], [200, true]);
});
