// Every route without a sign-in has limits of size and rate. The manual states those that /docs does not.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { RouteOptions } from "fastify";
import { notaryLimits } from "../../../../notary/src/notary/routes/notary-limits.ts";
import { witnessLimits } from "../../../../notary/src/notary/witness/witness-routes.ts";
import { formatCount, formatSize } from "../../../../platform/src/http/format-limits.ts";
import type { RateLimit } from "../../../../platform/src/http/rate-limit.ts";
import { commonLimits } from "../../../../platform/src/http/route-limit.ts";
import { registerLimits } from "../../../../registers/src/routes/register-limits.ts";
import { defaultStrangerLimits } from "../../../../registers/src/store/state/stranger-quota.ts";
import { smallPortal } from "../../../test-kit/http/portal.ts";
import { allRouteLimits } from "../../../test-kit/http/route-limits.ts";
import { statusOfAnnounced, withRoutes } from "../../../test-kit/http/routes.ts";
import { postJson, startTestServer, type TestServer } from "../../../test-kit/notary.ts";

interface Operation {
  readonly security?: readonly object[];
  readonly requestBody?: { readonly content: object };
}

const nameOf = ({ method, url }: { readonly method: unknown; readonly url: string }): string => `${method} ${url}`;
const isHidden = ({ schema }: RouteOptions): boolean => schema?.hide === true;

async function listOpenRoutes(server: TestServer): Promise<{ method: string; url: string; type: string }[]> {
  const { paths } = (await (await server.fetch("/openapi.json")).json()) as { paths: Record<string, object> };
  return Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations as Record<string, Operation>)
      .filter(([, { security = [{}] }]) => security.some((way) => Object.keys(way).length === 0))
      .map(([method, { requestBody }]) => ({
        method: method.toUpperCase(),
        url: path.replace("{*}", "*").replace(/\{(\w+)\}/g, ":$1"),
        type: Object.keys(requestBody?.content ?? {})[0] ?? "",
      })),
  );
}

test("every open route refuses a large body, too many requests and too many bytes, and still serves others", async (t) => {
  for (const limit of allRouteLimits.values()) {
    t.mock.property(limit, "requestRate", { perSecond: 0.001, burst: limit === commonLimits.general ? 5 : 3 });
    if (limit.byteRate) t.mock.property(limit, "byteRate", { perSecond: 0.001, burst: 1500 });
  }
  const rateLimits = { register: notaryLimits.batch.requestRate, read: commonLimits.general.requestRate };
  const [server, declared] = await withRoutes(() =>
    startTestServer(t, { rateLimits, trustProxy: true, ...smallPortal(t) }),
  );
  const routes = await listOpenRoutes(server);
  const hidden = declared.filter(isHidden);
  const limited = declared.filter((route) => !isHidden(route) && route.config?.limit !== undefined);
  assert.deepEqual(routes.map(nameOf).sort(), limited.map(nameOf).sort(), "each open route declares a limit");

  let clients = 0;
  for (const { method, url, type } of routes) {
    const limit = limited.find((route) => nameOf(route) === `${method} ${url}`)?.config?.limit;
    assert.ok(limit && (method === "GET" || (limit.byteRate && limit.maxBodyBytes > 0)), url);
    /** The statuses that one new client gets for bodies of these lengths. */
    async function send(lengths: readonly number[], isChunked = false): Promise<number[]> {
      const headers = { "x-forwarded-for": `2001:db8:${++clients}::1`, ...(type && { "content-type": type }) };
      const statuses: number[] = [];
      for (const length of lengths) {
        const blob = new Blob([Buffer.alloc(length, " ")]);
        const body = method === "GET" ? {} : { body: isChunked ? blob.stream() : blob, duplex: "half" };
        const response = await server.fetch(url.replace(/:\w+/g, "1"), { method, headers, ...body });
        await response.arrayBuffer();
        statuses.push(response.status);
      }
      return statuses;
    }
    const { burst } = limit.requestRate;
    assert.equal((await send(Array.from({ length: burst + 1 }, () => 2))).indexOf(429), burst, `${url}: requests`);
    if (method === "GET") continue;
    assert.equal((await send([1000, 1000])).indexOf(429), 1, `${url}: bytes`);
    assert.equal((await send([1000, 1000], true)).indexOf(429), 1, `${url}: bytes without a declared length`);
    const headers = { "content-type": type, "x-forwarded-for": `2001:db8:${++clients}::1` };
    assert.equal(
      await statusOfAnnounced(server.url + url.replace(/:\w+/g, "1"), headers, limit.maxBodyBytes + 1),
      413,
      url,
    );
  }
  assert.ok(hidden.some(({ url }) => url === "/seal"));
  for (const { method, url } of hidden) {
    const init = {
      method: String(method),
      headers: { "x-forwarded-for": `2001:db8:${++clients}::1` },
      redirect: "manual",
    } as const;
    let status = 0;
    for (let count = 0; count <= commonLimits.general.requestRate.burst && status !== 429; count++) {
      const response = await server.fetch(url.replace(/:\w+|\*/g, "1"), init);
      await response.arrayBuffer();
      status = response.status;
    }
    assert.equal(status, 429, `${url}, which is not in /openapi.json`);
  }
});

test("JSON with too many values or levels is refused before it is parsed", async (t) => {
  const server = await startTestServer(t);
  const parse = t.mock.method(JSON, "parse");
  for (const [body, expected] of [
    [`{"records":[${"{},".repeat(2_600_000)}{}]}`, /more than 262144 objects and lists/],
    [`{"records":[${"0,".repeat(1_100_000)}0]}`, /more than 1048576 values/],
    [`{"records":${"[".repeat(40)}${"]".repeat(40)}}`, /more than 32 levels/],
  ] as const) {
    const response = await server.fetch("/v1/registers/land/import", { ...postJson({}, server.token), body });
    assert.equal(response.status, 413);
    assert.match(await response.text(), expected);
    assert.ok(!parse.mock.calls.some((call) => call.arguments[0] === body));
  }
  const records = [{ number: "1", holders: [{ name: "A", share: [1, 1] }], fields: { note: `\\"${"[".repeat(99)}` } }];
  const inText = await server.fetch("/v1/registers/land/import", postJson({ records }, server.token));
  assert.equal(inText.status, 200, "brackets in a text do not count");
});

test("/docs shows the limits, with this notary's settings and quotas", async (t) => {
  const rates = { register: notaryLimits.batch.requestRate, read: { perSecond: 7, burst: 70 } };
  const options = {
    rateLimits: rates,
    maxBatchBytes: 5000,
    strangerLimits: { ...defaultStrangerLimits, maxObjections: 99 },
  };
  const page = await (await (await startTestServer(t, options)).fetch("/docs")).text();
  const about = (route: string): string => page.split("<dt>").find((one) => one.startsWith(`<code>${route}<`)) ?? "";
  const objecting = about("POST /v1/registers/{register}/applications/{application}/objections");
  for (const words of [
    "<br>Size limit: 64 KiB.<br>Rate limit: 6 requests a minute, with bursts of 100. Bodies: 1 KiB a second, with bursts of 256 KiB.",
    "shows a pass is counted by key",
    "<br>General rate limit: 7 requests a second, with bursts of 70.<br>",
    "objections: 99 to one application",
  ])
    assert.ok(objecting.includes(words), `${words} in ${objecting}`);
  assert.match(about("POST /v1/entries"), /Size limit: 5,000 bytes\..*at most 8,192 statements/);
  assert.doesNotMatch(about("POST /v1/mail-alerts/end"), /shows a pass/, "its address names no register");
});

test("the manual has the limits of the code, and all that /docs cannot state", async (t) => {
  const rate = (limit: RateLimit | undefined, unit: (value: number) => string): string =>
    limit === undefined ? "" : `${unit(limit.perSecond)} (${unit(limit.burst)})`;
  const { batch, search } = notaryLimits;
  const { apply, attach } = registerLimits;
  const [, routes] = await withRoutes(() => startTestServer(t, smallPortal(t)));
  const hidden = routes.filter(isHidden).flatMap(({ config }) => config?.limit ?? []);
  const witness = witnessLimits;
  const rows = [...new Set([commonLimits.general, batch, search, apply, attach, ...hidden]), witness].map(
    ({ description, maxBodyBytes, requestRate, byteRate }) =>
      `| ${description} | ${maxBodyBytes === 0 ? "" : formatSize(maxBodyBytes)} | ${rate(requestRate, formatCount)} | ${rate(byteRate, formatSize)} |`.replace(
        / +/g,
        " ",
      ),
  );
  const page = readFileSync(join(import.meta.dirname, "../../../../../docs/reference/limits.md"), "utf8");
  const stated = page.split("\n").filter((line) => line.startsWith("| ") && !line.startsWith("| what |"));
  assert.deepEqual(stated.sort(), rows.sort());
  const { dailyListedBytesPerNetwork, dailyDocumentBytesPerNetwork, maxWebhooks } = defaultStrangerLimits;
  for (const words of [
    `${formatSize(dailyListedBytesPerNetwork)} of applications to the public list`,
    `${formatSize(dailyDocumentBytesPerNetwork)} of documents`,
    `${formatCount(maxWebhooks)} webhooks`,
  ])
    assert.ok(page.replaceAll("\n", " ").includes(` ${words}`), words);
});

test("the refusal of a large body names the route's limit", async (t) => {
  const server = await startTestServer(t);
  const response = await server.fetch("/v1/issuers", postJson({ name: "x".repeat(70_000) }, server.token));
  assert.equal(response.status, 413);
  assert.match(await response.text(), /at most 65536 bytes/);
});
