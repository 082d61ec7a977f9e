// The log does not name the record of a closed register's paper. The paper's holder and the notary still know it.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeHex, encodeUtf8, openSealedPdf, parseProofFile, sealPdf, sha256, verify } from "@attestry/core";
import { createRegisterDataClient } from "@attestry/core/client";
import { encodeOpening, withOpening } from "@attestry/core/internal/proofs";
import { repair } from "../../../../server/src/app/repair/repair.ts";
import { startTestServer, trustIn } from "../../../../server/test-kit/notary.ts";
import { countyAt } from "../../../test-kit/county.ts";
import { codeAddressOf, judgeAsOfficer, openCourt, register } from "../../../test-kit/court.ts";

async function openWithOrder(t: TestContext) {
  const server = await startTestServer(t);
  const court = await openCourt(server);
  await court.enter("F2");
  return { server, court, ...countyAt(server) };
}

test("an extract proves its record offline, and only with its own opening", async (t) => {
  const { server, admin } = await openWithOrder(t);
  const { pdf, proof } = await admin.extract(register, "F2");
  const verifyWith = (given: Uint8Array) =>
    verify({ proof: given, digest: sha256(pdf), trust: trustIn(server.notary) });

  const { verdict, statement, checks } = await verifyWith(proof);
  assert.deepEqual([verdict, statement?.subject], ["verified", "register:court-orders/F2"]);
  assert.match(checks.find(({ name }) => name === "register")?.detail ?? "", /Version 1 of court-orders F2/);

  const forged = encodeOpening(new Uint8Array(16), { subject: "register:court-orders/F3" });
  assert.equal((await verifyWith(withOpening(proof, forged))).verdict, "invalid");
});

test("the extract of an ended order is not in force, even if its holder removes the opening", async (t) => {
  const { server, court, admin } = await openWithOrder(t);
  await court.take("F2", "set-aside");
  const { pdf } = await admin.extract(register, "F2");
  const { standing, report } = await judgeAsOfficer(server, pdf);
  assert.deepEqual([standing.state, report?.statement?.subject], ["ended", "register:court-orders/F2"]);

  const { original } = openSealedPdf(pdf) ?? assert.fail();
  const publicProof = await server.notary.proofFile(report?.entry?.index ?? -1);
  assert.equal(parseProofFile(publicProof).statement.subject, "register:*");
  const stripped = await judgeAsOfficer(server, sealPdf(original, publicProof));
  assert.deepEqual(stripped.standing, { state: "unknown", cause: "register" });
});

test("an extract is in force beside the log's proof, which has replaced its lost one", async (t) => {
  const { server, admin } = await openWithOrder(t);
  const { pdf, proof } = await admin.extract(register, "F2");
  const publicProof = await server.notary.proofFile(parseProofFile(proof).receipts[0]?.index ?? -1);
  assert.equal((await judgeAsOfficer(server, pdf, publicProof)).standing.state, "in_force");
});

test("a credential without its proof file has the standing of its record", async (t) => {
  const { server, court } = await openWithOrder(t);
  const credential = encodeUtf8(
    (await createRegisterDataClient({ url: server.url, token: server.token }).credential(register, "F2")).credential,
  );
  assert.equal((await judgeAsOfficer(server, credential)).standing.state, "in_force");
  await court.take("F2", "set-aside");
  const { standing } = await judgeAsOfficer(server, credential);
  assert.deepEqual([standing.state, "reason" in standing && standing.reason], ["ended", "vacated"]);
});

test("the address that a rewritten extract keeps leads to its entry", async (t) => {
  const { admin, anybody } = await openWithOrder(t);
  const { pdf, proof } = await admin.extract(register, "F2");
  const code = codeAddressOf(pdf).searchParams.get("code") ?? undefined;
  const { entryIndex } = await anybody.versionStatus(register, "F2", 1, code);
  assert.equal(entryIndex, parseProofFile(proof).receipts[0]?.index);
});

test("only staff learn an extract's record from its hash", async (t) => {
  const { admin, anybody } = await openWithOrder(t);
  const hash = encodeHex(sha256((await admin.extract(register, "F2")).pdf));
  const { register: name, number, version, ...status } = await admin.extractStatus(hash);
  assert.deepEqual([name, number, version, status.standing], [register, "F2", 1, "current"]);
  assert.deepEqual(await anybody.extractStatus(hash), status);
});

test("a repair finds the record's papers in the log, so that the next step ends them", async (t) => {
  const { server, court, admin } = await openWithOrder(t);
  const { pdf } = await admin.extract(register, "F2");
  await createRegisterDataClient({ url: server.url, token: server.token }).credential(register, "F2");
  await server.close();
  {
    using database = new DatabaseSync(join(server.data, "registers.db"));
    assert.equal(database.prepare("DELETE FROM extracts").run().changes, 3);
  }
  const outcome = await repair({ data: server.data });
  assert.ok(outcome.ok, JSON.stringify(outcome));

  const repaired = await startTestServer(t, { data: server.data });
  await (await openCourt(repaired, court, repaired.token)).take("F2", "set-aside");
  assert.equal((await judgeAsOfficer(repaired, pdf)).verdict, "superseded");
});
