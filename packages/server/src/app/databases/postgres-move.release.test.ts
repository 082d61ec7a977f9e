/** Moving an earlier version's data folder into PostgreSQL loses nothing, and makes no edited row look valid. */
import assert from "node:assert/strict";
import { cpSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeHex } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { type Ledger, openSqliteAnchorStore } from "@attestry/ledger";
import {
  type ActionFacts,
  actionContentType,
  actionSubject,
  encodeAction,
} from "../../../../notary/src/access/action-event.ts";
import { loadNotaryIssuer } from "../../../../notary/src/access/notary-issuer.ts";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import { generateSecret, hashSecret } from "../../../../notary/src/access/secrets.ts";
import type { LedgerConfig } from "../../../../notary/src/notary/anchoring/ledger-config.ts";
import { storedAnchor } from "../../../../notary/test-kit/anchoring.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { findingsOf, startCopy } from "../../../test-kit/backup.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { edit } from "../../../test-kit/tampering.ts";
import { backUp } from "../backup/backup.ts";
import { restore } from "../backup/restore.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
const files = ["access.db", "anchors.db"];
const now = (): number => Math.floor(Date.now() / 1000);
const filesIn = (data: string): string[] => files.filter((name) => existsSync(join(data, name)));
const statusWith = async ({ url }: { readonly url: string }, token: string): Promise<number> =>
  (await fetch(`${url}/v1/tokens`, { headers: { authorization: `Bearer ${token}` } })).status;

/**
 * Stops the notary, and returns a folder and a database with its data. As in an earlier version, `access.db` and
 * `anchors.db` are in the folder, and the other tables in the database.
 */
async function asEarlierVersion(t: TestContext, old: TestServer) {
  await old.close();
  const [server, home] = [await postgres.server(), temporaryFolder(t)];
  const [database, data, location] = [await server.createDatabase(), join(home, "notary"), join(home, "backup")];
  await backUp({ data: old.data, location, isFinal: true });
  await restore({ location, data, database });
  const sql = (text: string): Promise<unknown[][]> => server.sql(database, text);
  await sql("TRUNCATE attestry.access_action, attestry.access_credential, attestry.anchor");
  for (const name of files) cpSync(join(old.data, name), join(data, name));
  return { where: { data, database }, sql };
}

/** Records an action as the first release did: without a fact in the log, and without the hash of a token. */
async function recordFirstRelease(old: TestServer, action: "token-added" | "token-revoked", facts: ActionFacts) {
  const issuer = await loadNotaryIssuer({ notary: old.notary, path: dataFolder(old.data).custodyKey, now });
  const markerCounts = { hasAllIssuers: false, anchors: new Map(), cosignedSize: 0 };
  const event = encodeAction({ action, principal: localPrincipal, time: now(), facts, details: {}, markerCounts });
  const { index } = await issuer.register(event, { contentType: actionContentType, subject: actionSubject });
  edit(join(old.data, "access.db"), `INSERT INTO actions VALUES (NULL, x'${encodeHex(event)}', ${index})`);
}

const rowOf = (token: string): string =>
  `(id, kind, key, name, roles, added_at) VALUES ('A', 'token', '${hashSecret(token)}', 'chief', 'administrator', ${now()})`;

async function addFirstReleaseToken(old: TestServer): Promise<string> {
  const token = `atk_${generateSecret()}`;
  await recordFirstRelease(old, "token-added", { id: "A", kind: "token", name: "chief", roles: ["administrator"] });
  edit(join(old.data, "access.db"), `INSERT INTO credentials ${rowOf(token)}`);
  return token;
}

/**
 * A notary with a token, and a final anchor of its whole log.
 * @param more by how many entries the anchor is ahead of the log
 */
async function startAnchored(t: TestContext, more = 0): Promise<TestServer> {
  const old = await startTestServer(t);
  await createAccessClient({ url: old.url, token: old.token }).addToken({ name: "clerk", roles: ["reader"] });
  const { head } = old.notary.status;
  const anchor = await storedAnchor({ ...head, size: head.size + more, origin: old.notary.origin });
  await old.close();
  const anchors = openSqliteAnchorStore(old.data);
  await anchors.put({ ...anchor, ledger: "the ledger" }).finally(anchors.close);
  return old;
}

test("an action deleted before the move is reported missing before and after it, and by other notaries", {
  skip,
}, async (t) => {
  const old = await startTestServer(t);
  for (const name of ["clerk", "camera"])
    await createAccessClient({ url: old.url, token: old.token }).addToken({ name, roles: ["reader"] });
  const { where } = await asEarlierVersion(t, old);
  edit(join(where.data, "access.db"), "DELETE FROM actions WHERE sequence = 2");
  assert.match(String(await findingsOf(where)), /administrative action .* is missing/);
  const moved = await startCopy(t, where);
  assert.equal(moved.notary.state.mismatches.list()[0]?.kind, "action");
  await moved.close();
  rmSync(join(where.data, "notary.mark")); // from now on the log says that the action belongs in the database
  assert.match(String(await findingsOf(where)), /administrative action .* is missing from the database/);
});

test("a token of the first release stays refused when its revocation was deleted before the move", {
  skip,
}, async (t) => {
  const old = await startTestServer(t);
  const token = await addFirstReleaseToken(old);
  await recordFirstRelease(old, "token-revoked", { id: "A", kind: "token", name: "chief" });
  const { where } = await asEarlierVersion(t, old);
  edit(join(where.data, "access.db"), "DELETE FROM actions WHERE sequence = 2");
  rmSync(join(where.data, "notary.mark")); // the first release counted no heads
  assert.equal(await statusWith(await startCopy(t, where), token), 503);
});

test("rows that were planted in the database do not replace those of the folder", { skip }, async (t) => {
  const old = await startTestServer(t, { data: (await startAnchored(t)).data });
  const [token, planted] = [await addFirstReleaseToken(old), `atk_${generateSecret()}`];
  const [anchor] = await old.notary.anchors(1);
  const { where, sql } = await asEarlierVersion(t, old);
  await sql(`INSERT INTO attestry.access_credential ${rowOf(planted)}`);
  await sql(`INSERT INTO attestry.anchor (ledger, origin, size, root_hash, state, submitted_at, proof, kind)
    VALUES ('the ledger', '${anchor?.origin}', ${anchor?.size}, sha256(''), 'final', 1, '', 'ledger')`);
  const moved = await startCopy(t, where);
  assert.deepEqual([await statusWith(moved, planted), await statusWith(moved, token)], [401, 200]);
  assert.equal((await moved.notary.anchors(9)).length, 1);
  assert.deepEqual([await findingsOf(where), filesIn(where.data)], [[], []]);
});

test("the folder keeps its files while its anchors show that the database is an older copy", { skip }, async (t) => {
  const { where } = await asEarlierVersion(t, await startAnchored(t, 3));
  await assert.rejects(startCopy(t, where), /it is an older copy/);
  assert.deepEqual(filesIn(where.data), files);
});

test("the move logs nothing and deletes no file before the ledgers are asked, or if the start fails", {
  skip,
}, async (t) => {
  const old = await startAnchored(t);
  const { head } = old.notary.status;
  const { where } = await asEarlierVersion(t, old);
  const taken = Number(new URL((await startTestServer(t)).url).port);
  await assert.rejects(startCopy(t, { ...where, port: taken }));
  assert.deepEqual(filesIn(where.data), files);

  const refuse = (): Promise<never> => Promise.reject(new Error("this ledger only answers questions"));
  const readNewest: Ledger["readNewest"] = async () => ({ ...head, origin: old.notary.origin, size: head.size + 3 });
  const ledger = { name: "a newer ledger", readNewest, prepare: refuse, send: refuse } as unknown as Ledger;
  const schedule = { everyMs: 3_600_000, everyEntries: 1000 };
  const newer: LedgerConfig = {
    ...schedule,
    name: ledger.name,
    kind: "ledger",
    open: async () => ({ ledger, about: {} }),
  };
  const behind = await startCopy(t, { ...where, anchoring: [newer] });
  assert.match((await behind.notary.checkBehind()) ?? "", /a newer ledger/);
  assert.deepEqual([behind.notary.status.head.size, filesIn(where.data)], [head.size, files]);
});
