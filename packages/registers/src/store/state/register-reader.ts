/**
 * The one way to read the state of registers. Everything that decides or shows something reads through it, and gets
 * only data that the log vouches for.
 */

import type { RecordState } from "@attestry/core/register";
import type { Incomplete, PossiblyIncomplete, Proved } from "@attestry/notary/internal/map";
import type { SealCheck } from "@attestry/platform/internal/keys";
import { countRows } from "@attestry/platform/internal/sql";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ItemKind, ItemValues, Objection, RegisterStore, StoredOrder, StoredProposal } from "../register-store.ts";
import type { Secrets } from "../secrets/secrets.ts";
import {
  type ApplicationFilter,
  listApplications,
  listWaiting,
  readUnsignedApplication,
} from "../tables/application-queries.ts";
import { scanRecords } from "../tables/record-queries.ts";
import {
  isPending,
  parseApplication,
  type RegisterApplication,
  unsignedSealContentOf,
  unsignedTtlSeconds,
} from "./application-state.ts";
import { type DamagedRecord, type ReplaySteps, readDamagedRecord } from "./damaged-record.ts";
import { type LoggedErasure, proveErasures, proveSteps } from "./prove-history.ts";
import { type RegisterProver, readTally } from "./register-prover.ts";
import { createSearches, type RegisterSearches } from "./register-searches.ts";
import { skipMismatch } from "./skip-mismatch.ts";
import { createSubscriptionReader, type SubscriptionReader } from "./subscriptions.ts";

/**
 * If an item does not match the log, methods that ask for it by id throw UNAVAILABLE_MISMATCH; searches and lists of a
 * whole register leave it out.
 */
export interface RegisterReader extends RegisterSearches, SubscriptionReader {
  /**
   * The register's records that satisfy `predicate`. It reads them all and compares their number with the log's, so call
   * it only where a search is not enough, and while no step is registered.
   */
  filterRecords(
    register: string,
    predicate: (record: RecordState) => boolean,
  ): Promise<PossiblyIncomplete<Proved<RecordState>>>;
  /** An item of any declared kind (`tables/items.ts`); undefined if there is none, or if it is an empty list. */
  readItem<K extends ItemKind>(kind: K, register: string, id: string): Promise<Proved<ItemValues[K]> | undefined>;
  readRecord(register: string, record: string): Promise<Proved<RecordState> | undefined>;
  /** As `readDamagedRecord`: only for showing an auditor what was changed. */
  readDamagedRecord(
    record: Pick<RecordState, "register" | "number">,
    replay: ReplaySteps,
  ): Promise<DamagedRecord | undefined>;
  /** Reads the records with these numbers, and leaves out those that do not exist. */
  readRecords(register: string, records: readonly string[]): Promise<Proved<RecordState>[]>;
  /** Reads candidates from an index, and leaves out the records that do not exist or are damaged. */
  readIntactRecords(register: string, records: readonly string[]): Promise<Proved<RecordState>[]>;
  /** The next records by number. None is left out unless it is deleted while the pages are read. */
  scanRecords(register: string, after: string, limit: number): Promise<RecordPage>;
  /** How many records exist according to the log but have no row, so that `scanRecords` misses them. */
  countMissingRecords(register: string): Promise<number>;
  /** The numbers of all titles, open or closed, that have one of these parcels. */
  listTitles(register: string, parcels: readonly string[]): Promise<string[]>;
  countRecords(register: string): Promise<number>;
  /** The highest application number that the log knows; 0 for none. */
  lastApplicationNumber(register: string): Promise<number>;
  /** In log order; none for an unknown record. */
  readSteps(register: string, record: string): Promise<Proved<HistoryStep>[]>;
  listErasures(register: string, record: string): Promise<LoggedErasure[]>;
  /** How many erasures all registers have had. It counts rows, so it only suggests that there was another. */
  countErasures(): Promise<number>;

  readApplication(register: string, number: number): Promise<Proved<RegisterApplication> | undefined>;
  /** Whether an unsigned application has that number, even one that has expired. */
  hasUnsignedApplication(register: string, number: number): Promise<boolean>;
  /** Newest first, without those that no party has signed. `waiting` includes those submitted to a ledger. */
  listApplications(
    register: string,
    filter: ApplicationFilter,
    limit: number,
  ): Promise<Incomplete<Proved<RegisterApplication>>>;
  /** The pending applications that touch any of these records, oldest first. */
  listWaiting(register: string, records: readonly string[]): Promise<Proved<RegisterApplication>[]>;
  /**
   * The register's pending applications that match the log, oldest first. It reads the applications that the index
   * suggests, or with `isThorough` every one that the log has, so that a deleted row is reported.
   */
  findWaiting(register: string, isThorough?: boolean): Promise<Incomplete<Proved<RegisterApplication>>>;
  /** The numbers of applications on their way to the ledger that give one of these parcels to a title. */
  listClaims(register: string, parcels: readonly string[]): Promise<number[]>;
  /** Oldest first. */
  listObjections(register: string, application: number): Promise<readonly Objection[]>;
  readOrder(register: string, number: string): Promise<Proved<StoredOrder> | undefined>;
  /** All orders that name the record. */
  listOrders(register: string, record: string): Promise<Proved<StoredOrder>[]>;
  /** The earliest first. */
  listProposals(register: string): Promise<readonly StoredProposal[]>;
}

export interface RecordPage {
  readonly records: Proved<RecordState>[];
  /** The numbers of the records whose rows differ from the log. */
  readonly damagedNumbers: string[];
  /** The value to pass as `after` to get the next page; undefined if this page is the last. */
  readonly nextCursor: string | undefined;
}

export interface RegisterReaderDeps {
  readonly store: RegisterStore;
  readonly loadSecrets: () => Promise<Secrets>;
  readonly checkSeal: SealCheck;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createReader(
  { store, loadSecrets, checkSeal, now }: RegisterReaderDeps,
  prover: RegisterProver,
): RegisterReader {
  async function readMany<K extends ItemKind>(kind: K, register: string, ids: readonly (string | number)[]) {
    if (ids.length === 0) return [];
    const items = await prover.readItems(kind, register, [...new Set(ids.map(String))]);
    return items.flatMap(({ value }): Proved<ItemValues[K]>[] => (value === undefined ? [] : [value]));
  }

  const readOne = async <K extends ItemKind>(kind: K, register: string, id: string | number) =>
    (await prover.readItems(kind, register, [String(id)]))[0]?.value;
  const parseApplications = (rows: readonly Proved<ItemValues["application"]>[]) => rows.map(parseProved);
  const readIntactApplications = async (register: string, numbers: readonly number[]) =>
    parseApplications(await prover.readMatchingValues("application", register, [...new Set(numbers)].map(String)));

  const isSealed = (row: ItemValues["application"], seal: string): Promise<boolean> =>
    checkSeal(unsignedSealContentOf(row), String(seal));

  async function readLogged(register: string, number: number): Promise<Proved<RegisterApplication> | undefined> {
    const row = await readOne("application", register, number);
    return row && parseProved(row);
  }

  async function readApplication(register: string, number: number): Promise<Proved<RegisterApplication> | undefined> {
    const logged = await readLogged(register, number);
    if (logged !== undefined) return logged;
    const unsignedRow = await readUnsignedApplication(store, register, number);
    if (unsignedRow === undefined) return readLogged(register, number); // it may have been signed in between
    const { application, seal } = unsignedRow;
    if (!(await isSealed(application, seal)))
      throw prover.reportMismatch({ kind: "application", register, id: String(number) });
    return application.time < now() - unsignedTtlSeconds
      ? undefined
      : (parseApplication(application) as Proved<RegisterApplication>);
  }

  /** Reads applications that may not be in the log yet, and leaves out those that are missing or fail their check. */
  async function readUnlogged(register: string, numbers: readonly number[]): Promise<Proved<RegisterApplication>[]> {
    const reads = numbers.map((number) => readApplication(register, number).catch(skipMismatch(undefined)));
    return (await Promise.all(reads)).filter((application) => application !== undefined);
  }

  async function readPage(register: string, after: string, limit: number): Promise<RecordPage> {
    const numbers = (await scanRecords(store, register, after, limit)).map(({ record }) => record);
    const records = await prover.readMatchingValues("record", register, numbers);
    const intactNumbers = new Set(records.map(({ number }) => number));
    const damagedNumbers = numbers.filter((number) => !intactNumbers.has(number));
    for (const id of damagedNumbers) prover.reportMismatch({ kind: "record", register, id });
    return { records, damagedNumbers, nextCursor: numbers.length < limit ? undefined : numbers.at(-1) };
  }

  async function countMissingRecords(register: string): Promise<number> {
    for (let previousCount: number | undefined; ;) {
      const rowCount = await countRows(store, "records", { register });
      const { recordCount } = await readTally(prover, register);
      if (rowCount >= recordCount) return 0;
      if (recordCount === previousCount) {
        prover.reportMismatch({ kind: "records", register });
        return recordCount - rowCount;
      }
      previousCount = recordCount;
      await prover.waitForWrites();
    }
  }

  return {
    readItem: readOne,
    readRecord: (register, record) => readOne("record", register, record),
    readDamagedRecord: (record, replay) => readDamagedRecord(prover, store, record, replay),
    readRecords: (register, records) => readMany("record", register, records),
    readIntactRecords: (register, records) => prover.readMatchingValues("record", register, records),
    scanRecords: readPage,
    countMissingRecords,
    async filterRecords(register, predicate) {
      const matches = [] as Proved<RecordState>[];
      const checkedNumbers = new Set<string>();
      for (let after: string | undefined = ""; after !== undefined;) {
        const { records, nextCursor }: RecordPage = await readPage(register, after, pageSize);
        for (const { number } of records) checkedNumbers.add(number);
        matches.push(...records.filter(predicate));
        after = nextCursor;
      }
      if (checkedNumbers.size === (await readTally(prover, register)).recordCount) return matches;
      await countMissingRecords(register); // reports deleted rows
      return { knownItems: matches };
    },
    listTitles: async (register, parcels) => [...new Set((await readMany("titles", register, parcels)).flat())],
    countRecords: async (register) => (await readTally(prover, register)).recordCount,
    lastApplicationNumber: async (register) => (await readTally(prover, register)).lastApplicationNumber,
    async readSteps(register, number) {
      const record = await readOne("record", register, number);
      return record === undefined ? [] : proveSteps(prover, store, record);
    },
    countErasures: () => countRows(store, "erasures"),
    listErasures: (register, record) => proveErasures(prover, store, register, record),

    readApplication,
    async hasUnsignedApplication(register, number) {
      const unsignedRow = await readUnsignedApplication(store, register, number);
      return unsignedRow !== undefined && isSealed(unsignedRow.application, unsignedRow.seal);
    },
    async listApplications(register, filter, limit) {
      const { record, state } = filter;
      const applications: Proved<RegisterApplication>[] = [];
      for (let { before } = filter; applications.length < limit;) {
        const numbers = (await listApplications(store, register, { ...filter, before }, limit)).map(
          (row) => row.number,
        );
        const matchesFilter = (application: RegisterApplication): boolean =>
          (application.state !== "received" || state === "received") &&
          (record ?? application.record) === application.record &&
          (state ?? listedStateOf(application)) === listedStateOf(application);
        const readApplications = state === "received" ? readUnlogged : readIntactApplications;
        const candidates = await readApplications(register, numbers);
        applications.push(...candidates.filter(matchesFilter));
        if (numbers.length < limit) break;
        before = numbers.at(-1);
      }
      return { knownItems: applications.slice(0, limit) };
    },
    listWaiting: async (register, records) =>
      filterWaiting(
        parseApplications(await readMany("application", register, (await readMany("line", register, records)).flat())),
      ),
    async findWaiting(register, isThorough = false) {
      const numbers = isThorough
        ? Array.from({ length: (await readTally(prover, register)).lastApplicationNumber }, (_, index) => index + 1)
        : (await listWaiting(store, register)).map(({ number }) => number);
      const applications: Proved<RegisterApplication>[] = [];
      for (let offset = 0; offset < numbers.length; offset += pageSize)
        applications.push(
          ...filterWaiting(await readIntactApplications(register, numbers.slice(offset, offset + pageSize))),
        );
      return { knownItems: filterWaiting(applications) };
    },
    listClaims: async (register, parcels) => (await readMany("claims", register, parcels)).flat(),
    listObjections: async (register, application) => (await readOne("objections", register, application)) ?? [],
    readOrder: (register, number) => readOne("order", register, number),
    listOrders: async (register, record) =>
      readMany("order", register, (await readOne("orders", register, record)) ?? []),
    listProposals: async (register) => (await readOne("proposals", register, "")) ?? [],
    ...createSubscriptionReader(prover),

    ...createSearches({ store, loadSecrets }, prover),
  };
}

/** A request gets the same proved value for each read of an application, and so parses its step once. */
const parsedApplications = new WeakMap<ItemValues["application"], Proved<RegisterApplication>>();

function parseProved(row: Proved<ItemValues["application"]>): Proved<RegisterApplication> {
  const application = parsedApplications.get(row) ?? (parseApplication(row) as Proved<RegisterApplication>);
  parsedApplications.set(row, application);
  return application;
}

/** How many items a pass over a whole register checks at once. */
const pageSize = 1000;

const filterWaiting = <A extends RegisterApplication>(applications: readonly A[]): A[] =>
  applications.filter(isPending).sort((a, b) => a.number - b.number);

function listedStateOf({ state }: RegisterApplication): RegisterApplication["state"] {
  return state === "submitted" ? "waiting" : state;
}
