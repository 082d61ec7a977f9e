// An insider edits access.db, issuers.db and notary.mark, with the notary running or stopped, and gains no rights.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeBase64Url, encodeCoseKey, encodeHex, keyThumbprint } from "@attestry/core";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { findingsOf } from "../../../../server/test-kit/backup.ts";
import {
  createIssuer,
  type Issuer,
  now,
  startTestServer,
  temporaryFolder,
} from "../../../../server/test-kit/notary.ts";
import { edit } from "../../../../server/test-kit/tampering.ts";
import { describeStoredItem } from "../../log/map/stored-item.ts";
import { actionContentType, actionSubject, encodeAction } from "../action-event.ts";
import { loadNotaryIssuer } from "../notary-issuer.ts";
import { localPrincipal } from "../roles.ts";
import { generateSecret, hashSecret } from "../secrets.ts";

const keyOf = ({ signer }: Issuer): string => encodeBase64Url(encodeCoseKey(signer.publicKey));
const idOf = ({ signer }: Issuer): string => encodeBase64Url(keyThumbprint(signer.publicKey));

async function setScene(t: TestContext) {
  let server = await startTestServer(t);
  const { data } = server;
  const ask = (path: string, headers: Record<string, string>, body?: object) =>
    server.fetch(path, {
      headers: { ...headers, ...(body && { "content-type": "application/json" }) },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
  const bearer = (token: string) => ({ authorization: `Bearer ${token}` });
  const whileStopped = async (change: () => void) => {
    await server.close();
    change();
    server = await startTestServer(t, { data });
  };
  return {
    data,
    ask,
    bearer,
    whileStopped,
    server: () => server,
    sql: (file: string, statement: string) => edit(join(data, file), statement),
    mismatches: () => server.notary.state.mismatches.list().map(describeStoredItem),
    async asAdministrator<T>(path: string, body?: object): Promise<T> {
      const response = await ask(path, bearer(server.token), body);
      assert.ok(response.ok, path);
      return (response.status === 204 ? undefined : await response.json()) as T;
    },
    async refusalOf(issuer: Issuer) {
      const [outcome] = (await server.notary.register([await issuer.statement()])).outcomes;
      return outcome && "error" in outcome ? (outcome.error as { code: string }).code : undefined;
    },
    /** Copies the files, and returns a function that restores them. */
    async keep(...files: string[]) {
      const kept = temporaryFolder(t);
      const copy = (from: string, to: string) => () => {
        for (const file of files) copyFileSync(join(from, file), join(to, file));
      };
      await whileStopped(copy(data, kept));
      return () => whileStopped(copy(kept, data));
    },
  };
}

test("edited rows cannot change a token's roles or secret, or undo its revocation", async (t) => {
  const { ask, bearer, sql, asAdministrator, whileStopped, keep, mismatches } = await setScene(t);
  const add = (name: string, role: string) =>
    asAdministrator<{ id: string; token: string }>("/v1/tokens", { name, roles: [role] });
  const [camera, former, chief] = [
    await add("camera", "device"),
    await add("former", "administrator"),
    await add("chief", "administrator"),
  ];
  const statusOf = async (token: string) => (await ask("/v1/tokens", bearer(token))).status;
  const putBack = await keep("access.db");
  await asAdministrator(`/v1/tokens/${former.id}/revoke`, {});
  const [own, planted] = [`atk_${generateSecret()}`, `atk_${generateSecret()}`];
  sql(
    "access.db",
    `UPDATE credentials SET roles = 'administrator', revoked_at = NULL;
     UPDATE credentials SET key = '${hashSecret(own)}' WHERE name = 'chief';
     INSERT INTO credentials VALUES (9, 'A', 'token', '${hashSecret(planted)}', 'friend', 'administrator', 1, NULL, NULL, NULL)`,
  );
  for (const round of ["running", "restarted"]) {
    const statuses = await Promise.all([camera.token, own, planted, former.token].map(statusOf));
    assert.deepEqual(statuses, [503, 503, 503, 401], round);
    assert.equal(mismatches().length, 4, round);
    await whileStopped(() => {});
  }
  await putBack(); // the restored files lack the revocation's event
  assert.deepEqual(await Promise.all([camera.token, former.token, chief.token].map(statusOf)), [403, 401, 200]);
  assert.ok(mismatches().includes("the action of entry 3"));
});

test("a token of the first release keeps the secret that it had at the upgrade", async (t) => {
  const { data, ask, bearer, sql, whileStopped, server } = await setScene(t);
  const [token, own] = [`atk_${generateSecret()}`, `atk_${generateSecret()}`];
  const issuer = await loadNotaryIssuer({ notary: server().notary, path: dataFolder(data).custodyKey, now });
  const facts = { id: "A", kind: "token", name: "chief", roles: ["administrator"] };
  const markerCounts = { hasAllIssuers: false, anchors: new Map(), cosignedSize: 0 };
  const event = encodeAction({
    action: "token-added",
    principal: localPrincipal,
    time: now(),
    facts,
    details: {},
    markerCounts,
  });
  const { index } = await issuer.register(event, { contentType: actionContentType, subject: actionSubject });
  await whileStopped(() =>
    sql(
      "access.db",
      `INSERT INTO actions VALUES (1, x'${encodeHex(event)}', ${index});
       INSERT INTO credentials VALUES (1, 'A', 'token', '${hashSecret(token)}', 'chief', 'administrator', ${now()}, NULL, NULL, NULL)`,
    ),
  );
  const statusOf = async (one: string) => (await ask("/v1/tokens", bearer(one))).status;
  assert.equal(await statusOf(token), 200);
  sql("access.db", `UPDATE credentials SET key = '${hashSecret(own)}'`);
  assert.equal(await statusOf(own), 503);
  assert.match((await findingsOf({ data })).join(), /"chief" .* edited: secret is/);
  await whileStopped(() => sql("access.db", "DELETE FROM actions WHERE sequence > 1"));
  assert.equal(await statusOf(own), 503, "also without the action that adopted it");
});

test("edits cannot add or rename an issuer, and restoring all files does not undo a revocation", async (t) => {
  const { sql, asAdministrator, whileStopped, keep, refusalOf, mismatches } = await setScene(t);
  const [clerk, former, thief] = [createIssuer(), createIssuer(), createIssuer()];
  for (const issuer of [clerk, former]) await asAdministrator("/v1/issuers", { key: keyOf(issuer) });
  const putBack = await keep("access.db", "issuers.db", "notary.mark");
  const since = "2026-01-02T03:04:05Z";
  await asAdministrator(`/v1/issuers/${idOf(former)}/revoke`, { reason: "lost", since });
  await putBack();
  const material = Buffer.from(encodeCoseKey(thief.signer.publicKey)).toString("hex");
  await whileStopped(() =>
    sql(
      "issuers.db",
      `INSERT INTO issuers (id, kind, issuer, material, added_at) VALUES ('${idOf(thief)}', 'key', '${thief.name}', x'${material}', 1);
       UPDATE issuers SET issuer = 'judge', seal = NULL, revoked_at = 1, reason = 'x' WHERE id = '${idOf(clerk)}'`,
    ),
  );
  const refusals = [await refusalOf(clerk), await refusalOf(former), await refusalOf(thief)];
  assert.deepEqual(refusals, [undefined, "POLICY_ISSUER_REVOKED", "POLICY_ISSUER_UNKNOWN"]);
  for (const issuer of [clerk, former, thief]) assert.ok(mismatches().includes(`the issuer ${idOf(issuer)}`));
  const { issuers } = await asAdministrator<{ issuers: { id: string; revokedAt?: string }[] }>("/v1/issuers");
  const revoked = issuers.flatMap(({ id, revokedAt }) => (revokedAt ? [[id, Date.parse(revokedAt)]] : []));
  assert.deepEqual(revoked, [[idOf(former), Date.parse(since)]]);
});

test("an issuer's time of enrollment cannot be changed, even if the row's seal is removed", async (t) => {
  const { data, sql, asAdministrator, whileStopped, mismatches } = await setScene(t);
  await asAdministrator("/v1/issuers", { key: keyOf(createIssuer()) });
  const list = async () => (await asAdministrator<{ issuers: unknown[] }>("/v1/issuers")).issuers;
  const right = await list();
  await whileStopped(() => sql("issuers.db", "UPDATE issuers SET added_at = added_at - 30, seal = NULL"));
  assert.deepEqual((await list()).slice(0, right.length), right); // the test server enrolls one more issuer at each start
  assert.equal(mismatches().length, right.length);
  const named = (await findingsOf({ data })).filter((message) => /edited: addedAt is/.test(message));
  assert.equal(named.length, right.length);
});

test("a forged or ended session or enrollment code gives no access", async (t) => {
  const { ask, sql, asAdministrator, keep, server } = await setScene(t);
  const signIn = async () => {
    const response = await fetch(server().makePortalLink(), { redirect: "manual" });
    return (
      response.headers
        .getSetCookie()
        .find((line) => line.startsWith("attestry-session="))
        ?.split(";")[0] ?? ""
    );
  };
  const statusOf = async (cookie: string) => (await ask("/v1/tokens", { cookie })).status;
  const enroll = async (code: string) => (await ask("/v1/devices", {}, { code, key: keyOf(createIssuer()) })).status;
  const cookie = await signIn();
  const { code } = await asAdministrator<{ code: string }>("/v1/devices/codes", { name: "cam-7" });
  const putBack = await keep("access.db");
  const own = generateSecret();
  sql(
    "access.db",
    `INSERT INTO sessions
       SELECT '${hashSecret(own)}', name, roles, provider, started_at, seen_at, seal, id_token FROM sessions;
     INSERT INTO invitations SELECT '${hashSecret(own)}', name, by, kind, expires_at, seal FROM invitations`,
  );
  assert.deepEqual([await statusOf(`attestry-session=${own}`), await enroll(`atd_${own}`)], [401, 401]);
  assert.deepEqual([await statusOf(cookie), await enroll(code)], [200, 200]);
  const { sessions } = await asAdministrator<{ sessions: { id: string }[] }>("/v1/sessions");
  assert.equal(sessions.length, 1);
  await asAdministrator(`/v1/sessions/${sessions[0]?.id}/end`, {});
  await putBack();
  assert.deepEqual([await statusOf(cookie), await enroll(code)], [401, 401]);

  const left = await signIn();
  const putBackSession = await keep("access.db");
  const { csrf } = (await (await ask("/v1/session", { cookie: left })).json()) as { csrf: string };
  assert.equal(
    (await ask("/auth/logout", { cookie: left, origin: server().url, "x-attestry-csrf": csrf }, {})).status,
    200,
  );
  await putBackSession();
  assert.equal(await statusOf(left), 401, "its user has signed out");
});

test("a revocation interrupted by a crash is completed, and is not reported as a mismatch", async (t) => {
  const { sql, asAdministrator, whileStopped, keep, refusalOf, mismatches } = await setScene(t);
  const former = createIssuer();
  await asAdministrator("/v1/issuers", { key: keyOf(former) });
  const putBack = await keep("issuers.db", "notary.mark");
  await asAdministrator(`/v1/issuers/${idOf(former)}/revoke`, { reason: "lost" });
  sql("access.db", "UPDATE actions SET entry_index = NULL WHERE sequence = 2");
  await putBack();
  assert.deepEqual(mismatches(), []);
  await whileStopped(() => {});
  assert.deepEqual([await refusalOf(former), mismatches()], ["POLICY_ISSUER_REVOKED", []]);
});

test("a record class keeps the retention that an administrator set", async (t) => {
  const { data, asAdministrator, whileStopped, mismatches } = await setScene(t);
  const set = await asAdministrator("/v1/record-classes", { name: "deeds", retention: "forever" });
  const path = join(data, "vault.json");
  await whileStopped(() => writeFileSync(path, readFileSync(path, "utf8").replace('"deeds"', '"scrap"')));
  const listed = JSON.stringify(await asAdministrator("/v1/record-classes"));
  assert.match(JSON.stringify(set), /"deeds","retention":"forever"/);
  assert.match(listed, /"deeds","retention":"forever"/);
  assert.deepEqual(mismatches(), ['the record class "deeds"']);
});

test("an issuer whose row was deleted can still be revoked, and a refused enrollment is not recorded", async (t) => {
  const { ask, bearer, server, sql, asAdministrator, refusalOf } = await setScene(t);
  const former = createIssuer();
  await asAdministrator("/v1/issuers", { key: keyOf(former) });
  sql("issuers.db", `DELETE FROM issuers WHERE id = '${idOf(former)}'`);
  await asAdministrator(`/v1/issuers/${idOf(former)}/revoke`, { reason: "lost" });
  assert.equal(await refusalOf(former), "POLICY_ISSUER_REVOKED");
  const { size } = server().notary.status.head;
  assert.equal((await ask("/v1/issuers", bearer(server().token), { key: keyOf(former) })).status, 409);
  assert.equal(server().notary.status.head.size, size);
});

test("an enrollment interrupted by a crash is completed", async (t) => {
  const { data, sql, asAdministrator, keep, refusalOf, mismatches } = await setScene(t);
  const [first, clerk] = [createIssuer(), createIssuer()];
  await asAdministrator("/v1/issuers", { key: keyOf(first) });
  const putBack = await keep("issuers.db", "notary.mark");
  await asAdministrator("/v1/issuers", { key: keyOf(clerk) });
  sql("access.db", "UPDATE actions SET entry_index = NULL WHERE sequence = 2");
  await putBack();
  assert.deepEqual([await refusalOf(clerk), mismatches(), await findingsOf({ data })], [undefined, [], []]);
});
