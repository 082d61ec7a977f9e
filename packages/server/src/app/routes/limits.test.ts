// Every route without a sign-in has limits of size and rate, and the manual states them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { smallPortal } from "../../../test-kit/http/portal.ts";
import { withHiddenRoutes } from "../../../test-kit/http/routes.ts";
import { postJson, startTestServer, type TestServer } from "../../../test-kit/notary.ts";
import { jsonLimits } from "../../http/json.ts";
import type { RateLimit } from "../../http/rate-limit.ts";
import { maxOutlineDepth } from "../../registers/fields/places.ts";
import { maxImportBytes } from "../../registers/routes/duties.ts";
import { strangerLimits } from "../../registers/state/allowance.ts";
import { witnessLimits } from "../../witness/http.ts";
import { limitOf, routeLimits } from "./limits.ts";

interface Operation {
  readonly security?: readonly object[];
  readonly requestBody?: { readonly content: object };
}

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
  for (const limit of Object.values(routeLimits)) {
    t.mock.property(limit, "requests", { perSecond: 0.001, burst: limit === routeLimits.read ? 5 : 3 });
    if (limit.bytes) t.mock.property(limit, "bytes", { perSecond: 0.001, burst: 1500 });
  }
  const rateLimits = { register: routeLimits.batch.requests, read: routeLimits.read.requests };
  const [server, hidden] = await withHiddenRoutes(() =>
    startTestServer(t, { rateLimits, trustProxy: true, ...smallPortal(t) }),
  );
  const routes = await listOpenRoutes(server);
  const named = Object.values(routeLimits).flatMap((limit) =>
    limit.routes.filter((one) => !/ \/(auth|receive)\//.test(one)),
  );
  assert.deepEqual(routes.map(({ method, url }) => `${method} ${url}`).sort(), named.sort(), "routeLimits names each");

  let clients = 0;
  for (const { method, url, type } of routes) {
    const limit = limitOf(method, url);
    assert.ok(limit && (method === "GET" || (limit.bytes && limit.body > 0)), url);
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
    const { burst } = limit.requests;
    assert.equal((await send(Array.from({ length: burst + 1 }, () => 2))).indexOf(429), burst, `${url}: requests`);
    if (method === "GET") continue;
    assert.equal((await send([1000, 1000])).indexOf(429), 1, `${url}: bytes`);
    assert.equal((await send([1000, 1000], true)).indexOf(429), 1, `${url}: bytes without a declared length`);
    assert.equal(await statusOfAnnounced(server, url.replace(/:\w+/g, "1"), type, limit.body + 1, ++clients), 413, url);
  }
  assert.ok(hidden.some(({ url }) => url === "/seal"));
  for (const { method, url } of hidden) {
    const init = { method, headers: { "x-forwarded-for": `2001:db8:${++clients}::1` }, redirect: "manual" } as const;
    let status = 0;
    for (let count = 0; count <= routeLimits.read.requests.burst && status !== 429; count++) {
      const response = await server.fetch(url.replace(/:\w+|\*/g, "1"), init);
      await response.arrayBuffer();
      status = response.status;
    }
    assert.equal(status, 429, `${url}, which is not in /openapi.json`);
  }
});

/** The status for a request that declares a Content-Length but sends no body. */
async function statusOfAnnounced({ url }: TestServer, path: string, type: string, length: number, client: number) {
  const headers = { "content-type": type, "content-length": length, "x-forwarded-for": `2001:db8:${client}::1` };
  const { promise, resolve, reject } = Promise.withResolvers<number | undefined>();
  const sent = request(url + path, { method: "POST", headers, agent: false }, ({ statusCode }) => resolve(statusCode));
  sent.on("error", reject).flushHeaders();
  return promise.finally(() => sent.destroy());
}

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

test("the manual's tables have exactly the limits of the code", () => {
  const count = (value: number): string => value.toLocaleString("en");
  const size = (bytes: number): string => (bytes < 2 ** 20 ? `${bytes / 1024} KiB` : `${bytes / 2 ** 20} MiB`);
  const rate = (limit: RateLimit | undefined, unit: (value: number) => string): string =>
    limit === undefined ? "" : `${unit(limit.perSecond)} (${unit(limit.burst)})`;
  const { unlistedBytes, listedBytes, changeBytes, waitingOnRecord, objections, follows, followsOfRecord } =
    strangerLimits;
  const { depth, bytesPerContainer, bytesPerValue } = jsonLimits;
  const rows = [
    ...Object.values(routeLimits).map(({ what, body, requests, bytes }) => [
      what,
      body === 0 ? "" : size(body),
      rate(requests, count),
      rate(bytes, size),
    ]),
    [
      "requests to a witness server",
      size(witnessLimits.body),
      rate(witnessLimits.requests, count),
      rate(witnessLimits.bytes, size),
    ],
    ["an import by a registrar; the portal and the commands split larger tables", size(maxImportBytes), "", ""],
    ["what", "limit"],
    ["nesting of JSON", `${depth} levels`],
    ["objects and lists in JSON", `one per ${bytesPerContainer} bytes of the request's size limit`],
    ["values in JSON", `one per ${bytesPerValue} bytes of the request's size limit`],
    ["nesting of a parcel's outline", `${maxOutlineDepth} levels`],
    ["what", "quota"],
    [
      "unlisted applications, in total",
      `${size(unlistedBytes)}; each network's newest ${size(strangerLimits.unlistedBytesOfNetwork)} are always kept`,
    ],
    [
      "strangers' listed applications in one register",
      `${size(listedBytes)} a day, and ${size(strangerLimits.listedBytesOfNetwork)} per network; each counts as its size plus ${size(changeBytes)} per signer`,
    ],
    [
      "strangers' documents",
      `${size(strangerLimits.documentBytes)} a day, and ${size(strangerLimits.documentBytesOfNetwork)} per network; each counts as at least 1 MiB`,
    ],
    ["strangers' listed applications that wait on one public record", count(waitingOnRecord)],
    [
      "strangers' objections to one application",
      `${count(objections)}; then one for each further network, up to ${count(strangerLimits.objectionsInAll)}`,
    ],
    ["mails that ask to confirm an address", `${count(strangerLimits.mailsOfNetwork)} a day per network`],
    ["webhooks", `${count(follows)} in total, and ${count(followsOfRecord)} per record`],
  ];
  const page = readFileSync(join(import.meta.dirname, "../../../../../docs/limits.md"), "utf8");
  const stated = page.split("\n").filter((line) => line.startsWith("| "));
  assert.deepEqual(
    stated.slice(1),
    rows.map((row) => `| ${row.join(" | ")} |`.replace(/ +/g, " ")),
  );
});
