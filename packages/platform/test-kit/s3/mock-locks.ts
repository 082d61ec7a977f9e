/** The mock's Object Lock ("Locking objects with Object Lock" in the Amazon S3 User Guide). */
import { element, type MockVersion } from "./mock-lists.ts";

export const dayMs = 86_400_000;

export const isLockedAt = ({ lock }: MockVersion, nowMs: number): boolean => (lock?.untilMs ?? 0) > nowMs;

/** GetObjectLockConfiguration. A bucket without a default retention has no rule. */
export function formatLockConfiguration(mode: string, days: number): string {
  const period = days % 365 === 0 ? element("Years", String(days / 365)) : element("Days", String(days));
  const rule = days === 0 ? "" : `<Rule><DefaultRetention>${element("Mode", mode)}${period}</DefaultRetention></Rule>`;
  return `<ObjectLockConfiguration>${element("ObjectLockEnabled", "Enabled")}${rule}</ObjectLockConfiguration>`;
}

/** GetObjectRetention */
export function formatRetention({ mode, untilMs }: NonNullable<MockVersion["lock"]>): string {
  return `<Retention>${element("Mode", mode)}${element("RetainUntilDate", new Date(untilMs).toISOString())}</Retention>`;
}

/**
 * PutObjectRetention, without the right to bypass governance: a running lock can be neither shortened nor given another
 * mode. Returns the refusal, if any.
 */
export function putRetention(
  version: MockVersion,
  xml: string,
  nowMs: number,
): [status: number, code: string] | undefined {
  const [, mode, date = ""] = /<Mode>(GOVERNANCE|COMPLIANCE)<\/Mode><RetainUntilDate>([^<]+)</.exec(xml) ?? [];
  const untilMs = Date.parse(date);
  if (mode === undefined || Number.isNaN(untilMs)) return [400, "MalformedXML"];
  if (untilMs <= nowMs) return [400, "InvalidArgument"];
  const { lock } = version;
  if (lock && isLockedAt(version, nowMs) && (untilMs < lock.untilMs || mode !== lock.mode))
    return [403, "AccessDenied"];
  version.lock = { mode, untilMs };
  return undefined;
}
