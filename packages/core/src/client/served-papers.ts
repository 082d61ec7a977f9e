/**
 * Checks that a paper which a notary has issued is whole, and is about the record that was asked for. It needs no keys:
 * `verify` says who has signed it.
 */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { openSealedPdf } from "../document/sealed-pdf.ts";
import { recordSubject } from "../register/record-subject.ts";
import { parseProofFile } from "../statement/proof-file.ts";
import { checkAgreement } from "./json-requests.ts";

export interface PaperRequest {
  readonly register: string;
  readonly number: string;
  readonly kind: "extract" | "certificate" | "credential";
}

/** @throws VERIFY_DIGEST, MALFORMED_* */
export function checkPaperProof(
  content: Uint8Array,
  proof: Uint8Array,
  { register, number, kind }: PaperRequest,
): void {
  const { digest, subject, extract } = parseProofFile(proof).statement;
  checkAgreement(`the ${kind} of ${number}`, {
    content: equalBytes(digest, sha256(content)),
    record: subject === recordSubject(register, number),
    "kind of paper": (extract !== undefined) === (kind === "extract"),
  });
}

/** @throws as `checkPaperProof` */
export function checkSealedPaper(pdf: Uint8Array, request: PaperRequest): void {
  const sealed = openSealedPdf(pdf);
  if (sealed === undefined) checkAgreement(`the ${request.kind} of ${request.number}`, { seal: false });
  else checkPaperProof(sealed.original, sealed.proof, request);
}
