/**
 * Measures durable registration in batches and one statement at a time, and a receipt's latency at half load.
 *
 * What limits the figures:
 *
 * - A statement in a batch spends two thirds of its cost on parsing and the signature check.
 * - A single statement costs almost twice as much, mostly for its own HTTP exchange on the main thread. With 64
 *   connections instead of 256, the rate is about a quarter lower.
 *
 * Single statements are slower than in Tessera if Tessera answers without waiting for a signed checkpoint.
 * If both wait for one, Attestry is about twice as fast. docs/reference/decisions.md names the speed-ups that we rejected.
 */
import { Agent, request } from "node:http";
import { join } from "node:path";
import { encodeCbor } from "@attestry/core";
import { type Bench, median, percentile } from "./figure.ts";
import { measureP256VerifyRate } from "./limits.ts";
import { sendAll } from "./load.ts";
import { loadLocalSigner, makeStatements, type RunningNotary, startNotary } from "./notary-process.ts";

const batchSize = 512;

export const benchRegistration: Bench = async ({ folder, quick }) => {
  const data = join(folder, "registration");
  const notary = await startNotary(data, ["--no-ledger"]);
  try {
    const signer = loadLocalSigner(data);
    const rounds = quick ? 1 : 3;
    const batchRates: number[] = [];
    const singleRates: number[] = [];
    const limits: number[] = [];
    await registerBatches(notary, await makeStatements(signer, batchSize * 8)); // warm-up
    for (let round = 0; round < rounds; round++) {
      limits.push(await measureP256VerifyRate(quick ? 1000 : 3000));
      batchRates.push(await registerBatches(notary, await makeStatements(signer, batchSize * (quick ? 40 : 80))));
      singleRates.push(await registerSingles(notary, await makeStatements(signer, quick ? 5000 : 20_000), 256));
    }
    const limit = { name: "P-256 checks of all cores", value: median(limits) };
    const halfRate = median(singleRates) / 2;
    const latency = await measureLatencies(
      notary,
      await makeStatements(signer, Math.round(halfRate * (quick ? 3 : 10))),
      halfRate,
    );
    return [
      {
        name: "registration, batch endpoint",
        value: median(batchRates),
        unit: "/s",
        limit,
        target: { of: "ratio", atLeast: 0.5 },
      },
      {
        name: "registration, single endpoint",
        value: median(singleRates),
        unit: "/s",
        limit,
      },
      {
        name: `receipt latency at ${Math.round(halfRate)}/s, p50`,
        value: percentile(latency, 0.5),
        unit: "ms",
        target: { of: "value", atMost: 50 },
      },
      {
        name: `receipt latency at ${Math.round(halfRate)}/s, p99`,
        value: percentile(latency, 0.99),
        unit: "ms",
        target: { of: "value", atMost: 250 },
      },
    ];
  } finally {
    await notary.stop();
  }
};

/** Statements per second through POST /v1/entries, with four concurrent requests. */
export async function registerBatches(
  notary: Pick<RunningNotary, "url">,
  statements: readonly Uint8Array[],
): Promise<number> {
  const bodies: Uint8Array[] = [];
  for (let offset = 0; offset < statements.length; offset += batchSize)
    bodies.push(encodeCbor(statements.slice(offset, offset + batchSize)));
  const target = { url: notary.url, path: "/v1/entries", contentType: "application/cbor", expectedStatus: 200 };
  return (await sendAll(target, bodies, 4)) * (statements.length / bodies.length);
}

export function registerSingles(
  notary: RunningNotary,
  statements: readonly Uint8Array[],
  connections: number,
): Promise<number> {
  const target = { url: notary.url, path: "/entries", contentType: "application/cose", expectedStatus: 201 };
  return sendAll(target, statements, connections);
}

/**
 * Open loop: requests are sent on schedule whether or not answers have arrived, so that stalls are visible.
 * @returns the latency of each request, in milliseconds
 */
async function measureLatencies(
  notary: RunningNotary,
  statements: readonly Uint8Array[],
  rate: number,
): Promise<number[]> {
  const agent = new Agent({ keepAlive: true, maxSockets: 512 });
  const latencies: number[] = [];
  const pending: Promise<void>[] = [];
  const start = performance.now();
  for (let sentCount = 0; sentCount < statements.length; ) {
    const dueCount = Math.min(statements.length, Math.floor(((performance.now() - start) / 1000) * rate));
    for (; sentCount < dueCount; sentCount++) {
      const scheduledAt = start + (sentCount * 1000) / rate;
      const body = statements[sentCount] as Uint8Array;
      pending.push(
        post(agent, `${notary.url}/entries`, "application/cose", body, 201).then(() => {
          latencies.push(performance.now() - scheduledAt);
        }),
      );
    }
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  await Promise.all(pending);
  agent.destroy();
  return latencies;
}

function post(agent: Agent, url: string, contentType: string, body: Uint8Array, expectedStatus: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const headers = { "content-type": contentType, "content-length": body.length };
    const call = request(url, { method: "POST", agent, headers }, (response) => {
      response.on("end", () =>
        response.statusCode === expectedStatus ? resolve() : reject(new Error(`status ${response.statusCode}`)),
      );
      response.resume();
    });
    call.on("error", reject);
    call.end(body);
  });
}
