/**
 * The vault: storing one large object, compared with SHA-256, AES-256-GCM and the disk, each alone in the same run; and
 * reading 1 MB from its middle.
 *
 * Storing keeps both cores busy, while the limit that we compare it with uses one core. SHA-256 is half of the work.
 */

import { createCipheriv, createHash, randomBytes, randomFillSync } from "node:crypto";
import { closeSync, constants, fsyncSync, openSync, rmSync, writeSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { keyThumbprint, signStatement, thumbprintUri } from "@attestry/core";
import { loadNotaryIssuer } from "../packages/notary/src/access/notary-issuer.ts";
import { createNotary } from "../packages/notary/src/notary/create-notary.ts";
import { filesIn } from "../packages/notary/test-kit/storage.ts";
import { createDataFolder } from "../packages/platform/src/folder/data-folder.ts";
import { openOrCreateSigner } from "../packages/platform/src/keys/file-signer.ts";
import { openCatalogue } from "../packages/vault/src/catalogue/sql-catalogue.ts";
import { createVault } from "../packages/vault/src/create-vault.ts";
import { createKeyring } from "../packages/vault/src/keys/local-keyring.ts";
import { allocateAlignedBuffer } from "../packages/vault/src/objects/fs-draft.ts";
import { openFsStore } from "../packages/vault/src/objects/fs-store.ts";
import type { ObjectStore } from "../packages/vault/src/objects/object-store.ts";
import type { Vault } from "../packages/vault/src/vault.ts";
import { type Bench, measureSeconds, median, percentile } from "./figure.ts";

const mebibyte = 1024 * 1024;
const access = { who: "bench", purpose: "measuring" };

export const benchVault: Bench = async ({ folder, quick }) => {
  const mebibytes = quick ? 256 : 2048;
  const fixture = await createFixture(join(folder, "vault"));
  try {
    const rates: number[] = [];
    const limits: Record<"SHA-256" | "AES-256-GCM" | "the disk", number[]> = {
      "SHA-256": [],
      "AES-256-GCM": [],
      "the disk": [],
    };
    let id = "";
    for (let round = 0; round < 3; round++) {
      limits["SHA-256"].push(measureHashRate(mebibytes));
      limits["AES-256-GCM"].push(measureCipherRate(mebibytes));
      const plainPath = join(folder, "vault", "plain");
      limits["the disk"].push(
        Math.max(measureDiskRate(plainPath, mebibytes), await measureDirectIoRate(plainPath, mebibytes)),
      );
      if (id !== "") await fixture.vault.erase(id, "the bench", access);
      const elapsedSeconds = await measureSeconds(async () => {
        id = await fixture.store(mebibytes);
      });
      rates.push(mebibytes / elapsedSeconds);
    }
    const [slowest] = Object.entries(limits)
      .map(([name, values]) => ({ name, value: median(values) }))
      .sort((a, b) => a.value - b.value);
    const { segmentCounts, latenciesMs } = await readRanges(fixture, id, mebibytes * mebibyte);
    return [
      {
        name: `vault: store ${mebibytes} MiB, hashed, encrypted and durable`,
        row: "encrypt and store a file",
        value: median(rates),
        unit: "MiB/s",
        ...(slowest && { limit: { ...slowest, name: `${slowest.name} alone` } }),
        target: { of: "ratio", atLeast: 0.7 },
      },
      {
        name: `vault: segments read for 1 MB of ${mebibytes} MiB, at most`,
        value: Math.max(...segmentCounts),
        unit: "segments",
        target: { of: "value", atMost: 2 },
      },
      { name: `vault: read 1 MB of ${mebibytes} MiB, p99`, value: percentile(latenciesMs, 0.99), unit: "ms" },
    ];
  } finally {
    await fixture.close();
  }
};

interface VaultFixture {
  readonly vault: Vault;
  /** Stores new content of that many mebibytes; returns the object's id. */
  store(mebibytes: number): Promise<string>;
  /** Segments that were read since the last call. */
  takeSegmentCount(): number;
  close(): Promise<void>;
}

async function createFixture(data: string): Promise<VaultFixture> {
  const folder = createDataFolder(data);
  const notary = await createNotary({ data });
  const signer = await openOrCreateSigner(folder.issuerKey);
  await notary.issuers.addKey(signer.publicKey);
  const now = (): number => Math.floor(Date.now() / 1000);
  const issuer = await loadNotaryIssuer({ notary, path: join(folder.keys, "custody.pem"), now });
  const { objects, takeSegmentCount } = withReadCounter(await openFsStore({ folder: join(data, "objects") }));
  const keys = await createKeyring(folder.vaultKeyring, "of the bench");
  const vault = await createVault({
    catalogue: await openCatalogue(filesIn(data)),
    objects,
    keys,
    notary,
    issuer,
  });
  return {
    vault,
    takeSegmentCount,
    async store(mebibytes: number): Promise<string> {
      const { id } = await vault.beginUpload({ who: access.who, size: mebibytes * mebibyte });
      const { content } = await vault.appendToUpload(id, 0, generateChunks(mebibytes));
      if (content === undefined) throw new Error("the upload is not complete");
      const issuerName = thumbprintUri(keyThumbprint(signer.publicKey));
      const claims = { issuer: issuerName, subject: id, issuedAt: now(), digest: content.hash };
      await vault.commitUpload(id, await signStatement(claims, signer), access);
      return id;
    },
    async close(): Promise<void> {
      await vault.close();
      await notary.close();
    },
  };
}

/** Yields content in chunks of 64 KiB, as a request's body arrives. */
function* generateChunks(mebibytes: number): Generator<Uint8Array> {
  const block = randomBytes(65_536);
  for (let i = 0; i < mebibytes * 16; i++) yield block;
}

function withReadCounter(store: ObjectStore): { readonly objects: ObjectStore; takeSegmentCount(): number } {
  let count = 0;
  const readSegment: ObjectStore["readSegment"] = (id, index) => {
    count += 1;
    return store.readSegment(id, index);
  };
  return {
    objects: { ...store, readSegment },
    takeSegmentCount(): number {
      const before = count;
      count = 0;
      return before;
    },
  };
}

async function readRanges(
  { vault, takeSegmentCount }: VaultFixture,
  id: string,
  size: number,
): Promise<{ readonly segmentCounts: number[]; readonly latenciesMs: number[] }> {
  const length = 1_000_000;
  const segmentCounts: number[] = [];
  const latenciesMs: number[] = [];
  await vault.read(id, access); // the first read records a custody event; later ones do not
  for (let i = 0; i < 200; i++) {
    const start = Math.floor(Math.random() * (size - length));
    takeSegmentCount();
    const elapsedSeconds = await measureSeconds(async () => {
      let bytes = 0;
      const { content } = await vault.read(id, access, { start, end: start + length });
      for await (const chunk of content) bytes += chunk.length;
      if (bytes !== length) throw new Error("the range was cut short");
    });
    segmentCounts.push(takeSegmentCount());
    latenciesMs.push(elapsedSeconds * 1000);
  }
  return { segmentCounts, latenciesMs };
}

/** MiB per second of one thread, in chunks that fit the cache. The cipher and the disk are measured the same way. */
function measureHashRate(mebibytes: number): number {
  const hash = createHash("sha256");
  return measureRate(mebibytes, (block) => hash.update(block));
}

function measureCipherRate(mebibytes: number): number {
  const cipher = createCipheriv("aes-256-gcm", randomBytes(32), randomBytes(12));
  return measureRate(mebibytes, (block) => cipher.update(block));
}

/** The disk's rate for a new file that is written sequentially and synced once. */
function measureDiskRate(path: string, mebibytes: number): number {
  const file = openSync(path, "w");
  const rate = measureRate(
    mebibytes,
    (block) => writeSync(file, block),
    () => fsyncSync(file),
  );
  closeSync(file);
  rmSync(path);
  return rate;
}

/** The disk's rate with direct I/O and four writes at a time; 0 if direct I/O is not supported. */
async function measureDirectIoRate(path: string, mebibytes: number): Promise<number> {
  const { O_WRONLY, O_CREAT, O_DIRECT } = constants as { O_WRONLY: number; O_CREAT: number; O_DIRECT?: number };
  if (O_DIRECT === undefined) return 0;
  const block = allocateAlignedBuffer();
  randomFillSync(block);
  let next = 0;
  try {
    await using file = await open(path, O_WRONLY | O_CREAT | O_DIRECT);
    const writeLoop = async (): Promise<void> => {
      while (next < mebibytes) await file.write(block, 0, block.length, next++ * block.length);
    };
    const elapsedSeconds = await measureSeconds(async () => {
      await Promise.all([writeLoop(), writeLoop(), writeLoop(), writeLoop()]);
      await file.sync();
    });
    return mebibytes / elapsedSeconds;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EINVAL") throw error;
    return 0;
  } finally {
    rmSync(path, { force: true });
  }
}

function measureRate(mebibytes: number, consume: (block: Uint8Array) => unknown, end: () => void = () => {}): number {
  const block = randomBytes(131_072);
  const start = performance.now();
  for (let i = 0; i < mebibytes * 8; i++) consume(block);
  end();
  return (mebibytes * 1000) / (performance.now() - start);
}
