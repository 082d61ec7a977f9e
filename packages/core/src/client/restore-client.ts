/** The review and the confirmation of a restored notary (docs/restore.md). */
import type { LastNumber, LastNumberQuestion, RestoreReview } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, getList, postJson } from "./json-requests.ts";

/** Until the first confirmation, both methods need `admin.token`, or a session from its link. */
export interface RestoreClient {
  review(): Promise<RestoreReview>;
  /**
   * Safe to repeat.
   * @param scope `access` lets the listed grants work again; `all` also opens the registers to the public
   * @throws UNAVAILABLE_LOG from a copy that is behind
   */
  confirm(scope: "access" | "all"): Promise<RestoreReview>;
  /** The registers whose last number can still be given. Without it, a register leaves a safe gap. */
  lastNumbers(): Promise<LastNumberQuestion[]>;
  /** Safe to repeat. @throws MALFORMED_REQUEST; CONFLICT_EXISTS once a later number has been given out */
  giveLastNumber(answer: LastNumber): Promise<void>;
}

/** @throws USAGE for an invalid address */
export function createRestoreClient(options: HttpOptions): RestoreClient {
  const send = createSend(options);
  return {
    review: () => getJson(send, "/v1/restore", ["grants"]),
    confirm: (scope) => postJson(send, "/v1/restore/confirmation", { scope }),
    lastNumbers: () => getList(send, "/v1/restore/numbers", "questions"),
    giveLastNumber: async (answer) => void (await postJson(send, "/v1/restore/numbers", answer)),
  };
}
