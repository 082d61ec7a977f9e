/**
 * A client for a notary's registers: records, applications and their signatures, extracts, and imports from older
 * registers. Reading public data and signing applications need no token. An application, order or record that is not the
 * one asked for, or that differs from its own bytes, is refused with VERIFY_DIGEST.
 */
import { decodeBase64, encodeBase64Url } from "../bytes.ts";
import { AttestryError } from "../errors.ts";
import { v } from "../json/json-schema.ts";
import type { Approval, Hash, RegisterParty } from "../register/index.ts";
import { type WrittenApproval, writeApproval } from "../register/written-approval.ts";
import { membersOfRegisterProfile, membersOfRegisterRecord, membersOfRegisterRules } from "./api-shapes.ts";
import type {
  ApplicationPage,
  ApplicationQuery,
  ApplicationState,
  ApprovedSet,
  CourtOrder,
  ExtractStatus,
  FoundRecord,
  ImportAnswer,
  MailSubscription,
  MappedRecord,
  NewFollow,
  NewsQuery,
  OldRecord,
  RecordStanding,
  RegisterNews,
  RegisterProfile,
  RegisterRecord,
  RegisterRules,
  RegisterSummary,
  RegisterTemplate,
  RegisterValue,
  RulesChange,
  RulesProposal,
  RulesUpdate,
  SetPage,
  VersionStatus,
} from "./api-types.ts";
import { createSend, type HttpOptions, type Send } from "./http.ts";
import { checkAgreement, getJson, getList, postJson, toSearchParams } from "./json-requests.ts";
import { type CaseworkClient, createCaseworkClient } from "./register-casework-client.ts";
import type { CertificateDraft, NewCourtOrder, SignedReason } from "./register-resources.ts";
import type { ParsedProposal } from "./rules/parse-proposal.ts";
import { getProposals, postRulesChange } from "./rules-requests.ts";

export interface RegisterClient extends CaseworkClient {
  registers(): Promise<readonly RegisterSummary[]>;
  rules(register: string): Promise<RegisterRules>;
  record(register: string, number: string): Promise<RegisterRecord>;
  /** The numbers of the records with that holder or that parcel; a thousand at most. */
  find(register: string, filter: { readonly holder: string } | { readonly parcel: string }): Promise<readonly string[]>;
  /**
   * Searches by record or parcel number or a prefix of one, by words of a place, or, if the caller may see them, by names
   * and dates. Returns at most fifty.
   */
  search(register: string, text: string): Promise<readonly FoundRecord[]>;
  /** The records around this one on the index map, nearest first; two hundred at most. */
  neighbours(register: string, number: string): Promise<readonly MappedRecord[]>;
  importRecords(
    register: string,
    batch: {
      readonly records: readonly OldRecord[];
      readonly source?: Hash;
      readonly dryRun?: boolean;
      /** Files a correction for each imported record that differs. `with` is the `set` of the previous batch's answer. */
      readonly correct?: { readonly reason: string; readonly with?: number | undefined };
    },
  ): Promise<ImportAnswer>;
  /**
   * @param step the result of `encodeStep`; the notary fills in its arrival
   * @param options `assign`: the office numbers the records that the step calls `new`, `new-1`, `new-2`, …
   */
  apply(
    register: string,
    step: Uint8Array,
    values: readonly RegisterValue[],
    options?: { readonly assign?: boolean | undefined },
  ): Promise<ApplicationState>;
  application(register: string, application: number): Promise<ApplicationState>;
  applications(register: string, query?: ApplicationQuery): Promise<ApplicationPage>;
  /** @param answer an official's answer to the question of POLICY_QUESTION */
  approve(register: string, application: number, approval: Approval, answer?: string): Promise<ApplicationState>;
  /** As `applications` with the query `with`, but each application is whole, and comes with its record. */
  readSet(
    register: string,
    application: number,
    query?: { readonly party?: RegisterParty | undefined; readonly before?: number | undefined },
  ): Promise<SetPage>;
  /** Takes up to 50 approvals, by the numbers of their applications. */
  approveAll(register: string, approvals: ReadonlyMap<number, Approval>): Promise<ApprovedSet>;
  /**
   * @param approval a signature of the "refusal" by somebody whose approval the step needs; without it the role
   * registrar is required
   */
  refuse(register: string, application: number, reason: string, approval?: Approval): Promise<ApplicationState>;
  /** Objects to an application. It then waits until the objection is withdrawn, dismissed, or overruled by a court. */
  object(register: string, application: number, objection: SignedReason): Promise<ApplicationState>;
  /** Dismisses a party's objection, because a registrar finds it groundless or settled. */
  setAside(register: string, application: number, party: RegisterParty, reason: string): Promise<ApplicationState>;
  /** Withdraws the application (if signed by the applicant) or an objection (if signed by the objector). */
  withdraw(register: string, application: number, withdrawal: SignedReason): Promise<ApplicationState>;
  /** Submits a court's order. Sending it again is safe. */
  order(register: string, courtOrder: NewCourtOrder): Promise<CourtOrder>;
  readOrder(register: string, number: string): Promise<CourtOrder>;
  /** The court ends its order; steps already taken under it remain in force. */
  endOrder(register: string, number: string, withdrawal: SignedReason): Promise<CourtOrder>;
  /**
   * Lists the proposed changes of rules and office holders that await approvals. Here and in each `RulesChange`, a
   * proposal's `version`, `changes` and `description` are computed from its text and the notary's rules in force.
   * @throws VERIFY_REGISTER if an `id` is not that of its text
   */
  proposals(register: string): Promise<readonly ParsedProposal[]>;
  /**
   * Proposes the next version of a rule file, or the first one of a new register.
   * @param profile is checked against those rules, and used at once
   */
  proposeRules(register: string, text: string, profile?: string): Promise<RulesChange>;
  /** The new rules of the register's template, with the office's own changes kept; undefined if it has them. */
  rulesUpdate(register: string): Promise<RulesUpdate | undefined>;
  /** Proposes those rules. */
  proposeRulesUpdate(register: string): Promise<RulesChange>;
  profile(register: string): Promise<RegisterProfile>;
  /** Replaces the profile. It needs no approvals, and pending applications go on. */
  proposeProfile(register: string, text: string): Promise<RegisterProfile>;
  templates(): Promise<readonly RegisterTemplate[]>;
  /** A specimen of a certificate, as a PDF. Nothing is stored. */
  previewCertificate(draft: CertificateDraft): Promise<Uint8Array>;
  /**
   * Proposes new holders for these offices, replacing the current ones.
   * @param names the officials' names as certificates print them, by their keys; these names are public
   */
  proposeOfficials(
    register: string,
    officials: Readonly<Record<string, readonly RegisterParty[]>>,
    names?: Readonly<Record<RegisterParty, string>>,
  ): Promise<RulesChange>;
  /** @param id the proposal's id, which is what the approval signs */
  approveRules(register: string, id: Hash, approval: Approval): Promise<RulesChange>;
  /**
   * Replaces the holders of one office at once, and returns all registers.
   * @throws POLICY_FORBIDDEN if the change needs approvals
   */
  appoint(register: string, office: string, parties: readonly RegisterParty[]): Promise<readonly RegisterSummary[]>;
  /** Lists events about applications, newest first; a hundred at most. */
  news(register: string, query?: NewsQuery): Promise<readonly RegisterNews[]>;
  /** Subscribes a webhook to news of each application. The address must first echo a challenge. */
  follow(register: string, url: string, record?: string): Promise<NewFollow>;
  unfollow(register: string, follow: NewFollow): Promise<void>;
  /**
   * Subscribes a mail address to alerts. The notary first mails a link with which the recipient confirms the address.
   * @param record if omitted, the alerts cover everything that concerns the caller (the key that signed the pass), in
   *   every register
   */
  followByMail(register: string, address: string, language?: "en" | "es", record?: string): Promise<void>;
  /** As `followByMail`, for whatever is recorded at the register's counter under a name with these words. */
  followName(register: string, address: string, name: string, language?: "en" | "es"): Promise<void>;
  /** The confirmed addresses that the caller (the key that signed the pass) has subscribed without a `record`. */
  mailSubscriptions(register: string): Promise<{ readonly subscriptions: readonly MailSubscription[] }>;
  /** @param token what follows `#confirm=` in the link that the notary mails after `followByMail` */
  confirmMail(token: string): Promise<void>;
  /** @param token what follows `#stop=` in the link of every alert */
  stopMail(token: string): Promise<void>;
  /**
   * @param file SHA-256 of the extract
   * @throws NOT_FOUND when this notary has not issued it
   */
  extractStatus(file: Hash): Promise<ExtractStatus>;
  /**
   * The status of one version of a record, for checking the QR code of an extract.
   * @param paper SHA-256 of the code's signed facts; the answer then names the extract's entry, if there is one
   * @throws NOT_FOUND for a version that is unknown, or not shown to the caller
   */
  versionStatus(register: string, number: string, version: number, paper?: Hash): Promise<VersionStatus>;
  /**
   * Whether a record has ended, or is disputed. For a paper, `judgeContent` asks this and gives its `standing`.
   * @param entry that of a paper of the record, without which a hidden record is not found
   */
  standing(register: string, number: string, entry?: number): Promise<RecordStanding>;
  extract(
    register: string,
    number: string,
    language?: "en" | "es",
  ): Promise<{ readonly pdf: Uint8Array; readonly proof: Uint8Array }>;
  /**
   * The records in which the caller (the key that signed the pass) has a share or an entry; a thousand at most. If
   * `incomplete` is set, asking again soon may find more.
   */
  ownRecords(register: string): Promise<{ readonly records: readonly FoundRecord[]; readonly incomplete?: boolean }>;
  /**
   * An extract, as a sealed PDF, of a public record in which the caller (the key that signed the pass) has a right. It
   * shows what that party may see.
   */
  ownExtract(register: string, number: string, language?: "en" | "es"): Promise<Uint8Array>;
  /**
   * A certificate as a sealed PDF. The rule file says when it is available, and to whom.
   * @param kind default: the first that the caller may get
   */
  certificate(register: string, number: string, language?: "en" | "es", kind?: string): Promise<Uint8Array>;
  /**
   * The certified copy of a court's order, as a sealed PDF. It needs a registrar's token.
   * @param document SHA-256 of one of the order's documents; default: the newest that is stored
   */
  orderCopy(register: string, number: string, language?: "en" | "es", document?: Hash): Promise<Uint8Array>;
  /** An address that a wallet opens to fetch a credential, for whoever may get one of those two. It works once. */
  walletOffer(register: string, number: string): Promise<{ readonly offer: string; readonly expiresAt: string }>;
}

export interface RegisterClientOptions extends HttpOptions {
  /**
   * Returns the pass (`encodePass`) by which a party or office holder is recognized. It is called before each request.
   */
  readonly pass?: (() => Promise<string | undefined>) | undefined;
}

/**
 * @throws USAGE for an invalid address; the client's methods throw POLICY_UNAUTHORISED, POLICY_FORBIDDEN, NOT_FOUND,
 *   UNAVAILABLE_*
 */
export function createRegisterClient(options: RegisterClientOptions): RegisterClient {
  const sendWithoutPass = createSend(options);
  const send: Send = async (request) => {
    const pass = await options.pass?.();
    return sendWithoutPass(
      pass === undefined ? request : { ...request, headers: { ...request.headers, "x-attestry-pass": pass } },
    );
  };
  const registerPath = (register: string, rest = ""): string => `/v1/registers/${encodeURIComponent(register)}${rest}`;
  const applicationPath = (register: string, application: number, rest: string): string =>
    registerPath(register, `/applications/${application}${rest}`);
  const orderPath = (register: string, number: string): string =>
    registerPath(register, `/orders/${encodeURIComponent(number)}`);
  const recordPath = (register: string, number: string): string =>
    registerPath(register, `/records/${encodeURIComponent(number)}`);
  const casework = createCaseworkClient(send);
  const postToApplication = async (
    register: string,
    number: number,
    rest: string,
    body: object,
  ): Promise<ApplicationState> =>
    (await loadChecks()).checkApplication(
      await postJson(send, applicationPath(register, number, rest), body),
      register,
      number,
    );
  const createPdfFetcher =
    (path: string, paper: "extract" | "certificate"): RegisterClient["certificate"] =>
    async (register, number, language = "en", kind) => {
      const address = `${recordPath(register, number)}/${path}`;
      const pdf = decodeBase64(
        (await postJson<{ pdf: string }>(send, address, { language, kind }, { pdf: v.string() })).pdf,
      );
      (await import("./served-papers.ts")).checkSealedPaper(pdf, { register, number, kind: paper });
      return pdf;
    };
  return {
    ...casework,
    ownRecords: (register) => getJson(send, registerPath(register, "/own-records"), ["records"]),
    ownExtract: createPdfFetcher("own-extract", "extract"),
    certificate: createPdfFetcher("certificate", "certificate"),
    async orderCopy(register, number, language = "en", document) {
      const path = `${recordPath(register, number)}/order-copy`;
      return decodeBase64((await postJson<{ pdf: string }>(send, path, { language, document })).pdf);
    },
    walletOffer: (register, number) => postJson(send, `${recordPath(register, number)}/wallet-offer`, {}),
    registers: () => getList(send, "/v1/registers", "registers"),
    record: async (register, number) =>
      checkRecord(await getJson(send, recordPath(register, number), membersOfRegisterRecord()), register, number),
    find: (register, filter) => getList(send, registerPath(register, `/records?${toSearchParams(filter)}`), "records"),
    rules: (register) => getJson(send, registerPath(register, "/rules"), membersOfRegisterRules()),
    search: async (register, text) => (await casework.lookUp(register, text)).records,
    neighbours: (register, number) => getList(send, `${recordPath(register, number)}/map`, "records"),
    importRecords: (register, batch) => postJson(send, registerPath(register, "/import"), batch),
    async apply(register, step, values, { assign } = {}) {
      const { checkApplication } = await loadChecks();
      const body = { step: encodeBase64Url(step), values, ...(assign && { assign }) };
      return checkApplication(await postJson(send, registerPath(register, "/applications"), body), register);
    },
    async application(register, number) {
      const answer = await getJson(send, applicationPath(register, number, ""), []);
      return (await loadChecks()).checkApplication(answer, register, number);
    },
    async applications(register, query = {}) {
      const answer = await getJson(send, registerPath(register, `/applications?${toSearchParams(query)}`), []);
      return (await loadChecks()).checkApplicationPage(answer);
    },
    ask: async (register, number, text) =>
      (await loadChecks()).checkApplication(await casework.ask(register, number, text), register, number),
    approve: (register, number, approval, answer) =>
      postToApplication(register, number, "/approvals", { ...writeApproval(approval), answer }),
    async readSet(register, number, query = {}) {
      const path = applicationPath(register, number, `/set?${toSearchParams(query)}`);
      const page = await getJson<SetPage>(send, path, {
        applications: v.array(v.unknown()),
        records: v.array(v.object(membersOfRegisterRecord())),
      });
      const { checkApplication } = await loadChecks();
      for (const application of page.applications) checkApplication(application, register);
      for (const record of page.records) checkRecord(record, register, record.number);
      return page;
    },
    async approveAll(register, signed) {
      const approvals = [...signed].map(([application, approval]) => ({ application, ...writeApproval(approval) }));
      const members = { applications: v.array(v.unknown()), unsigned: v.array(v.object({ message: v.string() })) };
      const answer = await postJson<ApprovedSet>(send, registerPath(register, "/approvals"), { approvals }, members);
      const { checkApplication } = await loadChecks();
      const answered = [...answer.applications.map((one) => checkApplication(one, register)), ...answer.unsigned];
      const numbers = new Set(answered.map(({ application }) => application));
      checkAgreement("your approvals", { numbers: numbers.symmetricDifference(signed).size === 0 });
      return answer;
    },
    refuse: (register, number, reason, approval) =>
      postToApplication(register, number, "/refusal", {
        reason,
        ...(approval !== undefined && writeApproval(approval)),
      }),
    object: (register, number, objection) =>
      postToApplication(register, number, "/objections", encodeSignedReason(objection)),
    setAside: (register, number, party, reason) =>
      postToApplication(register, number, `/objections/${party}/dismissal`, { reason }),
    withdraw: (register, number, withdrawal) =>
      postToApplication(register, number, "/withdrawal", encodeSignedReason(withdrawal)),
    async order(register, { order, approvals, steps }) {
      const { encodeOrder } = await import("../register/court-order.ts"); // only courts need it
      const answer = await postJson(send, registerPath(register, "/orders"), {
        order: encodeBase64Url(encodeOrder(order)),
        approvals: approvals.map(writeApproval),
        applications: steps.map(({ step, values = [] }) => ({ step: encodeBase64Url(step), values })),
      });
      return (await loadChecks()).checkOrder(answer, register, order.number, order);
    },
    readOrder: async (register, number) =>
      (await loadChecks()).checkOrder(await getJson(send, orderPath(register, number), []), register, number),
    async endOrder(register, number, withdrawal) {
      const answer = await postJson(send, `${orderPath(register, number)}/withdrawal`, encodeSignedReason(withdrawal));
      return (await loadChecks()).checkOrder(answer, register, number);
    },
    proposals: (register) => getProposals(send, register),
    proposeRules: (register, text, profile) =>
      postRulesChange(send, register, registerPath(register, "/rules/proposals"), { text, profile }),
    rulesUpdate: async (register) =>
      (await getJson<{ update?: RulesUpdate }>(send, registerPath(register, "/rules/update"), [])).update,
    proposeRulesUpdate: (register) => postRulesChange(send, register, registerPath(register, "/rules/update"), {}),
    profile: (register) => getJson(send, registerPath(register, "/profile"), membersOfRegisterProfile()),
    proposeProfile: (register, text) => postJson(send, registerPath(register, "/profile"), { text }),
    templates: () => getList(send, "/v1/register-templates", "templates"),
    previewCertificate: async (draft) =>
      decodeBase64((await postJson<{ pdf: string }>(send, "/v1/register-previews", draft)).pdf),
    proposeOfficials: (register, officials, names) =>
      postRulesChange(send, register, registerPath(register, "/offices"), { officials, names }),
    approveRules: (register, id, approval) =>
      postRulesChange(
        send,
        register,
        registerPath(register, `/rules/proposals/${id}/approvals`),
        writeApproval(approval),
      ),
    async appoint(register, office, parties) {
      const path = registerPath(register, `/offices/${encodeURIComponent(office)}`);
      const response = await postJson<{ registers: RegisterSummary[]; proposal?: RulesProposal }>(send, path, {
        parties,
      });
      if (response.proposal === undefined) return response.registers;
      const offices = response.proposal.missing.map(({ as }) => as).join(", ");
      const command = `attestry register rules ${register} --approve ${response.proposal.id.slice(0, 32)} --dry-run`;
      const message =
        response.proposal.ledgerWait?.message ??
        `The appointment waits for the approval of ${offices}. Each reads it with: ${command}`;
      throw new AttestryError("POLICY_FORBIDDEN", message, { data: { proposal: response.proposal.id } });
    },
    news: (register, query = {}) => getList(send, registerPath(register, `/news?${toSearchParams(query)}`), "news"),
    follow: (register, url, record) => postJson(send, registerPath(register, "/follows"), { url, record }),
    async unfollow(register, { id, secret }) {
      await postJson(send, registerPath(register, `/follows/${encodeURIComponent(id)}/end`), { secret });
    },
    async followByMail(register, address, language, record) {
      await postJson(send, registerPath(register, "/mail-alerts"), { address, language, record });
    },
    async followName(register, address, name, language) {
      await postJson(send, registerPath(register, "/mail-alerts"), { address, language, name });
    },
    mailSubscriptions: (register) => getJson(send, registerPath(register, "/mail-alerts"), ["subscriptions"]),
    confirmMail: async (token) => void (await postJson(send, "/v1/mail-alerts/confirmation", { token })),
    stopMail: async (token) => void (await postJson(send, "/v1/mail-alerts/end", { token })),
    extractStatus: (file) => getJson(send, `/v1/extracts/${file}`, ["entryIndex", "standing"]),
    versionStatus: (register, number, version, paper) =>
      getJson(send, `${recordPath(register, number)}/extracts/${version}${paper ? `?paper=${paper}` : ""}`, [
        "standing",
      ]),
    standing: (register, number, entry) =>
      getJson(send, `${recordPath(register, number)}/standing${entry ? `?entry=${entry}` : ""}`, ["record"]),
    async extract(register, number, language = "en") {
      const response = await postJson<{ pdf: string; proof: string }>(
        send,
        `${recordPath(register, number)}/extracts`,
        { language },
        { pdf: v.string(), proof: v.string() },
      );
      const [pdf, proof] = [decodeBase64(response.pdf), decodeBase64(response.proof)];
      (await import("./served-papers.ts")).checkPaperProof(pdf, proof, { register, number, kind: "extract" });
      return { pdf, proof };
    },
  };
}

/** Loaded on demand, since the pages that only verify need no parser of steps. */
function loadChecks(): Promise<typeof import("./served-steps.ts")> {
  return import("./served-steps.ts");
}

function encodeSignedReason({ reason, approval }: SignedReason): WrittenApproval & { readonly reason: string } {
  return { reason, ...writeApproval(approval) };
}

function checkRecord(record: RegisterRecord, register: string, number: string): RegisterRecord {
  checkAgreement(`record ${number}`, {
    number: record.number === String(number),
    register: record.register === register,
    share: record.holders.every(({ share }) => /^\d{1,16}\/[1-9]\d{0,15}$/.test(share)),
  });
  return record;
}
