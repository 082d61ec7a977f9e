/**
 * Guards and their alarms are recorded as administrative actions (docs/format/administration.md). So they are in the
 * log, and the audit, the backup and the repair cover them without a table of their own.
 */
import type { GuardAlarm, GuardState } from "@attestry/core/client";
import type { ScanFinding } from "@attestry/core/row";
import type { ActionFacts, RecordedAction } from "@attestry/notary/internal/access";
import { toIsoTime } from "@attestry/platform/internal/system";

/** A guard is identified by its name together with the issuer that signs its scans. */
export interface GuardIdentity {
  readonly name: string;
  readonly issuer: string;
}

export interface KnownGuard extends GuardIdentity {
  /** The thumbprints of the keys that have signed its scans, in base64url. */
  readonly keyThumbprints: string[];
  /** The guard's alarms, keyed by `NewAlarm.cause`, oldest first. */
  readonly alarms: Map<string, GuardAlarm>;
  /** Its last retirement, and the log index of its newest scan at that time. A later scan ends the retirement. */
  retirement?: { readonly decision: NonNullable<GuardState["retired"]>; readonly lastScanIndex: number };
}

export interface NewAlarm {
  /** The kind of alarm and the hash of the scan that it concerns. Each cause is raised once. */
  readonly cause: `${"found" | "silent" | "unreported"} ${string}`;
  /** `entryIndex` is the scan's index in the log. `scanNumber` is its number, which is known only if the scan was reported. */
  readonly entryIndex: number;
  readonly scanNumber?: number;
  readonly findings: readonly ScanFinding[];
}

export function guardIdOf({ name, issuer }: GuardIdentity): string {
  return `${name} ${issuer}`;
}

type StoredFinding = [reason: string, table: string | null, columns: string[], rows: number, further?: string];

export function toAlarmFacts(
  { name, issuer }: GuardIdentity,
  { entryIndex, scanNumber, findings }: NewAlarm,
): ActionFacts {
  const storedFindings = findings.map(({ reason, table, columns, rows, ...extraFields }) => [
    ...[reason, table, [...columns], rows],
    ...(Object.keys(extraFields).length > 0 ? [JSON.stringify(extraFields)] : []),
  ]);
  return { name, issuer, entry: entryIndex, scan: scanNumber ?? null, findings: storedFindings };
}

/** @param actions proved against the log, oldest first */
export function deriveGuards(actions: readonly RecordedAction[]): Map<string, KnownGuard> {
  const guards = new Map<string, KnownGuard>();
  const causes = new Map<number, string>();
  for (const { action, facts, details, entryIndex, who, time } of actions) {
    if (!action.startsWith("guard-")) continue;
    const guardName = { name: String(facts["name"]), issuer: String(facts["issuer"]) };
    const guard: KnownGuard = guards.get(guardIdOf(guardName)) ?? {
      ...guardName,
      keyThumbprints: [],
      alarms: new Map<string, GuardAlarm>(),
    };
    guards.set(guardIdOf(guardName), guard);
    if (action === "guard-added") guard.keyThumbprints.push(String(facts["key"]));
    if (action === "guard-alarm-raised") {
      const storedFindings = facts["findings"] as StoredFinding[];
      const findings = storedFindings.map(([reason, table, columns, rows, extraFields]) =>
        toFindingJson({ ...(extraFields && (JSON.parse(extraFields) as object)), reason, table, columns, rows }),
      );
      const scan = facts["scan"] === null ? {} : { scan: Number(facts["scan"]) };
      const alarm = { id: entryIndex, time: toIsoTime(time), entry: Number(facts["entry"]), ...scan, findings };
      causes.set(entryIndex, String(details["cause"]));
      guard.alarms.set(String(details["cause"]), alarm);
    }
    const decision = { who, reason: String(facts["reason"]), time: toIsoTime(time), entry: entryIndex };
    if (action === "guard-retired") guard.retirement = { decision, lastScanIndex: Number(facts["entry"]) };
    if (action !== "guard-alarm-acknowledged") continue;
    for (const id of facts["alarms"] as number[]) {
      const cause = causes.get(id) ?? "";
      const alarm = guard.alarms.get(cause);
      if (alarm !== undefined) guard.alarms.set(cause, { ...alarm, acknowledged: decision });
    }
  }
  return guards;
}

/** Converts a finding to the form in which the API returns it. */
export function toFindingJson({ table, detail, ...rest }: ScanFinding): GuardAlarm["findings"][number] {
  return { ...rest, ...(table !== null && { table }), ...(detail !== undefined && { detail }) };
}

export function pendingAlarmsOf({ alarms }: KnownGuard): GuardAlarm[] {
  return [...alarms.values()].filter(({ acknowledged }) => acknowledged === undefined);
}
