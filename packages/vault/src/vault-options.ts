/** What a vault is built from. */

import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { Notary } from "@attestry/notary/internal/notary";
import type { Peers } from "@attestry/notary/internal/peers";
import type { Logger } from "pino";
import type { Catalogue } from "./catalogue/catalogue.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import type { ObjectStore } from "./objects/object-store.ts";
import type { RecordClasses, Retention } from "./retention.ts";

export interface VaultOptions {
  readonly catalogue: Catalogue;
  readonly objects: ObjectStore;
  readonly keys: KeyWrapper;
  /** Whether other notaries use the catalogue too. */
  readonly isShared?: boolean;
  /** Set when other notaries may rotate the key: as `SharedVaultKeys.checkKeyCurrent`. */
  readonly checkKeyCurrent?: (() => Promise<void>) | undefined;
  readonly peers?: Pick<Peers, "publish" | "readPublished" | "sendHeartbeat"> | undefined;
  /** Called with the current key's id before a rotation re-wraps anything. */
  readonly onNewKey?: (id: string) => Promise<void>;
  /** Rejects while the object store is not known to be this notary's. */
  readonly checkStore?: () => Promise<void>;
  /** As `Notary.unconfirmedSeconds`. Default: none. */
  readonly unconfirmedSeconds?: () => number;
  /** How many of the log's entries came from a backup. Default: none. */
  readonly restoredEntryCount?: number;
  readonly notary: Pick<Notary, "register" | "entry" | "find" | "findReplaced" | "state">;
  /** Signs the custody events. */
  readonly issuer: NotaryIssuer;
  /** Default: only "general", without retention. */
  readonly recordClasses?: RecordClasses;
  /** The classes in the log, which override `recordClasses`. Set when other notaries may change classes too. */
  readonly loggedClasses?: () => RecordClasses;
  /** Makes a change of a record class durable. Default: it lasts as long as the process. */
  readonly saveRecordClass?: (name: string, retention: Retention) => Promise<void>;
  /** Milliseconds of Unix time. */
  readonly clock?: () => number;
  /** Milliseconds without activity after which an upload may be removed. Default: 7 days. */
  readonly uploadTtlMs?: number;
  readonly logger?: Logger;
}
