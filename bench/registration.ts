/**
 * Measures durable registration in batches and one statement at a time beside Tessera, and a receipt's latency at half load.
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
import { type Bench, type Figure, median, percentile } from "./figure.ts";
import { sendAll } from "./load.ts";
import { loadLocalSigner, makeStatements, type RunningNotary, startNotary } from "./notary-process.ts";
import { startTessera } from "./tessera.ts";

const batchSize = 512;
const connectionCount = 256;

/** Statements per second. `tessera` is undefined without Go. */
interface Round {
  readonly batches: number;
  readonly singles: number;
  readonly tessera: number | undefined;
}

export const benchRegistration: Bench = async ({ folder, quick }) => {
  await using stack = new AsyncDisposableStack();
  const data = join(folder, "registration");
  const notary = stack.adopt(await startNotary(data, ["--no-ledger"]), ({ stop }) => stop());
  const tessera = stack.use(await startTessera(folder));
  const signer = loadLocalSigner(data);

  const runRound = async (count: number): Promise<Round> => ({
    singles: await registerSingles(notary, await makeStatements(signer, count), connectionCount),
    batches: await registerBatches(notary, await makeStatements(signer, 2 * count)),
    tessera: tessera && (await registerSingles(tessera, await makeStatements(signer, count), connectionCount)),
  });
  await runRound(4000); // warm-up
  const rounds = await Array.fromAsync({ length: quick ? 3 : 7 }, () => runRound(20_000));

  const halfRate = median(rounds.map(({ singles }) => singles)) / 2;
  const statements = await makeStatements(signer, Math.round(halfRate * (quick ? 3 : 10)));
  const latencies = await measureLatencies(notary, statements, halfRate);
  return [...toRateFigures(rounds), ...toLatencyFigures(latencies)];
};

function toRateFigures(rounds: readonly Round[]): Figure[] {
  const tesseraRates = rounds.flatMap(({ tessera }) => tessera ?? []);
  const toFigure = (name: string, kind: "batches" | "singles", atLeast: number): Figure => ({
    name,
    value: median(rounds.map((round) => round[kind])),
    unit: "/s",
    ...(tesseraRates.length > 0 && {
      row: name,
      limit: { name: "Tessera", value: median(tesseraRates) },
      target: { of: "ratio", atLeast },
    }),
  });
  return [
    toFigure("register thumbprints in batches", "batches", 1.25),
    toFigure(`register thumbprints one by one, over ${connectionCount} connections`, "singles", 0.75),
  ];
}

function toLatencyFigures(latencies: readonly number[]): Figure[] {
  const toFigure = (percent: number, atMost: number): Figure => ({
    name: `receipt latency at half load, p${percent}`,
    value: percentile(latencies, percent / 100),
    unit: "ms",
    target: { of: "value", atMost },
  });
  return [toFigure(50, 50), toFigure(99, 250)];
}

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
  notary: Pick<RunningNotary, "url">,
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
  for (let sentCount = 0; sentCount < statements.length;) {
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
