/**
 * The subjects, content types and claims that not every issuer may sign (docs/format/authority.md). The notary's
 * admission, the verifier and the audit all decide by this table.
 */
import { skeletonOf } from "../text/skeleton.ts";
import type { StatementClaims } from "./statement-claims.ts";

/**
 * The name under which the notary signs a file that was stored without a key (docs/format/vault.md). Verifiers that do
 * not know the name show it, so it says what it means.
 */
export const storedFileIssuer = "Stored file (not certified)";

/** "notary": only the notary's own keys may sign it. "guard": only the issuer of that guard may. */
type ReservedSigner = "notary" | "guard";

const reservedForNotary = {
  claims: ["extract", "also", "hidden", "facts", "mapRoot"] as const,
  subjectPrefixes: ["register:", "Certificate of entry "].map(skeletonOf),
  /**
   * These subjects are compared exactly. No reader mistakes a look-alike for a reserved subject, and offices use
   * similar words as the subjects of their files.
   */
  subjects: [
    "administration",
    "clock",
    "current-state",
    "custody key",
    "log-keys",
    "predecessor",
    "register names",
    "registers adopted",
    "registers' secret",
    "subscriptions sealed",
  ],
  contentTypePrefix: skeletonOf("application/vnd.attestry"),
};

const reservedForGuard = {
  subjectPrefix: skeletonOf("guard:"),
  contentType: "application/vnd.attestry.guard-scan+json",
};

type ReservedClaims = Pick<
  StatementClaims,
  "subject" | "contentType" | "extract" | "also" | "hidden" | "facts" | "mapRoot"
>;

/** Who alone may sign these claims, or their look-alikes; undefined if every enrolled issuer may. */
export function reservedSignerOf(claims: ReservedClaims): ReservedSigner | undefined {
  const subject = skeletonOf(claims.subject);
  const isScan = claims.contentType === reservedForGuard.contentType;
  if (
    reservedForNotary.claims.some((name) => claims[name] !== undefined) ||
    reservedForNotary.subjects.includes(claims.subject) ||
    reservedForNotary.subjectPrefixes.some((prefix) => subject.startsWith(prefix)) ||
    (!isScan && skeletonOf(claims.contentType ?? "").startsWith(reservedForNotary.contentTypePrefix))
  )
    return "notary";
  return isScan || subject.startsWith(reservedForGuard.subjectPrefix) ? "guard" : undefined;
}

/** The guard that a subject names: `guard:NAME` or `guard:NAME/…`, exactly. Undefined for every other subject. */
export function guardNameOf(subject: string): string | undefined {
  return /^guard:([a-z0-9][a-z0-9_-]{0,39})(?:\/|$)/.exec(subject)?.[1];
}
