/**
 * The registers of a notary: the operations behind its HTTP routes. All that they return about records, applications
 * and orders is filtered for the viewer, and has the type `Shown`.
 */
import { AttestryError } from "@attestry/core";
import type {
  ApplicationState,
  CourtOrder,
  ErasureAnswer,
  ExportPage,
  ExtractStatus,
  FoundRecord,
  MappedRecord,
  RegisterNews,
  RegisterRecord,
  RegisterRules,
  RegisterSummary,
  RegisterValue,
  RulesChange,
  RulesProposal,
  VersionStatus,
} from "@attestry/core/client";
import {
  type AnswerKind,
  answerHash,
  checkPass,
  isPublicRegister,
  type Party,
  readApproval,
  type WrittenApproval,
} from "@attestry/core/register";
import type { RegisterHost } from "../anchoring/ledger-config.ts";
import type { Alerts } from "./alerts/webhooks.ts";
import type { Outcome } from "./applications/advance.ts";
import { object, refuseAsParty, type SignedAnswer, setAside, withdraw } from "./applications/answers.ts";
import { approve, lodge, refuse } from "./applications/applications.ts";
import { signersOf } from "./applications/approvals.ts";
import { findKnown } from "./applications/strangers.ts";
import { confidentialityOf } from "./audience/confidential.ts";
import { anybody, type Viewer, withParties } from "./audience/viewer.ts";
import { type IssueCredentialOptions, type IssuedCredential, issueRecordCredential } from "./extracts/credentials.ts";
import {
  findExtract,
  findExtractOfVersion,
  type IssuedExtract,
  type IssueExtractOptions,
  issueExtract,
} from "./extracts/extracts.ts";
import { type ExportOptions, exportRecords } from "./import/export.ts";
import { type Imported, type ImportOptions, importRecords } from "./import/import.ts";
import { endOrder, type NewOrder, noOrder, takeOrder } from "./orders/orders.ts";
import { type Erase, eraseValues } from "./records/erase.ts";
import { doubtOfRegister } from "./records/ledger-doubts.ts";
import { findByHolder } from "./records/search.ts";
import { approveRules, listProposals, proposeOfficials, proposeRules } from "./rules/proposals.ts";
import { noApplication, noRecord, type RegisterContext } from "./state/context.ts";
import { ifVisible, type SignedRequest, withSigner } from "./view/gate.ts";
import { findNeighbours } from "./view/index-map.ts";
import {
  type ApplicationQuery,
  listApplications,
  listNews,
  type NewsQuery,
  type ShownPage,
  search,
} from "./view/queries.ts";
import { type Shown, type View, viewFor } from "./view/view.ts";

/** Maximum records that `find` returns. */
const mostFound = 1000;

/** Called first; the change is made only after it resolves. */
type Announce = () => Promise<void>;
type Answered = Promise<Shown<ApplicationState>>;
type Answer = (register: string, number: number, answer: SignedAnswer, viewer: Viewer) => Answered;

/**
 * Every method throws NOT_FOUND for an unknown register, and for what is unknown or hidden from the viewer. Those that
 * change a register throw as `RegisterContext.transact`. The signer of a request counts as part of its viewer.
 */
export interface Registers {
  /**
   * The keys that a pass proves to be the caller's.
   * @throws POLICY_UNAUTHORISED
   */
  checkPass(register: string, pass: string): Promise<Party[]>;
  /** The first of these parties that holds an office in the register, or a right in one of its records. */
  findKnown(register: string, parties: readonly Party[]): Promise<Party | undefined>;
  list(viewer: Viewer): Promise<Shown<RegisterSummary>[]>;
  title(register: string): string;
  /** False also for an unknown register, and one whose rules are damaged. */
  isPublic(register: string): boolean;
  /** The reason, if any, why the register's ledger may have steps that its lists and searches lack. Never throws. */
  ledgerDoubt(register: string): string | undefined;
  record(register: string, number: string, viewer: Viewer): Promise<Shown<RegisterRecord>>;
  /** The records around this one, nearest first. */
  neighbours(register: string, number: string, viewer: Viewer): Promise<Shown<MappedRecord>[]>;
  search(register: string, text: string, viewer: Viewer): Promise<Shown<FoundRecord>[]>;
  /** Numbers of the records with this holder or parcel. Case, accents and punctuation of a name are ignored. */
  find(
    register: string,
    by: { readonly holder: string } | { readonly parcel: string },
    viewer: Viewer,
  ): Promise<Shown<string[]>>;

  /** @throws MALFORMED_STEP */
  lodge(
    register: string,
    draft: Uint8Array,
    values: readonly RegisterValue[],
    viewer?: Viewer,
    address?: string,
  ): Answered;
  application(register: string, number: number, viewer: Viewer): Answered;
  applications(register: string, query: ApplicationQuery, viewer: Viewer): Promise<ShownPage>;
  /** @throws VERIFY_SIGNATURE, MALFORMED_KEY, CONFLICT_EXISTS when it is already decided */
  approve(register: string, number: number, approval: WrittenApproval, viewer?: Viewer): Answered;
  /** @throws as `approve`; POLICY_FORBIDDEN when the signer may not object */
  object: Answer;
  /** Refuses an application; the refusal is signed by a required approver. @throws as `object` */
  refuseAsParty: Answer;
  /** Withdraws an application, or an objection. @throws as `object` */
  withdraw: Answer;
  refuse(register: string, number: number, reason: string, announce: Announce, viewer: Viewer): Answered;
  setAside(register: string, number: number, dismissal: Parameters<typeof setAside>[3], viewer: Viewer): Answered;

  /** @throws VERIFY_SIGNATURE, MALFORMED_*, CONFLICT_EXISTS, POLICY_FORBIDDEN when no court has signed it */
  takeOrder(register: string, order: NewOrder): Promise<Shown<CourtOrder>>;
  readOrder(register: string, number: string, viewer: Viewer): Promise<Shown<CourtOrder>>;
  /** @throws as `takeOrder` */
  endOrder(register: string, number: string, withdrawal: SignedAnswer): Promise<Shown<CourtOrder>>;

  /** Application events, newest first. @throws POLICY_FORBIDDEN if the viewer may not see all applications */
  news(register: string, which: NewsQuery, base: string, viewer: Viewer): Promise<Shown<RegisterNews>[]>;
  follow: Alerts["follow"];
  unfollow: Alerts["unfollow"];

  /** @param file SHA-256 of an extract */
  extractStatus(file: string, viewer: Viewer): Promise<Shown<VersionStatus> & ExtractStatus>;
  /** @param paper SHA-256 of the signed facts in an extract's QR code */
  versionStatus(
    register: string,
    number: string,
    version: number,
    viewer: Viewer,
    paper?: string,
  ): Promise<Shown<VersionStatus>>;
  /** @throws POLICY_FORBIDDEN as `View.everything`, and for a record whose existence is confidential */
  extract(
    register: string,
    number: string,
    options: Omit<IssueExtractOptions, "notary">,
    viewer: Viewer,
  ): Promise<Shown<IssuedExtract>>;
  /** @throws as `extract` */
  credential(
    register: string,
    number: string,
    options: Omit<IssueCredentialOptions, "notary">,
    viewer: Viewer,
  ): Promise<Shown<IssuedCredential>>;
  exportRecords(register: string, viewer: Viewer, options?: ExportOptions): Promise<Shown<ExportPage>>;
  importRecords(register: string, options: ImportOptions): Promise<Imported>;
  erase(register: string, number: string, request: Erase): Promise<ErasureAnswer>;

  /** The rule file in force. Rules and proposals are public. */
  rules(register: string): RegisterRules;
  /** Rule changes that await approval. */
  proposals(register: string): Promise<RulesProposal[]>;
  /** @throws MALFORMED_RULES, POLICY_TOO_LARGE */
  proposeRules(register: string, text: string, announce: Announce): Promise<RulesChange>;
  /** As `proposeRules`, replacing the holders of these offices. */
  proposeOfficials(
    register: string,
    officials: Readonly<Record<string, readonly Party[]>>,
    announce: Announce,
  ): Promise<RulesChange>;
  /** @throws VERIFY_SIGNATURE, POLICY_FORBIDDEN */
  approveRules(register: string, id: string, approval: WrittenApproval): Promise<RulesChange>;

  /**
   * Sets the address that the notary listens on. Passkeys approve there, unless it has a public address.
   * @returns Warnings for the operator.
   */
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
  const view = (register: string, viewer: Viewer): View => viewFor(context, register, viewer);

  async function act(request: SignedRequest, operation: () => Promise<Outcome>): Answered {
    const [outcome, viewer] = await ifVisible(context, request, operation);
    return view(request.register, viewer).outcome(outcome, request.hashFor === undefined ? "step" : "answer");
  }

  function answer(kind: AnswerKind, operation: typeof object): Answer {
    return (register, number, given, viewer) => {
      const hashFor = (about: string): string => answerHash({ kind, about, reason: given.reason });
      return act({ register, number, viewer, signed: given.signed, hashFor }, () =>
        operation(context, register, number, given),
      );
    };
  }

  async function showOrder(
    register: string,
    viewer: Viewer,
    order: CourtOrder,
    outcomes?: Outcome[],
  ): Promise<Shown<CourtOrder>> {
    return (await view(register, viewer).order(order, outcomes)) ?? fail(noOrder(register, order.number));
  }

  /** Refuses a record whose existence is confidential, since the public log names the record of each such document. */
  function issue<T>(register: string, number: string, viewer: Viewer, make: () => Promise<T>): Promise<Shown<T>> {
    return view(register, viewer).everything(async () => {
      const record = await reader.readRecord(register, number);
      if (record === undefined || (await confidentialityOf(context, record)) !== "existence") return make();
      const message = `That ${number} exists is confidential, and the public log would show this document's number. The court can lift that.`;
      throw new AttestryError("POLICY_FORBIDDEN", message);
    });
  }

  return {
    checkPass: (register, pass) =>
      checkPass(pass, { origin: notary.origin, now: Date.now() / 1000, page: book.current(register).rules.page }),
    findKnown: (register, parties) => findKnown(context, register, parties),
    list: (viewer) => Promise.all(book.registers.map((register) => view(register, viewer).summary())),
    title: (register) => book.current(register).rules.title,
    isPublic: (register) => book.registers.includes(register) && isPublicRegister(book.current(register).rules),
    ledgerDoubt: (register) => doubtOfRegister(context, register),
    async record(register, number, viewer) {
      const own = view(register, viewer);
      const record = await own.readRecord(number);
      return (record && (await own.record(record))) ?? fail(noRecord(register, number));
    },
    async neighbours(register, number, viewer) {
      const own = view(register, viewer);
      const record = await own.readRecord(number);
      return (record && (await findNeighbours(context, own, record))) ?? fail(noRecord(register, number));
    },
    search: async (register, text, viewer) => search(context, view(register, viewer), text),
    find: async (register, by, viewer) =>
      view(register, viewer).everything(() =>
        "parcel" in by
          ? reader.findRecords(register, [`parcel:${by.parcel}`], mostFound)
          : findByHolder(context, register, by.holder, mostFound),
      ),

    async lodge(register, draft, values, viewer = anybody, address) {
      const outcome = await lodge(context, register, draft, values, viewer, address);
      return view(register, viewer).outcome(outcome, "step");
    },
    async application(register, number, viewer) {
      const own = view(register, viewer);
      const application = await own.readApplication(number);
      return (application && (await own.application(application))) ?? fail(noApplication(register, number));
    },
    applications: async (register, query, viewer) => listApplications(context, view(register, viewer), query),
    approve: (register, number, signed, viewer = anybody) =>
      act({ register, number, viewer, signed }, () => approve(context, register, number, signed)),
    object: answer("objection", object),
    refuseAsParty: answer("refusal", refuseAsParty),
    withdraw: answer("withdrawal", withdraw),
    refuse: (register, number, reason, announce, viewer) =>
      act({ register, number, viewer }, () => refuse(context, register, number, reason, announce)),
    setAside: (register, number, dismissal, viewer) =>
      act({ register, number, viewer }, () => setAside(context, register, number, dismissal)),

    async takeOrder(register, given) {
      const [order, outcomes] = await takeOrder(context, register, given);
      return showOrder(register, withParties(anybody, signersOf(given.approvals)), order, outcomes);
    },
    readOrder: async (register, number, viewer) =>
      showOrder(register, viewer, await view(register, viewer).readOrder(number)),
    async endOrder(register, number, withdrawal) {
      const { reason, signed } = withdrawal;
      // Malformed input is refused before the order is looked up.
      readApproval(signed);
      answerHash({ kind: "withdrawal", about: "0".repeat(64), reason });
      const order = await view(register, anybody).readOrder(number);
      const hash = answerHash({ kind: "withdrawal", about: order.hash, reason });
      const viewer = await withSigner(book.current(register).rules, anybody, hash, signed);
      await showOrder(register, viewer, order);
      return showOrder(register, viewer, await endOrder(context, register, number, withdrawal));
    },

    news: async (register, which, base, viewer) => listNews(context, view(register, viewer), which, base),
    follow,
    unfollow,

    async extractStatus(file, viewer) {
      // These facts about the extract itself are in the public log anyway.
      const issued = await findExtract(context, notary, file);
      const { register, number, version } = issued;
      const record = (await reader.readRecord(register, number)) ?? fail(noRecord(register, number));
      return { ...issued, ...(await view(register, viewer).extract(record, version)) };
    },
    async versionStatus(register, number, version, viewer, paper) {
      const own = view(register, viewer);
      const record = await own.readRecord(number);
      const found = record && (await own.found(record));
      const isOpen = record !== undefined && found?.state === record.state && version <= record.version;
      const about = { register, number, version };
      if (record !== undefined && (isOpen || (await findExtractOfVersion(context, about)) !== undefined)) {
        const entryIndex = paper === undefined ? undefined : await findExtractOfVersion(context, about, paper);
        return { ...(await own.extract(record, version)), ...(entryIndex !== undefined && { entryIndex }) };
      }
      throw new AttestryError(
        "NOT_FOUND",
        `No extract of version ${version} of ${number} is known in the register "${register}".`,
      );
    },
    extract: async (register, number, options, viewer) =>
      issue(register, number, viewer, () => issueExtract(context, register, number, { ...options, notary })),
    credential: async (register, number, options, viewer) =>
      issue(register, number, viewer, () => issueRecordCredential(context, register, number, { ...options, notary })),
    exportRecords: async (register, viewer, options) =>
      view(register, viewer).everything(() => exportRecords(context, register, options)),
    importRecords: (register, options) => importRecords(context, register, options),
    erase: (register, number, request) => eraseValues(context, register, number, request),

    rules(register) {
      const { rules, text } = book.current(register);
      return { register, version: rules.version, hash: rules.hash, text };
    },
    proposals: (register) => listProposals(context, register),
    proposeRules: (register, text, announce) => proposeRules(context, register, text, announce),
    proposeOfficials: (register, officials, announce) => proposeOfficials(context, register, officials, announce),
    approveRules: (register, id, approval) => approveRules(context, register, id, approval),
  };
}

function fail(error: AttestryError): never {
  throw error;
}
