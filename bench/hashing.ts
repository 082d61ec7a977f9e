/**
 * Times hashing. For one large file, the baseline is openssl. For folders of files, the baselines are hashing alone,
 * and the minimum work of any notary: for each file a hash, a signature, its check and one written file.
 *
 * Small files are far slower than hashing: signing, checking and writing a proof take 0.2 ms, whatever the file's size.
 */
import { execFileSync } from "node:child_process";
import { createHash, generateKeyPairSync, type KeyObject, randomFillSync, sign, verify } from "node:crypto";
import {
  closeSync,
  globSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join } from "node:path";
import { isMainThread, Worker, workerData } from "node:worker_threads";
import { hashFile } from "../packages/cli/src/files/hash-file.ts";
import { type Bench, measureSeconds, median } from "./figure.ts";
import { startNotary } from "./notary-process.ts";

const attestry = join(import.meta.dirname, "../node_modules/.bin/attestry");

export const benchHashing: Bench = async ({ folder, quick }) => {
  const data = join(folder, "hashing");
  const notary = await startNotary(data, ["--no-ledger"]);
  try {
    const largeFileFigures = await benchLargeFile(folder, data, notary.url, quick);
    const figures = [...largeFileFigures];
    for (const folderSpec of quick ? quickFolders : folders)
      figures.push(
        ...(await benchSmallFiles(
          { ...folderSpec, folder: join(folder, `files-${folderSpec.bytes}`) },
          data,
          notary.url,
        )),
      );
    return figures;
  } finally {
    await notary.stop();
    for (const { bytes } of folders) rmSync(join(folder, `files-${bytes}`), { recursive: true, force: true });
  }
};

const kibibyte = 1024;
interface FolderSpec {
  readonly count: number;
  readonly bytes: number;
}

/** The last folder takes 20 GiB of disk, and must fit into the page cache, or every figure measures the disk. */
const folders: readonly FolderSpec[] = [
  { count: 10_000, bytes: 4 * kibibyte },
  { count: 4000, bytes: 256 * kibibyte },
  { count: 10_000, bytes: 2048 * kibibyte },
];
const quickFolders: readonly FolderSpec[] = [
  { count: 2000, bytes: 4 * kibibyte },
  { count: 1000, bytes: 256 * kibibyte },
  { count: 500, bytes: 2048 * kibibyte },
];

async function benchLargeFile(folder: string, data: string, server: string, quick: boolean): ReturnType<Bench> {
  const mebibytes = quick ? 512 : 2048;
  const path = join(folder, "large.mp4");
  const block = randomFillSync(new Uint8Array(1024 * 1024));
  const file = openSync(path, "w");
  for (let i = 0; i < mebibytes; i++) writeSync(file, block);
  closeSync(file);
  const hashTimes: number[] = [];
  const commandTimes: number[] = [];
  const opensslTimes: number[] = [];
  for (let round = 0; round < (quick ? 3 : 5); round++) {
    opensslTimes.push(await measureSeconds(() => execFileSync("openssl", ["dgst", "-sha256", path])));
    hashTimes.push(await measureSeconds(() => hashFile(path)));
    rmSync(`${path}.proof`, { force: true });
    const command = ["notarize", path, "--server", server, "--data", data];
    commandTimes.push(await measureSeconds(() => execFileSync(attestry, command, { stdio: "pipe" })));
  }
  rmSync(path);
  const limit = { name: "hashing with OpenSSL", value: mebibytes / median(opensslTimes) };
  return [
    {
      name: `hash one file of ${mebibytes} MiB, as notarize does`,
      value: mebibytes / median(hashTimes),
      unit: "MiB/s",
      limit,
      target: { of: "ratio", atLeast: 0.9 },
    },
    {
      name: `notarize one file of ${mebibytes} MiB, the whole command`,
      row: `\`attestry notarize\` on one file of ${mebibytes} MiB`,
      value: mebibytes / median(commandTimes),
      unit: "MiB/s",
      limit,
    },
  ];
}

/** No file is deleted while this runs: for a minute after deletions, ext4 creates files several times more slowly. */
async function benchSmallFiles(
  { folder, count, bytes }: FolderSpec & { readonly folder: string },
  data: string,
  server: string,
): ReturnType<Bench> {
  const inputs = join(folder, "inputs");
  mkdirSync(inputs, { recursive: true });
  const content = new Uint8Array(bytes);
  for (let i = 0; i < count; i++) writeFileSync(join(inputs, `${i}.pdf`), randomFillSync(content));
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const commandTimes: number[] = [];
  const hashTimes: number[] = [];
  const baselineTimes: number[] = [];
  for (let round = 0; round < 3; round++) {
    const out = join(folder, `proofs-${round}`);
    const command = ["notarize", inputs, "--server", server, "--data", data, "--out", out, "--force"];
    commandTimes.push(await measureSeconds(() => execFileSync(attestry, command, { stdio: "pipe" })));
    hashTimes.push(await measureSeconds(() => hashOnAllCores(inputs)));
    const output = { folder: join(folder, `written-${round}`), bytes: firstFileSize(out) };
    mkdirSync(output.folder);
    baselineTimes.push(await measureSeconds(() => hashOnAllCores(inputs, { ...output, privateKey, publicKey })));
  }
  const figure = {
    name: `notarize a folder of ${count} files of ${bytes / kibibyte} KiB`,
    value: count / median(commandTimes),
    unit: "files/s",
  };
  const limit = (name: string, times: readonly number[]) => ({ name, value: count / median(times) });
  return [
    {
      ...figure,
      ...(bytes === 256 * kibibyte && { row: "`attestry notarize` on a folder of 256 KiB files" }),
      limit: limit("hashing alone", hashTimes),
    },
    {
      ...figure,
      name: `${figure.name}, beside what each needs`,
      limit: limit("hash, sign, check and write a file for each, all cores", baselineTimes),
    },
  ];
}

function firstFileSize(folder: string): number {
  const [name = ""] = readdirSync(folder);
  return statSync(join(folder, name)).size;
}

/**
 * The extra work for each file besides hashing: signing, verifying, and writing a file of `bytes` bytes into `folder`.
 */
interface ExtraWork {
  readonly folder: string;
  readonly bytes: number;
  readonly privateKey: KeyObject;
  readonly publicKey: KeyObject;
}

interface WorkerTask {
  readonly paths: readonly string[];
  readonly extraWork: ExtraWork | undefined;
}

/** Reads and hashes every file, one thread per core, with only the requested extra work. */
async function hashOnAllCores(folder: string, extraWork?: ExtraWork): Promise<void> {
  const files = globSync(join(folder, "*.pdf"));
  const threadCount = availableParallelism();
  const run = (index: number): Promise<void> =>
    new Promise((resolve, reject) => {
      const task: WorkerTask = { paths: files.filter((_, i) => i % threadCount === index), extraWork };
      const worker = new Worker(import.meta.filename, { workerData: task });
      worker.on("error", reject).on("exit", () => resolve());
    });
  await Promise.all(Array.from({ length: threadCount }, (_, index) => run(index)));
}

function runTask({ paths, extraWork }: WorkerTask): void {
  for (const path of paths) {
    const digest = createHash("sha256").update(readFileSync(path)).digest();
    if (extraWork === undefined) continue;
    const signature = sign("sha256", digest, extraWork.privateKey);
    if (!verify("sha256", digest, extraWork.publicKey, signature)) throw new Error("a signature does not verify");
    writeFileSync(join(extraWork.folder, `${basename(path)}.proof`), new Uint8Array(extraWork.bytes), { flag: "wx" });
  }
}

if (!isMainThread && Array.isArray((workerData as Partial<WorkerTask> | null)?.paths))
  runTask(workerData as WorkerTask);
