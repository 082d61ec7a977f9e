import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { startTestServer, type TestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { createPerson, startRegister } from "../../test-kit/register.ts";

test("a notary that lacks entries says so in every answer, and reports no extract as current", async (t) => {
  const publicUrl = "https://titles.example.gov";
  const { server, registrar, ownTitle } = await startRegister(t, { publicUrl });
  await ownTitle("4711", createPerson());
  const extract = encodeHex(sha256((await registrar.extract("land", "4711")).pdf));
  await server.close();
  const data = temporaryFolder(t);
  cpSync(server.data, data, { recursive: true });
  const original = await startTestServer(t, { data: server.data, publicUrl });
  await original.batch([await original.issuer.statement()]);
  const checkpoint = await (await original.fetch("/log/checkpoint")).text();

  const copy = await startTestServer(t, { data, publicUrl });
  const land = ["records/4711", "search?q=47", "applications", "applications/2", "news"];
  const paths = [...land.map((path) => `/v1/registers/land/${path}`), `/v1/extracts/${extract}`];
  const asOperator = { headers: { authorization: `Bearer ${copy.token}` } }; // the public gets only the verdict
  const ask = (): Promise<{ behind?: string; standing?: string }[]> =>
    Promise.all(paths.map(async (path) => (await copy.fetch(path, asOperator)).json()));
  const before = await ask();
  const absent = ["/v1/registers/land/records/4712", `/v1/extracts/${"0".repeat(64)}`];
  const askAbsent = (): Promise<number[]> =>
    Promise.all(absent.map(async (path) => (await copy.fetch(path, asOperator)).status));
  assert.deepEqual(await askAbsent(), [404, 404]);
  const feed = async (): Promise<string> =>
    (await copy.fetch("/v1/registers/land/records/4711/feed.atom", asOperator)).text();
  assert.doesNotMatch(await feed(), /out of date/);
  assert.deepEqual(await reasonsOfAll(copy), [null]);
  assert.deepEqual([before.filter(({ behind }) => behind), before.at(-1)?.standing], [[], "current"]);

  await copy.fetch("/log/checkpoint", { method: "POST", headers: { "content-type": "text/plain" }, body: checkpoint });
  const after = await ask();
  assert.ok(copy.notary.behind);
  for (const [at, { behind }] of after.entries()) assert.equal(behind, copy.notary.behind, String(paths[at]));
  assert.equal(after.at(-1)?.standing, "unknown");
  assert.deepEqual(await askAbsent(), [503, 503]);
  const publicStatuses = await Promise.all(paths.map(async (path) => (await copy.fetch(path)).status));
  assert.deepEqual(publicStatuses, [...land.map(() => 503), 200]);
  assert.match(await feed(), /<subtitle>This may be out of date\. A client has seen/);
  assert.deepEqual(await reasonsOfAll(copy), [copy.notary.behind]);
});

/** Returns the distinct values of the header `x-attestry-behind` in the answers of all GET routes, errors included. */
async function reasonsOfAll(server: TestServer): Promise<(string | null)[]> {
  const { paths } = (await (await server.fetch("/openapi.json")).json()) as { paths: Record<string, { get?: object }> };
  const reasons = new Set<string | null>();
  for (const path of Object.keys(paths).filter((one) => paths[one]?.get !== undefined)) {
    const filled = path.replace("{register}", "land").replace(/\{.*?\}/g, "none");
    const response = await server.fetch(filled, { headers: { authorization: `Bearer ${server.token}` } });
    await response.arrayBuffer();
    reasons.add(response.headers.get("x-attestry-behind"));
  }
  return [...reasons];
}
