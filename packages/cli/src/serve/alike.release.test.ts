// Several notaries on one PostgreSQL database behave the same, behind a load balancer that never sends two requests in
// a row to the same one. Tokens and anchors in data folders of an earlier version are moved to the database.
import assert from "node:assert/strict";
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodePemCertificates, sha256 } from "@attestry/core";
import { createAccessClient, createDeviceClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { openSqliteAnchorStore } from "@attestry/ledger";
import { timeStampAuthority } from "@attestry/server";
import { backUp, restore } from "@attestry/server/backup";
import { diagnose } from "@attestry/server/doctor";
import { applyJoinFile, writeJoinFile } from "@attestry/server/join";
import { repair } from "@attestry/server/repair";
import { createBrowser } from "../../../notary/test-kit/access/browser.ts";
import { startOpenId } from "../../../notary/test-kit/access/open-id.ts";
import { storedAnchor } from "../../../notary/test-kit/anchoring.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { serve, serveAnswers, testAuthority } from "../../../notary/test-kit/tsa.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { findingsOf, startCopy } from "../../../server/test-kit/backup.ts";
import { createIssuer, refusal, startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { edit } from "../../../server/test-kit/tampering.ts";
import { run, startNotary } from "../../test-kit/program.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
const passphrase = "the passphrase of the join file";
const noticeTimes = { gatherDelayMs: 1, minIntervalMs: 200, retryDelayMs: 200 };

/** Polls until the condition holds. If it never does, the test's time limit ends the wait. */
async function until(holds: () => unknown): Promise<void> {
  while (!(await holds())) await pause(100);
}

const statusWith = async (url: string, token: string): Promise<number> =>
  (await fetch(`${url}/v1/record-classes`, { headers: { authorization: `Bearer ${token}` } })).status;

/** Starts a load balancer that forwards requests to the addresses in rotation. */
function startBalancer(t: TestContext, urls: readonly string[]): Promise<string> {
  let forwardedCount = 0;
  return serve(t, (incoming, outgoing) => {
    const { method, headers } = incoming;
    const forwarded = request(`${urls[forwardedCount++ % urls.length]}${incoming.url}`, { method, headers }, (answer) =>
      answer.pipe(outgoing.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    incoming.pipe(forwarded.on("error", () => outgoing.destroy()));
  });
}

test("three notaries behind a balancer act as one", { skip }, async (t) => {
  const server = await postgres.server();
  const database = await server.createDatabase();
  const [home, data, second] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)];
  const [smtp, openId, { authority, certificates }] = [
    await startMailServer(t),
    await startOpenId(t),
    await testAuthority(),
  ];
  const urls: string[] = [];
  const url = new URL(await startBalancer(t, urls)).origin;
  const provider = { id: "agency", label: "Agency", issuer: openId.issuer, clientId: "notary", roleClaim: "groups" };
  const signIn = {
    clientSecretFile: "agency.secret",
    scope: "openid email groups",
    roles: { Admins: ["administrator"] },
  };
  writeFileSync(join(data, "portal.json"), JSON.stringify({ providers: [{ ...provider, ...signIn }] }));
  writeFileSync(join(data, "agency.secret"), "a secret", { mode: 0o600 });
  const client = { client_id: "notary", client_secret: "a secret", token_endpoint_auth_method: "client_secret_post" };
  openId.serve({ clients: [{ ...client, redirect_uris: [`${url}/auth/agency/callback`] }] });
  smtp.configure(data);
  let stamps = 0;
  const tsa = await serveAnswers(t, (asked) => {
    stamps += 1;
    return authority.respond(asked);
  });
  writeFileSync(join(home, "roots.pem"), encodePemCertificates([certificates.root]));
  const anchoring = [timeStampAuthority({ url: tsa, roots: [certificates.root], everyMs: 1000 })];
  const options = { database, anchoring, noticeTimes, publicUrl: url };

  // The first notary creates the keys. The notary that joins by `up` runs in a separate process, and leads because it
  // has been running the longest.
  await (await startCopy(t, { data, database })).close();
  const env = { ATTESTRY_PASSPHRASE: passphrase, ATTESTRY_DATABASE: database };
  const file = join(home, "notary.join");
  assert.equal((await run(["join", "--export", file, "--data", data], { home, env })).code, 0);
  const stamping = ["--no-ledger", "--tsa", `${tsa}=${join(home, "roots.pem")}`, "--anchor-every", "1"];
  const leader = await startNotary(t, home, ["--join", file, "--public-url", url, ...stamping], env);
  const statusAt = (at: { readonly url: string }) => createNotaryClient({ url: at.url }).status();

  await t.test("a join file hides its content, and needs its passphrase and a new folder", async () => {
    assert.doesNotMatch(Buffer.from(readFileSync(file, "utf8").split("\n")[1] ?? "", "base64").toString(), /PRIVATE/);
    await assert.rejects(applyJoinFile({ data: second, file, passphrase: "another" }), refusal("USAGE_PASSPHRASE"));
    writeFileSync(`${file}.cut`, readFileSync(file, "utf8").replace(/\n.{4}/, "\n"));
    await assert.rejects(applyJoinFile({ data: second, file: `${file}.cut`, passphrase }), refusal("USAGE_FILE"));
    const alone = await run(["up", "--join", file, "--data", second], {
      home,
      env: { ATTESTRY_PASSPHRASE: passphrase },
    });
    assert.match(alone.stderr, /needs the shared database/);
    assert.deepEqual(readdirSync(second), []);
    assert.equal((await run(["join", file, "--data", second], { home, env })).code, 0);
    assert.match((await run(["join", file, "--data", second], { home, env })).stderr, /already has server keys/);
  });

  const one = await startTestServer(t, { ...options, data });
  const other = await startTestServer(t, { ...options, data: second });
  urls.push(leader.url, one.url, other.url);
  const contact = { url, token: one.token };
  const access = createAccessClient(contact);
  const everywhere = <T>(ask: (at: { readonly url: string }) => Promise<T>): Promise<T[]> =>
    Promise.all(urls.map((at) => ask({ url: at })));
  const browser = createBrowser();
  const isSignedIn = async (who = browser): Promise<boolean> =>
    ((await (await who.fetch(`${url}/v1/session`)).json()) as { signedIn: boolean }).signedIn;
  const thrice = async <T>(ask: () => Promise<T>): Promise<T[]> => [await ask(), await ask(), await ask()];

  await t.test("a token works on all notaries at once, and its revocation does too", async () => {
    const { id, token = "" } = await access.addToken({ name: "clerk", roles: ["administrator"] });
    assert.deepEqual(await thrice(() => statusWith(url, token)), [200, 200, 200]);
    await assert.rejects(access.addToken({ name: "clerk", roles: ["reader"] }), refusal("CONFLICT_EXISTS"));
    await access.revokeToken(id);
    assert.deepEqual(await thrice(() => statusWith(url, token)), [401, 401, 401]);
    const certificatesOf = async (at: { url: string }) => (await fetch(`${at.url}/tsa/certificates`)).text();
    assert.equal(new Set(await everywhere(certificatesOf)).size, 1);
  });

  await t.test("a session starts, is used and ends on different notaries; a sign-in link works once", async () => {
    openId.account = { sub: "ada", groups: ["Admins"] };
    await browser.follow(`${url}/auth/agency/login`);
    assert.deepEqual(await thrice(isSignedIn), [true, true, true]);
    // While the database does not answer, the session is unknown, not ended.
    const role = new URL(database).username;
    await server.sql(database, `REVOKE SELECT ON attestry.access_session FROM ${role}`);
    assert.equal((await browser.fetch(`${url}/v1/session`)).status, 503);
    await server.sql(database, `GRANT SELECT ON attestry.access_session TO ${role}`);
    const [visitor, link] = [createBrowser(), url + (await access.makePortalLink())];
    assert.equal((await visitor.fetch(link)).status, 303);
    for (const status of await thrice(async () => (await fetch(link, { redirect: "manual" })).status))
      assert.notEqual(status, 303);
    assert.deepEqual(await thrice(() => isSignedIn(visitor)), [true, true, true]);
    await server.sql(database, "CREATE TABLE public.kept AS SELECT * FROM attestry.access_session");
    await access.endSession((await access.listSessions()).find(({ name }) => !name.includes("ada"))?.id ?? "");
    await server.sql(database, "INSERT INTO attestry.access_session SELECT * FROM public.kept ON CONFLICT DO NOTHING");
    assert.deepEqual(await thrice(() => isSignedIn(visitor)), [false, false, false]);
    await server.sql(database, "DELETE FROM attestry.access_session WHERE provider IS NULL");
  });

  await t.test("a device enrolls once, and then registers, reports and uploads at any notary", async () => {
    const [devices, camera] = [createDeviceClient(contact), createIssuer()];
    const { signer } = camera;
    const statement = (claims = {}) => camera.statement({ ...claims, issuer: "camera" });
    const { code } = await devices.invite("camera");
    const { token } = await devices.enrol(code, signer.publicKey);
    await assert.rejects(devices.enrol(code, createIssuer().signer.publicKey), refusal("POLICY_UNAUTHORISED"));
    for (const at of [one, other])
      await at.batch([await statement()]).then(({ entries }) => assert.ok(entries[0]?.has("index")));
    const counts = { sources: 7, recording: 7, waiting: 0, waitedFor: 0, uploads: 0, uploadBytes: 0 };
    const report = { ...counts, time: new Date().toISOString(), problems: [], diskFree: 1, diskSize: 2 };
    await createDeviceClient({ url, token }).report(report);
    for (const list of await thrice(devices.list)) assert.match(JSON.stringify(list), /"sources":7/);
    const [vault, content] = [createVaultClient(contact), new Uint8Array(200).fill(7)];
    await vault.setRecordClass({ name: "brief", retention: 86_400 });
    const id = await vault.beginUpload({ size: content.length, recordClass: "brief" });
    for (const at of [0, 100]) await vault.append(id, at, content.subarray(at, at + 100));
    await vault.commit(id, await statement({ digest: sha256(content) }), "filing");
  });

  const isStampedEverywhere = async (): Promise<boolean> =>
    (await everywhere(statusAt)).every(({ treeSize, anchoring }) => anchoring?.places[0]?.finalSize === treeSize);

  await t.test(
    "one notary leads and anchors; when it freezes another takes over, and nobody has to sign in again",
    async (t) => {
      await until(isStampedEverywhere);
      const leaders = await everywhere(async (at) => (await statusAt(at)).leader);
      assert.equal(new Set(leaders.map((who) => who?.name)).size, 1);
      assert.match((await run(["status", "--server", url], { home })).stdout, /servers +✓ 3 running; .* leads/);
      const before = stamps;
      await one.batch([await one.issuer.statement()]);
      await until(async () => stamps > before && (await isStampedEverywhere()));
      assert.equal(stamps, before + 1);
      t.after(() => void leader.process.kill("SIGCONT"));
      leader.process.kill("SIGSTOP");
      urls.shift();
      const { checkpoints } = await other.batch([await other.issuer.statement()]);
      assert.equal(checkpoints.length, 1);
      await until(async () => stamps > before + 1 && (await isStampedEverywhere()));
      await until(async () => (await everywhere(statusAt)).some((status) => status.leader?.isThisNotary));
      assert.deepEqual(await thrice(isSignedIn), [true, true, true]);
      leader.process.kill("SIGCONT");
      await until(async () => (await statusAt(one)).notaries === 3);
      assert.equal((await statusAt(leader)).leader?.isThisNotary, false);
      await leader.kill();
    },
  );

  await t.test("an alarm shows on all notaries, is sent even if its notary stops, and any audit ends it", async () => {
    smtp.isDown = true;
    one.notary.state.mismatches.report({ part: "vault", kind: "object", id: "4711" });
    await until(async () => (await statusAt(other)).repairNeeded);
    await server.sql(database, "DELETE FROM attestry.note WHERE name = 'mismatches'");
    await until(
      async () => (await server.sql(database, "SELECT 1 FROM attestry.note WHERE name = 'mismatches'")).length,
    );
    await one.close();
    smtp.isDown = false;
    await smtp.mailTo("duty@example.gov", /record 4711/);
    const again = await startCopy(t, { ...options, data });
    urls.splice(0, 1, again.url);
    await access.startAudit();
    for (const { running, last } of await thrice(access.audit)) assert.ok(running ?? last, "only one audit runs");
    await until(async () => (await thrice(access.audit)).every(({ last }) => last !== undefined));
    assert.deepEqual((await access.audit()).last?.named, []);
    await until(async () => (await everywhere(statusAt)).every(({ repairNeeded }) => !repairNeeded));
    const checked = await diagnose({ data: second, database, url });
    for (const name of ["leader", "tokens", "audit"])
      assert.equal(checked.find(({ check }) => check === name)?.result, "pass", name);
    for (const folder of [data, second, leader.data])
      assert.deepEqual(
        readdirSync(folder).filter((name) => name.endsWith(".db")),
        ["map.db"],
      );
  });
});

test("folders of an earlier version bring their tokens and anchors into the database", { skip }, async (t) => {
  const server = await postgres.server();
  const [database, home] = [await server.createDatabase(), temporaryFolder(t)];
  const [first, second, third] = [join(home, "first"), join(home, "second"), join(home, "third")];
  // Builds the state that an earlier version left: two folders of one log, each with its own token and anchor in SQLite
  // files, and the log itself in the shared database.
  const { data } = await startTestServer(t).then(async (made) => made.close().then(() => made));
  const tokens: string[] = [];
  for (const folder of [first, second]) {
    const old = await startTestServer(t, { data });
    const { token = "" } = await createAccessClient({ url: old.url, token: old.token }).addToken({
      name: "camera",
      roles: ["administrator"],
    });
    const anchor = await storedAnchor({ ...old.notary.status.head, origin: old.notary.origin });
    await old.close();
    const anchors = openSqliteAnchorStore(data);
    await anchors.put({ ...anchor, ledger: "the ledger" }).finally(anchors.close);
    cpSync(data, folder, {
      recursive: true,
      filter: (path) => !/(log|issuers|vault|registers)\.db|reserve|alarms/.test(path),
    });
    edit(join(data, "access.db"), "DELETE FROM credentials; DELETE FROM actions");
    edit(join(data, "anchors.db"), "DELETE FROM anchor");
    tokens.push(token);
  }
  await backUp({ data, location: join(home, "old"), isFinal: true });
  await restore({ location: join(home, "old"), data: join(home, "rest"), database });
  writeFileSync(join(second, "admin.token"), "its-own-token\n");
  const where = { data: first, database };
  const file = join(home, "notary.join");

  assert.deepEqual(await findingsOf(where), [], "the audit reads a folder that has not started yet");
  await assert.rejects(writeJoinFile({ data: first, file, passphrase }), /Start its notary once/);
  const kept = join(home, "kept");
  cpSync(second, kept, { recursive: true });
  const one = await startCopy(t, where);
  assert.equal(await statusWith(one.url, tokens[1] ?? ""), 401);
  await (await startCopy(t, { data: second, database })).close();
  for (const name of ["access.db", "anchors.db"]) {
    assert.ok(!existsSync(join(second, name)));
    cpSync(join(kept, name), join(second, name)); // as after a crash before the file was removed
  }
  const other = await startCopy(t, { data: second, database });
  for (const { url, notary } of [one, other]) {
    for (const token of tokens) assert.equal(await statusWith(url, token), 200);
    await until(async () => (await statusWith(url, "its-own-token")) === 200);
    assert.equal((await createAccessClient({ url, token: one.token }).listTokens()).length, 2);
    assert.equal((await notary.anchors(9)).length, 2);
    assert.deepEqual(notary.state.mismatches.list(), []);
  }
  assert.deepEqual(await findingsOf(where), []);
  await writeJoinFile({ data: first, file, passphrase });
  await Promise.all([one.close(), other.close()]);
  const location = join(home, "backup");
  assert.deepEqual((await backUp({ ...where, location })).snapshot.problems, []);

  await t.test("the deletion of a moved action is detected, and the backup has the action", async () => {
    await server.sql(database, "DELETE FROM attestry.access_action WHERE sequence = 1");
    await applyJoinFile({ data: third, file, passphrase });
    const joined = await startCopy(t, { data: third, database });
    assert.equal(joined.notary.state.mismatches.list()[0]?.kind, "action");
    assert.match(String(await findingsOf(where)), /administrative action .* is missing from the database/);
    await joined.close();
    await pause(1000); // a repair ends only alarms raised before the current second
    assert.equal((await repair({ ...where, from: { location } })).ok, true);
    const mended = await startCopy(t, { data: third, database });
    await until(() => mended.notary.state.mismatches.list().length === 0);
    assert.equal(await statusWith(mended.url, tokens[0] ?? ""), 200);
  });

  await t.test("a joining notary refuses an older copy of the database, and no token works on a copy", async () => {
    const older = { data: join(home, "joiner"), database: await server.createDatabase() };
    await restore({ location: join(home, "old"), data: join(home, "unused"), database: older.database });
    await applyJoinFile({ data: older.data, file, passphrase });
    await assert.rejects(startCopy(t, older), /The log had \d+ entries and now has/);
    const serving = await startCopy(t, { data: kept, database: older.database, serveOnly: true });
    assert.equal(await statusWith(serving.url, tokens[1] ?? ""), 503);
    assert.equal(await statusWith(serving.url, serving.token), 200);
    assert.ok(existsSync(join(kept, "access.db")));
  });
});
