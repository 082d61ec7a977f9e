/** Errors in the form that wallets read (RFC 6749 §5.2, OpenID4VCI 1.0 §8.3.1). */
import { AttestryError, isAttestryError } from "@attestry/core";
import { toProblem } from "@attestry/platform/internal/http";

/** @param oauthCode the protocol's code */
export function createOauthError(oauthCode: string, message: string): AttestryError {
  const code = oauthCode === "invalid_token" ? "POLICY_UNAUTHORISED" : "MALFORMED_REQUEST";
  return new AttestryError(code, message, { data: { oauth: oauthCode } });
}

export function toOauthError(thrown: unknown): { status: number; retryAfter: number | undefined; body: object } {
  const { status, retryAfter, detail } = toProblem(thrown);
  const oauthCode = isAttestryError(thrown) ? thrown.data["oauth"] : undefined;
  const codeForStatus = status >= 500 ? "server_error" : "invalid_request";
  const fallbackCode = retryAfter !== undefined ? "temporarily_unavailable" : codeForStatus;
  return { status, retryAfter, body: { error: oauthCode ?? fallbackCode, error_description: detail } };
}
