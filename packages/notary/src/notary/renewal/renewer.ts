/** The notary's side of renewals. Most notaries have none, so the reader is loaded on demand. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Logger } from "pino";
import type { StoredRenewals } from "./stored-renewals.ts";

export function renewalsFolder(dataDir: string): string {
  return join(dataDir, "renewals");
}

/** Adds an entry's renewal to its proof. A damaged renewal is left out; the proof is still valid without it. */
export function createRenewer(
  dataDir: string,
  logger: Logger,
): (proof: Uint8Array, index: number) => Promise<Uint8Array> {
  const folder = renewalsFolder(dataDir);
  let renewals: StoredRenewals | undefined;
  return async (proof, index) => {
    if (!existsSync(folder)) return proof;
    renewals ??= (await import("./stored-renewals.ts")).createRenewalReader(folder);
    try {
      return renewals.addRenewalTo(proof, index);
    } catch (err) {
      logger.error({ err, index }, "a renewal cannot be read, and is left out of the proof");
      return proof;
    }
  };
}
