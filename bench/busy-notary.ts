/** A notary with a land register, and the requests whose waits the part `busy` measures. */
import { readFileSync } from "node:fs";
import { createRegisterClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { dataFolder } from "../packages/platform/src/folder/data-folder.ts";
import { type Figure, measureSeconds, percentile } from "./figure.ts";
import { type RunningNotary, startNotary } from "./notary-process.ts";
import { titleOf } from "./register-records.ts";

const batchSize = 2000;
const digest = "ab".repeat(32);

export interface BusyNotary {
  readonly notary: RunningNotary;
  readonly data: string;
  readonly token: string;
  request<Result>(path: string, body?: object, token?: string): Promise<Result>;
  /** Imports titles until there are that many, or until `isOver`. */
  importTitles(count: number, isOver?: () => boolean): Promise<void>;
}

export async function withBusyNotary<T>(data: string, use: (bench: BusyNotary) => Promise<T>): Promise<T> {
  const notary = await startNotary(data, [
    "--no-ledger",
    "--backup-to",
    `${data}-backup`,
    "--backup-every",
    "off",
    "--audit-every",
    "off",
  ]);
  try {
    const adminToken = readFileSync(dataFolder(data).adminToken, "utf8").trim();
    const client = createRegisterClient({ url: notary.url, token: adminToken, timeout: 600_000 });
    return await use({
      notary,
      data,
      token: adminToken,
      async request<Result>(path: string, body?: object, token = adminToken) {
        const headers = { authorization: `Bearer ${token}`, ...(body && { "content-type": "application/json" }) };
        const postOptions = body && { method: "POST", body: JSON.stringify(body) };
        const response = await fetch(notary.url + path, { headers, ...postOptions });
        if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
        return (await response.json()) as Result;
      },
      async importTitles(count, isOver) {
        const storedCount = (await client.registers()).find(({ name }) => name === "land")?.records ?? 0;
        for (let from = storedCount; from < count && !isOver?.(); from += batchSize)
          await client.importRecords("land", {
            records: Array.from({ length: batchSize }, (_, index) => titleOf(from + index)),
          });
      },
    });
  } finally {
    await notary.stop();
  }
}

export interface WaitMeter {
  /** The 99th percentile of each kind of request until the work ends, compared with that of the idle notary. */
  measureDuring(workName: string, work: Promise<unknown>): Promise<Figure[]>;
}

/** Asks for a record's page and a verdict, with pauses of 40 ms. @param count how many titles the register has */
export async function createWaitMeter({ request }: BusyNotary, count: number, idleMs: number): Promise<WaitMeter> {
  const { token } = await request<{ token: string }>("/v1/tokens", { name: "bench", roles: ["issuer"] });
  await request("/v1/notarize", { sha256: digest }, token);
  let requestCount = 0;
  const probes = Object.entries({
    "a record's page": () =>
      request(`/v1/registers/land/records/${titleOf((++requestCount * 104_729) % count).number}`),
    "a verdict": () => request("/v1/verify", { sha256: digest }),
  });

  async function measure(when: string, work: Promise<unknown>): Promise<Figure[]> {
    const times = probes.map((): number[] => []);
    const ended = work.then(() => true);
    while (!(await Promise.race([ended, pause(40)])))
      for (const [index, [, probe]] of probes.entries()) times[index]?.push(1000 * (await measureSeconds(probe)));
    return probes.map(([name], index) => ({
      name: `${name} ${when}, p99`,
      value: percentile(times[index] ?? [], 0.99),
      unit: "ms",
    }));
  }

  await measure("", pause(idleMs)); // warm-up; meanwhile the notary saves its map
  const idleFigures = await measure("when idle", pause(idleMs));
  return {
    measureDuring: async (workName, work) =>
      (await measure(`during ${workName}`, work)).map((figure, index) => ({
        ...figure,
        limit: { name: "an idle server", value: idleFigures[index]?.value ?? 0 },
        target: { of: "ratio", atMost: 5 },
      })),
  };
}
