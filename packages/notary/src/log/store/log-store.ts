/**
 * The `LogStore` port: storage of the log's entries, tiles and heads. One batch is one atomic, durable write, and the
 * tree size changes by compare-and-swap, so two writers can never fork the log. Every driver passes
 * `log-store.contract.ts`.
 */

/**
 * A tree head. `time` is when it was signed, in whole seconds of Unix time. It never decreases from one head to the
 * next, except at a clock correction (`clock-correction.ts`).
 */
export interface Head {
  readonly size: number;
  readonly rootHash: Uint8Array;
  readonly time: number;
}

/** The head of each batch as it is stored: enough to check every head that was ever published. */
export interface SignedHead extends Head {
  /** The log's raw Ed25519 signature (64 bytes) over the checkpoint's text. */
  readonly noteSignature: Uint8Array;
  /** The log's raw ES256 signature (64 bytes) over the receipt's to-be-signed bytes. */
  readonly receiptSignature: Uint8Array;
}

/** The newest head, with the complete signed note (all signature lines) as it is served. */
export interface CurrentHead extends SignedHead {
  readonly note: Uint8Array;
}

/** An entry that passed admission and has no index yet. */
export interface AdmittedEntry {
  /** The entry's bytes in the log: at most 65,535. */
  readonly entry: Uint8Array;
  /** RFC 9162 leaf hash of `entry`, 32 bytes. */
  readonly leafHash: Uint8Array;
  /** The statement's `iat`, whole seconds. */
  readonly issuedAt: number;
  /**
   * Look-up keys of `lookUpKeyBytes` bytes each, concatenated: truncated hashes of the values that the entry is found by. A
   * repeated key counts once.
   */
  readonly lookUpKeys: Uint8Array;
}

/** The hashes of one tile so far: 1 to 256 of 32 bytes each. A partial tile is a prefix of the full one. */
export interface Tile {
  readonly level: number;
  readonly index: number;
  readonly hashes: Uint8Array;
}

export interface Batch {
  /** The size that the batch extends; 0 also when there is no head yet. */
  readonly expectedSize: number;
  /**
   * The entries, which get the indexes `expectedSize`, `expectedSize + 1` and so on. Empty only for the first head of
   * an empty log.
   */
  readonly entries: readonly AdmittedEntry[];
  /** Every tile that changes, with all its hashes. */
  readonly tiles: readonly Tile[];
  /** `head.size` is `expectedSize + entries.length`. */
  readonly head: CurrentHead;
}

export interface LookUpRange {
  /** First index of the range. */
  readonly from: number;
  /** First index after the range. */
  readonly to: number;
  readonly limit: number;
  readonly order: "ascending" | "descending";
}

/**
 * The rows of each table as `scan` returns them. The primary keys are: `entries` (index), `tiles` (level, index),
 * `seen` (issuedAt, leafHash), `lookUps` (run, key, index), and for `heads` and `cosigned` the size.
 */
export interface LogRows {
  entries: { readonly index: number; readonly entry: Uint8Array };
  tiles: Tile;
  /** One row for each entry: finds a statement that is registered again. */
  seen: { readonly issuedAt: number; readonly leafHash: Uint8Array; readonly index: number };
  /**
   * `run` is the index divided by `entriesPerRun`, rounded down: rows of one run are stored together, whatever their
   * keys.
   */
  lookUps: { readonly run: number; readonly key: Uint8Array; readonly index: number };
  /** One row for each batch; `previousSize` is the size that the batch extended, so that a missing row is detected. */
  heads: SignedHead & { readonly previousSize: number };
  cosigned: { readonly size: number; readonly note: Uint8Array };
}

/**
 * Errors of every method: UNAVAILABLE_STORAGE when the storage refuses temporarily, FATAL_CORRUPT when its content is
 * invalid.
 */
export interface LogStore {
  /** The log's origin, set when the store was created, and permanent. */
  readonly origin: string;

  /** For a log that several processes may write to; undefined when a lock allows only one. */
  readonly shared?: SharedLog | undefined;

  /** Undefined only before the first `append`. A store that was opened for writing returns only durable heads. */
  readHead(): Promise<CurrentHead | undefined>;

  /** Records that this process has seen a durable head, so that the next start refuses a log that lacks it. */
  recordDurableHead(head: Head): void;

  /**
   * Writes a batch in one transaction. When it resolves, the batch is durable (fsynced) and visible to every reader.
   * When it rejects, either all of it or nothing was written, and `readHead` says which.
   * @throws CONFLICT_SIZE when the stored size is not `expectedSize`
   */
  append(batch: Batch): Promise<void>;

  /** Writes as `append` does, without changing anything: resolves when a batch could be written now. */
  probeWrite(): Promise<void>;

  /** For each statement the index of the entry with that time of issue and leaf hash, or undefined. */
  findDuplicates(statements: readonly Pick<AdmittedEntry, "issuedAt" | "leafHash">[]): Promise<(number | undefined)[]>;

  /**
   * The entries with `from` ≤ index < `to` ≤ the head's size, in order.
   * @throws FATAL_CORRUPT when one is missing; `data.index` says which
   */
  readEntries(from: number, to: number): Promise<Uint8Array[]>;

  /** The tile's hashes so far, or undefined when it has none. */
  readTile(level: number, index: number): Promise<Uint8Array | undefined>;

  /** Indexes of the entries under a key, in order. Keys are truncated: read each entry and compare it. */
  lookUp(key: Uint8Array, range: LookUpRange): Promise<number[]>;

  /** The head of the entry's own batch: its `time` is when the entry was registered. */
  readHeadOf(index: number): Promise<(SignedHead & { readonly previousSize?: number }) | undefined>;

  /**
   * The size of the last head before `time`: the entries registered in [a, b) are those from `sizeAt(a)` to
   * `sizeAt(b)`.
   */
  sizeAt(time: number): Promise<number>;

  /** Stores a cosigned checkpoint; replaces one of the same size. Durable when it resolves. */
  putCosigned(size: number, note: Uint8Array): Promise<void>;

  /** The earliest cosigned checkpoint that covers an entry. */
  readCosigned(index: number): Promise<LogRows["cosigned"] | undefined>;

  readLatestCosigned(): Promise<LogRows["cosigned"] | undefined>;

  /**
   * For the audit: up to `limit` stored rows, in the order of the primary key, after the given one. Their content is
   * not checked; a value of the wrong type is returned as −1 or as no bytes.
   */
  scan<T extends keyof LogRows>(table: T, after: LogRows[T] | undefined, limit: number): Promise<LogRows[T][]>;

  /** The storage's own check of its files: one line for each problem. Reads all of them. */
  check(): Promise<string[]>;

  /** Closes the storage and releases its lock. Later calls reject. */
  close(): Promise<void>;
}

/**
 * Coordination of several processes that write to one log. The log's integrity does not depend on this coordination,
 * only on the compare-and-swap.
 */
export interface SharedLog {
  /**
   * Runs `write` with the stored size while no other process runs one. After some seconds of waiting, because another
   * process hangs, it runs anyway.
   */
  withWriteLock<T>(write: (size: number) => Promise<T>): Promise<T>;

  /** The storage's own clock, milliseconds of Unix time. */
  readTime?(): Promise<number>;

  /** The stored size, which nothing has checked. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
  readSize(): Promise<number>;

  /** Calls back with the stored size several times a second, until the store is closed. */
  watch(onSize: (size: number) => Promise<void>): void;

  /** Stops all processes from extending the log, because it lost a head that this one knew. */
  reportLoss(lost: Pick<Head, "size">): Promise<void>;
}

/** Length of a look-up key in bytes. */
export const lookUpKeyBytes = 8;

/** Splits an entry's concatenated look-up keys into views, without copying. */
export function splitKeys(keys: Uint8Array): Uint8Array[] {
  const views: Uint8Array[] = [];
  for (let offset = 0; offset < keys.length; offset += lookUpKeyBytes)
    views.push(keys.subarray(offset, offset + lookUpKeyBytes));
  return views;
}

/** How many entries share a run of look-up rows: new rows change one small region, and a search probes each run. */
export const entriesPerRun = 32_768;

export interface LogOptions {
  /** Required to create a log; if given for an existing log, it must match. */
  readonly origin?: string | undefined;
  /** For the audit: writes nothing, and may run beside the notary. */
  readonly readOnly?: boolean | undefined;
  /**
   * Whether this notary's keys signed the given head. If they did not, this notary's `log.mark` must not stop the other
   * notaries from extending the log.
   */
  readonly isOwnHead?: ((origin: string, head: SignedHead) => Promise<boolean>) | undefined;
}
