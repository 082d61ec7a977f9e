/**
 * Audits sessions, enrollment codes and issuers: each row must have a valid seal, and the log must not show that a
 * stored session or code has ended.
 */
import { encodeHex } from "@attestry/core";
import type { IsSealed } from "../../keys/seal.ts";
import type { Finding } from "../../log/audit/finding.ts";
import type { Issuer } from "../../log/issuers/issuer-store.ts";
import { type Ended, stateEnding } from "../state/endings.ts";
import { invitationContent, issuerContent, sessionContent } from "../state/sealed.ts";
import type { AccessStore } from "../store.ts";

export interface SealAuditParts {
  readonly access: Pick<AccessStore, "listSessions" | "listInvitations"> | undefined;
  readonly issuers: readonly Issuer[];
  readonly isSealed: IsSealed;
  /** The names of the facts that any administrative action states, in hexadecimal. */
  readonly stated: ReadonlySet<string>;
  /** The name of the issuers' store in messages. */
  readonly location: string;
}

const cure = "The notary does not believe it. Run attestry repair.";

/** Adds inconsistencies to `found`, and returns the ids of the issuers whose seal is valid. */
export async function checkSeals(parts: SealAuditParts, found: Finding[]): Promise<{ sealed: Set<string> }> {
  const { access, isSealed, stated, location } = parts;
  const hasEnded = (what: Ended): boolean => stated.has(encodeHex(stateEnding(what, 0).name));

  function report(record: "session" | "code", title: string, name: string, isOwn: boolean, key: string): void {
    if (isOwn && !hasEnded(`${record} ${key}`)) return;
    const how = isOwn
      ? "has ended by the log, but is in access.db again"
      : "was inserted into access.db, or changed there";
    const message = `The ${title} of ${JSON.stringify(name)} ${how}. ${cure}`;
    found.push({ record, problem: isOwn ? "older" : "extra", at: { name }, message });
  }

  for (const row of (await access?.listSessions()) ?? [])
    report("session", "session", row.name, await isSealed(sessionContent(row), row.seal), row.key);
  for (const row of (await access?.listInvitations()) ?? [])
    report("code", "enrollment code", row.name, await isSealed(invitationContent(row), row.seal), row.key);

  const sealed = new Set<string>();
  for (const row of parts.issuers) {
    const at = { issuer: row.id, name: row.issuer ?? row.id };
    if (await isSealed(issuerContent(row), row.seal)) sealed.add(row.id);
    else if (row.seal !== undefined) {
      const message = `The row of issuer ${at.name} in ${location} is not the one that the notary wrote. ${cure}`;
      found.push({ record: "issuer", problem: "changed", at, message });
    }
    if (row.revoked === undefined && hasEnded(`issuer ${row.id}`)) {
      const message = `Issuer ${at.name} is revoked by the log, but not in ${location}. ${cure}`;
      found.push({ record: "issuer", problem: "older", at, message });
    }
  }
  return { sealed };
}
