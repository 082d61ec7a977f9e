/** The one way to read the state of registers. Everything that decides or shows something reads through it. */
import { parseRegisteredStep, parseStep, type RegisteredStep, type Step } from "@attestry/core/register";
import type { KeptStep, RegisterStore, Application as StoredApplication } from "../store.ts";
import type { Application, ReasonCode } from "./application.ts";

/** Rows that hold state. */
type StateReads =
  | "readRecord"
  | "readRecords"
  | "scanRecords"
  | "readSteps"
  | "listErasures"
  | "listObjections"
  | "listOpenObjections"
  | "readOrder"
  | "listOrders"
  | "listProposals"
  | "lastNumber";

/** Indexes, which lead to records or count them, and the events that applications caused. */
type IndexReads =
  | "countRecords"
  | "findRecords"
  | "searchRecords"
  | "findPlaces"
  | "findSecrets"
  | "findAlike"
  | "listNews";

export interface RegisterReader extends Pick<RegisterStore, StateReads | IndexReads> {
  readApplication(register: string, number: number): Promise<Application | undefined>;
  /** Newest first, without those that no party has signed. `waiting` includes those submitted to a ledger. */
  listApplications(...query: Parameters<RegisterStore["listApplications"]>): Promise<Application[]>;
  /** Pending applications, oldest first: those that touch any of these records, or all of the register. */
  listWaiting(register: string, records?: readonly string[]): Promise<Application[]>;
}

export function createReader(store: RegisterStore): RegisterReader {
  return {
    readRecord: (...key) => store.readRecord(...key),
    readRecords: (...keys) => store.readRecords(...keys),
    scanRecords: (...range) => store.scanRecords(...range),
    readSteps: (...key) => store.readSteps(...key),
    listErasures: (...key) => store.listErasures(...key),
    listObjections: (...key) => store.listObjections(...key),
    listOpenObjections: (register) => store.listOpenObjections(register),
    readOrder: (...key) => store.readOrder(...key),
    listOrders: (...key) => store.listOrders(...key),
    listProposals: (register) => store.listProposals(register),
    lastNumber: (register) => store.lastNumber(register),
    async readApplication(register, number) {
      const row = await store.readApplication(register, number);
      return row && parseApplication(row);
    },
    listApplications: async (...query) => (await store.listApplications(...query)).map(parseApplication),
    listWaiting: async (...query) => (await store.listWaiting(...query)).map(parseApplication),

    countRecords: (register) => store.countRecords(register),
    findRecords: (...query) => store.findRecords(...query),
    searchRecords: (...query) => store.searchRecords(...query),
    findPlaces: (...query) => store.findPlaces(...query),
    findSecrets: (lookUps) => store.findSecrets(lookUps),
    findAlike: (...query) => store.findAlike(...query),
    listNews: (...query) => store.listNews(...query),
  };
}

function parseApplication({
  step: bytes,
  reason: message,
  reasonCode = "UNKNOWN",
  ...row
}: StoredApplication): Application {
  return { ...row, step: parseStep(bytes), bytes, code: reasonCode as ReasonCode, message };
}

/** A step of a record's history. */
export interface HistoryStep extends KeptStep {
  readonly registered: RegisteredStep;
  readonly parsed: Step;
}

export function parseHistoryStep(stored: KeptStep): HistoryStep {
  const registered = parseRegisteredStep(stored.step);
  return { ...stored, registered, parsed: parseStep(registered.step) };
}
