/**
 * HTTP clients for guards: one for a guard's own API, where an application vouches for its changes to the database, and
 * one for the notary's API for guards' reports and alarms.
 */
import { encodeHex } from "../bytes.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import type { GuardAlarm, GuardState } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getList, postJson } from "./json-requests.ts";

export interface GuardClient {
  /** The guards that report to the notary (role registrar, auditor or administrator). */
  list(): Promise<readonly GuardState[]>;
  /**
   * Acknowledges alarms of one guard, with a reason that is logged (role registrar).
   * @throws NOT_FOUND, CONFLICT_EXISTS when one is acknowledged already
   */
  acknowledge(alarms: readonly number[], reason: string): Promise<readonly GuardAlarm[]>;
  /**
   * Says that no further scan of a guard is expected, with a reason that is logged (role registrar).
   * @throws NOT_FOUND, CONFLICT_EXISTS when it is retired already
   */
  retire(guard: Pick<GuardState, "name" | "issuer">, reason: string): Promise<GuardState>;
}

/** @throws USAGE for an invalid address; the client's methods throw POLICY_UNAUTHORISED, POLICY_FORBIDDEN */
export function createGuardClient(options: HttpOptions): GuardClient {
  const send = createSend(options);
  return {
    list: () => getList(send, "/v1/guards", "guards"),
    acknowledge: async (alarms, reason) =>
      (await postJson<{ alarms: GuardAlarm[] }>(send, "/v1/guards/acknowledgements", { alarms, reason })).alarms,
    retire: ({ name, issuer }, reason) =>
      postJson<GuardState>(send, "/v1/guards/retirements", { name, issuer, reason }, ["retired"]),
  };
}

/**
 * Sends the guard at `url` the changes that an application vouches for. Bytes are sent as `\x` followed by hexadecimal
 * digits, and a bigint as text.
 * @throws UNAVAILABLE_SERVER, UNAVAILABLE_TIMEOUT, POLICY_UNAUTHORISED, MALFORMED_REQUEST
 */
export async function submitVouchers(options: HttpOptions, changes: readonly object[]): Promise<void> {
  const body = JSON.stringify({ changes }, function asJson(this: Record<string, unknown>, name, value: unknown) {
    const rawValue = this[name]; // the value before its `toJSON` method converted it
    if (rawValue instanceof Uint8Array) return `\\x${encodeHex(rawValue)}`;
    return typeof value === "bigint" ? String(value) : value;
  });
  try {
    await createSend(options)({ path: "/v1/vouchers", method: "POST", body, contentType: "application/json" });
  } catch (cause) {
    if (!isAttestryError(cause) || !/^UNAVAILABLE_(SERVER|TIMEOUT)$/.test(cause.code)) throw cause;
    throw new AttestryError(cause.code, cause.message.replace(/\b(Attestry )?server\b/, "guard"), {
      data: cause.data,
      cause,
    });
  }
}
