/** The `BackupStore` in an S3 bucket. It reads the oldest version of each file (see `platform/s3/original-versions.ts`). */

import { createNotErasedError, createOriginalVersions } from "@attestry/platform/internal/s3";
import { type BucketOptions, openBucket } from "@attestry/platform/internal/s3-bucket";
import type { BackupStore } from "./backup-store.ts";

/** A backup lists all its files anyway. With their versions at hand, extending a lock needs no further list. */
const maxCachedVersions = 5_000_000;

/** @throws USAGE for a wrong address */
export function openS3Backup(options: BucketOptions): BackupStore {
  const bucket = openBucket(options);
  const files = createOriginalVersions(bucket, maxCachedVersions);
  return {
    isDurableWhenRead: true,
    hasChecksums: true,
    put: async (name, bytes) => files.write(name, bytes, await files.findHistory(name)),
    get: (name) => files.read(name),
    async list(folder) {
      const names: string[] = [];
      for await (const { name, original } of files.listHistories(`${folder}/`))
        if (original !== undefined) names.push(name);
      return names;
    },
    async remove(name) {
      const history = await files.findHistory(name);
      if (history === undefined) return;
      await files.erase(history);
      if ((await files.findHistory(name)) !== undefined) throw createNotErasedError(name);
    },
    async readLocks() {
      const configuration = await bucket.readLockConfiguration();
      if (configuration?.defaultRetention === undefined) return configuration && "no-period";
      const { nowMs, defaultRetention } = configuration;
      const { periodMs } = defaultRetention;
      async function extend(name: string, dueMs: number): Promise<number | undefined> {
        const original = await files.findOriginal(name);
        if (original === undefined) return undefined;
        const current = await bucket.readRetention(name, original.versionId);
        if (current !== undefined && current.untilMs >= dueMs) return current.untilMs;
        const { mode } = current !== undefined && current.untilMs > nowMs ? current : defaultRetention;
        const untilMs = Math.max(nowMs + periodMs, Math.ceil((current?.untilMs ?? 0) / 1000) * 1000);
        await bucket.putRetention(name, original.versionId, { mode, untilMs });
        return untilMs;
      }
      return { nowMs, periodMs, extend };
    },
  };
}
