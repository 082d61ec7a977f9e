/** Audits credentials: tokens and client certificates against the actions in the log. */

import type { Finding } from "../../log/audit/finding.ts";
import type { ExpectedToken } from "../state/expected.ts";
import { actionDelay } from "../state/issuers.ts";
import type { Credential } from "../store.ts";

export interface TokenAuditParts {
  readonly stored: readonly Credential[];
  readonly acts: ReadonlyMap<string, ExpectedToken>;
  /** Whether the actions cover every token that was created or revoked. */
  readonly isWhole: boolean;
}

const cure = "The notary refuses it. Run attestry repair.";

/** Adds inconsistencies to `found`, and returns the names of tokens whose secret cannot be checked against anything. */
export function checkTokens({ stored, acts, isWhole }: TokenAuditParts, found: Finding[]): string[] {
  const unknown: string[] = [];
  for (const token of stored) {
    const expected = acts.get(token.id);
    if (expected === undefined) {
      if (isWhole) found.push(extra(token));
      continue;
    }
    checkToken(token, expected, isWhole, found);
    if ((expected.key === undefined || expected.isAdopted) && token.revokedAt === undefined) unknown.push(token.name);
  }
  const ids = new Set(stored.map(({ id }) => id));
  for (const [id, { name, key, addedBy, revokedBy, hasNoRow }] of acts) {
    // The first release logged no hash of a token's secret, so the row of such a token cannot be rebuilt. If the token
    // is revoked, nothing needs the row.
    if (ids.has(id) || hasNoRow || (revokedBy !== undefined && !key)) continue;
    const message = `The token "${name}" was created by entry ${addedBy}, but is missing from access.db. Run attestry repair.`;
    found.push({ record: "token", problem: "missing", at: { token: id, name, entry: addedBy }, message });
  }
  return unknown;
}

function checkToken(token: Credential, expected: ExpectedToken, isWhole: boolean, found: Finding[]): void {
  const { id, name, kind } = token;
  const what = kind === "token" ? "token" : "certificate";
  const { addedBy, revokedBy } = expected;
  if (revokedBy !== undefined && token.revokedAt === undefined) {
    const message = `The ${what} "${name}" was revoked by entry ${revokedBy}, but its revocation was removed from access.db. ${cure}`;
    const at = { token: id, name, entry: revokedBy, field: "revoked" };
    found.push({ record: "token", problem: "changed", at, expected: "revoked", found: "valid", message });
    return;
  }
  if (revokedBy === undefined && token.revokedAt !== undefined) {
    const message = `The ${what} "${name}" is revoked in access.db, but no administrator revoked it. ${cure}`;
    const at = { token: id, name, entry: addedBy, field: "revoked" };
    if (isWhole) found.push({ record: "token", problem: "changed", at, expected: "valid", found: "revoked", message });
    return;
  }
  const differing = [
    ["name", expected.name, name],
    ["roles", [...expected.roles].sort().join(" "), [...token.roles].sort().join(" ")],
    ["expiry", timeOf(expected.expiresAt), timeOf(token.expiresAt)],
    ["kind", expected.kind, kind],
    [
      "time of creation",
      timeOf(expected.addedAt),
      timeOf(isNear(token.addedAt, expected.addedAt) ? expected.addedAt : token.addedAt),
    ],
    ["secret", expected.key ?? token.key, token.key],
  ] as const;
  for (const [field, wanted, is] of differing) {
    if (wanted === is) continue;
    const message =
      `The ${what} "${name}" was changed in access.db: entry ${addedBy} recorded another value of its ${field}. ` +
      cure;
    found.push({
      record: "token",
      problem: "changed",
      at: { token: id, name, entry: addedBy, field },
      expected: wanted,
      found: is,
      message,
    });
  }
}

function extra({ id, name, roles }: Credential): Finding {
  const message =
    `The token "${name}" (${roles.join(", ")}) has a row, but no administrator created it: it was inserted into access.db. ` +
    cure;
  return { record: "token", problem: "extra", at: { token: id, name }, message };
}

const isNear = (one: number, other: number): boolean => Math.abs(one - other) <= actionDelay;

function timeOf(seconds: number | undefined): string {
  return seconds === undefined ? "none" : (new Date(seconds * 1000).toJSON() ?? String(seconds));
}
