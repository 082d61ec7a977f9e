/** The review and the confirmation of a restored notary (docs/operate/restore.md). */
import { waitFor } from "../async/schedule.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import { fallbackIf } from "../fallback.ts";
import { isRehearsalOrigin } from "../note/rehearsal-origin.ts";
import type { LastNumber, LastNumberQuestion, RestoreReview, StatusAnswer } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, getList, postJson } from "./json-requests.ts";

/** Until the first confirmation, all methods need `admin.token`, or a session from its link. */
export interface RestoreClient {
  review(): Promise<RestoreReview>;
  /**
   * Lets the notary decide how its log goes on, and waits until it runs as the successor, if it needs one. Safe to repeat.
   * @returns the origin under which the log goes on
   * @throws CONFLICT_LOCKED if something stands in the way; UNAVAILABLE_LOG if the notary has kept its old log after all;
   *   UNAVAILABLE_SERVER if it has not come back within an hour
   */
  decide(): Promise<string>;
  /**
   * Safe to repeat.
   * @param scope `access` lets the listed grants work again; `all` also opens the registers to the public
   * @throws UNAVAILABLE_LOG from a copy that is behind
   */
  confirm(scope: "access" | "all"): Promise<RestoreReview>;
  /**
   * Says that no other copy of the notary runs, so that this one may use the backup, partners, ledgers and mail. A
   * rehearsal also gets a new name. @throws as `decide`
   */
  takeOver(): Promise<RestoreReview>;
  /** The registers whose last number can still be given. Without it, a register leaves a safe gap. */
  lastNumbers(): Promise<LastNumberQuestion[]>;
  /** Safe to repeat. @throws MALFORMED_REQUEST; CONFLICT_EXISTS once a later number has been given out */
  giveLastNumber(answer: LastNumber): Promise<void>;
}

/** Each head of the log is signed again, which takes minutes for a large one. */
const switchTimeoutMs = 3_600_000;

const isUnavailable = (error: unknown): boolean => isAttestryError(error) && error.code.startsWith("UNAVAILABLE");

/** @throws USAGE for an invalid address */
export function createRestoreClient(options: HttpOptions): RestoreClient {
  const send = createSend(options);
  const { token: _, ...anonymous } = options; // the successor may have another admin.token
  const sendAnonymously = createSend(anonymous);
  const review: RestoreClient["review"] = () => getJson(send, "/v1/restore", ["grants"]);

  /** Whether the notary runs under this origin. While it starts again, it gives no answer, or 503. */
  async function runsAs(origin: string): Promise<boolean> {
    const status = await getJson<StatusAnswer>(sendAnonymously, "/v1/status", []).catch(
      fallbackIf(isUnavailable, undefined),
    );
    if (status === undefined || status.origin === origin) return status !== undefined;
    const problem = (await review().catch(fallbackIf(isAttestryError, undefined)))?.decision?.problem;
    if (problem === undefined) return false;
    throw new AttestryError("UNAVAILABLE_LOG", `No successor log could be begun. ${problem}`);
  }

  async function decide(): Promise<string> {
    const { origin } = await postJson<{ readonly origin: string }>(send, "/v1/restore/decision", {});
    if (!(await waitFor(() => runsAs(origin), switchTimeoutMs)))
      throw new AttestryError("UNAVAILABLE_SERVER", "The server has not started again. Its own log says why.");
    return origin;
  }

  async function takeOver(): Promise<RestoreReview> {
    const answer = await postJson<RestoreReview>(send, "/v1/restore/takeover", {});
    const { origin } = await getJson<StatusAnswer>(sendAnonymously, "/v1/status", []);
    return isRehearsalOrigin(origin) ? decide().then(review) : answer;
  }

  return {
    review,
    decide,
    confirm: (scope) => postJson(send, "/v1/restore/confirmation", { scope }),
    takeOver,
    lastNumbers: () => getList(send, "/v1/restore/numbers", "questions"),
    giveLastNumber: async (answer) => void (await postJson(send, "/v1/restore/numbers", answer)),
  };
}
