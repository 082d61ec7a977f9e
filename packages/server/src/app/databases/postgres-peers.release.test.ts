// A database administrator tampers with the tables that coordinate the notaries. Each edit is reported or has no
// effect.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { describeStoredItem } from "../../../../notary/src/log/map/stored-item.ts";
import { sealAnchor } from "../../../../notary/src/notary/anchoring/anchor-seals.ts";
import { anchorsSchema } from "../../../../notary/src/notary/anchoring/anchors-schema.ts";
import { createSqlAnchorStore } from "../../../../notary/src/notary/anchoring/sql-anchor-store.ts";
import { timeStampAuthority } from "../../../../notary/src/notary/anchoring/time-stamps.ts";
import { createSharedNotes } from "../../../../notary/src/notary/peers/join-peers.ts";
import { peersSchema } from "../../../../notary/src/notary/peers/peers-schema.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { serveAnswers, startStandInAuthority, testAuthority } from "../../../../notary/test-kit/tsa.ts";
import { openTables } from "../../../../platform/src/db/open-tables.ts";
import { openStorage } from "../../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { findingsOf, startCopy } from "../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { repairedNoteName } from "../audit/audit-report.ts";
import { replaceLogKeys } from "../keys/replace-log-keys.ts";
import { openAccessStore } from "../upgrade/legacy-files.ts";

const postgres = postgresForTests();
const wanted = { skip: postgres.skip ?? false, timeout: 60_000 };
const duty = "duty@example.gov";
const checkTimes = { firstDelayMs: 0, intervalMs: 500 };

async function setScene(t: TestContext) {
  const server = await postgres.server();
  const [database, data, smtp] = [await server.createDatabase(), temporaryFolder(t), await startMailServer(t)];
  smtp.configure(data);
  const { authority, certificates } = await testAuthority();
  const url = await serveAnswers(t, (asked) => authority.respond(asked));
  const stamping = timeStampAuthority({ url, roots: [certificates.root], everyMs: 100 });
  const times = {
    noticeTimes: { gatherDelayMs: 1, minIntervalMs: 1, retryDelayMs: 200 },
    peerTimes: { beatIntervalMs: 50, leaseMs: 300 },
  };
  const sql = (text: string) => server.sql(database, text);
  /** Adds a trigger that runs the statement before each insertion or update in the table. */
  const onWrite = (table: string, statement: string) =>
    sql(`CREATE FUNCTION public.edit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN ${statement}; END $$;
      CREATE TRIGGER edit BEFORE INSERT OR UPDATE ON attestry.${table} FOR EACH ROW EXECUTE FUNCTION public.edit()`);
  return { options: { database, data, ...times }, stamping, smtp, sql, onWrite };
}

test("a missing anchor is reported, even if storing it seemed to succeed", wanted, async (t) => {
  const { options, stamping, smtp, sql, onWrite } = await setScene(t);
  const server = await startTestServer(t, {
    ...options,
    checkTimes,
    anchoring: [{ ...stamping, overdueAfterMs: 1000 }],
  });
  const place = () => server.notary.status.anchoring.places[0];
  await onWrite("anchor", "RETURN NULL");
  await server.batch([await server.issuer.statement()]);
  await smtp.mailTo(duty, /time stamp authority .*The anchor of entry \d+ is overdue/s);
  assert.match(place()?.problem?.message ?? "", /overdue/);
  await sql("DROP TRIGGER edit ON attestry.anchor");
  await waitUntil(() => place()?.problem === undefined);
});

test("unfinished anchors still become final if their rows are deleted at once", wanted, async (t) => {
  const { options, stamping, sql, onWrite } = await setScene(t);
  const server = await startTestServer(t, { ...options, anchoring: [stamping] });
  await onWrite("anchor", "RETURN CASE WHEN NEW.state = 'final' THEN NEW END");
  await server.batch([await server.issuer.statement()]);
  const { size } = server.notary.status.head;
  await waitUntil(async () => (await sql(`SELECT 1 FROM attestry.anchor WHERE size >= ${size}`)).length > 0);
});

test("while the table of notaries refuses writes, this is reported and anchoring continues", wanted, async (t) => {
  const { options, stamping, smtp, onWrite } = await setScene(t);
  const server = await startTestServer(t, { ...options, checkTimes, anchoring: [stamping] });
  await onWrite("peer", "RAISE 'no'");
  await smtp.mailTo(duty, /cannot agree on a leader/);
  await server.batch([await server.issuer.statement()]);
  const { size } = server.notary.status.head;
  await waitUntil(() => (server.notary.status.anchoring.places[0]?.newestFinal?.size ?? 0) >= size);
});

test("a stolen, replaced log key cannot end alarms, stop anchoring or trigger an anchor", wanted, async (t) => {
  const { options, stamping, sql } = await setScene(t);
  const before = await startTestServer(t, options);
  await before.batch([await before.issuer.statement()]);
  await before.notary.peers?.notes.write("mismatches", { open: [], cleared: [] });
  const { signForLedger: signer, origin } = before.notary;
  await before.close();
  await replaceLogKeys({ ...options, stolenSince: new Date(Date.now() - 1000) });
  const storage = await openStorage(dataFolder(options.data), options.database);
  t.after(() => storage.close());
  const [peers, anchors] = [await openTables(storage, peersSchema), await openTables(storage, anchorsSchema)];
  t.after(() => Promise.all([peers.close(), anchors.close()]));
  await createSharedNotes(peers, { signer, keyChanges: [] }).write(repairedNoteName, 2 ** 39);
  const server = await startCopy(t, { ...options, anchoring: [stamping] });
  const { mismatches } = server.notary.state;
  mismatches.report({ part: "vault", kind: "object", id: "4711" });
  const isShared = async () => (await sql("SELECT 1 FROM attestry.note WHERE content LIKE '%4711%'")).length > 0;
  await waitUntil(isShared);
  assert.deepEqual(mismatches.list().map(describeStoredItem), ["the stored record 4711"]);
  assert.deepEqual(await findingsOf(options), [], "the notes from before the change are no edit");

  const forged = {
    ledger: stamping.name,
    kind: "authority",
    origin,
    rootHash: new Uint8Array(32),
    submittedAt: 0,
  } as const;
  await createSqlAnchorStore(anchors).put(await sealAnchor(signer, { ...forged, size: 10 ** 9, state: "submitted" }));
  await waitUntil(() => mismatches.list().some(({ part }) => part === "anchors"));
  await waitUntil(() => server.notary.status.anchoring.places[0]?.newestFinal !== undefined);
  await server.close();
  await createSqlAnchorStore(anchors).put(await sealAnchor(signer, { ...forged, size: 1, state: "submitted" }));
  await startCopy(t, { ...options, anchoring: [stamping] });
  const stateOfForged = async () => (await sql("SELECT state FROM attestry.anchor WHERE size = 1")).join();
  await waitUntil(async () => (await stateOfForged()) !== "submitted");
  assert.equal(await stateOfForged(), "lost");
});

test("a starting notary does not drop a pending action, even if it sees no other notary", wanted, async (t) => {
  const { options, sql } = await setScene(t);
  const first = await startTestServer(t, options);
  await first.close();
  const storage = await openStorage(dataFolder(options.data), options.database);
  const store = await openAccessStore(storage).finally(storage.close);
  t.after(() => store.close());
  await store.addAction(new Uint8Array([1]));
  await sql("DELETE FROM attestry.peer");
  await startCopy(t, options);
  assert.equal((await store.listPendingActions()).length, 1);
});

test("restoring a notary's old row repeats neither its notices nor its finished audit", wanted, async (t) => {
  const { options, smtp, sql } = await setScene(t);
  const first = await startTestServer(t, { ...options, auditEvery: 86_400 });
  smtp.isDown = true;
  const access = createAccessClient({ url: first.url, token: first.token });
  first.notary.state.mismatches.report({ part: "ledger", kind: "record", id: "4711" });
  await access.startAudit();
  await first.notary.peers?.sendHeartbeat();
  await sql("CREATE TABLE public.kept AS SELECT * FROM attestry.peer");
  assert.equal((await sql(`SELECT 1 FROM public.kept WHERE content ~ '4711' AND content ~ 'startedAt'`)).length, 1);
  while ((await access.audit()).running !== undefined) await pause(50);
  const { next } = await access.audit();
  await first.close();
  await sql("DELETE FROM attestry.peer; INSERT INTO attestry.peer SELECT * FROM public.kept");
  smtp.isDown = false;
  const second = await startCopy(t, { ...options, auditEvery: 86_400 });
  await smtp.mailTo(duty, /record 4711/);
  await waitUntil(async () => (await sql("SELECT 1 FROM attestry.peer JOIN public.kept USING (name)")).length === 0);
  second.notary.state.mismatches.report({ part: "ledger", kind: "record", id: "4712" });
  await smtp.mailTo(duty, /record 4712/);
  assert.equal(smtp.received.flatMap(({ body }) => body.match(/record 4711/g) ?? []).length, 1);
  const after = await createAccessClient(second).audit();
  assert.deepEqual([after.running, after.next], [undefined, next]);
});

test("a choice of public time stamps at one notary holds for the other", wanted, async (t) => {
  const { options } = await setScene(t);
  const publicAuthorities = [await startStandInAuthority(t, "Stamps")];
  await (await startTestServer(t, options)).close();
  const secondFolder = temporaryFolder(t);
  cpSync(options.data, secondFolder, { recursive: true });
  const first = await startCopy(t, { ...options, publicAuthorities });
  const second = await startCopy(t, { ...options, data: secondFolder, publicAuthorities });
  const admin = createAccessClient({ url: first.url, token: first.token });
  const readTrustFile = async ({ url }: { url: string }) => (await fetch(`${url}/trust.json`)).text();
  await admin.choosePublicTimeStamps(true);
  await waitUntil(() => second.notary.status.anchoring.places[0]?.newestFinal !== undefined);
  assert.match(await readTrustFile(second), /"organization": "Stamps"/);
  await admin.choosePublicTimeStamps(false);
  await waitUntil(() => second.notary.status.anchoring.places.length === 0);
});
