/**
 * Searches of the registers' stored indexes. An index only suggests candidates, which are then checked against the log.
 * So a search may miss a record, but shows no false one: its result is `Incomplete`.
 */

import { encodeHex } from "@attestry/core";
import type { Hash, RecordState } from "@attestry/core/register";
import type { Incomplete, Proved } from "@attestry/notary/internal/map";
import { type NewsItem, type RegisterStore, recordSearchKeysOf } from "../register-store.ts";
import type { Secrets } from "../secrets/secrets.ts";
import { listNews, type NewsFilter } from "../tables/news-queries.ts";
import { findDuplicates, findRecords, findRecordsByValue, searchRecords } from "../tables/record-queries.ts";
import { findSecretDigests } from "../tables/secret-queries.ts";
import { parseApplication } from "./application-state.ts";
import { newsOf } from "./due-alerts.ts";
import type { RegisterProver } from "./register-prover.ts";

export interface RegisterSearches {
  /** The numbers of records with one of these holders (`party:ID`) or parcels (`parcel:NUMBER`), sorted. */
  findRecords(register: string, keys: readonly string[], limit: number): Promise<Incomplete<string>>;
  /** The numbers of records that the stored index suggests as duplicates. */
  findDuplicates(register: string, record: string, application: number): Promise<Incomplete<string>>;
  /** Newest first. */
  listNews(register: string, filter: NewsFilter, limit: number): Promise<Incomplete<NewsItem>>;
  /** Records whose number has this prefix, followed by records with a parcel whose number has it. */
  searchRecords(register: string, prefix: string, limit: number): Promise<Incomplete<Proved<RecordState>>>;
  /**
   * What the indexes list under these search keys. It is not checked: the caller must read the records and the values.
   * @param maxValues the most matching hashes whose records are looked up; default: all
   * @param maxHolderRecords the most records that are suggested because a matching hash is one of their holders
   */
  findCandidates(
    register: string,
    searchKeys: readonly Uint8Array[],
    maxValues: number | undefined,
    maxHolderRecords: number,
  ): Promise<{ readonly hashes: ReadonlySet<Hash>; readonly numbers: Incomplete<string> }>;
  /** Records that the index has in these geographic grid cells. The caller must check their real location. */
  findOutlines(register: string, cells: readonly string[]): Promise<Incomplete<Proved<RecordState>>>;
}

/** The most candidates that a search by place checks. */
const maxPlaceCandidates = 2000;

export function createSearches(
  { store, loadSecrets }: { readonly store: RegisterStore; readonly loadSecrets: () => Promise<Secrets> },
  prover: RegisterProver,
): RegisterSearches {
  /** The numbers of the candidates that match the log and satisfy `predicate`, in their original order. */
  async function filterCandidates(
    register: string,
    candidates: Promise<string[]>,
    predicate: (record: RecordState) => boolean = () => true,
  ): Promise<Incomplete<string>> {
    const records = await prover.readMatchingValues("record", register, await candidates);
    return { knownItems: records.filter(predicate).map(({ number }) => number) };
  }

  return {
    findRecords: (register, keys, limit) =>
      filterCandidates(register, findRecords(store, register, keys, limit), (record) =>
        recordSearchKeysOf(record).some((key) => keys.includes(key)),
      ),
    async searchRecords(register, prefix, limit) {
      const records = await prover.readMatchingValues(
        "record",
        register,
        await searchRecords(store, register, prefix, limit),
      );
      const hasPrefix = ({ number }: { readonly number: string }): boolean => number.startsWith(prefix);
      return { knownItems: records.filter((record) => [record, ...record.parcels].some(hasPrefix)) };
    },
    async findCandidates(register, searchKeys, maxValues, maxHolderRecords) {
      const digests = await findSecretDigests(store, searchKeys, maxValues);
      const hashes = digests.map(encodeHex);
      const [numbersByValue, numbersByHolder] = await Promise.all([
        findRecordsByValue(store, register, digests),
        maxHolderRecords === 0
          ? []
          : findRecords(
              store,
              register,
              hashes.map((party) => `party:${party}`),
              maxHolderRecords,
            ),
      ]);
      return {
        hashes: new Set(hashes),
        numbers: {
          knownItems: [...new Set([...numbersByValue.slice(0, maxPlaceCandidates), ...numbersByHolder])].sort(),
        },
      };
    },
    async findOutlines(register, cells) {
      const digests = await findSecretDigests(store, cells.map((await loadSecrets()).cellSearchKeyOf));
      const numbers = (await findRecordsByValue(store, register, digests)).slice(0, maxPlaceCandidates);
      return { knownItems: await prover.readMatchingValues("record", register, numbers) };
    },
    findDuplicates: (register, ...query) => filterCandidates(register, findDuplicates(store, register, ...query)),
    async listNews(register, filter, limit) {
      const rows = await listNews(store, register, filter, limit);
      const numbers = [...new Set(rows.map(({ application }) => String(application)))];
      const applications = (await prover.readMatchingValues("application", register, numbers)).map(parseApplication);
      const byNumber = new Map(applications.map((application) => [application.number, application]));
      return { knownItems: rows.flatMap((row) => newsOf(row, byNumber.get(row.application), filter.record) ?? []) };
    },
  };
}
