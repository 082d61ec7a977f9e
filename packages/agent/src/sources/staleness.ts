/** Why a chunk is not new data. It is recorded all the same, but does not keep its source healthy. */
import type { SourceChunk } from "../segmenter.ts";

export interface Staleness {
  readonly reason: "repeat" | "error" | "retained";
  /** The time since the source's last new data, if the source knows it. That may be before the recorder's start. */
  readonly ageMs?: number | undefined;
}

export interface WatchedChunk extends SourceChunk {
  readonly staleness?: Staleness | undefined;
}
