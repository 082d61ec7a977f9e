/** The one way to change the state of registers. Only a transaction has these methods (`RegisterContext.transact`). */
import { logSubjectOf } from "@attestry/core/register";
import type {
  Extract,
  KeptOrder,
  Objection,
  Proposal,
  RegisterStore,
  Secret,
  Application as StoredApplication,
} from "../store.ts";
import { type Application, type Status, transition } from "./application.ts";
import { createRecordLocks } from "./locks.ts";
import type { NewEvent, RegisterLogWriter } from "./log-writer.ts";
import type { RuleBook, RuleFile, RuleWriter } from "./rule-book.ts";

export interface RegisterWriter {
  /** Calls `use` with the register's next application number. Nobody else gets one until it has resolved. */
  withNextNumber<T>(register: string, use: (number: number) => Promise<T>): Promise<T>;
  /**
   * Stores the application, new or not, in its next state, and returns it.
   * @param secrets the values behind its step's hashes: permanent once it is registered, deleted if it is refused
   * @throws as `transition`
   */
  putApplication(application: Application, status: Status, secrets?: readonly Secret[]): Promise<Application>;
  /** Deletes unsigned applications from before that time, with their values. Runs at most once a minute. */
  dropUnsigned(before: number): Promise<void>;
  /** Adds it, or replaces that party's earlier objection. */
  putObjection(objection: Objection): Promise<void>;
  /** Inserts or replaces it. @param records the records that it names */
  putOrder(order: KeptOrder, records: readonly string[]): Promise<void>;
  /**
   * Registers steps in the log. They change their records, and their applications become `registered`.
   * @throws as `RegisterLogWriter.record`
   */
  registerSteps(steps: readonly NewEvent[], secrets?: readonly Secret[]): Promise<void>;
  erase: RegisterLogWriter["erase"];

  /** As `RuleWriter.begin`. */
  beginRegister(register: string): Promise<RuleFile>;
  /** As `RuleWriter.put`. */
  putRules(register: string, text: string): Promise<RuleFile>;
  putProposal(proposal: Proposal): Promise<void>;
  dropProposals(register: string): Promise<void>;

  addExtract(extract: Extract): Promise<void>;
  /** Subscribes the followers of titles to their successors. */
  passOnFollows(register: string, from: readonly string[], to: readonly string[]): Promise<void>;
}

export function createWriter(
  store: RegisterStore,
  logWriter: RegisterLogWriter,
  rules: RuleBook & RuleWriter,
): RegisterWriter {
  const numbering = createRecordLocks();
  const subjectOf = (register: string, record = ""): string => logSubjectOf(rules.current(register).rules, record);
  return {
    withNextNumber: (register, use) =>
      numbering.run(async () => use((await store.lastNumber(register)) + 1), [register]),
    async putApplication(application, status, secrets) {
      const next = transition(application, status);
      await store.putApplication(encodeApplication(next), secrets);
      return next;
    },
    dropUnsigned: (before) => store.dropReceived(before),
    putObjection: (objection) => store.putObjection(objection),
    putOrder: (order, records) => store.putOrder(order, records),
    registerSteps: (steps, secrets) =>
      logWriter.record(
        steps.map((step) => ({ ...step, subject: subjectOf(step.register, step.after[0]?.number) })),
        secrets,
      ),
    erase: (erasure) => logWriter.erase({ ...erasure, subject: subjectOf(erasure.register, erasure.record) }),

    beginRegister: (register) => rules.begin(register),
    putRules: (register, text) => rules.put(register, text),
    putProposal: (proposal) => store.putProposal(proposal),
    dropProposals: (register) => store.dropProposals(register),

    addExtract: (extract) => store.addExtract(extract),
    passOnFollows: (...records) => store.passOnFollows(...records),
  };
}

function encodeApplication(application: Application): StoredApplication {
  const { register, number, record, time, bytes, approvals, state, code, message } = application;
  return { register, number, record, time, step: bytes, approvals, state, reason: message, reasonCode: code };
}
