/** A session, link or token that ends on one notary ends on all, even if old rows or keys are restored. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { type Browser, createBrowser } from "../../../../notary/test-kit/access/browser.ts";
import { readPublicKey } from "../../../../platform/src/keys/file-signer.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { findingsOf, startCopy } from "../../../test-kit/backup.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { applyJoinFile, writeJoinFile } from "../join-file.ts";
import { replaceAdminToken, retireCustodyKey } from "../keys/retire-keys.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;

interface At {
  readonly url: string;
}

const statusWith = async ({ url }: At, token: string): Promise<number> =>
  (await fetch(`${url}/v1/tokens`, { headers: { authorization: `Bearer ${token}` } })).status;

/** A notary on a new database, with a browser that is signed in, and a join file. */
async function setScene(t: TestContext) {
  const server = await postgres.server();
  const [database, data] = [await server.createDatabase(), temporaryFolder(t)];
  const sql = (text: string): Promise<unknown[][]> => server.sql(database, text);
  const first = await startCopy(t, { data, database });
  const joining = { file: join(temporaryFolder(t), "notary.join"), passphrase: "the passphrase of the join file" };
  await writeJoinFile({ ...joining, data });
  const browser: Browser = createBrowser();
  await browser.fetch(first.url + (await createAccessClient(first).makePortalLink()));
  const cookie = `attestry-session=${browser.cookies(first.url).get("attestry-session")?.value}`;
  const sessionAt = async ({ url }: At) =>
    (await (await fetch(`${url}/v1/session`, { headers: { cookie } })).json()) as { signedIn: boolean; csrf: string };
  return {
    data,
    database,
    sql,
    first,
    cookie,
    sessionAt,
    async startJoined() {
      const joined = temporaryFolder(t);
      await applyJoinFile({ ...joining, data: joined });
      return { ...(await startCopy(t, { data: joined, database })), data: joined };
    },
    /** Copies the table's rows, and returns a function that puts them back. */
    async keep(table: string) {
      await sql(`CREATE TABLE public.${table} AS SELECT * FROM attestry.${table}`);
      return () => sql(`INSERT INTO attestry.${table} SELECT * FROM public.${table} ON CONFLICT DO NOTHING`);
    },
  };
}

test("a sign-out and a used link that could not be logged take effect on all notaries, and are logged later", {
  skip,
}, async (t) => {
  const { data, database, sql, first, cookie, sessionAt, startJoined, keep } = await setScene(t);
  const other = await startJoined();
  const link = await createAccessClient(first).makePortalLink();
  const use = async ({ url }: At): Promise<number> => (await fetch(url + link, { redirect: "manual" })).status;
  const putBack = [await keep("access_session"), await keep("access_invitation")];
  const { signedIn, csrf } = await sessionAt(other);
  assert.ok(signedIn);
  const role = new URL(database).username;
  await sql(`REVOKE INSERT ON attestry.access_action FROM ${role}`);
  const headers = { cookie, origin: first.url, "x-attestry-csrf": csrf };
  assert.equal((await fetch(`${first.url}/auth/logout`, { method: "POST", headers })).status, 200);
  assert.equal(await use(first), 303);
  await other.notary.peers?.sendHeartbeat();
  for (const rows of putBack) await rows();
  assert.equal((await sessionAt(other)).signedIn, false);
  assert.notEqual(await use(other), 303);

  await Promise.all([first.close(), other.close()]);
  const again = await startCopy(t, { data, database });
  assert.equal((await sessionAt(again)).signedIn, false, "after a restart");
  await sql(`GRANT INSERT ON attestry.access_action TO ${role}`);
  await waitUntil(async () => !existsSync(join(data, "endings.json")));
  await again.close();
  assert.equal((await sessionAt(await startJoined())).signedIn, false, "on a notary that knows only the log");
});

test("a replaced admin.token and its sessions do not come back with an old join file or old rows", {
  skip,
}, async (t) => {
  const { data, database, sql, first, sessionAt, startJoined, keep } = await setScene(t);
  const [running, putBack] = [await startJoined(), await keep("access_session")];
  await first.close();
  await replaceAdminToken(data, database);
  const replaced = await startCopy(t, { data, database });
  assert.deepEqual([await statusWith(running, first.token), await statusWith(replaced, first.token)], [401, 401]);
  const late = await startJoined();
  assert.match(String(late.warnings), /admin\.token had been replaced/);
  assert.deepEqual([await statusWith(late, first.token), await statusWith(late, late.token)], [401, 200]);
  assert.equal(await statusWith(late, replaced.token), 200);
  await putBack();
  assert.equal((await sessionAt(late)).signedIn, false);
  await sql("DELETE FROM attestry.access_session");
  assert.deepEqual(await findingsOf({ data, database }), []);
});

test("once the notary's own key is replaced, its sessions end, and an old join file never brings it back", {
  skip,
}, async (t) => {
  const { data, database, sql, first, sessionAt, startJoined } = await setScene(t);
  await first.close();
  await retireCustodyKey(data);
  const replaced = await startCopy(t, { data, database });
  assert.equal((await sessionAt(replaced)).signedIn, false);
  assert.deepEqual(replaced.notary.state.mismatches.list(), []);
  const joined = await startJoined();
  const readOwnKey = (folder: string) => readPublicKey(join(folder, "keys", "custody.pem"));
  assert.deepEqual(await readOwnKey(joined.data), await readOwnKey(data));
  await Promise.all([replaced.close(), joined.close()]);
  await sql("DELETE FROM attestry.note WHERE name = 'shared keys'");
  await assert.rejects(startJoined(), /has replaced keys\/custody\.pem/);
});
