/** Compares a log of millions of entries with one of ten thousand: registration rate, start-up time and memory. */
import { randomFillSync } from "node:crypto";
import { join } from "node:path";
import { defaultSubject, encodeSign1, leafHash, parseSign1, type Sign1 } from "@attestry/core";
import { createHeadSigner, openLogKeys } from "../packages/notary/src/log/head-signer.ts";
import { lookUpKeys } from "../packages/notary/src/log/look-up-keys.ts";
import { createSequencer } from "../packages/notary/src/log/sequencer.ts";
import type { AdmittedEntry } from "../packages/notary/src/log/store/log-store.ts";
import { openSqliteStore } from "../packages/notary/src/log/store/sqlite/sqlite-log-store.ts";
import type { Bench } from "./figure.ts";
import { median } from "./figure.ts";
import { loadLocalSigner, makeStatements, residentMiB, startNotary } from "./notary-process.ts";
import { registerBatches } from "./registration.ts";

export const benchGrowth: Bench = async ({ folder, quick }) => {
  const sizes = { small: 10_000, large: quick ? 500_000 : 5_000_000 };
  const smallData = join(folder, "grown-small");
  const largeData = join(folder, "grown-large");
  for (const data of [smallData, largeData]) {
    // The first start creates keys, origin and issuer; the log is then filled without HTTP, since only its size matters
    // here.
    await (await startNotary(data, ["--no-ledger"])).stop();
  }
  await fillLog(smallData, sizes.small);
  await fillLog(largeData, sizes.large);
  await buildIndexes(smallData);
  const indexSeconds = await buildIndexes(largeData);
  const notaries = [
    await startNotary(smallData, ["--no-ledger"]),
    await startNotary(largeData, ["--no-ledger"]),
  ] as const;
  try {
    const rounds = quick ? 3 : 5;
    const count = 512 * (quick ? 20 : 40);
    const ratios: number[] = [];
    const rates: number[] = [];
    const signerSmall = loadLocalSigner(smallData);
    const signerLarge = loadLocalSigner(largeData);
    for (const [notary, signer] of [
      [notaries[0], signerSmall],
      [notaries[1], signerLarge],
    ] as const) {
      await registerBatches(notary, await makeStatements(signer, count)); // warm-up
    }
    for (let round = 0; round < rounds; round++) {
      // The two notaries are measured alternately, so that changes in the machine's speed affect both alike.
      const smallRate = await registerBatches(notaries[0], await makeStatements(signerSmall, count));
      const largeRate = await registerBatches(notaries[1], await makeStatements(signerLarge, count));
      ratios.push(largeRate / smallRate);
      rates.push(largeRate);
    }
    const sizeLabel = sizes.large.toLocaleString("en");
    const value = median(rates);
    return [
      {
        name: `registration at ${sizeLabel} entries`,
        row: `register batches in a log of ${sizeLabel} entries`,
        value,
        unit: "/s",
        limit: { name: "at 10,000 entries", value: value / median(ratios) },
        target: { of: "ratio", atLeast: 0.9 },
      },
      {
        name: `start-up at ${sizeLabel} entries`,
        value: notaries[1].startMs,
        unit: "ms",
        target: { of: "value", atMost: 2000 },
      },
      {
        name: `first start after an upgrade at ${sizeLabel} entries, with all indexes`,
        row: `rebuilding the map and the search index of ${sizeLabel} entries`,
        value: indexSeconds,
        unit: "s",
      },
      {
        name: `resident memory at ${sizeLabel} entries, after load`,
        row: `server memory under load, with ${sizeLabel} entries`,
        value: residentMiB(notaries[1].pid) * 1.048576,
        unit: "MB",
        target: { of: "value", atMost: 300 },
      },
    ];
  } finally {
    for (const notary of notaries) await notary.stop();
  }
};

/**
 * Lets a notary derive its map and its index of hashes from the filled log, as it does once after an upgrade. Returns
 * the seconds that it took.
 */
async function buildIndexes(data: string): Promise<number> {
  const start = performance.now();
  const notary = await startNotary(data, ["--no-ledger"]);
  try {
    const search = `${notary.url}/v1/entries?hash=${"0".repeat(64)}`;
    while ((await fetch(search)).status === 503); // each request waits ten seconds for the index
    return (performance.now() - start) / 1000;
  } finally {
    await notary.stop();
  }
}

/** Adds statements with made-up signatures to the log, through the real sequencer, head signer and store. */
async function fillLog(data: string, count: number): Promise<void> {
  const store = openSqliteStore({ folder: data });
  const signer = createHeadSigner(store.origin, await openLogKeys(join(data, "keys"), { create: false }));
  const sequencer = await createSequencer({ store, signHead: (head) => signer.sign(head) });
  const template = parseSign1((await makeStatements(loadLocalSigner(data), 1))[0] as Uint8Array);
  const issuedAt = Math.floor(Date.now() / 1000);
  for (let entryCount = sequencer.head.size; entryCount < count;) {
    const entries: AdmittedEntry[] = [];
    for (; entries.length < 2048 && entryCount < count; entryCount++) entries.push(createFakeEntry(template, issuedAt));
    await sequencer.submit(entries);
    if (entryCount % 500_000 < 2048)
      console.error(`bench: ${entryCount.toLocaleString("en")} of ${count.toLocaleString("en")} entries`);
  }
  await sequencer.close();
  await store.close();
}

function createFakeEntry(template: Sign1, issuedAt: number): AdmittedEntry {
  const payload = randomFillSync(new Uint8Array(32));
  const signature = randomFillSync(new Uint8Array(64));
  const entry = encodeSign1({ protectedBytes: template.protectedBytes, unprotected: new Map(), payload, signature });
  const claims = { issuer: "urn:bench", subject: defaultSubject(payload), issuedAt, digest: payload };
  return { entry, leafHash: leafHash(entry), issuedAt, lookUpKeys: lookUpKeys(claims) };
}
