// Each operation in /openapi.json states its limits. These tests read the words, and try them on the server.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { commonLimits } from "../../../../platform/src/http/route-limit.ts";
import { allRouteLimits } from "../../../test-kit/http/route-limits.ts";
import { statusOfAnnounced } from "../../../test-kit/http/routes.ts";
import { postCbor, postCose, postJson, startTestServer, type TestServer } from "../../../test-kit/notary.ts";

interface Described {
  readonly operationId: string;
  readonly description: string;
  readonly requestBody?: { readonly content: object };
}

interface Operation extends Described {
  readonly method: string;
  /** With a value for each parameter. */
  readonly path: string;
  /** The media type of its body, if it takes one. */
  readonly type: string | undefined;
}

async function listOperations(server: TestServer): Promise<Operation[]> {
  const { paths } = (await (await server.fetch("/openapi.json")).json()) as {
    paths: Record<string, Record<string, Described>>;
  };
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({
      ...operation,
      method: method.toUpperCase(),
      path: path.replaceAll(/{[^}]+}/g, "1"),
      type: Object.keys(operation.requestBody?.content ?? {})[0],
    })),
  );
}

/** The size that follows these words; infinite if there is none. */
function sizeAfter(words: string, text: string): number {
  const [, count = "Infinity", unit] = new RegExp(`${words} ([\\d,]+) (bytes|KiB|MiB)\\.`).exec(text) ?? [];
  return Number(count.replaceAll(",", "")) * (unit === "MiB" ? 2 ** 20 : unit === "KiB" ? 1024 : 1);
}

/** How many requests in a row the text allows; infinite if it states no rate that applies. */
function statedBurst({ description }: Operation, hasToken: boolean): number {
  const bursts = description
    .split("\n\n")
    .filter((one) => !one.includes("Not enforced here") && !(hasToken && one.includes("with a token are exempt")))
    .map((one) => /^(?:General r|R)ate limit: [\d.,]+ requests? a \w+, with bursts of (\d+)\./.exec(one)?.[1]);
  return Math.min(...bursts.map((burst) => Number(burst ?? "Infinity")));
}

const never = 0.0001;
const rateLimits = { register: { perSecond: never, burst: 1 }, read: { perSecond: never, burst: 5 } };

/** Gives neighboring groups different bursts, all smaller than the general one. */
function shrinkLimits(t: TestContext): void {
  for (const [at, limit] of [...allRouteLimits.values()].entries()) {
    if (limit !== commonLimits.general)
      t.mock.property(limit, "requestRate", { perSecond: never, burst: 2 + (at % 3) });
    if (limit.byteRate) t.mock.property(limit, "byteRate", { perSecond: 1, burst: 1500 });
  }
}

/** Sends bodies of these lengths. Returns how many are sent before one gets 429; infinite if none does. */
async function countAccepted(server: TestServer, operation: Operation, lengths: number[], given = {}): Promise<number> {
  const { method, path, type } = operation;
  const headers = { ...given, ...(type && { "content-type": type }) };
  for (const [at, length] of lengths.entries()) {
    const response = await server.fetch(path, { method, headers, ...(type && { body: " ".repeat(length) }) });
    await response.arrayBuffer();
    if (response.status === 429) return at;
  }
  return Number.POSITIVE_INFINITY;
}

const six = [1, 1, 1, 1, 1, 1];

test("each operation has the rates of requests and bytes that it states, with the stated exception for tokens", async (t) => {
  shrinkLimits(t);
  const server = await startTestServer(t, {
    rateLimits: { ...rateLimits, register: { perSecond: 99, burst: 99 } },
    trustProxy: true,
  });
  let clients = 0;
  const newClient = (): object => ({ "x-forwarded-for": `2001:db8:${++clients}::1` });
  for (const operation of await listOperations(server)) {
    const { operationId, description, type } = operation;
    assert.match(description, /^(General r|R)ate limit/m, operationId);
    assert.equal(await countAccepted(server, operation, six, newClient()), statedBurst(operation, false), operationId);
    if (/^Rate limit: \d/m.test(description)) {
      const withToken = { ...newClient(), authorization: `Bearer ${server.token}` };
      assert.equal(await countAccepted(server, operation, six, withToken), statedBurst(operation, true), operationId);
    }
    if (type === undefined) continue;
    const isTooMuch = sizeAfter("Bodies: [^.]* bursts of", description) < 2000;
    assert.equal((await countAccepted(server, operation, [1000, 1000], newClient())) === 1, isTooMuch, operationId);
  }
});

test("a notary that only its own machine can reach says which rates it does not enforce", async (t) => {
  shrinkLimits(t);
  const server = await startTestServer(t);
  for (const operation of await listOperations(server)) {
    const isLimited = Number.isFinite(await countAccepted(server, operation, six.slice(1)));
    assert.equal(isLimited, Number.isFinite(statedBurst(operation, false)), operation.operationId);
  }
});

test("each operation with a body takes the size that it states, and no byte more", async (t) => {
  const server = await startTestServer(t);
  for (const { operationId, description, method, path, type } of await listOperations(server)) {
    assert.equal(/^Size limit: /m.test(description), type !== undefined, operationId);
    if (type === undefined) continue;
    const size = sizeAfter("Size limit:", description);
    const headers = { "content-type": type, authorization: `Bearer ${server.token}` };
    const body = Buffer.alloc(Number.isFinite(size) ? size : 2 ** 17, "x");
    const response = await server.fetch(path, { method, headers, body });
    await response.arrayBuffer();
    assert.notEqual(response.status, 413, operationId);
    if (Number.isFinite(size))
      assert.equal(await statusOfAnnounced(server.url + path, headers, size + 1), 413, operationId);
  }
});

test("the operations that state the rate for statements share it", async (t) => {
  const server = await startTestServer(t, { rateLimits });
  const statement = await server.issuer.statement();
  const [file, end] = [{ sha256: "a".repeat(64) }, { entry: 1, reason: "wrong" }];
  const requests: Record<string, RequestInit> = {
    notarize: postJson(file, server.token),
    notarizeBatch: postJson({ files: [file] }, server.token),
    revoke: postJson(end, server.token),
    supersede: postJson({ ...file, ...end }, server.token),
    seal: postJson({ pdf: "AAAA" }, server.token),
    registerBatch: postCbor([statement]),
    registerStatement: postCose(statement),
  };
  const stating = (await listOperations(server)).filter(({ description }) =>
    /all statements: .* of 1\./.test(description),
  );
  assert.deepEqual(stating.map(({ operationId }) => operationId).sort(), Object.keys(requests).sort());
  await server.batch([statement]);
  for (const { operationId, path } of stating)
    assert.equal((await server.fetch(path, requests[operationId])).status, 429, operationId);
});
