/** How a certified copy stands to the record of today. */
import type { RegisterRecord } from "@attestry/core/client";

/**
 * `unknown`: the office cannot have issued a copy with that code. `closed`: the record may exist, unseen.
 * @param version as the code has it
 */
export function copyStandingOf(
  record: Pick<RegisterRecord, "state" | "version"> | undefined,
  version: string,
  isPublicRegister: boolean,
): "current" | "changed" | "unknown" | "closed" {
  if (record === undefined && !isPublicRegister) return "closed";
  const isRecorded = record !== undefined && record.state !== "rejected";
  if (!isRecorded || !/^[1-9]\d*$/.test(version) || Number(version) > record.version) return "unknown";
  return Number(version) === record.version ? "current" : "changed";
}
