/** Says who signed a document, and in which capacity. */
import type { IssuedBy, Report } from "@attestry/core";
import type { storedFileIssuer } from "@attestry/core/internal/owners";
import type { verdicts } from "../words/en/verdicts.ts";

type VerdictWords = Pick<typeof verdicts, "summary" | "facts">;

/** Repeated here, since importing it would add its whole module to the verify page. */
const storedFileName: typeof storedFileIssuer = "Stored file (not certified)";

/** The label before the signer's name. Only the agency's own documents are "issued". */
export function signerLabelOf({ summary, facts }: VerdictWords, issuedBy: IssuedBy | undefined): string {
  if (issuedBy?.capacity === "copy") return facts.copiedBy;
  return issuedBy === undefined || issuedBy.role === "issuer" || issuedBy.capacity === "unknown"
    ? summary.signer
    : facts.issuedBy;
}

/** The name of who signed. Where nothing is proven, it is the name that the statement claims. */
export function describeSigner(words: VerdictWords["facts"], { issuedBy, statement }: Report): string {
  if (issuedBy?.role === "keeper") return words.keeper;
  if (issuedBy?.role === "notary") return issuedBy.name ?? words.ownNotary(issuedBy.origin);
  const name = issuedBy === undefined ? statement?.issuer : issuedBy.name;
  if (name === storedFileName) return words.storedSigner;
  const signer = name === undefined || isKeyName(name) ? words.unnamedSigner : name;
  return issuedBy?.isKeyHeld ? words.notaryFor(signer) : signer;
}

/** Whether an issuer's name is only its key's thumbprint (RFC 9679). */
export function isKeyName(issuer: string): boolean {
  return issuer.startsWith("urn:ietf:params:oauth:ckt:");
}
