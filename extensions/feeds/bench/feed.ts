/**
 * A recorder's feed, in Broward County's layout, with a TIFF of four pages and 260 kB for each document. The first night
 * is compared with `restic backup` of the same folder, and a later full export with reading and hashing it. All times
 * are processor times, so that a busy machine changes them little. They include all the notary's threads and processes,
 * and the work that it does after the night.
 *
 * The main thread has about three fifths of that time, and V8's threads for compiling and collecting garbage a fifth. The
 * main thread's largest parts are SHA-256 and the search index. An image is hashed three times: in the survey, when it is
 * read again, and inside the message that is stored.
 */
import assert from "node:assert/strict";
import { hash, randomBytes } from "node:crypto";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { createFeedClient, type FeedCounts } from "@attestry/core/client";
import { type Bench, type Figure, formatFigure, measureTime } from "../../../bench/figure.ts";
import { peakMegabytes, startNotary, treeSeconds, waitUntilIdle } from "../../../bench/notary-process.ts";
import { measureRestic } from "../../../bench/restic.ts";
import { browardExport, browardMapping, writeExport } from "../test-kit/server/feeds.ts";

const register = "instruments";
const pageCount = 4;
const pageBytes = 65_000;
const changeCount = 100;
const pollMs = 6000;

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

/** Has the notary take what is in the folder now. Returns its processor seconds. */
async function measureNight(office: Office, expected: Partial<FeedCounts>): Promise<number> {
  const feeds = createFeedClient(office);
  const earlierId = (await feeds.get(register)).lastNight?.id;
  const before = treeSeconds(office.pid);
  // The answer comes after 20 seconds, even if the notary still reads the export. Asking again would read it again.
  let state = await feeds.takeNow(register);
  while (state.lastNight?.id === earlierId || state.lastNight?.state === "running") {
    assert.equal(state.waiting, undefined);
    state = await setTimeout(pollMs).then(() => feeds.get(register));
  }
  assert.partialDeepStrictEqual(state.lastNight?.counts, expected);
  await waitUntilIdle(office.pid);
  return treeSeconds(office.pid) - before;
}

async function measureHashing(folder: string): Promise<number> {
  const { cpuSeconds } = await measureTime(async () => {
    for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }))
      if (entry.isFile()) hash("sha256", readFileSync(join(entry.parentPath, entry.name)));
  });
  return cpuSeconds;
}

/**
 * Each page is a white letter in Group 4: one set bit for each row, and the end mark. Random bytes follow, which
 * compress as little as a written page does.
 */
function createImage(): Buffer {
  const [width, height] = [2550, 3296];
  const whitePage = Buffer.concat([Buffer.alloc(height / 8, 0xff), Buffer.of(0, 0x10, 0x01)]);
  const image = randomBytes(8 + pageCount * pageBytes);
  image.write("II*\0\x08\0\0\0", "latin1");
  for (let start = 8; start < image.length; start += pageBytes) {
    const [offset, end] = [start + 128, start + pageBytes];
    const tags = { 256: width, 257: height, 258: 1, 259: 4, 262: 0, 273: offset, 278: height, 279: end - offset };
    let at = image.writeUInt16LE(Object.keys(tags).length, start);
    for (const [tag, value] of Object.entries(tags)) {
      at = image.writeUInt16LE(4, image.writeUInt16LE(Number(tag), at));
      at = image.writeUInt32LE(value, image.writeUInt32LE(1, at));
    }
    image.writeUInt32LE(end < image.length ? end : 0, at);
    image.set(whitePage, offset);
  }
  return image;
}

async function measureLaterNights(office: Office, exportFolder: string, count: number): Promise<Figure[]> {
  writeTables(exportFolder, count, changeCount);
  const changedSeconds = await measureNight(office, { corrected: changeCount, unchanged: count - changeCount });
  writeTables(exportFolder, count, changeCount);
  const unchangedSeconds = await measureNight(office, { unchanged: count });
  const hashing = { name: "reading and hashing it", value: await measureHashing(exportFolder) };
  return [
    {
      name: `a full export with ${changeCount} corrections: processor time`,
      value: changedSeconds,
      unit: "s",
      limit: hashing,
      target: { of: "ratio", atMost: 2 },
    },
    { name: "a full export without changes: processor time", value: unchangedSeconds, unit: "s", limit: hashing },
  ];
}

/** Takes a first night at a new notary. @param hasLaterNights whether two more nights are measured */
async function measureOffice(folder: string, count: number, hasLaterNights: boolean) {
  const root = join(folder, "exports");
  const exportFolder = join(root, register);
  for (const number of listNumbers(count)) writeExport(exportFolder, { [`images/${number}.tif`]: createImage() });
  writeTables(exportFolder, count, 0);
  const resticSeconds = measureRestic(exportFolder, join(folder, "restic"));
  await using stack = new AsyncDisposableStack();
  stack.defer(() => rmSync(folder, { recursive: true }));
  const office = stack.adopt(await startOffice(join(folder, "data"), root), ({ stop }) => stop());
  await waitUntilIdle(office.pid);
  // The notary may begin the night as soon as the feed is set up, so that counts too.
  const before = treeSeconds(office.pid);
  await createFeedClient(office).propose(register, {
    target: "register",
    publishes: "records",
    folder: register,
    mapping: browardMapping,
  });
  await measureNight(office, { added: count });
  const firstNight: Figure = {
    name: `a feed's first night of ${count} documents: processor time for each`,
    value: (1000 * (treeSeconds(office.pid) - before)) / count,
    unit: "ms",
    ...(resticSeconds !== undefined && {
      limit: { name: "restic backup", value: (1000 * resticSeconds) / count },
      target: { of: "ratio", atMost: 2 },
    }),
  };
  const megabytes = peakMegabytes(office.pid);
  const laterNights = hasLaterNights ? await measureLaterNights(office, exportFolder, count) : [];
  return { firstNight, megabytes, laterNights };
}

export const benchFeed: Bench = async ({ folder, quick }) => {
  const count = quick ? 1000 : 10_000;
  const tenth = await measureOffice(join(folder, "feed-tenth"), count / 10, false);
  const whole = await measureOffice(join(folder, "feed"), count, true);
  const row = `first night of a feed with ${formatFigure(count)} scans of 260 kB, processor time for each`;
  return [
    tenth.firstNight,
    { ...whole.firstNight, ...(whole.firstNight.limit && { row }) },
    {
      name: "its peak memory",
      value: whole.megabytes,
      unit: "MB",
      limit: { name: "a tenth of the documents", value: tenth.megabytes },
      target: { of: "ratio", atMost: 1.3 },
    },
    ...whole.laterNights,
  ];
};
