/**
 * Checks the signer of a statement that only the notary or a guard may sign (docs/format/authority.md). The proof of an
 * ordinary file needs none of this, so it is imported on demand.
 */
import { AttestryError } from "../errors.ts";
import { guardNameOf } from "../statement/reserved-claims.ts";
import type { Statement } from "../statement/statement.ts";
import type { Trust, TrustedOperator } from "../trust/trust-file.ts";
import { unknownFinding } from "./check-tree.ts";
import type { CheckFinding } from "./run-check.ts";

interface SignerFacts {
  /** Who alone may sign the statement. */
  readonly owner: "notary" | "guard";
  /** Whether the entry is proven to be in a trusted log. */
  readonly isIncluded: boolean;
  /** Who says that the signer's key is the notary's; undefined if nobody does. */
  readonly keySource: TrustedOperator["by"] | undefined;
  /** Whether anything names the notary's keys. */
  readonly hasKeyLists: boolean;
  /** Whether the statement is an extract whose history passed the check `register`. */
  readonly hasHistory: boolean;
}

/** @throws VERIFY_AUTHORITY */
export function checkReservedSigner(statement: Statement, signer: SignerFacts, trust: Trust): CheckFinding {
  if (!signer.isIncluded)
    return unknownFinding(
      "Whether the signer was entitled cannot be told before the entry is proven in a trusted log.",
    );
  return signer.owner === "guard" ? checkGuardAuthority(statement, trust) : checkNotaryAuthority(statement, signer);
}

function checkNotaryAuthority(
  statement: Statement,
  { keySource: source, hasKeyLists, hasHistory }: SignerFacts,
): CheckFinding {
  const { issuer, subject } = statement;
  if (source !== undefined) {
    const trust = source === "log" ? "the log's signed list of the notary's keys" : "the trust file";
    return { detail: "The notary signed it with its own key.", trust, facts: { owner: "notary", by: source } };
  }
  if (hasKeyLists)
    throw authorityError(statement, `Only the notary may sign this, under ${subject}. It is signed by ${issuer}.`);
  // An extract may lack a list of keys, and a log may have an imitated history, so this pass is weaker.
  if (hasHistory)
    return {
      detail: "Its signer also registered the rules and the changes in its history. Nothing names the notary's keys.",
      trust: "the record's history; the notary or a newer trust file can confirm the signer",
      facts: { owner: "notary", by: "history" },
    };
  return unknownFinding(
    "Only the notary may sign this, and nothing here names the notary's keys. Verify it online, or with the agency's newest trust file.",
  );
}

function checkGuardAuthority(statement: Statement, { guards = [] }: Trust): CheckFinding {
  const { issuer, subject } = statement;
  const guard = guardNameOf(subject);
  if (guard === undefined) throw authorityError(statement, `It imitates a guard's statement, under ${subject}.`);
  const listedGuards = guards.filter(({ name }) => name === guard);
  const detail = `It speaks for the guard ${guard} of ${issuer}, and for no other.`;
  if (listedGuards.length === 0) return { detail, trust: "its signer", facts: { owner: "guard", guard, by: "issuer" } };
  if (listedGuards.some((listedGuard) => listedGuard.issuer === issuer))
    return { detail, trust: "the trust file", facts: { owner: "guard", guard, by: "trust_file" } };
  throw authorityError(statement, `The trust file names another issuer for the guard ${guard} than ${issuer}.`);
}

function authorityError({ issuer, subject }: Statement, message: string): AttestryError {
  return new AttestryError("VERIFY_AUTHORITY", message, { data: { issuer, subject } });
}
