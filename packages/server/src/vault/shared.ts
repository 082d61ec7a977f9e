/** What all functions of an open vault are built on. */
import type { Logger } from "pino";
import type { LookUp } from "./lookup.ts";
import type { VaultOptions } from "./options.ts";
import type { Recorder } from "./recording.ts";
import type { RecordClasses } from "./retention.ts";
import type { CatalogueWriter, Reader } from "./state/reader.ts";
import type { UploadReader } from "./state/uploads.ts";

export interface Shared extends Omit<VaultOptions, "catalogue" | "recordClasses"> {
  readonly catalogue: CatalogueWriter;
  readonly reader: Reader;
  readonly uploadReader: UploadReader;
  readonly recorder: Recorder;
  readonly lookUp: LookUp;
  readonly recordClasses: () => RecordClasses;
  readonly clock: () => number;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly unconfirmedSeconds: () => number;
  readonly uploadLife: number;
  readonly logger: Logger;
}
