/** Audits the renewal that the notary serves: each stored proof against the sealed root, and against the log's entry. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { equalBytes, isAttestryError, parseStatement } from "@attestry/core";
import { renewalsFolder } from "../renewal/folder.ts";
import type { LogStore } from "../storage/log-store.ts";
import type { Finding } from "./finding.ts";

/** One finding at most: the file is restored as a whole. */
export async function* auditRenewals(data: string, store: LogStore): AsyncGenerator<Finding> {
  const folder = renewalsFolder(data);
  if (!existsSync(folder)) return;
  const { blockLength, newestRenewal, readBlock } = await import("../renewal/stored.ts");
  const newest = newestRenewal(folder);
  if (newest === 0) return;
  const path = join(folder, `${newest}.db`);
  for (let from = 0; ; from += blockLength) {
    let message = `The renewal ${path} has other entries than the log, from entry ${from} or after it.`;
    try {
      const renewed = readBlock(path, from / blockLength).map(({ proof }) => parseStatement(proof).entry);
      if (renewed.length === 0) return;
      const entries = await store.readEntries(from, from + renewed.length);
      if (renewed.every((entry, at) => equalBytes(entry, entries[at] ?? new Uint8Array()))) continue;
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      message = error.message;
    }
    yield { record: "storage", problem: "changed", at: { from }, message };
    return;
  }
}
