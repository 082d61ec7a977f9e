/** The statements with which a register ends its own papers (docs/format/standing.md). */
import { sha256 } from "@attestry/core";
import { type EndReason, outdatedContentType, standingSubjects } from "@attestry/core/internal/proofs";
import { canHideRecords, forceOf } from "@attestry/core/internal/register";
import { isGranted, type Rules } from "@attestry/core/register";
import type { EventKind } from "@attestry/notary/internal/access";
import type { StoredExtract } from "../register-store.ts";
import type { DraftEntry } from "./register-entries.ts";

/** A paper's entry in the log, and its record. */
export type LoggedPaper = Omit<StoredExtract, "version">;

export interface PaperEnding {
  readonly reason: EndReason;
  /** For `void`: the number of the court's order, if everybody may see it. */
  readonly order?: string | undefined;
}

/** For verifiers that do not read the mark. */
const reasonTexts: Readonly<Record<EndReason, string>> = {
  replaced: "the record has changed since",
  expired: "the record has expired",
  void: "a court has struck the instrument, which is void",
  revoked: "the record was revoked",
  released: "the record was released",
  vacated: "the record was vacated",
  suspended: "the record is suspended",
  closed: "the record was closed",
};

export const replaced: PaperEnding = { reason: "replaced" };

export const hasEnded = (rules: Rules, state: string): boolean => !["full", "pending"].includes(forceOf(rules, state));

/**
 * The reason with which a record's papers end when a step leaves the record in this state. The log is public, so for a
 * record that the public may not see, the reason says only that the record "has changed".
 */
export function publicEndingOf(rules: Rules, state: string): PaperEnding {
  const { public: grants } = rules.visibility;
  const isPublic = !canHideRecords(rules) && isGranted(grants, "record") && isGranted(grants, "state", state);
  const force = isPublic ? forceOf(rules, state) : "full";
  return force === "full" || force === "pending" ? replaced : { reason: force };
}

/** The claims of the statement, whose content is the paper's leaf hash. */
export function endingClaimsOf(subject: string, leafHash: Uint8Array, { reason, order }: PaperEnding): EventKind {
  const kind = reason === "void" || reason === "expired" ? "revokes" : "supersedes";
  const relation = { kind, target: leafHash, reason: reasonTexts[reason] } as const;
  // These two reasons need no mark, because they are what a statement without a mark means.
  const isPlain = reason === "replaced" || reason === "expired";
  const also = standingSubjects({ force: reason, ...(order !== undefined && { order }) }, sha256(leafHash));
  return { contentType: outdatedContentType, subject, relation, ...(!isPlain && { also }) };
}

export function createEndingEntry(
  subject: string,
  { register, entry, leafHash }: LoggedPaper,
  ending: PaperEnding,
): DraftEntry {
  const about = endingClaimsOf(subject, leafHash, ending);
  const emptyFields = { body: new Uint8Array(), after: [], changes: [], facts: [] };
  return { kind: "outdated", register, number: entry, about, needsNoPadding: true, ...emptyFields };
}
