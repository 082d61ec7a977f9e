// What was withdrawn after a backup stays withdrawn at a copy that lacks the withdrawal, until somebody gives it back.
import assert from "node:assert/strict";
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createDeviceClient, createRegisterClient } from "@attestry/core/client";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { holderOf, startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { acceptLink, type Member, newMember } from "../../../../notary/test-kit/access/staff.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { confirmRestore, findingsOf } from "../../../test-kit/backup.ts";
import { smallPortal } from "../../../test-kit/http/portal.ts";
import { randomHash } from "../../../test-kit/http/programs.ts";
import { withRoutes } from "../../../test-kit/http/routes.ts";
import { randomContent } from "../../../test-kit/http/vault.ts";
import {
  createIssuer,
  postCbor,
  postJson,
  startTestServer,
  type TestServer,
  temporaryFolder,
} from "../../../test-kit/notary.ts";
import { backUp } from "./backup.ts";
import { markAsCopied } from "./require-confirmation.ts";
import { restore } from "./restore.ts";

const publicUrl = "http://localhost:1";
const closed = { code: "UNAVAILABLE_LOG" };

const adminAt = ({ url, token }: TestServer) => ({ url, token });

async function restrictedModeOf(server: TestServer): Promise<unknown> {
  return (await (await server.fetch("/v1/status")).json()).closed;
}

async function signInLocally({ url, makePortalLink }: TestServer): Promise<Member> {
  const member = newMember(url);
  await member.browser.fetch(makePortalLink().replace(publicUrl, url));
  return member;
}

test("a copy that may lack withdrawals", async (t) => {
  const home = temporaryFolder(t);
  const at = (name: string): string => join(home, name);
  const location = at("backup");
  const first = await startDiscloser(t, { registers: ["land"], publicUrl });
  const { token = "" } = await createAccessClient(adminAt(first)).addToken({
    name: "Permits",
    roles: ["issuer", "registrar"],
  });
  const leaver = await acceptLink(
    first.url,
    (await createStaffClient(adminAt(first)).invite("Lee", ["custodian"])).link,
  );
  const invitation = new URL((await createStaffClient(adminAt(first)).invite("Ivy", ["reader"])).link).hash.slice(1);
  const { link = "" } = await first.sender.disclose(wishFor([(await first.store(randomContent(10))).id]));
  const { code } = await createDeviceClient(adminAt(first)).invite("camera-1");
  const records = [{ number: "T-1", holders: [{ name: "A. Moreau", share: [1, 1] as const }] }];
  await createRegisterClient(adminAt(first)).importRecords("land", { records });
  const sha256 = randomHash();
  await first.fetch("/v1/notarize", postJson({ sha256 }, token));
  const operator = await signInLocally(first);
  await first.close();
  await backUp({ data: first.data, location });
  cpSync(first.data, at("by hand"), { recursive: true });
  const start = (own: typeof t, name: string, clock = Date.now) =>
    startTestServer(own, { ...smallPortal(own), data: at(name), publicUrl, clock });
  const cookie = [...operator.browser.cookies(first.url)].map(([name, { value }]) => `${name}=${value}`).join("; ");
  const isOperatorIn = async ({ fetch }: TestServer) =>
    (await (await fetch("/v1/session", { headers: { cookie } })).json()).signedIn;

  /** The doors that open. Any refusal but that of a closed copy fails the test. */
  async function listOpenDoors({ url, fetch }: TestServer): Promise<string[]> {
    const doors = {
      token: () => createRegisterClient({ url, token }).record("land", "T-1"),
      passkey: () => newMember(url).staff.signIn(leaver.sign),
      invitation: () => newMember(url).staff.readInvitation(invitation),
      link: () => holderOf(url, link).readLink(),
      async issuer() {
        const response = await fetch("/v1/entries", postCbor([await first.issuer.statement()]));
        if (!response.ok) throw await response.json();
      },
      public: () => createRegisterClient({ url }).record("land", "T-1"),
    };
    const open: string[] = [];
    for (const [name, tryDoor] of Object.entries(doors))
      await tryDoor().then(
        () => open.push(name),
        (error) => assert.equal(error.code, closed.code, name),
      );
    return open;
  }
  const grants = ["token", "passkey", "invitation", "link", "issuer"];

  await t.test("after a restore it answers only proofs and verdicts, on every route", async (own) => {
    assert.equal((await restore({ location, data: at("copy") })).needsConfirmation, true);
    const [copy, declared] = await withRoutes(() => start(own, "copy"));
    assert.deepEqual([await restrictedModeOf(copy), await listOpenDoors(copy)], ["restored", []]);
    assert.match(String(copy.warnings), /attestry reopen/);
    assert.equal((await (await copy.fetch("/v1/verify", postJson({ sha256 }, token))).json()).verdict, "verified");
    await assert.rejects(confirmRestore({ url: copy.url, token }), closed);
    await assert.rejects(confirmRestore({ url: copy.url, token: first.token }), { code: "POLICY_UNAUTHORISED" });
    assert.equal(await isOperatorIn(copy), false);

    const { paths } = await (await copy.fetch("/openapi.json")).json();
    const routes = [
      ...Object.keys(paths).flatMap((path) =>
        Object.keys(paths[path]).map((method) => ({
          method: method.toUpperCase(),
          url: path.replace("{*}", "*").replace(/\{(\w+)\}/g, ":$1"),
        })),
      ),
      ...declared
        .filter(({ schema }) => schema?.hide === true)
        .map(({ method, url }) => ({ method: String(method), url })),
    ];
    const answered: string[] = [];
    for (const { method, url } of routes) {
      const init = { method, headers: { authorization: `Bearer ${token}` } };
      const response = await copy.fetch(url.replace(":register", "land").replace(/:\w+/g, "1"), init);
      // A status proof needs a new entry, so its route is served, and says that registration is paused.
      const isRefused =
        method === "HEAD" || /restored from a backup, and is closed\. It serves only/.test(await response.text());
      if (response.status !== 503 || !isRefused) answered.push(`${method} ${url}`);
    }
    const served = declared.filter(({ config }) => config?.whileClosed === "served");
    assert.deepEqual(answered.sort(), served.map(({ method, url }) => `${method} ${url}`).sort());
  });

  await t.test("it stays closed through a restart, and a move", async (own) => {
    const copy = await start(own, "copy");
    assert.deepEqual(await listOpenDoors(copy), []);
    await copy.close();
    await backUp({ data: copy.data, location: at("final"), isFinal: true });
    assert.equal((await restore({ location: at("final"), data: at("moved") })).needsConfirmation, true);
    assert.deepEqual(await listOpenDoors(await start(own, "moved")), []);
  });

  await t.test(
    "a session from the server's machine lists the grants, and confirms those that are left",
    async (own) => {
      const copy = await start(own, "moved");
      const client = createRestoreClient({ url: copy.url, fetch: (await signInLocally(copy)).fetch });
      const list = async () => (await client.review()).grants.filter(({ kind }) => kind !== "issuer");
      const { id } = await createAccessClient(adminAt(copy)).addToken({ name: "Revoked", roles: ["reader"] });
      await createAccessClient(adminAt(copy)).revokeToken(id);
      assert.deepEqual(
        (await list()).map(({ kind, name }) => `${kind} ${name}`),
        ["person Lee", "person Ivy", "token Permits", "link D. Counsel"],
      );
      for (const _ of [1, 2])
        assert.partialDeepStrictEqual(await client.confirm("access"), { closed: "acts-to-repeat" });
      assert.deepEqual([await listOpenDoors(copy), await list()], [grants, []]);
      const custodian = newMember(copy.url);
      await custodian.staff.signIn(leaver.sign);
      assert.equal((await custodian.fetch(`${copy.url}/v1/registers/land/records/T-1`)).status, 503);
      await assert.rejects(createDeviceClient(adminAt(copy)).enrol(code, createIssuer().signer.publicKey), {
        code: /^POLICY/,
      });
    },
  );

  await t.test("a second restore needs its own confirmation, and names the first one's time", async (own) => {
    const earlier = await start(own, "moved");
    assert.deepEqual(await listOpenDoors(earlier), grants);
    const { backupTime } = await createRestoreClient(adminAt(earlier)).review();
    await earlier.close();
    await backUp({ data: earlier.data, location: at("second") });
    await restore({ location: at("second"), data: at("again") });
    const copy = await start(own, "again");
    assert.partialDeepStrictEqual(await createRestoreClient(adminAt(copy)).review(), {
      closed: "restored",
      backupTime,
    });
    await confirmRestore(copy);
    assert.deepEqual(await listOpenDoors(copy), [...grants, "public"]);
    assert.ok(!existsSync(join(copy.data, "unconfirmed.json")));
  });

  await t.test("a planned move needs no confirmation, and closes the old folder", async (own) => {
    await backUp({ data: at("again"), location: at("second"), isFinal: true });
    assert.equal((await restore({ location: at("second"), data: at("planned") })).needsConfirmation, false);
    const moved = await start(own, "planned");
    assert.deepEqual(await listOpenDoors(moved), [...grants, "public"]);
    await moved.close();
    assert.deepEqual(await listOpenDoors(await start(own, "again")), []);
  });

  await t.test("a copy that learns that it is behind closes, and cannot be confirmed", async (own) => {
    const planned = await start(own, "planned");
    const { checkpoint } = planned.notary;
    await planned.close();
    cpSync(at("by hand"), at("behind"), { recursive: true });
    const copy = await start(own, "behind", () => Date.now() + 2000); // later than the operator's sign-in
    assert.equal(await isOperatorIn(copy), true);
    await copy.notary.compareCheckpoint(checkpoint);
    assert.deepEqual([await restrictedModeOf(copy), await listOpenDoors(copy)], ["behind", []]);
    assert.equal(await isOperatorIn(copy), false, "its end may be among the lost entries");
    const response = await fetch(copy.makePortalLink().replace(publicUrl, copy.url), {
      headers: { cookie },
      redirect: "manual",
    });
    assert.equal(response.status, 303, "the refused session does not keep its browser from signing in");
    assert.equal((await (await signInLocally(copy)).session()).signedIn, true);
    assert.equal((await createRegisterClient(adminAt(copy)).record("land", "T-1")).number, "T-1");
    await assert.rejects(confirmRestore(copy), closed);
  });

  await t.test("a copy from other tools is closed on request, and a damaged mark opens nothing", async (own) => {
    await markAsCopied({ data: at("by hand") });
    const copy = await start(own, "by hand");
    assert.deepEqual(await listOpenDoors(copy), []);
    await copy.close();
    writeFileSync(join(copy.data, "unconfirmed.json"), "");
    await assert.rejects(start(own, "by hand"), /unconfirmed.json is damaged/);
  });
});

const postgres = postgresForTests();
test("all notaries of a restored database are closed, whatever its owner deletes", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const server = await postgres.server();
  const database = await server.createDatabase();
  const [location, data, otherData] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)];
  const first = await startTestServer(t);
  const { token = "" } = await createAccessClient(adminAt(first)).addToken({ name: "Reader", roles: ["reader"] });
  await backUp({ data: first.data, location });
  await restore({ location, data, database });
  cpSync(join(first.data, "keys"), join(otherData, "keys"), { recursive: true });
  const statusAt = async ({ fetch }: TestServer) =>
    (await fetch("/v1/objects", { headers: { authorization: `Bearer ${token}` } })).status;
  const countNotes = async () =>
    (await server.sql(database, "SELECT name FROM attestry.note WHERE name LIKE 'restore %'")).length;

  const early = await startTestServer(t, { data: otherData, database });
  assert.equal(await statusAt(early), 503, "a notary that the restore did not make");
  await early.close();
  await server.sql(database, "DELETE FROM attestry.note WHERE name LIKE 'restore %'");
  const other = await startTestServer(t, { data: otherData, database });
  assert.equal(await statusAt(other), 503);
  assert.equal(await countNotes(), 1, "the note is written again");

  const restored = await startTestServer(t, { data, database });
  assert.equal(await statusAt(restored), 503);
  await confirmRestore(restored);
  assert.deepEqual([await statusAt(restored), await statusAt(other)], [200, 200]);
  await waitUntil(async () => (await countNotes()) === 0);
  assert.deepEqual(await findingsOf({ data, database }), []);
});
