/** A guard's HTTP API, with which an application vouches for its own changes (docs/guard-vouch.md). */
import { encodeHex } from "../bytes.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { createSend, type HttpOptions } from "./http.ts";

/**
 * Tells the guard at `url` of changes. Bytes are sent as a database writes them, and a bigint as text.
 * @throws UNAVAILABLE_SERVER, UNAVAILABLE_TIMEOUT, POLICY_UNAUTHORISED, MALFORMED_REQUEST
 */
export async function submitVouchers(options: HttpOptions, changes: readonly object[]): Promise<void> {
  const body = JSON.stringify({ changes }, function asJson(this: Record<string, unknown>, name, value: unknown) {
    const given = this[name]; // before its own `toJSON`
    if (given instanceof Uint8Array) return `\\x${encodeHex(given)}`;
    return typeof value === "bigint" ? String(value) : value;
  });
  try {
    await createSend(options)({ path: "/v1/vouchers", method: "POST", body, contentType: "application/json" });
  } catch (cause) {
    if (!isAttestryError(cause) || !/^UNAVAILABLE_(SERVER|TIMEOUT)$/.test(cause.code)) throw cause;
    throw new AttestryError(cause.code, cause.message.replace(/\bnotary\b/, "guard"), { data: cause.data, cause });
  }
}
