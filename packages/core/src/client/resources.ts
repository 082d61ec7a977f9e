/** What the client adds to the notary's answers. The answers themselves are in `api-types.ts`. */
import type { Generation } from "../log-keys/history.ts";
import type { StatusAnswer, StatusHistory } from "./api-types.ts";

/** An older notary, or one whose log is empty, may leave these out. */
type Optional = "checkpointTime" | "queue" | "witnesses" | "anchoring";

/** `GET /v1/status` */
export interface NotaryStatus
  extends Omit<StatusAnswer, Optional | "keyChanges">,
    Partial<Pick<StatusAnswer, Optional>> {
  /** The changes that led to these keys, oldest first, in base64; absent for a log with its first keys. */
  readonly keyChanges?: StatusAnswer["keyChanges"] | undefined;
  /** Not sent: the client derives it from `keyChanges`, whose signatures it checks. */
  readonly earlierKeys?: readonly Generation[] | undefined;
}

export type HistorySpan = StatusHistory["span"];
