/** Tells a mail server's permanent refusal (RFC 5321, 4.2.1) from a failure that another attempt may overcome. */
import { isAttestryError } from "@attestry/core";

/**
 * `address`: the recipient's address takes no mail. `policy`: the server does not take this sender or this mail, or does
 * not relay it. Only the operator can change that.
 */
export type MailRefusal = "address" | "policy";

/** A relay's refusal to send outside the agency, as opposed to a mistyped address. */
export const relayRefusalPattern = / 5\.7\.(1|54|64)$/;
/** Google Workspace and Microsoft 365 report their daily limits with a permanent status. */
const dailyLimitPattern = /SubmissionQuotaExceeded|^\d+[ -]5\.4\.5\b/;

/** @param status such as "550 5.1.1", in reply to a recipient's address */
export function classifyRecipientStatus(status: string): MailRefusal | undefined {
  if (!isPermanentReply(status)) return undefined;
  return relayRefusalPattern.test(status) ? "policy" : "address";
}

export const isPermanentReply = (reply: string): boolean => reply.startsWith("5") && !dailyLimitPattern.test(reply);

/** Undefined unless a mail was refused for good. @param error of `PublicMail.send` */
export function mailRefusalOf(error: unknown): MailRefusal | undefined {
  const refusal = isAttestryError(error) ? error.data.refusal : undefined;
  return refusal === "address" || refusal === "policy" ? refusal : undefined;
}
