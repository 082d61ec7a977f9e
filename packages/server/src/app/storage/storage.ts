/**
 * The `Storage` port: a notary's log, issuers and vault. Its drivers are files of the data folder (`sqlite/storage.ts`)
 * and databases that several notaries share (`shared/storage.ts`).
 */
import type { IssuerStore } from "../../log/issuers/issuer-store.ts";
import type { LogStore, SignedHead } from "../../log/store/log-store.ts";
import type { RegisterStore } from "../../registers/store.ts";
import type { Catalogue } from "../../vault/catalogue/catalogue.ts";
import type { ObjectStore } from "../../vault/objects/object-store.ts";

export interface LogOptions {
  /** Required to create a log; if given for an existing log, it must match. */
  readonly origin?: string | undefined;
  /** For the audit: writes nothing, and may run beside the notary. */
  readonly readOnly?: boolean | undefined;
  /**
   * Whether the notary's keys signed a head of the log. Only then may its `log.mark` stop the other notaries from
   * extending the log.
   */
  readonly isOwn?: ((origin: string, head: SignedHead) => Promise<boolean>) | undefined;
}

/** Each part is closed separately, and may stay open after the storage is closed. */
export interface Storage {
  /** Whether other notaries may use it too, each with its own data folder and the same keys. */
  readonly isShared: boolean;

  /** Whether there is a log. @throws as `openLog` */
  hasLog(): Promise<boolean>;

  /**
   * Opens the log, or creates it.
   * @throws CONFLICT_EXISTS when it has another origin; USAGE when it is new and no origin is given; FATAL_CORRUPT when
   *   it is damaged, or behind `log.mark`; FATAL_VERSION when a newer version wrote it; UNAVAILABLE_STORAGE; NOT_FOUND
   *   when `readOnly` and it does not exist
   */
  openLog(options: LogOptions): Promise<LogStore>;

  /** Whether there is a store of issuers: if a log with entries has none, it was lost. */
  hasIssuers(): Promise<boolean>;

  /** @throws FATAL_CORRUPT, FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE */
  openIssuers(readOnly?: boolean): Promise<IssuerStore>;

  /**
   * @throws NOT_FOUND when `readOnly` and it does not exist; FATAL_CORRUPT, FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE
   */
  openCatalogue(readOnly?: boolean): Promise<Catalogue>;

  /** @throws as `openCatalogue` */
  openObjects(readOnly?: boolean): Promise<ObjectStore>;

  /**
   * What the notary keeps of its registers. @throws NOT_FOUND when `readOnly` and there are none; FATAL_CORRUPT,
   * FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE
   */
  openRegisters(readOnly?: boolean): Promise<RegisterStore>;

  close(): Promise<void>;
}
