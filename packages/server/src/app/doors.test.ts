// Every route that takes a credential asks whether its principal may still act. A new route is tried here by itself if it
// takes a token, a session or a pass. If it takes a credential of another kind, it must be added to `probes`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBase64Url, encodeCoseKey } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { encodePass, passHash, writeApproval } from "@attestry/core/register";
import type { RouteOptions } from "fastify";
import { holderOf, startDiscloser, wishFor } from "../../../evidence/test-kit/disclosure.ts";
import { acceptLink, newMember } from "../../../notary/test-kit/access/staff.ts";
import { withRoutes } from "../../test-kit/http/routes.ts";
import { randomContent } from "../../test-kit/http/vault.ts";
import { createIssuer } from "../../test-kit/notary.ts";

const nameOf = ({ method, url }: RouteOptions): string => `${method} ${url}`;

/** Whether a route without a permission takes a secret or a signature itself. */
function hasOwnDoor({ url, config, schema }: RouteOptions): boolean {
  if (config?.permission !== undefined) return false;
  const input = JSON.stringify([schema?.body, schema?.querystring]) + url.replaceAll(/:(\w+)/g, '"$1":');
  const takesCredential = /"(secret|code|token|ticket|pass|password|signatures?|signed|approvals?)":/.test(input);
  return config?.hasOwnTokens === true || takesCredential || url.startsWith("/auth/");
}

/** Doors that are not probed here, and why. */
const otherDoors: Readonly<Record<string, string>> = {
  "POST /auth/challenge": "admits nobody",
  "POST /auth/logout": "admits nobody",
  "GET /auth/:provider/login": "admits nobody",
  "GET /auth/:provider/callback": "opens a session, which is checked with each request",
  "GET /auth/local": "opens a session, which is checked with each request",
  "POST /v1/mail-alerts/confirmation": "shows nothing; the keys are checked for each mail",
  "POST /v1/mail-alerts/end": "only ends a subscription",
  "POST /v1/registers/:register/follows/:follow/end": "only ends a subscription",
  "POST /witness/pairings/:id/end": "only ends a pairing",
  "POST /wallet/nonce": "admits nobody",
  "POST /wallet/token": "only exchanges a code for a token",
  "POST /wallet/credential": "checks the offer's key where it makes the offer, in `describeForWallet`",
  "POST /v1/registers/:register/rules/proposals/:proposal/approvals": "see features/staff/ended-passkeys.test.ts",
  "POST /v1/recoveries/statements":
    "an ended passkey may only object or acknowledge; see features/staff/recovery.test.ts",
};

test("no door admits a principal that has ended", async (t) => {
  const [server, routes] = await withRoutes(() => startDiscloser(t, { registers: ["land"] }));
  const { url } = server;
  const staff = createStaffClient({ url, token: server.token });
  const { link: ownLink, person } = await staff.invite("Lee", ["administrator", "custodian", "registrar"]);
  const lee = await acceptLink(url, ownLink);
  await acceptLink(url, (await staff.invite("Deputy", ["administrator"])).link);
  const post = (path: string, body: object, send = fetch): Promise<Response> =>
    send(url + path, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });

  const { token } = await createAccessClient({ url, fetch: lee.fetch }).addToken({
    name: "scanner",
    roles: ["reader"],
  });
  const secret = new URL((await lee.staff.invite("Friend", ["administrator"])).link).hash.slice(1);
  const { code } = await (await post("/v1/devices/codes", { name: "camera" }, lee.fetch)).json();
  const disclosed = await server.sender.disclose(wishFor([(await server.store(randomContent(10))).id]));
  const recipient = holderOf(url, disclosed.link ?? "");
  await recipient.signInWithPasskey(recipient.member.sign, true);
  const [disclosureId = "", linkSecret] = new URL(disclosed.link ?? "").hash.slice(1).split(".");
  const until = Math.floor(Date.now() / 1000) + 600;
  const pass = encodePass(until, [lee.approve(passHash(server.notary.origin, until))]);
  await staff.remove(person.id);
  await server.sender.withdraw(disclosureId);

  const pathOf = (route: RouteOptions): string =>
    route.url
      .replace(":register", "land")
      .replace("/receive/:id", `/receive/${disclosureId}`)
      .replaceAll(/:\w+(\(.*?\))?|\*/g, "1");
  async function statusOf(route: RouteOptions, headers: Record<string, string>, send = fetch): Promise<number> {
    const response = await send(url + pathOf(route), { method: [route.method].flat()[0] as string, headers });
    await response.arrayBuffer();
    return response.status;
  }

  await t.test("a revoked token, on every route", async () => {
    for (const route of routes.filter(({ config }) => config?.hasOwnTokens !== true))
      assert.equal(await statusOf(route, { authorization: `Bearer ${token}` }), 401, nameOf(route));
  });

  await t.test("a leaver's session, on every route that needs a role", async () => {
    for (const route of routes.filter(({ config }) => config?.permission !== undefined))
      assert.equal(await statusOf(route, {}, lee.browser.fetch as typeof fetch), 401, nameOf(route));
  });

  await t.test("a leaver's pass, on every route that reads one", async () => {
    let count = 0;
    for (const route of routes.filter(({ config, method }) => config?.permission === undefined && method === "GET")) {
      if ((await statusOf(route, { "x-attestry-pass": "none" })) !== 401 || (await statusOf(route, {})) === 401)
        continue;
      assert.equal(await statusOf(route, { "x-attestry-pass": pass }), 403, nameOf(route));
      count += 1;
    }
    assert.ok(count >= 8, `only ${count} routes read a pass`);
  });

  await t.test("each other credential, on every route that takes it", async () => {
    const signed = writeApproval(lee.approve("0".repeat(64)));
    const stranger = newMember(url);
    type Probe = readonly [refusal: RegExp, ask: (path: string) => Promise<unknown>];
    const posting = (refusal: RegExp, body: object): Probe => [
      refusal,
      (path) => post(path, body, recipient.member.fetch),
    ];
    const withKey = (body: object): Probe => posting(/passkey has ended/, body);
    const withLink = (body: object = {}): Probe => posting(/was withdrawn/, { secret: linkSecret, ...body });
    const withCookie: Probe = [/was withdrawn/, (path) => recipient.member.fetch(url + path)];
    const application = "POST /v1/registers/:register/applications/:application";
    const key = encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey));
    const probes: Readonly<Record<string, Probe>> = {
      "POST /auth/passkey": [/not belong to anyone on the staff/, () => lee.staff.signIn(lee.sign)],
      "POST /auth/invitation": posting(/link was used/, { secret }),
      "POST /auth/acceptance": [/link was used/, () => stranger.staff.acceptInvitation(secret, "", stranger.sign)],
      "POST /v1/devices": posting(/code was used/, { code, key }),
      "POST /receive/:id/link": withLink(),
      "POST /receive/:id/code": withLink(),
      "POST /receive/:id/session": withLink({ ticket: "1", code: "1" }),
      "POST /receive/:id/challenge": withLink(),
      "POST /receive/:id/passkey": withLink({ challenge: "1", signatures: [signed], isNew: false }),
      "POST /receive/:id/receipt": withLink(),
      "GET /receive/:id/contents": withCookie,
      "GET /receive/:id/package.zip": withCookie,
      [`${application}/approvals`]: withKey(signed),
      "POST /v1/registers/:register/approvals": withKey({ approvals: [{ application: 1, ...signed }] }),
      [`${application}/objections`]: withKey({ reason: "no", ...signed }),
      [`${application}/refusal`]: withKey({ reason: "no", ...signed }),
      [`${application}/withdrawal`]: withKey({ reason: "no", ...signed }),
      "POST /v1/registers/:register/orders": withKey({ order: "AA", approvals: [signed] }),
      "POST /v1/registers/:register/orders/:number/withdrawal": withKey({ reason: "no", ...signed }),
    };
    const doors = routes.filter(hasOwnDoor);
    assert.deepEqual(doors.map(nameOf).sort(), Object.keys({ ...probes, ...otherDoors }).sort());
    for (const route of doors) {
      const [refusal, ask] = probes[nameOf(route)] ?? [];
      if (refusal === undefined || ask === undefined) continue;
      const answer = await ask(pathOf(route)).then(
        (result) => (result instanceof Response ? result.text() : ""),
        String,
      );
      assert.match(answer, refusal, nameOf(route));
    }
  });
});
