/** The stored state of access control across restarts, through the parts that write it. */

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { pino } from "pino";
import { openSqliteTables } from "../../../platform/src/db/sqlite/sqlite-tables.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { refusal, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { createNotary } from "../notary/create-notary.ts";
import { type AccessControl, loadAccessControl } from "./access-control.ts";
import { accessSchema } from "./access-schema.ts";
import type { AccessStore } from "./access-store.ts";
import { accessCollections as collections } from "./collections/index.ts";
import { localPrincipal as who } from "./roles.ts";
import { createAccessStore } from "./sql-access-store.ts";

const openSqliteAccessStore = async (path: string) => createAccessStore(await openSqliteTables(path, accessSchema));

/** Returns a function that opens the same notary again at each call, and its clock in seconds. */
function restartable(t: TestContext): { open(): Promise<AccessControl>; clock: { now: number } } {
  const data = temporaryFolder(t);
  const clock = { now: Math.floor(Date.now() / 1000) };
  let opened = new AsyncDisposableStack();
  t.after(() => opened.disposeAsync());
  async function open(): Promise<AccessControl> {
    await opened.disposeAsync();
    opened = new AsyncDisposableStack();
    const notary = opened.adopt(await createNotary({ data, clock: () => clock.now * 1000 }), (one) => one.close());
    const parts = { folder: dataFolder(data), notary, collections, adminToken: "a".repeat(43), now: () => clock.now };
    return opened.adopt(await loadAccessControl({ ...parts, logger: pino({ level: "silent" }) }), (one) => one.close());
  }
  return { open, clock };
}

test("credentials are kept in their order, with their use and revocation", async (t) => {
  const { open, clock } = restartable(t);
  const { credentials } = await open();
  const token = await credentials.add(who, { name: "z", roles: ["reader", "auditor"] });
  const expiresAt = clock.now + 900;
  const { credential } = await credentials.add(who, { name: "a", roles: ["reader"], certificate: "CN=a", expiresAt });
  await credentials.findCertificate(["CN=a"]);
  await credentials.revoke(who, token.credential.id);
  const expected = [
    { ...token.credential, revokedAt: clock.now },
    { ...credential, lastUsedAt: clock.now },
  ];
  assert.deepEqual(await credentials.list(), expected);
  const { credentials: again } = await open();
  assert.deepEqual(await again.list(), expected);
  assert.equal((await again.findCertificate(["CN=a"]))?.name, "a");
  await assert.rejects(again.findToken(token.token ?? ""), refusal("POLICY_UNAUTHORISED"));
  assert.equal(await again.findCertificate([token.credential.key]), undefined, "a token's hash is no certificate");
});

test("names and certificates can be used again only after a revocation", async (t) => {
  const { credentials } = await restartable(t).open();
  const roles = ["reader"] as const;
  const earlier = [
    await credentials.add(who, { name: "a", roles }),
    await credentials.add(who, { name: "c", roles, certificate: "CN=c" }),
  ].map(({ credential }) => credential.id);
  const clashes = [
    { name: "a", roles },
    { name: "d", roles, certificate: "CN=c" },
  ];
  for (const clash of clashes) await assert.rejects(credentials.add(who, clash), refusal("CONFLICT_EXISTS"));
  for (const id of earlier) await credentials.revoke(who, id);
  for (const id of [...earlier, "nobody"]) await assert.rejects(credentials.revoke(who, id), refusal("NOT_FOUND"));
  for (const clash of clashes) await credentials.add(who, clash);
  assert.equal((await credentials.findCertificate(["CN=c"]))?.name, "d", "the newest counts");
});

test("sessions are stored until they end, are idle, or are too old", async (t) => {
  const { open, clock } = restartable(t);
  const { sessions } = await open();
  const start = (name: string) => sessions.start({ name, roles: ["creator"], provider: "agency" });
  const old = await start("old");
  for (let minutes = 0; minutes < 11.5 * 60; minutes += 25) {
    clock.now += 25 * 60;
    const session = await sessions.find(old);
    assert.equal(session?.provider, "agency");
    await session?.noteActivity();
  }
  await start("idle");
  clock.now += 1;
  const used = await start("used");
  assert.deepEqual(
    (await sessions.list()).map(({ name }) => name),
    ["old", "idle", "used"],
  );
  clock.now += 15 * 60;
  for (const id of [old, used]) await (await sessions.find(id))?.noteActivity();
  clock.now += 20 * 60;
  const again = await open();
  await again.sessions.start({ name: "new", roles: [] });
  const stored = async () => {
    const tables = await again.sources.tablesOf(accessSchema);
    return (await tables?.db.selectFrom("sessions").select("name").orderBy("name").execute())?.map(({ name }) => name);
  };
  assert.deepEqual(await stored(), ["new", "used"]);
  assert.equal((await again.sessions.find(used))?.principal.name, "used");
  await again.sessions.end(used);
  await again.sessions.end(used);
  assert.deepEqual([await again.sessions.find(used), await stored()], [undefined, ["new"]]);
});

test("an invitation survives a restart, and can be used once", async (t) => {
  const { open } = restartable(t);
  const invitation = {
    key: "hash of a code",
    name: "cam-7",
    inviterName: "ana",
    inviterKind: "session",
    expiresAt: 500,
  } as const;
  const { invitations } = await open();
  await invitations.add({ ...invitation, key: "old", expiresAt: 90 }, 80);
  await invitations.add(invitation, 100);
  const { invitations: again } = await open();
  const found = (await again.find(invitation.key)) ?? assert.fail();
  assert.deepEqual(found, invitation);
  assert.equal(await again.find("old"), undefined, "it has expired");
  assert.deepEqual([await again.remove(found), await again.remove(found)], [true, false]);
  assert.equal(await (await open()).invitations.find(invitation.key), undefined);
});

test("actions are listed once they are in the log, and only pending ones can be dropped", async (t) => {
  const path = join(temporaryFolder(t), "access.db");
  let store = await openSqliteAccessStore(path);
  t.after(() => store.close());
  async function reopen(): Promise<AccessStore> {
    await store.close();
    store = await openSqliteAccessStore(path);
    return store;
  }
  const [first, second, third] = [
    await store.addAction(Uint8Array.of(1)),
    await store.addAction(Uint8Array.of(2)),
    await store.addAction(Uint8Array.of(3)),
  ];
  assert.ok(first < second && second < third);
  await store.setActionEntry(first, 10);
  await store.setActionEntry(third, 11);
  const again = await reopen();
  const pending = { sequence: second, event: Uint8Array.of(2), entryIndex: undefined };
  assert.deepEqual(await again.listPendingActions(), [pending]);
  assert.deepEqual(
    (await again.listActions(undefined, 10)).map(({ sequence, entryIndex }) => [sequence, entryIndex]),
    [
      [third, 11],
      [first, 10],
    ],
  );
  assert.deepEqual((await again.listActions(third, 1))[0]?.event, Uint8Array.of(1));
  await again.removeAction(second);
  await again.removeAction(first);
  assert.deepEqual(await again.listPendingActions(), []);
  assert.equal((await again.listActions(undefined, 10)).length, 2);
  assert.ok((await again.addAction(Uint8Array.of(4))) > third, "a sequence number is never used again");
});

test("a damaged access store and one of a newer version are refused with different error codes", async (t) => {
  const path = join(temporaryFolder(t), "access.db");
  writeFileSync(path, "not a database, but long enough to be read as the header of one".repeat(20));
  await assert.rejects(openSqliteAccessStore(path), refusal("FATAL_CORRUPT"));
  const newer = join(temporaryFolder(t), "access.db");
  const database = new DatabaseSync(newer);
  database.exec("PRAGMA user_version = 999");
  database.close();
  await assert.rejects(openSqliteAccessStore(newer), refusal("FATAL_VERSION"));
});
