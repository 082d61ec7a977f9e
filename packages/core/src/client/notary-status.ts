/** The members that the client adds to the notary's responses. The responses themselves are in `api-types.ts`. */
import type { Generation } from "../log-keys/key-history.ts";
import type { StatusAnswer, StatusHistory } from "./api-types.ts";

/** A mirror, or a notary whose log is empty, may leave these out. */
type OptionalStatusKey = "checkpointTime" | "queue" | "witnesses" | "anchoring";

/** `GET /v1/status` */
export interface NotaryStatus
  extends Omit<StatusAnswer, OptionalStatusKey | "keyChanges" | "operator">,
    Partial<Pick<StatusAnswer, OptionalStatusKey>> {
  /** The changes that led to these keys, oldest first, in base64; absent for a log with its first keys. */
  readonly keyChanges?: StatusAnswer["keyChanges"] | undefined;
  /** The operator statement in base64, unchecked; a mirror may lack it. */
  readonly operator?: StatusAnswer["operator"] | undefined;
  /** Not sent: the client derives it from `keyChanges`, whose signatures it checks. */
  readonly earlierKeys?: readonly Generation[] | undefined;
  /** Sent only by a mirror: the location of its files (docs/format/mirror.md). `reachNotary` reads it. */
  readonly mirror?: unknown;
}

/** The state of the log that a mirror has, as the log signed it. */
export interface MirrorCopy {
  /** The time up to which the mirror has all entries, in whole seconds since 1970. */
  readonly asOf: number;
  /** A signed note. */
  readonly checkpoint: string;
}

export type HistorySpan = StatusHistory["span"];
