// Programs across restarts, replaced keys and several notaries; and their webhooks.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { parseProofFile } from "@attestry/core";
import { Webhook } from "standardwebhooks";
import { timeStampAuthority } from "../../../../notary/src/notary/anchoring/time-stamps.ts";
import { serveAnswers, testAuthority } from "../../../../notary/test-kit/tsa.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { addApiClient, type Json, randomHash, receive, send } from "../../../test-kit/http/programs.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { applyJoinFile, writeJoinFile } from "../../app/join-file.ts";
import { retireCustodyKey } from "../../app/keys/retire-keys.ts";

const alertNetworks = ["127.0.0.1"];
const postgres = postgresForTests();

test("two notaries of a database are one to a program", { skip: postgres.skip ?? false }, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const one = await startTestServer(t, { database });
  const joining = { file: join(temporaryFolder(t), "notary.join"), passphrase: "the passphrase of the join file" };
  await writeJoinFile({ ...joining, data: one.data });
  const data = temporaryFolder(t);
  await applyJoinFile({ ...joining, data });
  const both = [one, await startTestServer(t, { data, database })];
  const program = await addApiClient(one, "Permit system");
  for (let round = 0; round < 5; round++) {
    const body = { sha256: randomHash() };
    const [first, second] = await Promise.all(both.map((to) => program.post("notarize", body, `a${round}`, to)));
    assert.deepEqual([first?.http, first?.entry], [200, second?.entry]);
    const rivals = await Promise.all(
      both.map((to) => program.post("notarize", { sha256: randomHash() }, `c${round}`, to)),
    );
    assert.deepEqual(rivals.map(({ http }) => http).sort(), [200, 409]);
    const ends = await Promise.all(
      both.map((to) => program.post("revoke", { entry: first?.entry, reason: "x" }, `b${round}`, to)),
    );
    assert.deepEqual([ends[0]?.http, ends[0]?.entry], [200, ends[1]?.entry]);
    const add = async (names: string[]) =>
      (await Promise.all(both.map((to, at) => send(to, "tokens", { name: names[at], roles: ["reader"] }, one.token))))
        .map(({ http }) => http)
        .sort();
    assert.deepEqual(await add([`same ${round}`, `same ${round}`]), [200, 409]);
    assert.deepEqual(await add([`one ${round}`, `other ${round}`]), [200, 200]);
  }
});

test("a repeated request is harmless after a restart, and a replaced key of the notary replaces the programs' keys", async (t) => {
  const first = await startTestServer(t);
  const [program, body] = [await addApiClient(first, "Permit system"), { sha256: randomHash() }];
  const { entry } = await program.post("notarize", body, "a");
  await first.close();
  const second = await startTestServer(t, { data: first.data });
  assert.equal((await program.post("notarize", body, "a", second)).entry, entry);
  await second.close();

  await retireCustodyKey(first.data);
  const third = await startTestServer(t, { data: first.data });
  assert.equal((await program.post("notarize", { sha256: randomHash() }, "b", third)).http, 200);
  const keys = third.notary.issuers.list().filter(({ issuer }) => issuer === "Permit system");
  assert.deepEqual(
    keys.map(({ revoked }) => revoked !== undefined),
    [true, false],
  );
  assert.equal((await send(third, "verify", body)).verdict, "verified");
  await program.post("revoke", { entry, reason: "error" }, undefined, third);
  assert.equal((await send(third, "verify", body)).verdict, "revoked");
  await third.close();
  assert.deepEqual(await findingsOf({ data: first.data }), []);
});

test("a notary that may be behind gives no good verdict, and lists nothing as in force", async (t) => {
  const first = await startTestServer(t);
  const sha256 = randomHash();
  const { entry } = await (await addApiClient(first, "Permit system")).post("notarize", { sha256 });
  await first.close();
  const server = await startTestServer(t, { data: first.data, serveOnly: true });
  assert.equal(server.notary.gate.mayRun({ confirmedAccess: true }), false);
  assert.equal((await send(server, "verify", { sha256 })).code, "UNAVAILABLE_LOG");
  assert.equal(((await (await server.fetch(`/v1/entries/${entry}`)).json()) as Json).status, "unknown");
});

test("a webhook gets its program's events, signed, and those that it missed after a restart", async (t) => {
  const first = await startTestServer(t, { alertNetworks });
  const [permits, courts] = [await addApiClient(first, "Permit system"), await addApiClient(first, "Permit system 2")];
  const receiver = await receive(t);
  const { secret } = await permits.post("webhook", { url: receiver.url });
  const next = async () => {
    const { body, headers } = await receiver.next();
    return { id: headers["webhook-id"], ...(new Webhook(secret).verify(body, headers) as Json) } as Json;
  };
  const foreign = await courts.post("notarize", { sha256: randomHash() });
  await courts.post("revoke", { entry: foreign.entry, reason: "not ours" });
  const sha256 = randomHash();
  const { entry } = await permits.post("notarize", { sha256, subject: "2026-17" });
  const newer = await permits.post("supersede", { entry, sha256: randomHash(), reason: "corrected" });
  const { type, data } = await next();
  assert.deepEqual(
    [type, data],
    ["entry.superseded", { entry, sha256, subject: "2026-17", by: newer.entry, reason: "corrected" }],
  );

  receiver.status = 500;
  await permits.post("revoke", { entry: newer.entry, reason: "error" });
  const failed = await next();
  await first.close();
  receiver.status = 200;
  await startTestServer(t, { data: first.data, alertNetworks });
  const again = await next();
  assert.deepEqual([again.id, again.type, again.data.entry], [failed.id, "entry.revoked", newer.entry]);
});

test("a webhook hears when an entry is anchored", async (t) => {
  const { authority, certificates } = await testAuthority();
  const url = await serveAnswers(t, (asked) => authority.respond(asked));
  const anchoring = [timeStampAuthority({ url, roots: [certificates.root], everyMs: 100 })];
  const server = await startTestServer(t, { alertNetworks, anchoring });
  const [program, receiver] = [await addApiClient(server, "Permit system"), await receive(t)];
  await program.post("webhook", { url: receiver.url, events: ["entry.anchored"] });
  const { entry } = await program.post("notarize", { sha256: randomHash() });
  const { type, data } = JSON.parse((await receiver.next()).body);
  assert.deepEqual([type, data.entry], ["entry.anchored", entry]);
  const { receipts } = parseProofFile(await server.notary.proofFile(entry));
  assert.ok(receipts.some(({ evidence }) => evidence.timeStamps?.length));
});
