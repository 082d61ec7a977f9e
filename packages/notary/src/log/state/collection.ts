/**
 * How a feature declares stored state. A collection is a table and the answer to one question: what must be stored under
 * this key? Checked reading, the audit and the repair all follow from that answer (`compare-rows.ts`).
 */
import type { CborValue } from "@attestry/core";
import type { DatabaseSchema, Tables } from "@attestry/platform/internal/db";
import type { SealCheck, SealedContent } from "@attestry/platform/internal/keys";
import type { AuditFinding } from "../audit/finding.ts";
import type { NotaryState } from "../map/notary-state.ts";
import type { StoredItem } from "../map/stored-item.ts";

export interface Collection<Row extends object = object, TSources extends CollectionSources = CollectionSources>
  extends CollectionDeclaration<Row> {
  /**
   * - `logged`: the log has each row's hash. Only a backup brings a lost row back.
   * - `derived`: the rows follow from logged ones, so the repair rebuilds them.
   * - `sealed`: a row shows that the notary wrote it, but not that it is the newest. The deletion of such a row is not
   *   detected.
   */
  readonly trust: "logged" | "derived" | "sealed";
  /**
   * What must be stored. The copies are not trusted: a value from them counts only if the log or a seal confirms it.
   * @param target the stored row or, if there is none, what `requiredRows` yielded
   */
  getExpectation(target: Partial<Row>, copies: RowCopies<Row>, sources: TSources): Promise<RowExpectation<Row>>;
  /** A fast pre-check for a large table: which rows of a page surely match. `getExpectation` is called only for the others. */
  precheck?(stored: readonly Row[], sources: TSources): Promise<readonly boolean[]>;
  /**
   * Yields the rows that may have to exist. Each row is identified by its key, or by other columns if the key is lost
   * with the row.
   */
  requiredRows?(sources: TSources): AsyncIterable<Partial<Row>>;
  /** The keys of the rows that this event changes. They are written when it is recorded (`collection-store.ts`). */
  keysChangedBy?(event: NotaryEvent): Partial<Row>[];
  /**
   * The rows that this event changes, with the texts that the event gives them. Those texts must fit their columns.
   * Default: only the rows' keys.
   */
  rowsWrittenBy?(event: NotaryEvent): Partial<Row>[];
}

/** Something that the notary did, and whose hash is in the log. */
export interface NotaryEvent {
  readonly entryIndex: number;
  readonly action: string;
  readonly facts: Readonly<Record<string, CborValue>>;
  readonly details: Readonly<Record<string, CborValue>>;
}

/** Where a collection is stored, and how its rows are named. */
export interface CollectionDeclaration<Row extends object> {
  readonly schema: DatabaseSchema;
  readonly table: string;
  readonly key: readonly [string, ...string[]];
  /** The kind of row in the audit's findings. */
  readonly findingKind: AuditFinding["record"];
  /** A row's name within a sentence, such as `the token "clerk"`. */
  describeRow(row: Partial<Row>): string;
  /** A row's location in findings. Default: the table and the key. */
  locationOf?(row: Partial<Row>): AuditFinding["at"];
  /** A row's name in alarms, from its expected values if it has any. Default: the table and the key. */
  storedItemOf?(
    expected: Partial<Row> | undefined,
    target: Partial<Row>,
  ): Omit<StoredItem, "part"> & Partial<StoredItem>;
  /** The names of columns in findings. Default: the column's own, in camel case. */
  readonly columnLabels?: Readonly<Record<string, string>>;
  /** Columns that change along with most other edits. One is reported (the first) only if no other column differs. */
  readonly secondaryColumns?: readonly string[];
  /** Columns that findings and evidence have only as a hash, so that no copy outlasts an erasure. */
  readonly secretColumns?: readonly string[];
}

export interface RowCopies<Row> {
  readonly stored: Row | undefined;
  /** The backup's row under the same key. Only the repair has one. */
  readonly backup: Row | undefined;
}

export interface RowExpectation<Row> {
  /**
   * - `present`: the row must have the values in `row`. Other columns are not compared.
   * - `absent`: there must be no row.
   * - `lost`: there must be a row, but no copy of it fits. The repair changes nothing, and asks for a backup.
   * - `any`: whatever is stored is right, or cannot be judged here.
   */
  readonly status: "present" | "absent" | "lost" | "any";
  /** For `lost`: the values that are known nevertheless. */
  readonly row?: Partial<Row>;
  /** For `lost`: the columns for which no copy has a fitting value. */
  readonly unrecoverableColumns?: readonly string[];
  /**
   * A running or interrupted notary, or an upgrade, can leave this difference: it raises no alarm, but the repair acts.
   */
  readonly isTolerated?: boolean;
  /** For `absent`: the row may be the only copy of something, so the repair keeps it while anything is lost. */
  readonly mayBeNeeded?: boolean;
  /** What the repair lists as needing a backup. Default: the name of a `lost` row. */
  readonly missingData?: string | undefined;
  /** One finding for the whole difference, instead of one per column. `description` follows the row's name. */
  readonly finding?: RowFinding | undefined;
  /** The row's name, with what the log adds to it. */
  readonly name?: string;
  /** What the log adds to the row's location. */
  readonly at?: AuditFinding["at"];
}

export interface RowFinding {
  readonly problem: AuditFinding["problem"];
  readonly description: string;
  /** Set where an auditor must learn more than the `problem` says. */
  readonly code?: "access-not-granted" | "erased-data-stored" | "alert-not-sent" | "anchor-beyond-trail";
}

/** Opens a schema's tables; undefined if they do not exist. */
export type TablesOf = <DB>(schema: DatabaseSchema<DB>) => Promise<Tables<DB> | undefined>;

/** The data from which `getExpectation` derives a row. A feature may require more, such as its keys. */
export interface CollectionSources {
  readonly notaryState: NotaryState;
  readonly hasValidSeal: SealCheck;
  /** In a running notary only the present key's seals count, since a replaced key may have been stolen. */
  readonly hasCurrentSeal?: SealCheck;
  /** In a running notary: the events that are in the log, but whose rows may not be written yet. */
  eventsInProgress?(): Promise<readonly NotaryEvent[]>;
  /** Missing in the audit, which has no private key. */
  readonly seal?: ((content: SealedContent) => Promise<string>) | undefined;
  readonly tablesOf: TablesOf;
  /** A backup's tables. */
  readonly backupTablesOf?: TablesOf | undefined;
}

/** Runs `derive` once for each audit or repair, however many rows and collections ask. */
export function memoizeBySources<TSources extends object, T>(
  derive: (sources: TSources) => T,
): (sources: TSources) => T {
  const cache = new WeakMap<TSources, T>();
  return (sources) => {
    if (!cache.has(sources)) cache.set(sources, derive(sources));
    return cache.get(sources) as T;
  };
}
