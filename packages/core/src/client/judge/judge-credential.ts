/**
 * Judges a register's credential. Its holder chooses which claims to disclose, so the log has the hash of only the part
 * that the register signed.
 */
import { encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { type AttestryError, isAttestryError } from "../../errors.ts";
import { checkHolderBinding, type HolderBinding, stripKeyBinding } from "../../register/credential/holder-binding.ts";
import {
  credentialContentType,
  hasCertificates,
  proveCredential,
  type ShownCredential,
  signedPart,
} from "../../register/credential/record-credential.ts";
import { recordSubject } from "../../register/record-subject.ts";
import { closedSubject } from "../../statement/header-labels.ts";
import { toUnsupportedCheck } from "../../verify/run-check.ts";
import type { Check } from "../../verify/verify-report.ts";
import { judge } from "./judge-proof.ts";
import type { Exhibit, JudgeContext, JudgeResult } from "./judge-types.ts";
import { contentOf, createRehasher } from "./read-content.ts";
import { isGenuine, withCheck } from "./verdict-precedence.ts";

/** @param judgeAsFile judges the whole text as a plain file */
export async function judgeCredential(
  text: string,
  { proof, record, nonce, audience }: Exhibit,
  context: JudgeContext,
  judgeAsFile: () => Promise<JudgeResult>,
): Promise<JudgeResult> {
  const proved = await catchAttestryError(proveCredential(stripKeyBinding(text)));
  if (isAttestryError(proved)) {
    // Nothing in it can be relied on, and as a whole it is not what the register signed.
    const fileResult = await judgeAsFile();
    return isGenuine(fileResult)
      ? withCheck(fileResult, failedCheck(proved.message, proved.code), "invalid")
      : fileResult;
  }
  const { credential, unknownFeature } = proved;
  const signedBytes = signedPart(text);
  const rehash = createRehasher(contentOf(signedBytes));
  const result = await judge({ digest: sha256(signedBytes), proof, record }, { ...context, rehash });
  const { report } = result;
  if (report?.statement === undefined || !isGenuine(result)) return result;
  const { statement } = report;
  // The notary itself may register what it has signed with the key of the agency's certificate.
  const isForAgency = hasCertificates(text) && report.issuedBy?.role === "notary";
  if (encodeHex(statement.keyThumbprint) !== credential.signer && !isForAgency)
    return withCheck(result, failedCheck(wrongSignerMessage, "VERIFY_SIGNATURE"), "invalid");
  // Only the register's keeper can use these subjects; `verify` has checked that.
  const subject = recordSubject(credential.register, credential.record);
  if (![subject, closedSubject].includes(statement.subject) || statement.contentType !== credentialContentType)
    return withCheck(result, failedCheck(describeNotIssued(credential), "VERIFY_UNTRUSTED"), "untrusted");
  const binding = await catchAttestryError(checkHolderBinding(text, { nonce, audience }));
  if (isAttestryError(binding)) return withCheck(result, failedCheck(binding.message, binding.code), "invalid");
  if (unknownFeature !== undefined)
    return withCheck(result, toUnsupportedCheck("credential", unknownFeature), "incomplete");
  const check: Check = { name: "credential", status: "pass", detail: bindingDetails[binding], trust: "mathematics" };
  // A wallet presents no proof file, and so no opening. The signed credential names the record itself.
  const namedResult = { ...result, report: { ...report, statement: { ...statement, subject } } };
  return { ...withCheck(namedResult, check, "verified"), credential: { ...credential, binding } };
}

const wrongSignerMessage = "The credential is signed by someone other than its registrant. Do not rely on it.";

function describeNotIssued({ register }: ShownCredential): string {
  return `The register ${register} did not issue this credential: someone registered it as a file of their own. Do not rely on it.`;
}

const bindingDetails: Readonly<Record<HolderBinding, string>> = {
  none: "It was issued to no holder's key, so anyone with a copy can present it.",
  not_shown: "It was issued to a holder's key, and nothing shows that the one who presents it has that key.",
  shown: "Its holder signed this presentation, which may be a copy of an earlier one: you asked for no nonce.",
  fresh: "Its holder signed this presentation for your nonce.",
};

function failedCheck(detail: string, code: string): Check {
  return { name: "credential", status: "fail", detail, trust: "mathematics", code };
}

async function catchAttestryError<T>(promise: Promise<T>): Promise<T | AttestryError> {
  try {
    return await promise;
  } catch (error) {
    if (isAttestryError(error)) return error;
    throw error;
  }
}
