/**
 * The registers of a notary: the operations behind its HTTP routes. All that they return about records, applications
 * and orders is filtered for the viewer, and has the type `Shown`.
 */

import type {
  ApplicationQuery,
  ApplicationState,
  CanceledImport,
  CounterTerms,
  CourtOrder,
  DayBook,
  DayBookQuery,
  ErasureAnswer,
  ExportPage,
  ExtractStatus,
  ImportCancellation,
  LostNumbers,
  MappedRecord,
  MistakeCorrection,
  NameList,
  NameListQuery,
  ParcelIndex,
  RecordStanding,
  RegisterNews,
  RegisterProfile,
  RegisterRecord,
  RegisterRecovery,
  RegisterRules,
  RegisterSummary,
  RegisterValue,
  RulesChange,
  RulesProposal,
  RulesUpdate,
  SearchFilter,
  StepCounts,
  StepCountsQuery,
  VersionStatus,
} from "@attestry/core/client";
import type { RecoveryStatement } from "@attestry/core/internal/recovery";
import type { RegisterParty, Rules, WrittenApproval } from "@attestry/core/register";
import type { Principal } from "@attestry/notary/internal/access";
import type { RegisterHost } from "@attestry/notary/internal/anchoring";
import type { WebhookAlerts } from "./alerts/alert-webhooks.ts";
import type { MailAlerts } from "./alerts/mail-alerts.ts";
import type { DocumentVault } from "./applications/application-documents.ts";
import type { dismissObjection, SignedResponse } from "./applications/application-responses.ts";
import type { NewOrder } from "./applications/orders/court-orders.ts";
import type { Casework } from "./casework.ts";
import type { Counter } from "./counter/counter.ts";
import type { TermsEditor } from "./counter/counter-terms.ts";
import type { SharesNumbers } from "./counter/record-instrument.ts";
import type { RecordChanges } from "./counter/scan-memory.ts";
import type { ExportOptions } from "./import/export-records.ts";
import type { ImportOptions, ImportResult } from "./import/import-records.ts";
import type { Court } from "./kinds/court/court.ts";
import type { Expunger } from "./kinds/court/expunge.ts";
import type { LedgerCondition } from "./ledger/ledger-health.ts";
import type { WaitingRules } from "./ledger/ledger-waits.ts";
import type { ReadScanHash } from "./model/register-kind.ts";
import type { Shown, Viewer } from "./model/viewer.ts";
import type { NumberGaps } from "./numbers/number-gaps.ts";
import type { RegisterPapers } from "./papers/register-papers.ts";
import type { KeyProof } from "./records/audience/viewer.ts";
import type { EraseValuesRequest } from "./records/erase-values.ts";
import type { IssueCredentialOptions, IssuedCredential } from "./records/extracts/issue-credential.ts";
import type { IssuedExtract, IssueExtractOptions } from "./records/extracts/issue-extract.ts";
import type { UnfinishedErasure } from "./records/finish-erasures.ts";
import type { RegisterArchive } from "./register-archive.ts";
import type { AcceptedStatement } from "./rules/recovery/accept-statement.ts";
import type { RecoveryRecorder } from "./rules/recovery/office-recovery.ts";
import type { RegisterContext } from "./store/state/register-context.ts";
import type { StrangerLimits } from "./store/state/stranger-quota.ts";
import type { DocumentSteps } from "./views/find-document-steps.ts";
import type { ApplicationPage, NewsQuery, SetPage } from "./views/list-queries.ts";
import type { OwnRecordService } from "./views/own-records.ts";
import type { StandingQuery } from "./views/record-standing-view.ts";
import type { LinkingRecords, SearchResult } from "./views/search-register.ts";

/** Called first; the change is made only after it resolves. */
type LogAction = () => Promise<void>;
/** The caller as a viewer of that register. */
type ViewerOfRegister = (register: string) => Promise<Viewer>;
export type ApplicationResult = Promise<Shown<ApplicationState>>;
export type ApplicationResponder = (
  register: string,
  number: number,
  response: SignedResponse,
  viewer: Viewer,
) => ApplicationResult;

/**
 * Every method throws NOT_FOUND for an unknown register, and for anything that is unknown or hidden from the viewer.
 * Those that change a register also throw the errors of `RegisterContext.transact`. For a signed request, the signer's
 * key is added to the viewer's keys.
 */
export interface RegisterOperations extends OwnRecordService {
  /**
   * The account's viewer, with the keys that are proved to be the caller's. A pass takes the place of the session's
   * key, so that a citizen who subscribes to alerts at a clerk's desk does not get the clerk's alerts.
   * @throws POLICY_UNAUTHORISED
   */
  identifyViewer(register: string, proof: KeyProof, account: Viewer): Promise<Viewer>;
  /** The first of these parties that holds an office in the register, or a right in one of its records. */
  findKnownParty(register: string, parties: readonly RegisterParty[]): Promise<RegisterParty | undefined>;
  readonly strangerLimits: StrangerLimits;
  list(viewer: Viewer): Promise<Shown<RegisterSummary>[]>;
  /** Each register's rules in force, by its name. */
  allRules(): Map<string, Rules>;
  titleOf(register: string): string;
  /** The registers that the notary keeps. */
  listNames(): readonly string[];
  /** Whether the register is public. False if it is unknown, or if its rules are damaged. */
  isPublic(register: string): boolean;
  /** The reason, if any, why the register's ledger may have steps that its lists and searches lack. Never throws. */
  findLedgerStaleReason(register: string): string | undefined;
  /** Whether "not found" could be false for this viewer, because the register has damage that is hidden from them. */
  mayHideDamage(register: string, viewer: Pick<Viewer, "roles"> & { readonly hasKey: boolean }): boolean;
  getRecord(register: string, number: string, viewer: Viewer): Promise<Shown<RegisterRecord>>;
  /** The records around this one, nearest first. */
  findNeighbours(register: string, number: string, viewer: Viewer): Promise<Shown<MappedRecord>[]>;
  search(register: string, text: string, viewer: Viewer, filter?: SearchFilter): Promise<SearchResult>;
  browseNames(register: string, query: NameListQuery, viewer: Viewer): Promise<Shown<NameList>>;
  findLinkingRecords(
    register: string,
    number: string,
    viewer: Viewer,
    viewerOfRegister: ViewerOfRegister,
  ): Promise<LinkingRecords>;
  /** @throws POLICY_FORBIDDEN unless the viewer may see every record and step */
  readDayBook(register: string, query: DayBookQuery, viewer: Viewer): Promise<Shown<DayBook>>;
  /** @throws as `readDayBook` */
  countSteps(register: string, query: StepCountsQuery, viewer: Viewer): Promise<Shown<StepCounts>>;
  /**
   * @param hash SHA-256 of a document
   * @param key from the code of an order's certified copy
   */
  findStepsByDocument(hash: string, viewerOfRegister: ViewerOfRegister, key?: string): Promise<DocumentSteps>;
  /** The public instruments that name a record's land. @throws NOT_FOUND */
  listParcelInstruments(
    register: string,
    number: string,
    viewer: Viewer,
  ): Promise<Shown<{ readonly indexes: readonly ParcelIndex[] }>>;
  /** What has become of a record, for those who check its papers. */
  showStanding(query: StandingQuery, viewer: Viewer, readScanHash: ReadScanHash): Promise<Shown<RecordStanding>>;
  /** Numbers of the records with this holder or parcel. Case, accents and punctuation of a name are ignored. */
  findRecordNumbers(
    register: string,
    criterion: { readonly holder: string } | { readonly parcel: string },
    viewer: Viewer,
  ): Promise<Shown<string[]>>;

  /** @param vault where the documents of applications are stored */
  createCasework(vault: DocumentVault): Casework;
  /** The numbers that restores have lost; none for a viewer from whom records are hidden. */
  listLostNumbers(register: string, viewer: Viewer): Promise<LostNumbers[]>;

  /**
   * @param shouldAssignNumbers whether the office numbers the records that the draft calls `new`
   * @throws MALFORMED_STEP
   */
  lodge(
    register: string,
    draft: Uint8Array,
    values: readonly RegisterValue[],
    viewer?: Viewer,
    clientIp?: string,
    shouldAssignNumbers?: boolean,
  ): ApplicationResult;
  getApplication(register: string, number: number, viewer: Viewer): ApplicationResult;
  listApplications(register: string, query: ApplicationQuery, viewer: Viewer): Promise<ApplicationPage>;
  readSet(register: string, query: ApplicationQuery, viewer: Viewer): Promise<SetPage>;
  /** As `approve`, with a result for each approval. */
  approveAll(
    register: string,
    approvals: readonly (WrittenApproval & { readonly application: number })[],
    viewer: Viewer,
  ): Promise<PromiseSettledResult<Shown<ApplicationState>>[]>;
  /** @throws VERIFY_SIGNATURE, MALFORMED_KEY, CONFLICT_EXISTS when it is already decided */
  approve(
    register: string,
    number: number,
    approval: WrittenApproval,
    viewer?: Viewer,
    answer?: string,
  ): ApplicationResult;
  /**
   * Objects to an application.
   * @throws the errors of `approve`; POLICY_FORBIDDEN when the signer may not object
   */
  fileObjection: ApplicationResponder;
  /**
   * Refuses an application; the refusal is signed by a required approver.
   * @throws the same errors as `fileObjection`
   */
  refuseAsParty: ApplicationResponder;
  /**
   * Withdraws an application, or an objection.
   * @throws the same errors as `fileObjection`
   */
  withdraw: ApplicationResponder;
  refuse(register: string, number: number, reason: string, logAction: LogAction, viewer: Viewer): ApplicationResult;
  /** @throws NOT_FOUND, MALFORMED_REQUEST */
  correctMistake(register: string, number: string, correction: MistakeCorrection, viewer: Viewer): ApplicationResult;
  /** @throws NOT_FOUND, MALFORMED_REQUEST */
  cancelImport(
    register: string,
    number: string,
    request: ImportCancellation,
    viewer: Viewer,
  ): Promise<Shown<CanceledImport>>;
  /** As `importRecords`, but files a correction for each imported record that differs. */
  correctImport(
    register: string,
    options: ImportOptions,
    correction: Pick<ImportCancellation, "reason" | "with">,
    viewer: Viewer,
  ): Promise<Shown<ImportResult>>;
  dismissObjection(
    register: string,
    number: number,
    dismissal: Parameters<typeof dismissObjection>[3],
    viewer: Viewer,
  ): ApplicationResult;

  /** @throws VERIFY_SIGNATURE, MALFORMED_*, CONFLICT_EXISTS, POLICY_FORBIDDEN when no court has signed it */
  acceptOrder(register: string, order: NewOrder): Promise<Shown<CourtOrder>>;
  readOrder(register: string, number: string, viewer: Viewer): Promise<Shown<CourtOrder>>;
  /** @throws the same errors as `acceptOrder` */
  endOrder(register: string, number: string, withdrawal: SignedResponse): Promise<Shown<CourtOrder>>;

  /** Application events, newest first. @throws POLICY_FORBIDDEN if the viewer may not see all applications */
  listNews(register: string, query: NewsQuery, baseUrl: string, viewer: Viewer): Promise<Shown<RegisterNews>[]>;
  follow: WebhookAlerts["follow"];
  unfollow: WebhookAlerts["unfollow"];

  /** @param file SHA-256 of an extract */
  extractStatus(file: string, viewer: Viewer): Promise<Shown<ExtractStatus>>;
  /** @param factsHash SHA-256 of the signed facts in an extract's QR code */
  versionStatus(
    register: string,
    number: string,
    version: number,
    viewer: Viewer,
    factsHash?: string,
  ): Promise<Shown<VersionStatus>>;
  /** @throws POLICY_FORBIDDEN unless the viewer may see whole records, and if the record's existence is confidential */
  issueExtract(
    register: string,
    number: string,
    options: Omit<IssueExtractOptions, "notary">,
    viewer: Viewer,
  ): Promise<Shown<IssuedExtract>>;
  /** @throws the same errors as `issueExtract` */
  issueCredential(
    register: string,
    number: string,
    options: Omit<IssueCredentialOptions, "notary">,
    viewer: Viewer,
  ): Promise<Shown<IssuedCredential>>;
  exportRecords(register: string, viewer: Viewer, options?: ExportOptions): Promise<Shown<ExportPage>>;
  readonly archive: RegisterArchive;
  importRecords(register: string, options: ImportOptions): Promise<ImportResult>;
  erase(register: string, number: string, request: EraseValuesRequest): Promise<ErasureAnswer>;

  /** The rule file in force, or the last one before that version. Rules and proposals are public. @throws NOT_FOUND */
  getRules(register: string, beforeVersion?: number): RegisterRules;
  /** Rule changes that await approval. */
  listProposals(register: string): Promise<RulesProposal[]>;
  /** @param profile is checked against the proposed rules, and used at once @throws MALFORMED_RULES, POLICY_TOO_LARGE */
  proposeRules(
    register: string,
    text: string,
    logAction: LogAction,
    profile?: { readonly text: string; readonly principal: Principal },
  ): Promise<RulesChange>;
  /** The new rules of the register's template; undefined if the register has them. */
  findRulesUpdate(register: string): Promise<RulesUpdate | undefined>;
  /** @throws POLICY_FORBIDDEN, NOT_FOUND, MALFORMED_RULES */
  proposeRulesUpdate(register: string, editor: TermsEditor, logAction: LogAction): Promise<RulesChange>;
  /** Profiles are public. */
  getProfile(register: string): Promise<RegisterProfile>;
  /** @throws MALFORMED_RULES if it does not fit the rules in force */
  proposeProfile(register: string, text: string, principal: Principal): Promise<RegisterProfile>;
  /** @throws as `changeCounterTerms` */
  changeCounterTerms(register: string, terms: CounterTerms, editor: TermsEditor): Promise<RegisterProfile>;
  /** Proposes a rule file that differs from the current one only in who holds these offices. */
  proposeOfficials(
    register: string,
    officials: Readonly<Record<string, readonly RegisterParty[]>>,
    logAction: LogAction,
    names?: Readonly<Record<RegisterParty, string>>,
  ): Promise<RulesChange>;
  /** Puts a proposal in force that only replaces lost keys. @throws NOT_FOUND, POLICY_FORBIDDEN, POLICY_LEDGER */
  recoverOffices(
    register: string,
    id: string,
    endTimes: ReadonlyMap<RegisterParty, number>,
    recorder: RecoveryRecorder,
  ): Promise<RulesChange>;
  /** @throws UNAVAILABLE_MISMATCH while an administrative action is missing */
  listRecoveries(): Promise<RegisterRecovery[]>;
  /** @throws as `acceptRecoveryStatement` */
  acceptRecoveryStatement(
    statement: RecoveryStatement,
    signatures: readonly WrittenApproval[],
    log: (accepted: AcceptedStatement) => Promise<void>,
  ): Promise<RegisterRecovery>;
  /** @throws VERIFY_SIGNATURE, POLICY_FORBIDDEN */
  approveRules(register: string, id: string, approval: WrittenApproval): Promise<RulesChange>;
}

/** The operations, with the parts that `openRegisters` starts and closes. */
export interface Registers extends RegisterOperations {
  readonly numberGaps: NumberGaps;
  /** @param vault where scans are stored */
  createCounter(vault: DocumentVault): Counter;
  /** @param vault undefined if the notary stores no documents */
  createCourt(vault: DocumentVault | undefined): Court;
  readonly expunger: Omit<Expunger, "close">;
  /** Tries to complete the erasures of values that have begun, and returns those that still fail. */
  finishErasures(): Promise<UnfinishedErasure[]>;
  /** Undefined if the notary stores no documents. */
  readonly papers: RegisterPapers | undefined;
  /** For a feature that takes steps as the registers' keeper. What it shows must pass through a `RegisterView`. */
  readonly keeper: {
    readonly context: RegisterContext;
    readonly recordChanges: RecordChanges;
    /** Sets what a counter asks before it gives out a number. */
    closeCountersIf(sharesNumbers: SharesNumbers): void;
  };
  readonly mailAlerts: Omit<MailAlerts, "deliver">;
  /** Resolves once the papers of records that expired before today are revoked. */
  revokeExpired(): Promise<void>;

  /**
   * Sets the address that the notary listens on. Passkeys are bound to it, unless the notary has a public address.
   * @returns Warnings for the operator.
   */
  setListenUrl(url: string): Promise<string[]>;
  /** The rules that wait for the other members of their register's ledger. */
  listLedgerWaits(): WaitingRules[];
  /** Asks the ledger of each register that is on one. */
  readLedgerConditions(): Promise<LedgerCondition[]>;
  /**
   * Requires a ledger to accept these registers' steps too; runs in the background.
   * @param host undefined if there is no ledger
   */
  connectLedger(registers: readonly string[], host: Promise<RegisterHost> | undefined): void;
  close(): Promise<void>;
}
