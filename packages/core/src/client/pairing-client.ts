/** A client for administrators who pair their office with another (docs/trust/witness.md). */

import type { PairingList } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, postJson } from "./json-requests.ts";

/** Each method returns the pairings as they are afterwards. */
export interface PairingClient {
  list(): Promise<PairingList>;
  /** @param asksToCosign whether the other office is to vouch for this one */
  invite(asksToCosign: boolean): Promise<PairingList>;
  /** @throws NOT_FOUND if the invitation was used or has expired */
  accept(invitation: string, asksToCosign: boolean): Promise<PairingList>;
  /**
   * Confirms that the other office shows the same code.
   * @param missingEntries needed for a successor log: the pairing's number, which the administrator has seen
   */
  confirm(id: string, code: string, missingEntries?: number): Promise<PairingList>;
  /** Ends a pairing, or cancels an invitation. Earlier cosignatures still count. */
  end(id: string): Promise<PairingList>;
  /** Removes a former partner from the trust file, so that its cosignatures count no more. */
  withdraw(id: string): Promise<PairingList>;
  /** Replaces the keys with which this office cosigns. Each office that it cosigns for must then pair again. */
  replaceWitnessKeys(): Promise<PairingList>;
}

export function createPairingClient(options: HttpOptions): PairingClient {
  const send = createSend(options);
  const postStep = (id: string, step: string, body: object = {}): Promise<PairingList> =>
    postJson(send, `/v1/pairings/${encodeURIComponent(id)}/${step}`, body);
  return {
    list: () => getJson(send, "/v1/pairings", ["pairings"]),
    invite: (asksToCosign) => postJson(send, "/v1/pairings", { asksToCosign }),
    accept: (invitation, asksToCosign) => postJson(send, "/v1/pairings", { invitation, asksToCosign }),
    confirm: (id, code, missingEntries) => postStep(id, "confirm", { code, missingEntries }),
    end: (id) => postStep(id, "end"),
    withdraw: (id) => postStep(id, "withdraw"),
    replaceWitnessKeys: () => postJson(send, "/v1/witness-keys", {}),
  };
}
