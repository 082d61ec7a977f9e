// Which requests get the proxy, and what the check says of them. No name is looked up, and only the loopback is reached.
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { inspect } from "node:util";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import { serve } from "../../../../notary/test-kit/tsa.ts";
import { createProxyRouter, type ProxyRouter } from "../../../../platform/src/proxy/proxy-router.ts";
import { readProxyVariables } from "../../../../platform/src/proxy/proxy-variables.ts";
import { startOutgoingProxy } from "../../../../platform/test-kit/outgoing-proxy.ts";
import { runChecks } from "./finding.ts";
import { proxyChecks } from "./proxy-checks.ts";

function mockNames(t: TestContext, addressByName: Record<string, string> = {}): void {
  t.mock.method(dns, "lookup", (name: string, _options: unknown, done: (...answer: unknown[]) => void) =>
    name in addressByName ? done(null, [{ address: addressByName[name], family: 4 }]) : done(new Error("ENOTFOUND")),
  );
}
const failDirectly = (): Promise<Response> => Promise.reject(new TypeError("fetch failed"));
/** Lets only those requests out that go to a proxy, which is on the loopback. */
const fetchOnlyProxied: typeof fetch = (input, init) =>
  init && "dispatcher" in init ? fetch(input, init) : failDirectly();
const routerOf = (env: Record<string, string>): ProxyRouter =>
  createProxyRouter(readProxyVariables(env), fetchOnlyProxied);
const codesOf = async (router: ProxyRouter): Promise<string[]> =>
  (await runChecks(proxyChecks, router)).map(({ code }) => code);

test("the loopback, private addresses and those in NO_PROXY get no proxy", async (t) => {
  mockNames(t, { "nas.test": "10.0.0.5", "self.test": "127.0.1.1", "public.test": "11.0.0.1" });
  const { findProxy } = routerOf({
    https_proxy: "proxy.test:3128",
    NO_PROXY: ".County.test, a.test:8443 12.0.0.0/8,13.0.0.0/99",
  });
  const loopback = ["localhost", "a.localhost.", "127.9.9.9", "[::1]", "[::ffff:127.0.0.1]", "self.test"];
  for (const host of [
    ...loopback,
    "nas.test",
    "192.168.1.1",
    "county.test",
    "s3.county.test",
    "a.test:8443",
    "12.1.1.1",
  ])
    assert.equal(await findProxy(new URL(`https://${host}`)), undefined, host);
  for (const host of ["public.test", "unknown.test", "othercounty.test", "a.test", "13.0.0.1"])
    assert.equal(await findProxy(new URL(`https://${host}`)), "http://proxy.test:3128", host);
  assert.equal(await findProxy(new URL("http://public.test")), undefined);
});

test("a request keeps its body and its rule for redirects, and a token stays with its server", async (t) => {
  const proxy = await startOutgoingProxy(t);
  const address = await serve(t, async (request, response) => {
    if (request.url === "/moved") response.writeHead(307, { location: "http://b.test/" }).end();
    else response.end(`${await text(request)} ${request.headers.authorization}`);
  });
  for (const name of ["a.test", "b.test"]) proxy.portByName.set(name, Number(new URL(address).port));
  mockNames(t);
  const router = routerOf({ HTTP_PROXY: proxy.url });
  assert.deepEqual(await codesOf(router), ["proxy-unused"]);
  const post = { method: "POST", body: "deed", headers: { authorization: "token" } };
  assert.equal(await (await router.fetch("http://a.test/", post)).text(), "deed token");
  assert.equal(await (await router.fetch("http://a.test/moved", post)).text(), "deed undefined");
  assert.equal((await router.fetch("http://a.test/moved", { redirect: "manual" })).status, 307);
  await assert.rejects(router.fetch("http://a.test/moved", { redirect: "error" }), TypeError);
  assert.deepEqual(await codesOf(router), ["proxy-working"]);
  await router.fetch("http://forbidden.test/");
  assert.deepEqual(await codesOf(router), ["proxy-refuses"]);
});

test("a redirect to a private address leaves the proxy, and takes no password with it", async (t) => {
  const proxy = await startOutgoingProxy(t);
  const inside = await serve(t, ({ headers }, response) => response.end(`inside ${headers["proxy-authorization"]}`));
  const outside = await serve(t, (_, response) => response.writeHead(302, { location: inside }).end());
  proxy.portByName.set("a.test", Number(new URL(outside).port));
  mockNames(t);
  assert.equal(await (await routerOf({ HTTP_PROXY: proxy.url }).fetch("http://a.test/")).text(), "inside undefined");
  assert.deepEqual(proxy.askedNames, new Set(["a.test"]));
});

test("a request ends at its time limit, even while the tunnel is not open", async (t) => {
  const silent = createServer((socket) => t.after(() => socket.destroy()));
  await once(silent.listen(0, "127.0.0.1"), "listening");
  t.after(() => void silent.close());
  mockNames(t);
  const router = routerOf({ HTTPS_PROXY: `http://127.0.0.1:${(silent.address() as AddressInfo).port}` });
  const controller = new AbortController();
  const request = router.fetch("https://stamps.test/", { signal: controller.signal });
  await once(silent, "connection");
  controller.abort(new DOMException("Too late", "TimeoutError"));
  await assert.rejects(request, { name: "TimeoutError" });
  assert.deepEqual(await codesOf(router), ["proxy-failing"]);
});

test("a proxy that is missing, wrong or refuses is named, without its password", async (t) => {
  const { url } = await startOutgoingProxy(t);
  const broken = new URL(await serve(t, (request) => request.socket.destroy())).origin;
  mockNames(t);
  for (const [env, scheme, code, words] of [
    [{}, "http", "proxy-missing", /reached\.$/],
    [{ HTTPS_PROXY: url }, "http", "proxy-missing", /reached\.$/],
    [{ HTTPS_PROXY: "http://county:1/s3cret@proxy.test" }, "https", "proxy-invalid", /reached\.$/],
    [{ HTTPS_PROXY: url }, "https", "proxy-refuses", /status 403/],
    [{ HTTPS_PROXY: url.replace("county", "city") }, "https", "proxy-refuses", /status 407/],
    [{ HTTP_PROXY: url.replace("county", "city") }, "http", "proxy-refuses", /status 407/],
    [{ HTTP_PROXY: broken }, "http", "proxy-failing", /gave no answer/],
  ] as const) {
    const router = routerOf(env);
    const error = await router.fetch(`${scheme}://stamps.test/`).catch((thrown: unknown) => thrown);
    assert.match(describeConnectionFailure(error), words);
    assert.deepEqual(await codesOf(router), [code]);
    assert.doesNotMatch(inspect([error, await runChecks(proxyChecks, router)], { depth: 9 }), /s3cret/);
  }
  const router = routerOf({});
  await assert.rejects(router.fetch("http://localhost/"));
  assert.deepEqual(await codesOf(router), []);
});

test("a page that answers in place of a time stamp authority is no success", async (t) => {
  const proxy = await serve(t, ({ url = "" }, response) =>
    response.writeHead(Number(url.slice(-3)), { "content-type": "text/html" }).end(),
  );
  mockNames(t);
  for (const status of [200, 302, 401, 500]) {
    const router = routerOf({ HTTP_PROXY: new URL(proxy).origin });
    await (await router.fetch(`http://stamps.test/${status}`, { method: "POST", body: "hash" })).text();
    assert.deepEqual(await codesOf(router), ["proxy-failing"]);
  }
});
