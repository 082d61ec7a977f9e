/**
 * The entries and times that the notary serves. Each is proved against the head that this process trusts, so an edited
 * row is refused, and never shown.
 */

import { AttestryError, checkInclusion, entryHashes, isAttestryError, leafHash, type Statement } from "@attestry/core";
import { issuerId, laterEntriesKey, laterIssuersKey, parseEntryList, parseIssuerList } from "@attestry/core/map";
import { LRUCache } from "lru-cache";
import { type FoundEntry, parseStoredEntry } from "./find-entries.ts";
import type { HeadVerifier } from "./head-signer.ts";
import type { LogReader } from "./log-reader.ts";
import type { LogState } from "./map/log-state.ts";
import { isTreePrefix } from "./map/read-proved.ts";
import type { Head, LogStore, SignedHead } from "./store/log-store.ts";

/** All methods throw FATAL_CORRUPT for what is missing or differs from the log, and UNAVAILABLE_STORAGE. */
export interface ProvedEntries {
  /** @throws NOT_FOUND */
  read(index: number): Promise<FoundEntry>;
  /** The head of the entry's own batch. @throws NOT_FOUND */
  readBatchHead(index: number): Promise<SignedHead>;
  /** The entries that supersede or revoke the one with that leaf hash, by one issuer or by any; newest first. */
  findRelated(target: Uint8Array, issuer?: string): Promise<number[]>;
  /**
   * The entries that supersede or revoke a statement or its twin (the same statement with the other valid form of its
   * ECDSA signature). Entries by the statement's issuer come first, so that other issuers cannot displace them.
   */
  findLaterEntries(statement: Statement): Promise<number[]>;
}

export interface ProvedEntriesOptions {
  readonly store: LogStore;
  readonly reader: LogReader;
  readonly signer: Pick<HeadVerifier, "check">;
  readonly logState: LogState;
  readonly head: () => Head;
}

/** How many checked heads are cached. Checking a head means verifying two signatures. */
const maxCachedHeads = 4096;

export function createProvedEntries(options: ProvedEntriesOptions): ProvedEntries {
  const { store, reader, signer, logState, head } = options;
  const checkedHeads = new LRUCache<number, SignedHead>({ max: maxCachedHeads }); // by size

  /** Whether the log has that many entries, counting those that other notaries of its database wrote. */
  async function hasSize(size: number): Promise<boolean> {
    if (size > head().size) await logState.refresh();
    return size <= head().size;
  }

  /** Reports a failed check as damage to the notary's storage, so that nobody suspects the file being verified. */
  async function proveOrReport<T>(index: number, prove: () => Promise<T | undefined>): Promise<T> {
    const item = { part: "log", kind: "entry", id: String(index) };
    let cause: unknown;
    const value = await prove().catch((error: unknown) => {
      if (!isAttestryError(error) || error.code.startsWith("UNAVAILABLE")) throw error;
      cause = error;
      return undefined;
    });
    if (value !== undefined) {
      logState.mismatches.clear(item);
      return value;
    }
    reader.clearCache(); // so that a damaged tile does not stay cached after its repair
    logState.mismatches.report(item);
    throw new AttestryError("FATAL_CORRUPT", `The stored data of entry ${index} is damaged. Run attestry audit.`, {
      cause,
    });
  }

  async function readCheckedHead(index: number): Promise<SignedHead | undefined> {
    const storedHead = await store.readHeadOf(index);
    if (storedHead === undefined || storedHead.size <= index) return undefined;
    // The entry's own head is missing. The next head is not used instead, since it would give the entry a later time.
    if (index < (storedHead.previousSize ?? 0)) return undefined;
    const cachedHead = checkedHeads.get(storedHead.size);
    if (cachedHead !== undefined && isSameRow(cachedHead, storedHead)) return cachedHead;
    await signer.check(storedHead);
    if (!(await hasSize(storedHead.size)) || !(await isTreePrefix(options, storedHead, head()))) return undefined;
    checkedHeads.set(storedHead.size, storedHead);
    return storedHead;
  }

  async function proveEntry<T>(index: number, prove: () => Promise<T | undefined>): Promise<T> {
    if (!(await hasSize(index + 1))) throw new AttestryError("NOT_FOUND", `The log has no entry ${index}.`);
    return proveOrReport(index, prove);
  }

  async function readChecked(index: number): Promise<FoundEntry | undefined> {
    const [batchHead, [entry]] = await Promise.all([readCheckedHead(index), store.readEntries(index, index + 1)]);
    if (batchHead === undefined || entry === undefined) return undefined;
    const hash = leafHash(entry);
    const path = await reader.inclusionPath(index, batchHead.size);
    checkInclusion({ index, size: batchHead.size, leafHash: hash, path, root: batchHead.rootHash });
    return { index, leafHash: hash, statement: parseStoredEntry(entry, index), registeredAt: batchHead.time };
  }

  function listRelated(targets: readonly Uint8Array[], issuer?: string): Promise<number[]> {
    return logState.read((map) => {
      const indexes = targets.flatMap((target) => {
        const issuerIds = issuer === undefined ? parseIssuerList(map.get(laterIssuersKey(target))) : [issuerId(issuer)];
        return issuerIds.flatMap((id) => parseEntryList(map.get(laterEntriesKey(target, id))));
      });
      return indexes.sort((a, b) => b - a);
    });
  }

  return {
    read: (index) => proveEntry(index, () => readChecked(index)),
    readBatchHead: (index) => proveEntry(index, () => readCheckedHead(index)),
    findRelated: (target, issuer) => listRelated([target], issuer),
    async findLaterEntries(statement) {
      const targets = entryHashes(statement);
      const indexes = await listRelated(targets);
      return indexes.length === 0
        ? indexes
        : [...new Set([...(await listRelated(targets, statement.issuer)), ...indexes])];
    },
  };
}

function isSameRow(a: SignedHead, b: SignedHead): boolean {
  const byteFields = ["rootHash", "noteSignature", "receiptSignature"] as const;
  return a.time === b.time && byteFields.every((field) => Buffer.compare(a[field], b[field]) === 0);
}
