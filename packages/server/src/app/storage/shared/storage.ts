/** The `Storage` of databases that several notaries share. Only the SQL differs by kind. */

import { type Database, onOwnHand } from "../../../db/shared/database.ts";
import { type IssuerSql, openSharedIssuers } from "../../../log/issuers/shared-store.ts";
import type { LogSql } from "../../../log/store/shared/log-sql.ts";
import { hasSharedLog, openSharedLog } from "../../../log/store/shared/log-store.ts";
import type { RegisterStore } from "../../../registers/store.ts";
import type { Catalogue } from "../../../vault/catalogue/catalogue.ts";
import { type ObjectSql, openSharedObjects } from "../../../vault/objects/sql-store.ts";
import type { Storage } from "../storage.ts";

/** What each kind of database provides. */
export interface DatabaseKind<D extends Database> {
  readonly log: LogSql;
  readonly issuers: IssuerSql;
  readonly objects: ObjectSql;
  /** Opens its own handle on the database. */
  openCatalogue(database: D, readOnly?: boolean): Promise<Catalogue>;
  /** Opens its own handle on the database. */
  openRegisters(database: D, readOnly?: boolean): Promise<RegisterStore>;
}

/**
 * The storage on a database, which it closes.
 * @param folder of this process's `log.mark`, which detects that the database was restored from an older copy
 */
export function sharedStorage<D extends Database>(
  database: D,
  { log, issuers, objects, openCatalogue, openRegisters }: DatabaseKind<D>,
  folder?: string,
): Storage {
  const hasLog = (): Promise<boolean> => hasSharedLog(database, log);
  return {
    isShared: true,
    hasLog,
    openLog: (options) => onOwnHand(database, (hand) => openSharedLog(hand, log, { ...options, folder })),
    hasIssuers: hasLog, // both are in one database
    openIssuers: (readOnly = false) => onOwnHand(database, (hand) => openSharedIssuers(hand, issuers, readOnly)),
    openCatalogue: (readOnly) => openCatalogue(database, readOnly),
    openObjects: (readOnly = false) => onOwnHand(database, (hand) => openSharedObjects(hand, objects, readOnly)),
    openRegisters: (readOnly) => openRegisters(database, readOnly),
    close: () => database.close(),
  };
}
