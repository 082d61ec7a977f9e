/** The registers of a notary: the operations behind its HTTP routes, over one reader. */

import type {
  ApplicationPage,
  ApplicationState,
  CourtOrder,
  ErasureAnswer,
  ExportPage,
  ExtractStatus,
  FoundRecord,
  RegisterNews,
  RegisterRecord,
  RegisterRules,
  RegisterSummary,
  RegisterValue,
  RulesChange,
  RulesProposal,
} from "@attestry/core/client";
import type { Party } from "@attestry/core/register";
import type { RegisterHost } from "../anchoring/ledger-config.ts";
import { type Alerts, checkNewsIsPublic, describeNews } from "./alerts/webhooks.ts";
import { object, refuseAsParty, type SignedAnswer, setAside, withdraw } from "./applications/answers.ts";
import { approve, lodge, refuse } from "./applications/applications.ts";
import { describeOutcome } from "./applications/describe.ts";
import { publicFound, publicRecord } from "./applications/discretion.ts";
import { type ApplicationQuery, listApplications, readForAnybody, readForOfficers } from "./applications/list.ts";
import { type IssueCredentialOptions, type IssuedCredential, issueRecordCredential } from "./extracts/credentials.ts";
import { findExtract, type IssuedExtract, type IssueExtractOptions, issueExtract } from "./extracts/extracts.ts";
import { exportRecords } from "./import/export.ts";
import { type Imported, type ImportOptions, importRecords } from "./import/import.ts";
import { endOrder, type NewOrder, readOrder, takeOrder } from "./orders/orders.ts";
import { describeRecord } from "./records/describe.ts";
import { type Erase, eraseValues } from "./records/erase.ts";
import { decidedByOf } from "./records/ledger-status.ts";
import { findByHolder, searchRecords } from "./records/search.ts";
import { approveRules, listProposals, proposeOfficials, proposeRules } from "./rules/proposals.ts";
import type { RegisterContext } from "./state/context.ts";
import type { KeptApproval } from "./store.ts";

/** Filters events by register, record and id. */
export interface NewsQuery {
  readonly record?: string | undefined;
  /** Event ids: only events after or before this one. */
  readonly after?: number | undefined;
  readonly before?: number | undefined;
}

/** Maximum events per response. */
export const mostNews = 100;
/** Maximum records per search. */
const mostFound = 1000;

/** Every method that changes a register throws as `RegisterContext.transact`, and NOT_FOUND for an unknown register. */
export interface Registers {
  list(): Promise<RegisterSummary[]>;
  /** The rule file in force. @throws NOT_FOUND */
  rules(register: string): RegisterRules;
  /** @param withNames whether the reader may see personal data @throws NOT_FOUND */
  record(register: string, number: string, withNames: boolean): Promise<RegisterRecord>;
  /** Numbers of the records with this holder or parcel. @param name case, accents and punctuation are ignored */
  find(register: string, by: { readonly holder: string } | { readonly parcel: string }): Promise<string[]>;
  /** Searches the public fields, and holders' names for authorized readers. @throws NOT_FOUND */
  search(register: string, text: string, withNames: boolean): Promise<FoundRecord[]>;
  importRecords(register: string, options: ImportOptions): Promise<Imported>;
  /** @throws MALFORMED_STEP */
  lodge(register: string, draft: Uint8Array, values: readonly RegisterValue[]): Promise<ApplicationState>;
  /**
   * @param forOfficers include names, and warnings to check before approval
   * @throws NOT_FOUND
   */
  application(register: string, number: number, forOfficers: boolean): Promise<ApplicationState>;
  /** @throws NOT_FOUND */
  applications(register: string, query: ApplicationQuery, forOfficers: boolean): Promise<ApplicationPage>;
  /** @throws VERIFY_SIGNATURE, MALFORMED_KEY, CONFLICT_EXISTS when it is already decided */
  approve(register: string, number: number, approval: KeptApproval): Promise<ApplicationState>;
  /** @param announce called first; the change is made only after it resolves */
  refuse(register: string, number: number, reason: string, announce: () => Promise<void>): Promise<ApplicationState>;
  /** Signed by a required approver. @throws as `object` */
  refuseAsParty(register: string, number: number, refusal: SignedAnswer): Promise<ApplicationState>;
  /** @throws VERIFY_SIGNATURE, MALFORMED_*, CONFLICT_EXISTS, POLICY_FORBIDDEN when the signer may not object */
  object(register: string, number: number, objection: SignedAnswer): Promise<ApplicationState>;
  /** @param settling its `announce` is called first; the change is made only after that resolves */
  setAside(register: string, number: number, settling: Parameters<typeof setAside>[3]): Promise<ApplicationState>;
  /** Withdraws an application, or an objection. @throws as `object` */
  withdraw(register: string, number: number, withdrawal: SignedAnswer): Promise<ApplicationState>;
  /** @throws VERIFY_SIGNATURE, MALFORMED_*, CONFLICT_EXISTS, POLICY_FORBIDDEN when no court has signed it */
  takeOrder(register: string, order: NewOrder): Promise<CourtOrder>;
  /** @throws NOT_FOUND */
  readOrder(register: string, number: string): Promise<CourtOrder>;
  /** @throws as `takeOrder` */
  endOrder(register: string, number: string, withdrawal: SignedAnswer): Promise<CourtOrder>;
  /** Rule changes that await approval. @throws NOT_FOUND */
  proposals(register: string): Promise<RulesProposal[]>;
  /**
   * @param announce called first; the change is made only after it resolves
   * @throws MALFORMED_RULES, POLICY_TOO_LARGE
   */
  proposeRules(register: string, text: string, announce: () => Promise<void>): Promise<RulesChange>;
  /** As `proposeRules`, replacing the holders of these offices. */
  proposeOfficials(
    register: string,
    officials: Readonly<Record<string, readonly Party[]>>,
    announce: () => Promise<void>,
  ): Promise<RulesChange>;
  /** @throws NOT_FOUND, VERIFY_SIGNATURE, POLICY_FORBIDDEN */
  approveRules(register: string, id: string, approval: KeptApproval): Promise<RulesChange>;
  /** @param file SHA-256 of an extract @throws NOT_FOUND when this notary has not issued it */
  extractStatus(file: string): Promise<ExtractStatus>;
  extract(register: string, number: string, options: Omit<IssueExtractOptions, "notary">): Promise<IssuedExtract>;
  credential(
    register: string,
    number: string,
    options: Omit<IssueCredentialOptions, "notary">,
  ): Promise<IssuedCredential>;
  /**
   * @param after the number of the last record of the previous page
   * @throws NOT_FOUND
   */
  exportRecords(register: string, after?: string): Promise<ExportPage>;
  erase(register: string, number: string, request: Erase): Promise<ErasureAnswer>;
  /** @throws NOT_FOUND */
  title(register: string): string;
  /** Application events, newest first. @throws NOT_FOUND, POLICY_FORBIDDEN if the applications are not public */
  news(register: string, which: NewsQuery, base: string, forOfficers?: boolean): Promise<RegisterNews[]>;
  follow: Alerts["follow"];
  unfollow: Alerts["unfollow"];
  /** Where the notary listens: passkeys approve there, unless it has a public address. @returns warnings */
  reachedAt(url: string): Promise<string[]>;
  /**
   * Requires a ledger to accept these registers' steps too; runs in the background.
   * @param host undefined if there is no ledger
   */
  connectLedger(registers: readonly string[], host: Promise<RegisterHost> | undefined): void;
  close(): Promise<void>;
}

export function createRegisters(
  context: RegisterContext,
  notary: IssueExtractOptions["notary"],
  { follow, unfollow }: Alerts,
): Omit<Registers, "close" | "reachedAt" | "connectLedger"> {
  const { reader, rules: book } = context;
  return {
    list() {
      const summaries = book.registers.map(async (name): Promise<RegisterSummary> => {
        const { rules } = book.current(name);
        return {
          name,
          title: rules.title,
          records: await reader.countRecords(name),
          rules: rules.hash,
          steps: Object.keys(rules.steps),
          offices: Object.keys(rules.officials),
          decidedBy: decidedByOf(rules),
        };
      });
      return Promise.all(summaries);
    },
    rules(register) {
      const { rules, text } = book.current(register);
      return { register, version: rules.version, hash: rules.hash, text };
    },
    async record(register, number, withNames) {
      const record = await describeRecord(context, register, number, withNames);
      return withNames ? record : publicRecord(book.current(register).rules, record);
    },
    find: async (register, by) =>
      "parcel" in by
        ? reader.findRecords(register, [`parcel:${by.parcel}`], mostFound)
        : findByHolder(context, register, by.holder, mostFound),
    async search(register, text, withNames) {
      const found = await searchRecords(context, register, text, withNames);
      return withNames ? found : publicFound(book.current(register).rules, found);
    },
    importRecords: (register, options) => importRecords(context, register, options),
    lodge: (register, draft, values) => lodge(context, register, draft, values).then(describeOutcome),
    application: async (register, number, forOfficers) =>
      forOfficers ? readForOfficers(context, register, number) : readForAnybody(context, register, number),
    applications: (register, query, forOfficers) => listApplications(context, register, query, forOfficers),
    approve: (register, number, approval) => approve(context, register, number, approval).then(describeOutcome),
    refuse: (register, number, reason, announce) =>
      refuse(context, register, number, reason, announce).then(describeOutcome),
    refuseAsParty: (register, number, refusal) =>
      refuseAsParty(context, register, number, refusal).then(describeOutcome),
    object: (register, number, objection) => object(context, register, number, objection).then(describeOutcome),
    setAside: (register, number, settling) => setAside(context, register, number, settling).then(describeOutcome),
    withdraw: (register, number, withdrawal) => withdraw(context, register, number, withdrawal).then(describeOutcome),
    takeOrder: (register, order) => takeOrder(context, register, order),
    readOrder: (register, number) => readOrder(context, register, number),
    endOrder: (register, number, withdrawal) => endOrder(context, register, number, withdrawal),
    proposals: (register) => listProposals(context, register),
    proposeRules: (register, text, announce) => proposeRules(context, register, text, announce),
    proposeOfficials: (register, officials, announce) => proposeOfficials(context, register, officials, announce),
    approveRules: (register, id, approval) => approveRules(context, register, id, approval),
    title: (register) => book.current(register).rules.title,
    async news(register, which, base, forOfficers = false) {
      if (!forOfficers) checkNewsIsPublic(context, register);
      const items = await reader.listNews(register, which, mostNews);
      return Promise.all(items.map((item) => describeNews(context, item, base)));
    },
    follow,
    unfollow,
    async extractStatus(file) {
      const issued = await findExtract(context, notary, file);
      const { steps } = await this.record(issued.register, issued.number, false);
      const since = steps.filter(({ version }) => version > issued.version);
      return {
        ...issued,
        since: since.map(({ version, name, registeredAt }) => ({ version, name, registeredAt })),
      };
    },
    extract: (register, number, options) => issueExtract(context, register, number, { ...options, notary }),
    credential: (register, number, options) => issueRecordCredential(context, register, number, { ...options, notary }),
    exportRecords: (register, after) => exportRecords(context, register, after),
    erase: (register, number, request) => eraseValues(context, register, number, request),
  };
}
