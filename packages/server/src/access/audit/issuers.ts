/** Audits the enrolled issuers against the actions in the log, and against the notary's own enrollments. */
import type { Finding } from "../../log/audit/finding.ts";
import type { Issuer } from "../../log/issuers/issuer-store.ts";
import { isoTime } from "../../system/iso-time.ts";
import type { NotaryMark } from "../notary-mark.ts";
import { type ExpectedIssuer, nameOfKey } from "../state/expected.ts";
import { actionDelay, idOf } from "../state/issuers.ts";

export interface IssuerAuditParts {
  readonly stored: readonly Issuer[];
  readonly acts: ReadonlyMap<string, ExpectedIssuer>;
  readonly mark: NotaryMark | undefined;
  /** Ids of the keys in the notary's own folder, which it enrolls itself. */
  readonly ownIds: ReadonlySet<string>;
  /** The issuer name of the local user's key. That key may also be enrolled under its thumbprint. */
  readonly ownName: string;
  /**
   * Whether the actions and `notary.mark` cover every legitimate enrollment and revocation; not when notaries share a
   * database.
   */
  readonly isWhole: boolean;
  /** Ids of the rows with a valid seal. Once one row has a seal, every enrollment must have one. */
  readonly sealed?: ReadonlySet<string>;
  /** The name of the issuers' store in messages. */
  readonly location: string;
}

/** The advice for an issuer whose row is missing or has the wrong key. */
const repairFromBackup = "Run attestry repair --from BACKUP";

/** Adds inconsistencies to `found`, and returns the issuers that cannot be checked against anything. */
export function checkIssuers(parts: IssuerAuditParts, found: Finding[]): string[] {
  const { stored, acts, mark, location } = parts;
  const unknown: string[] = [];
  for (const issuer of stored) {
    const expected = expectedOf(issuer.id, parts, issuer.issuer);
    if (issuer.seal === undefined && (mark?.enrolledAt.get(issuer.id) ?? issuer.addedAt) !== issuer.addedAt)
      found.push(redated(issuer, location));
    if (expected !== undefined) checkIssuer(issuer, expected, parts, found);
    else if (parts.sealed?.has(issuer.id)) continue;
    else if (parts.isWhole || (parts.sealed?.size ?? 0) > 0) found.push(extra(issuer, location));
    else unknown.push(issuer.issuer ?? issuer.id);
  }
  const ids = new Set(stored.map(({ id }) => id));
  for (const id of new Set([...acts.keys(), ...(mark?.issuers.keys() ?? [])])) {
    if (ids.has(id)) continue;
    const { issuer, addedBy } = expectedOf(id, parts) ?? {};
    const by = addedBy === undefined ? "was enrolled" : `was enrolled by entry ${addedBy}`;
    const message = `Issuer ${issuer ?? id} ${by}, but is missing from ${location}. ${repairFromBackup}, or enroll it again: attestry issuer add.`;
    found.push({
      record: "issuer",
      problem: "missing",
      at: { issuer: id, name: issuer ?? id, ...entryOf(addedBy) },
      message,
    });
  }
  return unknown;
}

/**
 * Returns the issuer's expected state. It comes from the logged actions or, if no action enrolled the issuer, from
 * `notary.mark` or the notary's own keys.
 */
function expectedOf(
  id: string,
  { acts, mark, ownIds, ownName }: IssuerAuditParts,
  name?: string,
): ExpectedIssuer | undefined {
  const act = acts.get(id);
  const marked = mark?.issuers.get(id);
  const revoked = act?.revoked ?? (marked?.isRevoked ? { by: undefined, reason: undefined } : undefined);
  if (act?.addedBy !== undefined) return { ...act, revoked };
  if (marked !== undefined) return { issuer: marked.issuer, addedBy: undefined, revoked };
  if (ownIds.has(id)) return { issuer: name === ownName ? ownName : nameOfKey(id), addedBy: undefined, revoked };
  return undefined;
}

function checkIssuer(stored: Issuer, expected: ExpectedIssuer, parts: IssuerAuditParts, found: Finding[]): void {
  const { id, issuer = "every name in its certificates", revoked } = stored;
  const { location } = parts;
  const name = expected.issuer ?? (stored.kind === "root" ? "every name in its certificates" : nameOfKey(id));
  const told = expected.addedBy === undefined ? "it was enrolled" : `entry ${expected.addedBy} enrolled it`;
  const at = { issuer: id, name: issuer, ...entryOf(expected.addedBy) };
  if (idOf(stored) !== id) {
    const message = `Issuer ${issuer} (${id}) has another key in ${location} than the enrolled one. ${repairFromBackup}.`;
    found.push({ record: "issuer", problem: "changed", at: { ...at, field: "key" }, message });
  }
  if (issuer !== name) {
    const message = `Issuer ${id} was renamed in ${location}: ${told} for ${name}, but it registers for ${issuer}. Run attestry repair.`;
    found.push({
      record: "issuer",
      problem: "changed",
      at: { ...at, field: "name" },
      expected: name,
      found: issuer,
      message,
    });
  }
  if (expected.revoked !== undefined && revoked === undefined) {
    const { by } = expected.revoked;
    const who = by === undefined ? "" : ` by entry ${by}`;
    const message =
      `Issuer ${issuer} was revoked${who}, but may register again according to its row: its revocation was removed from ${location}. ` +
      "Run attestry repair.";
    const differing = { expected: "revoked", found: "enrolled" };
    found.push({
      record: "issuer",
      problem: "changed",
      at: { ...at, ...entryOf(by), field: "revoked" },
      ...differing,
      message,
    });
  } else if (revoked !== undefined && Math.abs((expected.revoked?.at ?? revoked.at) - revoked.at) > actionDelay) {
    const [wanted, storedTime] = [expected.revoked?.at ?? 0, revoked.at].map(isoTime);
    const message = `Issuer ${issuer} is revoked as of ${storedTime} in ${location}, and as of ${wanted} by the log: what it registered in between is judged wrongly. Run attestry repair.`;
    found.push({
      record: "issuer",
      problem: "changed",
      at: { ...at, ...entryOf(expected.revoked?.by), field: "revoked" },
      expected: wanted ?? "",
      found: storedTime ?? "",
      message,
    });
  } else if (expected.revoked === undefined && revoked !== undefined && parts.isWhole) {
    const message = `Issuer ${issuer} is revoked in ${location}, but no administrator revoked it. Run attestry repair.`;
    const differing = { expected: "enrolled", found: "revoked" };
    found.push({ record: "issuer", problem: "changed", at: { ...at, field: "revoked" }, ...differing, message });
  } else if (
    revoked !== undefined &&
    expected.revoked?.reason !== undefined &&
    expected.revoked.reason !== revoked.reason
  ) {
    const message = `Issuer ${issuer} is revoked for another reason in ${location} than the log recorded. Run attestry repair.`;
    const differing = { expected: expected.revoked.reason, found: revoked.reason };
    found.push({ record: "issuer", problem: "changed", at: { ...at, field: "reason" }, ...differing, message });
  }
}

function redated({ id, issuer = id }: Issuer, location: string): Finding {
  const message = `Issuer ${issuer} has another time of enrollment in ${location} than the notary recorded. Run attestry repair.`;
  return { record: "issuer", problem: "changed", at: { issuer: id, name: issuer, field: "addedAt" }, message };
}

function extra({ id, issuer }: Issuer, location: string): Finding {
  const message =
    `Issuer ${issuer ?? id} has a row, but no administrator enrolled it: it was inserted into ${location}. ` +
    "The notary refuses it. Run attestry repair, or enroll it if it is right: attestry issuer add.";
  return { record: "issuer", problem: "extra", at: { issuer: id, name: issuer ?? id }, message };
}

function entryOf(entry: number | undefined): { entry?: number } {
  return entry === undefined ? {} : { entry };
}
