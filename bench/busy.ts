/**
 * Measures what long work in other processes costs everybody else: the wait for a record's page and for a verdict while
 * an audit, a backup or a rendering runs; the disk that an audit takes during an import; and how an audit's time and
 * memory grow with the data. The rendering needs ffmpeg.
 *
 * An audit's extra disk space is SQLite's write-ahead file, which grows while a large table is checked. Once that file
 * exceeds 160 MiB, each request of an import waits up to ten seconds for the audit.
 */
import { cpSync, readdirSync, readFileSync, readlinkSync, statSync } from "node:fs";
import { join } from "node:path";
import { createVaultClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { ffmpeg } from "../packages/agent/test-kit/videos.ts";
import { type BusyNotary, createWaitMeter, withBusyNotary } from "./busy-notary.ts";
import { storeExhibit } from "./exhibits.ts";
import { type Bench, type Figure, formatFigure } from "./figure.ts";
import { measureCommand } from "./measure-command.ts";
import { childPidsOf } from "./notary-process.ts";

export const benchBusy: Bench = async ({ folder, quick }) => {
  const count = quick ? 60_000 : 400_000;
  const data = join(folder, "busy");
  const smallData = join(folder, "busy-small");
  await withBusyNotary(data, (bench) => bench.importTitles(count / 10));
  cpSync(data, smallData, { recursive: true });
  await withBusyNotary(data, (bench) => bench.importTitles(count));
  const smallCost = await measureCommand(["audit", "--data", smallData]);
  const largeCost = await measureCommand(["audit", "--data", data]);
  const baselineName = "a tenth of the records";
  return [
    {
      ...ratioFigure(
        `audit of ${count} records, time`,
        largeCost.time,
        "s",
        { name: baselineName, value: smallCost.time },
        12,
      ),
      row: `audit a register of ${formatFigure(count)} records`,
    },
    ratioFigure("its memory", largeCost.peakMegabytes, "MB", { name: baselineName, value: smallCost.peakMegabytes }),
    ...(await withBusyNotary(data, (bench) => measureWaits(bench, count))),
  ];
};

function ratioFigure(
  name: string,
  value: number,
  unit: string,
  limit: NonNullable<Figure["limit"]>,
  atMost?: number,
): Figure {
  return { name: `busy: ${name}`, value, unit, limit, ...(atMost && { target: { of: "ratio", atMost } }) };
}

async function measureWaits(bench: BusyNotary, count: number): Promise<Figure[]> {
  async function run(path: string): Promise<void> {
    await bench.request(path, {});
    while ((await bench.request<{ running?: unknown }>(path)).running !== undefined) await pause(250);
  }
  const render = await prepareRendering(bench);
  const meter = await createWaitMeter(bench, count, 15_000);
  const duringAudit = await meter.measureDuring("an audit", run("/v1/audit"));
  return [
    ...duringAudit.map((figure, index) =>
      index === 0 ? { ...figure, row: "open a record during an audit (p99)" } : figure,
    ),
    ...(await meter.measureDuring("a backup", run("/v1/backups"))),
    ...(await meter.measureDuring("a rendering", render())),
    await measureDisk(bench, () => run("/v1/audit")),
  ];
}

/** Stores half a minute of 720p video. The result covers a moving box in it. */
async function prepareRendering({ notary: { url }, data, token }: BusyNotary): Promise<() => Promise<unknown>> {
  const path = `${data}.mp4`;
  ffmpeg("-f", "lavfi", "-i", "testsrc2=s=1280x720:r=30:d=30", "-preset", "ultrafast", "-crf", "35", path);
  const id = await storeExhibit({ url, token, data }, "unit-1/stop.mp4", readFileSync(path));
  const moments = [0, 30].map((at) => ({ at, x: at / 60, y: 0.2, width: 0.2, height: 0.3 }));
  const recipe = { boxes: [{ reason: "a face", moments }], mutes: [] };
  return () => createVaultClient({ url, token }).redact(id, { purpose: "measuring", recipe });
}

/** The most that the write-ahead files grow beyond what an import alone needs, and the audit's temporary files. */
async function measureDisk(bench: BusyNotary, audit: () => Promise<void>): Promise<Figure> {
  const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  const sumMegabytes = (sizes: readonly number[]): number => sizes.reduce((total, size) => total + size, 0) / 1e6;
  const megabytesOf = (pattern: RegExp): number =>
    sumMegabytes(readdirSync(bench.data).flatMap((name) => (pattern.test(name) ? sizeOf(join(bench.data, name)) : [])));
  function temporaryMegabytes(): number {
    try {
      const folders = childPidsOf(bench.notary.pid).map((pid) => `/proc/${pid}/fd`);
      const openFiles = folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
      return sumMegabytes(openFiles.filter((path) => readlinkSync(path).endsWith("(deleted)")).map(sizeOf));
    } catch {
      return 0; // a file was closed meanwhile; the next look has the others
    }
  }
  async function measurePeak(work: Promise<unknown>): Promise<number> {
    const ended = work.then(() => true);
    let peak = 0;
    while (!(await Promise.race([ended, pause(100)])))
      peak = Math.max(peak, megabytesOf(/-wal$/) + temporaryMegabytes());
    return peak;
  }
  const start = performance.now();
  const importPeak = await measurePeak(
    bench.importTitles(Number.POSITIVE_INFINITY, () => performance.now() > start + 10_000),
  );
  const usedMegabytes = megabytesOf(/\.db$/);
  const auditStart = performance.now();
  let isOver = false;
  const auditRun = audit().finally(() => {
    isOver = true;
  });
  // An import without end would be a register that grows as fast as it is audited.
  const importRun = bench.importTitles(
    Number.POSITIVE_INFINITY,
    () => isOver || performance.now() > auditStart + 60_000,
  );
  const combinedPeak = await measurePeak(Promise.all([auditRun, importRun]));
  return ratioFigure("disk that an audit adds during an import", combinedPeak - importPeak, "MB", {
    name: "in use",
    value: usedMegabytes,
  });
}
