/**
 * A client for a notary's registers as data: exports of all records, credentials for wallets, and erasures by lawful
 * order.
 */
import { decodeBase64 } from "../bytes.ts";
import type { CredentialRequest, ErasureAnswer, ErasureRequest, ExportPage } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, postJson } from "./json.ts";

export interface RegisterDataClient {
  /** @param after `next` of the page before */
  exportRecords(register: string, after?: string, options?: { readonly skipDamaged?: boolean }): Promise<ExportPage>;
  /** An SD-JWT VC with all its claims disclosed, and the proof file of the part that the notary signed. */
  credential(
    register: string,
    number: string,
    request?: CredentialRequest,
  ): Promise<{ readonly credential: string; readonly proof: Uint8Array }>;
  /** Erases the values permanently: the notary has no other copy. */
  erase(register: string, number: string, request: ErasureRequest): Promise<ErasureAnswer>;
}

/**
 * @throws USAGE for an invalid address; the client's methods throw POLICY_UNAUTHORISED, POLICY_FORBIDDEN, NOT_FOUND,
 *   UNAVAILABLE_*
 */
export function createRegisterDataClient(options: HttpOptions): RegisterDataClient {
  const send = createSend(options);
  const at = (register: string, rest: string): string => `/v1/registers/${encodeURIComponent(register)}${rest}`;
  const recordAt = (register: string, number: string): string => at(register, `/records/${encodeURIComponent(number)}`);
  return {
    exportRecords: (register, after, { skipDamaged = false } = {}) => {
      const query = new URLSearchParams({
        ...(after !== undefined && { after }),
        ...(skipDamaged && { skipDamaged: "true" }),
      });
      return getJson(send, at(register, query.size === 0 ? "/export" : `/export?${query}`), ["records"]);
    },
    async credential(register, number, request = {}) {
      const answer = await postJson<{ credential: string; proof: string }>(
        send,
        `${recordAt(register, number)}/credentials`,
        request,
      );
      return { credential: answer.credential, proof: decodeBase64(answer.proof) };
    },
    erase: (register, number, request) => postJson(send, `${recordAt(register, number)}/erasures`, request),
  };
}
