import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { DeviceReport } from "@attestry/core/client";
import type { RecorderHealth } from "./recorder-health.ts";
import { reportHealth } from "./report-health.ts";

const health: RecorderHealth = {
  problems: [],
  sources: [],
  uploads: { recordings: 0, bytes: 0 },
  disk: { free: 1, size: 2 },
  clockAhead: 0,
};
const connect = async (): Promise<void> => {};

for (const [status, code, expected] of [
  [401, "POLICY_UNAUTHORISED", ["POLICY_UNAUTHORISED"]],
  [503, "UNAVAILABLE_STORAGE", []],
] as const) {
  test(`a status report that gets ${code} is ${expected.length > 0 ? "" : "not "}told as refused`, async (t) => {
    let reports = 0;
    const notary = createServer((_, response) => {
      reports++;
      response.writeHead(status, { "content-type": "application/problem+json" });
      response.end(JSON.stringify({ code, status, detail: "No." }));
    }).listen(0, "127.0.0.1");
    t.after(() => void notary.close());
    await once(notary, "listening");
    const url = `http://127.0.0.1:${(notary.address() as AddressInfo).port}`;
    const told: string[] = [];
    const reporter = reportHealth(
      { url, token: "revoked", connect },
      () => health,
      t.signal,
      (error) => void told.push((error as AttestryError).code),
    );
    await once(notary, "request");
    await reporter.reportStop();
    assert.equal(reports, 2);
    assert.deepEqual(told, expected);
  });
}

async function startNotary(t: TestContext) {
  const queries: URLSearchParams[] = [];
  const uploadCounts: number[] = [];
  const notary = createServer(async (request, response) => {
    queries.push(new URL(request.url ?? "", "http://notary").searchParams);
    uploadCounts.push(((await json(request)) as DeviceReport).uploads);
    response.end("{}");
  }).listen(0, "127.0.0.1");
  t.after(() => void notary.close());
  await once(notary, "listening");
  return { notary, url: `http://127.0.0.1:${(notary.address() as AddressInfo).port}`, queries, uploadCounts };
}

test("a log that the recorder refuses gets no report, and so no token", async (t) => {
  const { url, queries } = await startNotary(t);
  const refusal = new AttestryError("VERIFY_UNTRUSTED");
  const told: unknown[] = [];
  const target = { url, token: "t", connect: () => Promise.reject(refusal) };
  await reportHealth(
    target,
    () => health,
    t.signal,
    (error) => void told.push(error),
  ).reportStop();
  assert.deepEqual(queries, []);
  assert.deepEqual(told, [refusal]);
});

test("the end of a reported upload is reported at once, before the power may be cut", {
  timeout: 20_000,
}, async (t) => {
  const { notary, url, uploadCounts } = await startNotary(t);
  const uploads = { recordings: 1, bytes: 0 };
  const reporter = reportHealth({ url, token: "t", connect }, () => ({ ...health, uploads }), t.signal);
  await once(notary, "request");
  uploads.recordings = 0;
  reporter.reportUploadsDone();
  await once(notary, "request");
  await reporter.reportStop();
  assert.deepEqual(uploadCounts, [1, 0, 0]);
});

for (const [ending, isStopping] of [
  ["finished", "true"],
  ["failed", null],
] as const)
  test(`the last report after an input has ${ending} is ${isStopping ? "a" : "no"} clean stop`, async (t) => {
    const { notary, url, queries } = await startNotary(t);
    const input = { kind: "data", hasArrived: true, silentFor: 0, maxSilence: 30, ending } as const;
    const source = { name: "cam", input, segments: 0, bytes: 0, gaps: 0, waiting: 0, waitedFor: 0 };
    const reporter = reportHealth({ url, token: "t", connect }, () => ({ ...health, sources: [source] }), t.signal);
    await once(notary, "request");
    await reporter.reportStop();
    assert.deepEqual(
      queries.map((query) => query.get("isStopping")),
      [null, isStopping],
    );
  });
