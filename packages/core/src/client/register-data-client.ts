/**
 * A client for a notary's registers as data: exports of all records, credentials for wallets, and erasures by lawful
 * order.
 */
import { decodeBase64 } from "../bytes.ts";
import { v } from "../json/json-schema.ts";
import type { CredentialRequest, ErasureAnswer, ErasureRequest, ExportPage } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, postJson } from "./json-requests.ts";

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
  const registerPath = (register: string, rest: string): string =>
    `/v1/registers/${encodeURIComponent(register)}${rest}`;
  const recordPath = (register: string, number: string): string =>
    registerPath(register, `/records/${encodeURIComponent(number)}`);
  return {
    exportRecords: (register, after, { skipDamaged = false } = {}) => {
      const query = new URLSearchParams({
        ...(after !== undefined && { after }),
        ...(skipDamaged && { skipDamaged: "true" }),
      });
      return getJson(send, registerPath(register, query.size === 0 ? "/export" : `/export?${query}`), ["records"]);
    },
    async credential(register, number, request = {}) {
      const response = await postJson<{ credential: string; proof: string }>(
        send,
        `${recordPath(register, number)}/credentials`,
        request,
        { credential: v.string(), proof: v.string() },
      );
      const proof = decodeBase64(response.proof);
      const { checkServedCredential } = await import("./served-credential.ts");
      await checkServedCredential(response.credential, proof, { register, number, holderKey: request.holderKey });
      return { credential: response.credential, proof };
    },
    erase: (register, number, request) => postJson(send, `${recordPath(register, number)}/erasures`, request),
  };
}
