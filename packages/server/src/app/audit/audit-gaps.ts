/** Decides whether an audit has looked at all the stored data. One that has not does not pass, even without findings. */
import type { AuditLimit } from "@attestry/core/client";

/** The limits with which an audit still passes. Every other limit is a gap. */
const passingLimits = new Set<AuditLimit["code"]>([
  // There is no such data here.
  "no-witness",
  "no-anchors",
  "actions-not-in-database",
  "actions-not-in-folder",
  // The log has nothing to compare the data with.
  "sessions",
  "older-copy",
  "uploads",
  "retained",
  "unsigned-applications",
  "registers-not-upgraded",
  "anchors-uncounted",
  "predecessor-heads",
  "foreign-actions",
  "record-classes",
  "issuers-shared",
  "issuers-unrecorded",
  "legacy-tokens",
  // What other parties have signed is judged by a verifier, with the keys that the verifier trusts.
  "signatures",
  "anchors-offline",
  "witness-keys",
  "renewal-sealers",
  // The data was checked, and leaves a question for a person.
  "joined-photo",
  "joined-photo-erased",
  "lost-paper",
  "lost-paper-hidden",
  "ownerless-paper",
  "misread-copy",
  "misread-recording",
  "replaced-passkey",
  "acknowledged-recovery",
  "unentitled-entry",
  "unentitled-more",
]);

/** Whether the limit names stored data that the audit should have checked, and could not. */
export function isGap({ code }: AuditLimit): boolean {
  return !passingLimits.has(code);
}
