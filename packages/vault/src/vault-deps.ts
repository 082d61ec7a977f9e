/** What all functions of an open vault are built on. */

import type { Logger } from "pino";
import type { CustodyEventLogger } from "./custody-event-logger.ts";
import type { ObjectLookup } from "./object-lookup.ts";
import type { VaultPapers } from "./papers/vault-papers.ts";
import type { RecordClasses } from "./retention.ts";
import type { CatalogueWriter, ObjectReader } from "./state/object-reader.ts";
import type { UploadReader } from "./state/upload-reader.ts";
import type { VaultOptions } from "./vault-options.ts";

export interface VaultDeps extends Omit<VaultOptions, "catalogue" | "recordClasses"> {
  readonly catalogue: CatalogueWriter;
  readonly reader: ObjectReader;
  readonly uploadReader: UploadReader;
  readonly eventLogger: CustodyEventLogger;
  readonly lookup: ObjectLookup;
  readonly papers: VaultPapers;
  readonly recordClasses: () => RecordClasses;
  readonly clock: () => number;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly unconfirmedSeconds: () => number;
  readonly uploadTtlMs: number;
  readonly logger: Logger;
}
