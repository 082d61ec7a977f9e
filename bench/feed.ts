/**
 * A recorder's feed, in Broward County's layout, with one TIFF of 30 KiB for each document. The first night is compared
 * with storing the same files in the vault, and a later full export with reading and hashing it. Rates are by processor
 * time, so that a busy machine changes them little. The vault's client is not counted.
 */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { keyThumbprint, sha256, signStatement, thumbprintUri } from "@attestry/core";
import { createFeedClient, createVaultClient, type FeedCounts, type FeedNight } from "@attestry/core/client";
import { browardExport, browardMapping, tiffOf, writeExport } from "../packages/server/test-kit/feeds.ts";
import { type Bench, type Figure, measureTime } from "./figure.ts";
import { loadLocalSigner, peakMegabytes, processorSeconds, startNotary } from "./notary-process.ts";

const register = "instruments";
const imageSize = { width: 480, height: 512 };
const changeCount = 100;
/** The vault's rate is measured with at most this many of the files. */
const maxStoredCount = 10_000;
/** The number of files that a feed stores at once. */
const uploadsAtOnce = 64;

const listNumbers = (count: number): string[] => Array.from({ length: count }, (_, index) => String(1e8 + index));

/**
 * @param correctedCount the number of rows, spread over the table, that get another name and the mark of a correction
 */
function writeTables(folder: string, count: number, correctedCount: number): void {
  const interval = Math.floor(count / correctedCount);
  const documents = listNumbers(count).map((number, index) => {
    const isCorrection = correctedCount > 0 && index % interval === 0;
    return { number, grantor: `OWNER${index},${isCorrection ? "MARA" : "MONA"}`, isCorrection, image: "" };
  });
  writeExport(folder, browardExport(documents));
}

async function startOffice(data: string, root: string) {
  const notary = await startNotary(data, ["--no-ledger", "--registers", register, "--feeds", root]);
  return { ...notary, data, token: readFileSync(join(data, "admin.token"), "utf8").trim() };
}

type Office = Awaited<ReturnType<typeof startOffice>>;

/**
 * Waits for the work that a night leaves behind, such as indexing, so that it counts for that night and not the next.
 */
async function waitUntilIdle(pid: number): Promise<void> {
  for (let before = 0; processorSeconds(pid) - before > 0.03; await setTimeout(3000)) before = processorSeconds(pid);
}

/** Has the notary take what is in the folder now. Returns its processor seconds. */
async function measureNight(office: Office, expected: Partial<FeedCounts>): Promise<number> {
  const feeds = createFeedClient(office);
  const earlierId = (await feeds.get(register)).lastNight?.id;
  const before = processorSeconds(office.pid);
  let night: FeedNight | undefined;
  // The answer comes after 20 seconds, even if the notary still reads the export.
  while (night === undefined || night.id === earlierId || night.state === "running") {
    const { lastNight, waiting } = await feeds.takeNow(register);
    if (waiting !== undefined) throw new Error(`the export waits: ${waiting.code}`);
    night = lastNight;
  }
  assert.partialDeepStrictEqual(night.counts, expected);
  await waitUntilIdle(office.pid);
  return processorSeconds(office.pid) - before;
}

/** Returns the notary's processor seconds. */
async function measureStoring(office: Office, folder: string, numbers: readonly string[]): Promise<number> {
  const vault = createVaultClient(office);
  const signer = loadLocalSigner(office.data);
  const issuer = thumbprintUri(keyThumbprint(signer.publicKey));
  const queue = numbers.values();
  const before = processorSeconds(office.pid);
  async function storeQueue(): Promise<void> {
    for (const number of queue) {
      const content = readFileSync(join(folder, `images/${number}.tif`));
      const id = await vault.beginUpload({ size: content.length });
      await vault.append(id, 0, content);
      const claims = { issuer, subject: number, issuedAt: Math.floor(Date.now() / 1000), digest: sha256(content) };
      await vault.commit(id, await signStatement(claims, signer), "measuring");
    }
  }
  await Promise.all(Array.from({ length: uploadsAtOnce }, storeQueue));
  return processorSeconds(office.pid) - before;
}

async function measureHashing(folder: string): Promise<number> {
  const { cpuSeconds } = await measureTime(async () => {
    for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }))
      if (entry.isFile()) hash("sha256", readFileSync(join(entry.parentPath, entry.name)));
  });
  return cpuSeconds;
}

export const benchFeed: Bench = async ({ folder, quick }) => {
  const count = quick ? 1000 : 100_000;
  const root = join(folder, "exports");
  const exportFolder = join(root, register);
  for (const number of listNumbers(count))
    writeExport(exportFolder, { [`images/${number}.tif`]: tiffOf(number, imageSize) });

  async function withOffice<T>(name: string, run: (office: Office) => Promise<T>): Promise<T> {
    const office = await startOffice(join(folder, name), root);
    return run(office).finally(office.stop);
  }
  async function takeFirstNight(office: Office, added: number): Promise<{ seconds: number; megabytes: number }> {
    writeTables(exportFolder, added, 0);
    await createFeedClient(office).propose(register, { target: "register", folder: register, mapping: browardMapping });
    return { seconds: await measureNight(office, { added }), megabytes: peakMegabytes(office.pid) };
  }

  const storedNumbers = listNumbers(Math.min(count, maxStoredCount));
  const storingSeconds = await withOffice("feed-vault", (office) =>
    measureStoring(office, exportFolder, storedNumbers),
  );
  const tenth = await withOffice("feed-tenth", (office) => takeFirstNight(office, count / 10));
  return withOffice("feed", async (office): Promise<Figure[]> => {
    const first = await takeFirstNight(office, count);
    writeTables(exportFolder, count, changeCount);
    const changedSeconds = await measureNight(office, { corrected: changeCount, unchanged: count - changeCount });
    writeTables(exportFolder, count, changeCount);
    const unchangedSeconds = await measureNight(office, { unchanged: count });
    const hashing = { name: "reading and hashing it", value: await measureHashing(exportFolder) };
    return [
      {
        name: `a feed's first night of ${count} documents`,
        value: count / first.seconds,
        unit: "/processor s",
        limit: { name: "storing their files", value: storedNumbers.length / storingSeconds },
        target: { of: "ratio", atLeast: 0.5 },
      },
      {
        name: "its peak memory",
        value: first.megabytes,
        unit: "MB",
        limit: { name: "a tenth of the documents", value: tenth.megabytes },
        target: { of: "ratio", atMost: 1.2 },
      },
      {
        name: `a full export with ${changeCount} corrections: processor time`,
        value: changedSeconds,
        unit: "s",
        limit: hashing,
        target: { of: "ratio", atMost: 2 },
      },
      { name: "a full export without changes: processor time", value: unchangedSeconds, unit: "s", limit: hashing },
    ];
  });
};
