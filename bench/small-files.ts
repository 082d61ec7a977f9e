/**
 * `attestry notarize --store` on a folder of 20 kB files, compared with plain `attestry notarize` plus `restic backup`.
 * The times are processor times of the command and the server together, with the work that the server does afterward.
 */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Bench } from "./figure.ts";
import { processorSeconds, startNotary, treeSeconds, waitUntilIdle } from "./notary-process.ts";
import { measureRestic } from "./restic.ts";

const attestry = join(import.meta.dirname, "../node_modules/.bin/attestry");
const fileBytes = 20_000;

export const benchSmallFiles: Bench = async ({ folder, quick }) => {
  const count = quick ? 2000 : 10_000;
  const files = join(folder, "small-files");
  mkdirSync(files);
  for (let index = 0; index < count; index++) writeFileSync(join(files, `${index}.bin`), randomBytes(fileBytes));

  const storeSeconds = await measureNotarize(files, join(folder, "stored"), ["--store"]);
  const plainSeconds = await measureNotarize(files, join(folder, "notarized"), []);
  const resticSeconds = measureRestic(files, join(folder, "small-restic"));

  const msPerFile = (seconds: number): number => (1000 * seconds) / count;
  return [
    {
      name: "notarize --store, small files",
      value: msPerFile(storeSeconds),
      unit: "ms",
      ...(resticSeconds !== undefined && {
        row: `\`attestry notarize --store\` on ${count.toLocaleString("en")} files of 20 kB, processor time for each`,
        limit: { name: "`notarize` plus restic backup", value: msPerFile(plainSeconds + resticSeconds) },
        target: { of: "ratio", atMost: 4 },
      }),
    },
  ];
};

/** Each run has a new server, so that neither gains from what the other has loaded or compiled. */
async function measureNotarize(files: string, work: string, options: readonly string[]): Promise<number> {
  const data = join(work, "data");
  const notary = await startNotary(data, ["--no-ledger"]);
  const readSeconds = (): number => processorSeconds(process.pid) + treeSeconds(notary.pid);
  try {
    await waitUntilIdle(notary.pid);
    const before = readSeconds();
    const args = ["notarize", files, "--out", join(work, "proofs"), "--server", notary.url, "--data", data];
    execFileSync(attestry, [...args, ...options], { stdio: ["ignore", "ignore", "inherit"] });
    await waitUntilIdle(notary.pid);
    return readSeconds() - before;
  } finally {
    await notary.stop();
  }
}
