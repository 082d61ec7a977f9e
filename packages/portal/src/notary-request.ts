/** A page's own request to the notary that served it, for what core's clients do not offer. */

import { AttestryError, type ErrorCode } from "@attestry/core";
import { isObject, readJson } from "./plain-json.ts";

/** The codes that a caller tells apart, by the answer's status. */
export type ErrorCodesByStatus = Readonly<Record<number, ErrorCode>>;

export const forbiddenCodes: ErrorCodesByStatus = { 401: "POLICY_UNAUTHORISED", 403: "POLICY_FORBIDDEN" };
export const rateLimitCodes: ErrorCodesByStatus = { 429: "POLICY_RATE" };

/**
 * Returns an answer with a status of success. It waits 30 seconds, unless `init` has a signal.
 * @throws UNAVAILABLE_MISMATCH and UNAVAILABLE_STORAGE, since then the operator must act; UNAVAILABLE_SERVER for any
 *   other failure; POLICY_CROSS_SITE for the token of an earlier session; for another refusal, its code in
 *   `errorCodes`, or else MALFORMED_REQUEST with the notary's reason
 */
export async function requestNotary(
  path: string,
  errorCodes: ErrorCodesByStatus,
  init: RequestInit = {},
): Promise<Response> {
  const response = await fetch(path, { signal: AbortSignal.timeout(30_000), ...init }).catch((cause: unknown) => {
    throw new AttestryError("UNAVAILABLE_SERVER", undefined, { cause });
  });
  if (response.ok) return response;
  const problem = readJson(await response.text().catch(() => "")); // harmless: reported
  const { code: problemCode, detail } = isObject(problem) ? problem : {};
  const operatorCode = (["UNAVAILABLE_MISMATCH", "UNAVAILABLE_STORAGE"] as const).find((code) => code === problemCode);
  if (response.status >= 500) throw new AttestryError(operatorCode ?? "UNAVAILABLE_SERVER");
  const code = problemCode === "POLICY_CROSS_SITE" ? problemCode : errorCodes[response.status];
  if (code !== undefined) throw new AttestryError(code);
  throw new AttestryError("MALFORMED_REQUEST", typeof detail === "string" ? detail : undefined);
}
