/** Helpers for files, time, caches and scheduling. */

export { type BatchAttempt, batchCalls } from "../system/batch-calls.ts";
export { createBoundedCache } from "../system/bounded-cache.ts";
export { parseIsoTime, toIsoTime } from "../system/iso-time.ts";
export { measureJson } from "../system/json-shape.ts";
export { judgeRecency } from "../system/last-success.ts";
export { isLoopback } from "../system/loopback.ts";
export { findMountPoint, type MountTable, readMountTable, realPathOf } from "../system/mounts.ts";
export { type PackedValues, packValues, unpackValues } from "../system/pack-values.ts";
export { defineMaxMisses, definePageSize } from "../system/page-limits.ts";
export { lowerPriority } from "../system/priority.ts";
export {
  readPrivateFile,
  readSecretFile,
  replacePrivateFile,
  toFileError,
  writePrivateFile,
} from "../system/private-file.ts";
export { createJsonSaver, readSavedJson } from "../system/saved-file.ts";
export { parseStoredJson } from "../system/stored-json.ts";
export { describeSystemError } from "../system/system-reason.ts";
export { version } from "../system/version.ts";
export { withTimeout } from "../system/with-timeout.ts";
export { alwaysAwaited, type IsAwaited, inChunks, yieldToRequests } from "../system/yield-to-requests.ts";
