// Invitations, passkeys, roles and leaving, over HTTP.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createDeviceClient } from "@attestry/core/client";
import type { SignWithPasskey } from "@attestry/core/internal/staff-client";
import { signInHash } from "@attestry/core/internal/staff-client";
import { writeApproval } from "@attestry/core/register";
import { pino } from "pino";
import { openOffice } from "../../test-kit/access/office.ts";
import { acceptLink, newMember } from "../../test-kit/access/staff.ts";
import { createIssuer } from "../../test-kit/notary.ts";
import { passkeyAddressOf } from "../access/people/address.ts";

const notValid = { code: "POLICY_SIGN_IN" };
const lockOut = { code: "POLICY_LOCK_OUT" };

test("a link works once and expires, and neither its secret nor a name is in a log or a statement", async (t) => {
  let time = Date.now();
  const lines: string[] = [];
  const logger = pino({ level: "trace" }, { write: (line: string) => void lines.push(line) });
  const { server, staff } = await openOffice(t, { logger, clock: () => time });
  const replaced = await staff.invite("Olga Reyes", ["reader"]);
  const { link } = await staff.invite(" olga  reyes", ["registrar"]);
  const late = await staff.invite("Late", [], 1);
  await assert.rejects(acceptLink(server.url, replaced.link), notValid);
  const olga = await acceptLink(server.url, link, "Somebody else");
  assert.partialDeepStrictEqual(await olga.session(), { name: "Olga Reyes", roles: ["registrar"], party: olga.party });
  await assert.rejects(acceptLink(server.url, link), notValid);
  await assert.rejects(staff.invite("OLGA REYES", []), { code: "CONFLICT_EXISTS" });
  await assert.rejects(olga.staff.accept(new URL(late.link).hash.slice(1), "", olga.sign), { code: "CONFLICT_EXISTS" });
  await staff.appoint("land", [{ office: "officer", party: olga.party, how: "joins" }]);
  time += 86_400_000;
  await assert.rejects(acceptLink(server.url, late.link), notValid);
  assert.deepEqual(
    (await staff.list()).map(({ state }) => state),
    ["active", "expired"],
  );

  const files = readdirSync(server.data, { withFileTypes: true }).filter((one) => one.isFile());
  const stored = files.map(({ name }) => readFileSync(join(server.data, name), "latin1")).join() + lines.join();
  for (const one of [replaced.link, link, late.link]) assert.ok(!stored.includes(new URL(one).hash.slice(1)));
  const entries = await server.fetch(`/log/tile/entries/000.p/${server.notary.status.head.size}`);
  assert.deepEqual([entries.status, /Olga|Late/.test(await entries.text())], [200, false]);
});

test("only a passkey's answer to this browser's challenge signs in, once and in time", async (t) => {
  let time = Date.now();
  const { server, hire } = await openOffice(t, { clock: () => time });
  const olga = await hire("Olga Reyes", "reader");
  const stranger = newMember(server.url);
  await assert.rejects(stranger.staff.signIn(stranger.sign), { code: "POLICY_FORBIDDEN" });
  const wrong: Record<string, SignWithPasskey> = {
    "another hash": () => olga.sign("0".repeat(64)),
    "another page": async (hash) => [
      writeApproval(olga.approve(hash, { client: { origin: "https://other.example" } })),
    ],
    "an unverified user": async (hash) => [writeApproval(olga.approve(hash, { flags: 1 }))],
    "no key": async (hash) => [{ ...writeApproval(olga.approve(hash)), key: "!" }],
    "another browser": async (hash) => {
      stranger.browser.setCookie(server.url, "attestry-challenge", "x".repeat(43));
      return olga.sign(hash);
    },
    "too late": async (hash) => {
      time += 601_000;
      return olga.sign(hash);
    },
  };
  for (const [name, sign] of Object.entries(wrong)) await assert.rejects(stranger.staff.signIn(sign), notValid, name);
  assert.equal((await stranger.session()).signedIn, false);

  const post = (path: string, body: object) =>
    olga.fetch(server.url + path, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(body),
    });
  const { challenge } = await (await post("/auth/challenge", {})).json();
  const cookie = olga.browser.cookies(server.url).get("attestry-challenge")?.value ?? "";
  const signatures = await olga.sign(signInHash(challenge));
  const answer = async (): Promise<number> => {
    olga.browser.setCookie(server.url, "attestry-challenge", cookie);
    return (await post("/auth/passkey", { challenge, signatures })).status;
  };
  assert.deepEqual([await answer(), await answer(), (await olga.session()).signedIn], [200, 403, true]);
  await post("/auth/logout", {});
  assert.deepEqual([await answer(), (await olga.session()).signedIn], [403, false]);
});

test("leaving ends sessions, tokens and links at once, and each act is in the log", async (t) => {
  const { server, staff, hire } = await openOffice(t);
  const [ana, ben] = [await hire("Ana", "administrator"), await hire("Ben", "reader")];
  await staff.setRoles(ben.id, ["administrator"]);
  const access = (options: object) => createAccessClient({ url: server.url, ...options });
  const made = await access({ fetch: ben.fetch }).addToken({ name: "script", roles: ["administrator"] });
  const ended = [
    made,
    await access({ token: made.token }).addToken({ name: "second hand", roles: ["auditor"] }),
    await access({ token: server.token }).addToken({ name: "ben", roles: ["auditor"] }),
  ];
  const kept = await access({ fetch: ana.fetch }).addToken({ name: "other", roles: ["auditor"] });
  const devices = createDeviceClient({ url: server.url, fetch: ben.fetch });
  const camera = await devices.enrol((await devices.invite("camera")).code, createIssuer().signer.publicKey);
  const { code } = await devices.invite("unused");
  const { link } = await ben.staff.invite("Friend", ["administrator"]);
  assert.deepEqual((await staff.list())[1]?.tokens, ["script", "second hand", "ben"]);

  assert.partialDeepStrictEqual(await ana.staff.remove(ben.id), { state: "left" });
  assert.equal((await ben.session()).signedIn, false);
  await assert.rejects(ben.staff.signIn(ben.sign), { code: "POLICY_FORBIDDEN" });
  for (const { token } of ended) await assert.rejects(access({ token }).listActions(), { code: "POLICY_UNAUTHORISED" });
  await assert.rejects(acceptLink(server.url, link), notValid);
  await assert.rejects(devices.enrol(code, createIssuer().signer.publicKey), { code: "POLICY_UNAUTHORISED" });
  const asCamera = { headers: { authorization: `Bearer ${camera.token}` } };
  assert.equal((await server.fetch("/v1/record-classes", asCamera)).status, 200);
  await assert.rejects(staff.reset(ben.id), { code: "NOT_FOUND" });
  assert.deepEqual(
    (await access({ token: server.token }).listSessions()).map(({ name }) => name),
    ["Ana"],
  );
  await staff.remove(ben.id);
  const acts = (await access({ token: kept.token }).listActions()).filter(({ facts }) => facts["id"] === ben.id);
  assert.deepEqual(acts.map(({ action, who }) => `${who} ${action}`).reverse(), [
    "administrator staff-invited",
    "Ben staff-joined",
    "administrator staff-roles-changed",
    "Ana staff-left",
  ]);
});

test("the last administrator cannot be locked out, and a lost passkey has a way back", async (t) => {
  const { server, staff, hire } = await openOffice(t);
  const first = await acceptLink(server.url, (await server.inviteAdministrator()).link, "Ana");
  const [{ id, name } = assert.fail()] = await first.staff.list();
  assert.equal(name, "Ana");
  await staff.invite("Only invited", ["administrator"]);
  for (const act of [
    first.staff.remove(id),
    staff.remove(id),
    staff.setRoles(id, ["reader"]),
    first.staff.reset(id),
  ].map((one) => assert.rejects(one, lockOut)))
    await act;

  const { link } = await staff.reset(id);
  assert.equal((await first.session()).signedIn, false);
  await assert.rejects(first.staff.accept(new URL(link).hash.slice(1), "", first.sign), { code: "CONFLICT_EXISTS" });
  const [ana, ben] = [await acceptLink(server.url, link), await hire("Ben", "administrator")];
  assert.equal((await first.session()).signedIn, false);
  await Promise.allSettled([ana.staff.remove(ben.id), ben.staff.remove(id)]);
  assert.equal((await staff.list()).filter(({ state }) => state === "active").length, 1);
});

test("names and roles that cannot be used are refused with the reason", async (t) => {
  const { staff } = await openOffice(t);
  for (const name of ["", " ", "Administrator", "entra:ana", "notary (start)", "a\nb", "a\u202eb", "x".repeat(65)])
    await assert.rejects(staff.invite(name, []), /A name has 1 to 64/, name);
  for (const [role, reason] of [
    ["device", /People's roles are/],
    ["boss", /People's roles are/],
    ["reader:land", /Only registrar and auditor/],
    ["registrar:boats", /no register "boats". This notary keeps land/],
  ] as const)
    await assert.rejects(staff.invite("Ana", [role]), reason);
  assert.deepEqual(await staff.list(), []);
});

test("links use the public address, and an address without passkeys is refused with the cure", async (t) => {
  const problems = [
    ["https://192.0.2.7", /bare IP address/],
    ["https://[2001:db8::1]", /bare IP address/],
    ["http://notary.example.gov", /plain HTTP/],
    [undefined, /it has none/],
  ] as const;
  for (const [url, reason] of problems) assert.match(passkeyAddressOf(url, "http://intranet").problem ?? "", reason);
  const named = await openOffice(t, { publicUrl: "https://notary.example.gov" });
  assert.match(
    (await named.staff.invite("Ana", [])).link,
    /^https:\/\/notary\.example\.gov\/staff\/invitation#[\w-]{43}$/,
  );
  const { staff } = await openOffice(t, { publicUrl: "http://notary.example.gov" });
  await assert.rejects(staff.invite("Ana", []), { code: "POLICY_PASSKEY_ADDRESS", message: /--public-url https:/ });
  assert.deepEqual(await staff.list(), []);
});
