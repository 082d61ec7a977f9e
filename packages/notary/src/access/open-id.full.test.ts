// Signing in through a real OpenID provider, as a browser does it, and attacks by a malicious provider or visitor.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { pino } from "pino";
import { startTestServer, type TestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { type Browser, createBrowser } from "../../test-kit/access/browser.ts";
import { type OpenId, type ServeOptions, startOpenId } from "../../test-kit/access/open-id.ts";

interface Scene {
  readonly server: TestServer;
  readonly openId: OpenId;
  readonly browser: Browser;
  /** The server's log. */
  readonly log: string[];
  session(browser?: Browser): Promise<Session>;
}

interface Session {
  readonly signedIn: boolean;
  readonly name?: string;
  readonly roles: readonly string[];
  readonly csrf: string;
}

const secret = "a-secret-that-only-the-two-know";

interface SceneOptions extends Partial<ServeOptions> {
  /** `provider` changes the notary's settings for the provider; `client` changes the provider's for the notary. */
  readonly provider?: object;
  readonly client?: object;
  /** More providers, at the same issuer. */
  readonly more?: readonly object[];
  readonly keyPem?: string;
  readonly clock?: () => number;
  /** The notary's host name at the provider. */
  readonly host?: string;
  readonly publicUrl?: string;
}

/** Starts a notary with the provider `agency`, and with any providers in `more`. */
async function createScene(
  t: TestContext,
  {
    provider = {},
    client = {},
    more = [],
    keyPem = "",
    clock = Date.now,
    host = "127.0.0.1",
    publicUrl,
    ...serve
  }: SceneOptions = {},
): Promise<Scene> {
  const openId = await startOpenId(t);
  const data = temporaryFolder(t);
  const config = {
    id: "agency",
    label: "Agency account",
    issuer: openId.issuer,
    clientId: "notary",
    clientSecretFile: "agency.secret",
    scope: "openid email groups",
    roleClaim: "groups",
    roles: { Clerks: ["creator", "reader"], Admins: ["administrator"] },
    ...provider,
  };
  writeFileSync(join(data, "agency.secret"), `${secret}\n`, { mode: 0o600 });
  writeFileSync(join(data, "agency.key"), keyPem, { mode: 0o600 });
  writeFileSync(
    join(data, "portal.json"),
    JSON.stringify({ providers: [config, ...more.map((one) => ({ ...one, issuer: openId.issuer }))] }),
  );
  const log: string[] = [];
  const logger = pino({ level: "info" }, { write: (line: string) => void log.push(line) });
  const server = await startTestServer(t, { data, logger, clock, ...(publicUrl && { publicUrl }) });
  const registered = {
    client_id: "notary",
    client_secret: secret,
    token_endpoint_auth_method: "client_secret_post",
    redirect_uris: [`${server.url.replace("127.0.0.1", host)}/auth/agency/callback`],
    post_logout_redirect_uris: [`${server.url}/`],
    ...client,
  };
  openId.serve({ clients: [registered], ...serve });
  const browser = createBrowser();
  return {
    server,
    openId,
    browser,
    log,
    session: async (by = browser) => (await (await by.fetch(`${server.url}/v1/session`)).json()) as Session,
  };
}

const isCallback = (url: string): boolean => url.includes("/auth/agency/callback");

/** Goes to the provider and back, up to the callback's address, which is not fetched yet. */
async function comeBack({ server, browser }: Scene): Promise<URL> {
  const { url } = await browser.follow(`${server.url}/auth/agency/login`, isCallback);
  assert.ok(isCallback(url), url);
  return new URL(url);
}

async function refusedPage(response: Response, status: number, words: RegExp): Promise<void> {
  const page = await response.text();
  assert.equal(response.status, status, page);
  assert.match(page, words);
  assert.match(response.headers.get("content-type") ?? "", /^text\/html/);
  assert.match(response.headers.get("content-security-policy") ?? "", /^default-src 'none'/);
  assert.ok(!/<script|OAUTH|invalid_grant|at .*\.ts/.test(page), page);
}

const start = /This sign-in is not valid/;

/** The server's log line for the last refused sign-in. */
const refusalIn = (log: readonly string[]): string =>
  log.findLast((line) => line.includes("sign-in refused")) ?? "no sign-in was refused";

test("a clerk signs in, has the roles of their groups, and returns to the requested page", async (t) => {
  const { server, openId, browser, session, log } = await createScene(t);
  openId.account = { sub: "17", email: "ana@kent.example", groups: ["Clerks", "Softball"] };
  const wanted = `${server.url}/vault?x=1`;
  const { url } = await browser.follow(`${server.url}/auth/agency/login?to=/vault%3Fx=1`, (next) => next === wanted);
  assert.equal(url, wanted);
  const { signedIn, name, roles } = await session();
  const expected = { signedIn: true, name: "agency:ana@kent.example", roles: ["creator", "reader"] };
  assert.deepEqual({ signedIn, name, roles }, expected);
  assert.ok(log.some((line) => line.includes("signed in") && line.includes("agency:ana@kent.example")));
  assert.ok(!log.some((line) => line.includes("code=") || line.includes(secret)));
});

test("redirects after sign-in stay within the portal", async (t) => {
  const { server, openId, browser } = await createScene(t);
  openId.account = { sub: "17", groups: ["Clerks"] };
  for (const to of [
    "https://evil.example/",
    "//evil.example",
    "/\\evil.example",
    "javascript:alert(1)",
    "/a\nb",
    "",
    "vault",
  ]) {
    const login = `${server.url}/auth/agency/login?to=${encodeURIComponent(to)}`;
    const { url } = await browser.follow(login, (next) => !isCallback(next) && next.startsWith(server.url));
    assert.equal(url, `${server.url}/`, to);
  }
});

test("a refused or role-less sign-in fails with a reason", async (t) => {
  const scene = await createScene(t);
  const { server, openId, browser, session, log } = scene;
  openId.account = undefined;
  const denied = await browser.follow(`${server.url}/auth/agency/login`);
  await refusedPage(denied.response, 403, start);
  openId.account = { sub: "18", email: "bo@kent.example", groups: ["Softball", "constructor", "__proto__"] };
  const stranger = await browser.fetch((await comeBack(scene)).href, { headers: { "accept-language": "es-MX" } });
  await refusedPage(stranger, 403, /lang="es".*no tiene ninguna función aquí/s);
  assert.equal((await session()).signedIn, false);
  assert.ok(log.some((line) => line.includes("access_denied") && line.includes("POLICY_SIGN_IN")));
  assert.ok(log.some((line) => line.includes("agency:bo@kent.example has no role")));
  assert.match(JSON.parse(refusalIn(log)).why, /the claim "groups" has \["Softball",.* given to \["Clerks","Admins"\]/);
  openId.account = { sub: "19", email: "cy@kent.example" };
  const other = { ...scene, browser: createBrowser() };
  await other.browser.fetch((await comeBack(other)).href);
  assert.match(JSON.parse(refusalIn(log)).why, /no claim "groups" came .* only .*email/);
});

test("an unverified e-mail address is ignored", async (t) => {
  const scene = await createScene(t, {
    provider: { roleClaim: "email", roles: { "boss@kent.example": ["administrator"] } },
  });
  scene.openId.account = { sub: "19", email: "boss@kent.example", email_verified: false };
  assert.equal((await scene.browser.fetch((await comeBack(scene)).href)).status, 403);
  scene.openId.account = { sub: "20", email: "boss@kent.example", email_verified: true };
  const other = { ...scene, browser: createBrowser() };
  await other.browser.fetch((await comeBack(other)).href);
  assert.deepEqual((await scene.session(other.browser)).roles, ["administrator"]);
});

test("private_key_jwt and claims from the userinfo endpoint work, as Login.gov needs", async (t) => {
  const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const scene = await createScene(t, {
    claimsInIdToken: false,
    keyPem: privateKey.export({ format: "pem", type: "pkcs8" }) as string,
    provider: { clientSecretFile: undefined, clientKeyFile: "agency.key", parameters: { acr_values: "urn:x:ial:1" } },
    client: {
      client_secret: undefined,
      token_endpoint_auth_method: "private_key_jwt",
      jwks: { keys: [publicKey.export({ format: "jwk" })] },
    },
  });
  scene.openId.account = { sub: "21", email: "cy@kent.example", email_verified: true, groups: ["Admins"] };
  const started = await scene.browser.fetch(`${scene.server.url}/auth/agency/login`);
  const url = new URL(started.headers.get("location") ?? "");
  assert.equal(url.searchParams.get("acr_values"), "urn:x:ial:1");
  assert.equal(url.searchParams.get("code_challenge_method"), "S256");
  for (const name of ["nonce", "code_challenge"]) assert.equal(url.searchParams.get(name)?.length, 43, name);
  assert.ok((url.searchParams.get("state")?.length ?? 0) >= 43);
  await scene.browser.fetch((await comeBack(scene)).href);
  const { name, roles } = await scene.session();
  assert.deepEqual([name, roles], ["agency:cy@kent.example", ["administrator"]]);
  const [{ iss, sub, aud } = {}] = scene.openId.assertions;
  assert.deepEqual(
    [iss, sub, aud],
    ["notary", "notary", `${scene.openId.issuer}/token`],
    "as OpenID Connect Core §9 has it",
  );
});

test("the secret is sent by the method that the provider's metadata or the configuration names", async (t) => {
  const basic = "client_secret_basic";
  for (const options of [{ clientAuthMethods: [basic] }, { provider: { clientSecretMethod: basic } }]) {
    const scene = await createScene(t, { ...options, client: { token_endpoint_auth_method: basic } });
    scene.openId.intercept = (path, { authorization }) =>
      path === "/token" && authorization === undefined ? { status: 401 } : undefined;
    scene.openId.account = { sub: "22", groups: ["Clerks"] };
    await scene.browser.fetch((await comeBack(scene)).href);
    assert.equal((await scene.session()).name, "agency:22");
  }
});

test("a public client signs people in with PKCE", async (t) => {
  const scene = await createScene(t, {
    provider: { clientSecretFile: undefined },
    client: { client_secret: undefined, token_endpoint_auth_method: "none" },
  });
  scene.openId.account = { sub: "22", groups: ["Clerks"] };
  await scene.browser.fetch((await comeBack(scene)).href);
  assert.equal((await scene.session()).name, "agency:22");
});

test("a callback works once, in one browser, for ten minutes, with its own state, code and issuer", async (t) => {
  let time = Date.now();
  const scene = await createScene(t, { clock: () => time });
  const { openId, browser, session, log } = scene;
  openId.account = { sub: "23", groups: ["Clerks"] };
  const change = async (why: RegExp, edit: (url: URL) => void): Promise<void> => {
    const url = await comeBack(scene);
    edit(url);
    await refusedPage(await browser.fetch(url.href), 403, start);
    assert.equal((await session()).signedIn, false);
    assert.match(refusalIn(log), why);
  };
  const gone = /there is no such sign-in/;
  await change(gone, (url) => url.searchParams.set("state", "x".repeat(43)));
  await change(gone, (url) => url.searchParams.delete("state"));
  await change(gone, (url) => url.searchParams.append("state", "another"));
  await change(/invalid_grant/, (url) => url.searchParams.set("code", "x".repeat(43)));
  await change(/INVALID_RESPONSE/, (url) => url.searchParams.delete("code"));
  await change(/INVALID_RESPONSE/, (url) => url.searchParams.set("iss", "https://evil.example"));
  await change(/INVALID_RESPONSE/, (url) => url.searchParams.delete("iss")); // RFC 9207: this provider always sends it
  await change(gone, () => {
    time += 601_000;
  });
  time = Date.now();

  const stolen = (await comeBack(scene)).href;
  await refusedPage(await createBrowser().fetch(stolen), 403, start);
  await refusedPage(await browser.fetch(stolen), 403, start); // the failed attempt has used up the code

  const good = (await comeBack(scene)).href;
  assert.equal((await browser.fetch(good)).status, 303);
  await refusedPage(await browser.fetch(good), 403, start);
  assert.equal((await session()).signedIn, true, "a replay does not end the session that there is");
});

test("a provider cannot use another provider's callback", async (t) => {
  const other = {
    id: "other",
    label: "Other",
    clientId: "notary",
    roleClaim: "groups",
    roles: { Clerks: ["creator"] },
  };
  const scene = await createScene(t, { more: [other] });
  const { openId, browser, server, session, log } = scene;
  openId.account = { sub: "28", groups: ["Clerks"] };
  const back = await comeBack(scene);
  await refusedPage(await browser.fetch(back.href.replace("/auth/agency/", "/auth/other/")), 403, start);
  assert.match(refusalIn(log), /there is no such sign-in/);
  assert.equal((await session()).signedIn, false);
  const { providers } = (await (await server.fetch("/v1/session")).json()) as { providers: unknown };
  assert.deepEqual(providers, [
    { id: "agency", label: "Agency account", path: "/auth/agency/login" },
    { id: "other", label: "Other", path: "/auth/other/login" },
  ]);
});

test("a code is bound to its sign-in by the verifier and the nonce", async (t) => {
  const scene = await createScene(t);
  const { openId, browser, server, session, log } = scene;
  openId.account = { sub: "24", groups: ["Clerks"] };
  const first = await comeBack(scene);
  const second = await comeBack(scene);
  second.searchParams.set("code", first.searchParams.get("code") ?? "");
  await refusedPage(await browser.fetch(second.href), 403, start);

  // an attacker between notary and browser changes the authorization request
  for (const [name, why] of [
    ["nonce", /JWT_CLAIM_COMPARISON_FAILED/],
    ["code_challenge", /invalid_grant/],
  ] as const) {
    const begun = await browser.fetch(`${server.url}/auth/agency/login`);
    const url = new URL(begun.headers.get("location") ?? "");
    url.searchParams.set(name, "y".repeat(43));
    const back = await browser.follow(url.href, isCallback);
    await refusedPage(await browser.fetch(back.url), 403, start);
    assert.match(refusalIn(log), why);
  }
  assert.equal((await session()).signedIn, false);
});

test("a provider with another issuer or unpublished keys is refused", async (t) => {
  const scene = await createScene(t, { claimedIssuer: "http://127.0.0.1:1" });
  await refusedPage(await scene.browser.fetch(`${scene.server.url}/auth/agency/login`), 403, start);
  assert.ok(
    scene.log.some((line) => line.includes("OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED")),
    scene.log.join("\n"),
  );

  const forged = await createScene(t);
  forged.openId.account = { sub: "25", groups: ["Admins"] };
  const other = generateKeyPairSync("rsa", { modulusLength: 2048 }).publicKey.export({ format: "jwk" });
  const keys = JSON.stringify({ keys: [{ ...other, kid: "rsa", use: "sig", alg: "RS256" }] });
  forged.openId.intercept = (path) => (path.startsWith("/jwks") ? { status: 200, body: keys } : undefined);
  await refusedPage(await forged.browser.fetch((await comeBack(forged)).href), 403, start);
  assert.equal((await forged.session()).signedIn, false);
});

test("an unreachable provider has an error page; sessions stay valid, and sign-in works once it is back", async (t) => {
  const scene = await createScene(t);
  const { openId, browser, server, session } = scene;
  const away = /cannot be reached at the moment/;
  openId.account = { sub: "26", groups: ["Clerks"] };
  openId.intercept = () => ({ status: 503 });
  const first = await browser.fetch(`${server.url}/auth/agency/login`);
  await refusedPage(first.clone(), 503, away);
  assert.match(await first.text(), /href="\/auth\/agency\/login"/);
  openId.intercept = undefined;
  const back = await comeBack(scene);
  openId.intercept = () => ({ status: 500, body: "{" });
  await refusedPage(await browser.fetch(back.href), 503, away);
  openId.intercept = undefined;
  assert.equal((await browser.fetch((await comeBack(scene)).href)).status, 303);
  const late = await comeBack(scene);
  await openId.close();
  await refusedPage(await browser.fetch(late.href), 503, away);
  assert.equal((await session()).signedIn, true);
  assert.equal((await server.fetch("/v1/status")).status, 200);
});

test("an unknown provider and an unreachable one have different errors", async (t) => {
  const { server, browser, openId } = await createScene(t);
  await openId.close();
  await refusedPage(await browser.fetch(`${server.url}/auth/nobody/login`), 404, /sign-in service does not exist/);
  await refusedPage(await browser.fetch(`${server.url}/auth/agency/login`), 503, /cannot be reached/);
  const program = await browser.fetch(`${server.url}/auth/agency/login`, { headers: { accept: "*/*" } });
  assert.equal(program.headers.get("content-type"), "application/problem+json");
  assert.equal(((await program.json()) as { code: string }).code, "UNAVAILABLE_SIGN_IN");
});

test("signing out ends the session and redirects to the provider's sign-out", async (t) => {
  const scene = await createScene(t);
  const { openId, browser, server, session } = scene;
  openId.account = { sub: "27", groups: ["Clerks"] };
  await browser.fetch((await comeBack(scene)).href);
  const kept = browser.cookies(server.url).get("attestry-session")?.value ?? "";
  const { csrf } = await session();
  const out = (headers: Record<string, string>): Promise<Response> =>
    browser.fetch(`${server.url}/auth/logout`, { method: "POST", headers: { accept: "application/json", ...headers } });
  assert.equal((await out({ origin: server.url })).status, 403, "without the CSRF token nobody is signed out");
  assert.equal((await session()).signedIn, true);
  const answer = await out({ origin: server.url, "x-attestry-csrf": csrf });
  const next = new URL(((await answer.json()) as { next: string }).next);
  assert.equal(next.origin, openId.issuer);
  assert.equal(next.searchParams.get("post_logout_redirect_uri"), `${server.url}/`);
  const [, claims = ""] = next.searchParams.get("id_token_hint")?.split(".") ?? [];
  assert.equal(JSON.parse(Buffer.from(claims, "base64url").toString()).sub, "27");
  for (const file of ["access.db", "access.db-wal"]) assert.ok(!readFileSync(join(server.data, file)).includes(claims));
  assert.equal((await session()).signedIn, false);
  browser.setCookie(server.url, "attestry-session", kept);
  assert.equal((await session()).signedIn, false, "the id is dead, not only the cookie");
});

test("arriving from another site is no refusal, but that site's own request is", async (t) => {
  const scene = await createScene(t);
  const { openId, browser, server } = scene;
  openId.account = { sub: "29", groups: ["Clerks"] };
  await browser.fetch((await comeBack(scene)).href);
  const cookie = `attestry-session=${browser.cookies(server.url).get("attestry-session")?.value}`;
  const refusalsAfter = async (mode: string, dest: string): Promise<number> => {
    const headers = { cookie, "sec-fetch-site": "cross-site", "sec-fetch-mode": mode, "sec-fetch-dest": dest };
    const [response] = await once(get(`${server.url}/v1/session`, { headers }), "response"); // fetch sets its own mode
    assert.partialDeepStrictEqual(await json(response), { signedIn: false });
    return readFileSync(join(server.data, "security.log"), "utf8").split("POLICY_CROSS_SITE").length - 1;
  };
  assert.equal(await refusalsAfter("navigate", "document"), 0);
  assert.equal(await refusalsAfter("navigate", "iframe"), 1);
  assert.equal(await refusalsAfter("cors", "empty"), 2);
});

test("a provider's user is on the staff from their first sign-in, and can leave", async (t) => {
  const { server, openId, session } = await createScene(t);
  const { url } = server;
  const staff = createStaffClient({ url, token: server.token });
  async function signIn(email: string, ...groups: string[]) {
    openId.account = { sub: email.slice(0, 10), email, groups };
    const browser = createBrowser();
    await browser.follow(`${url}/auth/agency/login`);
    const { csrf = "", signedIn } = await session(browser);
    const send: typeof fetch = (address, init) => {
      const headers = { ...Object.fromEntries(new Headers(init?.headers)), origin: url, "x-attestry-csrf": csrf };
      return browser.fetch(String(address), { ...init, headers });
    };
    return { browser, signedIn, options: { url, fetch: send } };
  }
  async function giveOut({ options }: Awaited<ReturnType<typeof signIn>>, name: string) {
    const { token } = await createAccessClient(options).addToken({ name, roles: ["administrator"] });
    const { link } = await createStaffClient(options).invite(`Friend ${name}`, ["administrator"]);
    const body = JSON.stringify({ secret: new URL(link).hash.slice(1) });
    const invitation = { method: "POST", headers: { "content-type": "application/json" }, body };
    return async () => ({
      token: (await server.fetch("/v1/staff", { headers: { authorization: `Bearer ${token}` } })).ok,
      invitation: (await server.fetch("/auth/invitation", invitation)).ok,
    });
  }
  const readStaffCheck = async () => (await server.checks.list()).find(({ check }) => check === "staff")?.code;

  assert.equal(await readStaffCheck(), "staff-untried");
  const ana = await signIn("ana@kent.example", "Admins");
  assert.equal(await readStaffCheck(), "staff-by-provider");
  const [listed = assert.fail("Ana is not listed")] = await staff.list();
  const expected = { name: "agency:ana@kent.example", provider: "agency", state: "active", roles: ["administrator"] };
  assert.partialDeepStrictEqual(listed, expected);
  await assert.rejects(staff.setRoles(listed.id, ["reader"]), { code: "MALFORMED_REQUEST" });
  await assert.rejects(staff.resetPasskey(listed.id), { code: "MALFORMED_REQUEST" });

  await t.test("leaving ends the session and what was given out, and a return revives none of it", async () => {
    const readWorking = await giveOut(ana, "one");
    assert.deepEqual(await readWorking(), { token: true, invitation: true });
    await staff.remove(listed.id);
    assert.equal((await signIn("ana@kent.example", "Admins")).signedIn, false);
    await staff.readmit(listed.id);
    assert.equal((await signIn("ana@kent.example", "Admins")).signedIn, true);
    assert.equal((await session(ana.browser)).signedIn, false);
    assert.deepEqual(await readWorking(), { token: false, invitation: false });
  });

  for (const groups of [["Clerks"], []])
    await t.test(`a sign-in with the groups [${groups}] takes the role from other sessions and tokens`, async () => {
      const email = `ben${groups.length}${"n".repeat(150)}@kent.example`; // wider than the column of names
      const ben = await signIn(email, "Admins");
      const readWorking = await giveOut(ben, `by Ben ${groups.length}`);
      await signIn(email, ...groups);
      assert.equal((await session(ben.browser)).signedIn, false);
      assert.deepEqual(await readWorking(), { token: false, invitation: false });
    });
});

test("a sign-in moves to the address that the provider knows", async (t) => {
  const { server, openId, browser } = await createScene(t, { host: "localhost" });
  openId.account = { sub: "30", groups: ["Clerks"] };
  const home = server.url.replace("127.0.0.1", "localhost");
  const { url } = await browser.follow(`${server.url}/auth/agency/login?to=/vault`, (next) => next === `${home}/vault`);
  assert.deepEqual([url, browser.cookies(home).has("attestry-session")], [`${home}/vault`, true]);

  const named = await createScene(t, { publicUrl: "https://notary.example.gov" });
  const { headers } = await named.browser.fetch(`${named.server.url}/auth/agency/login`);
  assert.equal(headers.get("location"), "https://notary.example.gov/auth/agency/login?to=%2F&moved=1");
});
