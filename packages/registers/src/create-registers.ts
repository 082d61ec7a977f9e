/** Implements `RegisterOperations`: each runs in its own module, and its result passes through the viewer's `RegisterView`. */

import { AttestryError, encodeBase64 } from "@attestry/core";
import type { CourtOrder } from "@attestry/core/client";
import { checkProfile, expiredState, parseProfile } from "@attestry/core/internal/register";
import {
  type AnswerKind,
  answerHash,
  checkPass,
  isPublicRegister,
  parseRules,
  type RegisterParty,
} from "@attestry/core/register";
import type { Notary } from "@attestry/notary/internal/notary";
import type { WebhookAlerts } from "./alerts/alert-webhooks.ts";
import type { ApplicationOutcome } from "./applications/advance-application.ts";
import { lodgeApplication, refuseApplication } from "./applications/application-actions.ts";
import {
  dismissObjection,
  fileObjection,
  refuseAsParty,
  withdrawAsParty,
} from "./applications/application-responses.ts";
import { signersOf } from "./applications/approvals.ts";
import { approveApplication, approveTogether } from "./applications/approve-application.ts";
import {
  acceptCourtOrder,
  endOrder,
  listUnregisteredApplications,
  orderNotFoundError,
} from "./applications/orders/court-orders.ts";
import { findKnownParty } from "./applications/stranger-applications.ts";
import { createCasework } from "./casework.ts";
import { cancelImport } from "./corrections/cancel-import.ts";
import { correctImport } from "./corrections/correct-import.ts";
import { fileCorrection } from "./corrections/file-correction.ts";
import { changeCounterTerms } from "./counter/counter-terms.ts";
import { createProtectedNames } from "./counter/protected-names.ts";
import { exportRecords } from "./import/export-records.ts";
import { importRecords } from "./import/import-records.ts";
import { showParcelInstruments } from "./kinds/recorder/parcel-instruments.ts";
import type { Shown, Viewer } from "./model/viewer.ts";
import { mayHideDamage } from "./records/audience/hide-damage.ts";
import { readVisibility } from "./records/audience/read-visibility.ts";
import { anonymousViewer, withParties, withRemovals } from "./records/audience/viewer.ts";
import { holdsOffice } from "./records/audience/viewer-grants.ts";
import { eraseValues } from "./records/erase-values.ts";
import { findExtractByHash, findExtractOfVersion, unknownExtractError } from "./records/extracts/find-extract.ts";
import { issueRecordCredential } from "./records/extracts/issue-credential.ts";
import { type IssueExtractOptions, issueExtract } from "./records/extracts/issue-extract.ts";
import { isCurrentCertificate } from "./records/lasting-papers.ts";
import { findRegisterStaleReason } from "./records/ledger-staleness.ts";
import { listLostNumbers } from "./records/lost-numbers.ts";
import { describeRecovery } from "./records/recovery/read-recoveries.ts";
import { findByHolder } from "./records/search-records.ts";
import { createRegisterArchive } from "./register-archive.ts";
import type { ApplicationResponder, ApplicationResult, RegisterOperations } from "./registers.ts";
import { approveRules } from "./rules/approve-proposal.ts";
import { listProposals } from "./rules/list-proposals.ts";
import { findRulesUpdate, proposeRulesUpdate } from "./rules/offer-update.ts";
import { acceptRecoveryStatement } from "./rules/recovery/accept-statement.ts";
import { recoverOffices } from "./rules/recovery/office-recovery.ts";
import { proposeOfficials, proposeRules } from "./rules/rule-proposals.ts";
import { withCachedSecrets } from "./store/state/cached-secrets.ts";
import { applicationNotFoundError, type RegisterContext, recordNotFoundError } from "./store/state/register-context.ts";
import { runIfVisible, type SignedRequest, withSigner } from "./views/authorize-signed-request.ts";
import { browseNames } from "./views/browse-names.ts";
import { countSteps, readDayBook } from "./views/day-book-view.ts";
import { findStepsByDocument } from "./views/find-document-steps.ts";
import { findNeighbours } from "./views/find-neighbours.ts";
import { listApplications, listNews, readSetPage } from "./views/list-queries.ts";
import { createOwnRecordService } from "./views/own-records.ts";
import { showRecordStanding } from "./views/record-standing-view.ts";
import { createRegisterView, type RegisterView } from "./views/register-view.ts";
import { findLinkingRecords, searchRegister } from "./views/search-register.ts";

/** Maximum records that `find` returns. */
const maxFound = 1000;

export function createRegisters(
  context: RegisterContext,
  notary: IssueExtractOptions["notary"] & Pick<Notary, "restrictedMode">,
  { follow, unfollow }: WebhookAlerts,
): RegisterOperations {
  const { reader, ruleBook } = context;
  const protectedNames = createProtectedNames(context);
  const viewOf = (register: string, viewer: Viewer): RegisterView => createRegisterView(context, register, viewer);

  async function checkKeysMayAct(parties: readonly RegisterParty[]): Promise<void> {
    for (const party of parties) await context.checkKeyMayAct(party);
  }

  async function runOperation(
    request: SignedRequest,
    operation: (context: RegisterContext) => Promise<ApplicationOutcome>,
    requestContext = context.startRequest(),
  ): ApplicationResult {
    if (request.approval !== undefined) await checkKeysMayAct(signersOf([request.approval]));
    const [outcome, viewer] = await runIfVisible(requestContext, request, () => operation(requestContext));
    return createRegisterView(requestContext, request.register, viewer).showOutcome(
      outcome,
      request.signedHashOf === undefined ? "step" : "answer",
    );
  }

  function createResponseHandler(kind: AnswerKind, operation: typeof fileObjection): ApplicationResponder {
    return (register, number, response, viewer) => {
      const signedHashOf = (stepHash: string): string => answerHash({ kind, about: stepHash, reason: response.reason });
      return runOperation({ register, number, viewer, approval: response.signed, signedHashOf }, (context) =>
        operation(context, register, number, response),
      );
    };
  }

  async function showOrder(
    register: string,
    viewer: Viewer,
    { order: bytes, ...order }: CourtOrder,
    outcomes?: ApplicationOutcome[],
  ): Promise<Shown<CourtOrder>> {
    const view = viewOf(register, viewer);
    // Only a court signs about an order, and the unsalted hashes in its bytes would let others guess its changes.
    const getsBytes = bytes !== undefined && holdsOffice(view.rules, viewer, "court");
    return (
      (await view.showOrder({ ...order, ...(getsBytes && { order: bytes }) }, outcomes)) ??
      throwError(orderNotFoundError(register, order.number))
    );
  }

  /**
   * Refuses a record whose existence is confidential, since the public log would show which record the issued document
   * is about.
   */
  function issueDocument<T>(
    register: string,
    number: string,
    viewer: Viewer,
    createDocument: () => Promise<T>,
  ): Promise<Shown<T>> {
    return viewOf(register, viewer).readWholeRecords(async () => {
      const record = await reader.readRecord(register, number);
      const { isHiddenBySeal, secrecy = "none" } = record ? await readVisibility(context, viewer, record) : {};
      if (isHiddenBySeal) throw recordNotFoundError(register, number);
      if (secrecy === "none" || secrecy === "content") return createDocument();
      const message = `That ${number} exists is confidential, and the public log would show this document's number. The court can lift that.`;
      throw new AttestryError("POLICY_FORBIDDEN", message);
    });
  }

  return {
    ...createOwnRecordService(context, notary),
    listNames: () => ruleBook.registers,
    async identifyViewer(register, { pass, sessionParty }, account) {
      const sessionParties = sessionParty !== undefined && ruleBook.registers.includes(register) ? [sessionParty] : [];
      if (pass === undefined && sessionParties.length === 0) return account;
      const passContext = {
        origin: notary.origin,
        now: Date.now() / 1000,
        page: ruleBook.current(register).rules.page,
      };
      const parties = pass === undefined ? sessionParties : await checkPass(pass, passContext);
      await checkKeysMayAct(parties);
      return withRemovals(context, register, withParties(account, parties));
    },
    findKnownParty: (register, parties) => findKnownParty(context, register, parties),
    strangerLimits: context.strangerQuota.limits,
    list: (viewer) => Promise.all(ruleBook.registers.map((register) => viewOf(register, viewer).showSummary())),
    allRules: () => new Map(ruleBook.registers.map((register) => [register, ruleBook.current(register).rules])),
    titleOf: (register) => ruleBook.current(register).rules.title,
    isPublic: (register) => ruleBook.registers.includes(register) && isPublicRegister(ruleBook.current(register).rules),
    findLedgerStaleReason: (register) => findRegisterStaleReason(context, register),
    mayHideDamage: (register, viewer) =>
      ruleBook.registers.includes(register) && mayHideDamage(context, register, viewer),
    async getRecord(register, number, viewer) {
      const viewerView = viewOf(register, viewer);
      const record = await viewerView.readRecord(number);
      return (record && (await viewerView.showRecord(record))) ?? throwError(recordNotFoundError(register, number));
    },
    async findNeighbours(register, number, viewer) {
      const viewerView = createRegisterView(withCachedSecrets(context), register, viewer);
      const record = await viewerView.readRecord(number);
      return (
        (record && (await findNeighbours(context, viewerView, record))) ??
        throwError(recordNotFoundError(register, number))
      );
    },
    async search(register, text, viewer, filter) {
      const sharedContext = withCachedSecrets(context);
      return searchRegister(sharedContext, createRegisterView(sharedContext, register, viewer), text, filter);
    },
    async browseNames(register, query, viewer) {
      const sharedContext = withCachedSecrets(context);
      return browseNames(sharedContext, createRegisterView(sharedContext, register, viewer), query);
    },
    async findLinkingRecords(register, number, viewer, viewerOfRegister) {
      const viewerView = viewOf(register, viewer);
      const record = await viewerView.requireVisibleRecord(number);
      return findLinkingRecords(withCachedSecrets(context), record, viewerOfRegister);
    },
    async readDayBook(register, query, viewer) {
      const sharedContext = withCachedSecrets(context);
      return readDayBook(sharedContext, createRegisterView(sharedContext, register, viewer), query);
    },
    listLostNumbers: async (register, viewer) =>
      viewOf(register, viewer).seesInAllRecords(["record"]) ? listLostNumbers(context, register) : [],
    countSteps: async (register, query, viewer) => countSteps(context, viewOf(register, viewer), query),
    findStepsByDocument: (...query) => findStepsByDocument(context, ...query),
    listParcelInstruments: async (register, number, viewer) =>
      showParcelInstruments(withCachedSecrets(context), viewOf(register, viewer), number),
    showStanding: (query, viewer, readScanHash) =>
      showRecordStanding(context, (register) => viewOf(register, viewer), query, readScanHash),
    findRecordNumbers: async (register, criterion, viewer) =>
      viewOf(register, viewer).readWholeRecords(async () => {
        if ("parcel" in criterion)
          return [...(await reader.findRecords(register, [`parcel:${criterion.parcel}`], maxFound)).knownItems];
        return (await findByHolder(context, register, criterion.holder, maxFound)).map(({ number }) => number);
      }),

    createCasework: (vault) => createCasework(context, vault),
    async lodge(register, draft, values, viewer = anonymousViewer, ...options) {
      const requestContext = context.startRequest();
      const outcome = await lodgeApplication(requestContext, register, draft, values, viewer, ...options);
      return createRegisterView(requestContext, register, viewer).showOutcome(outcome, "step");
    },
    async getApplication(register, number, viewer) {
      const viewerView = viewOf(register, viewer);
      const application = await viewerView.readApplication(number);
      return (
        (application && (await viewerView.showApplication(application))) ??
        throwError(applicationNotFoundError(register, number))
      );
    },
    listApplications: async (register, query, viewer) => listApplications(context, viewOf(register, viewer), query),
    approve: (register, number, approval, viewer = anonymousViewer, answer) =>
      runOperation({ register, number, viewer, approval }, (context) =>
        approveApplication(context, { register, number, approval, answer }),
      ),
    readSet(register, query, viewer) {
      const requestContext = withCachedSecrets(context.startRequest());
      return readSetPage(requestContext, createRegisterView(requestContext, register, viewer), query);
    },
    approveAll(register, approvals, viewer) {
      const requestContext = context.startRequest();
      return approveTogether(requestContext, approvals, ({ application: number, ...approval }, add) => {
        const request = { register, number, viewer, approval };
        return runOperation(request, (context) => approveApplication(context, request, add), requestContext);
      });
    },
    fileObjection: createResponseHandler("objection", fileObjection),
    refuseAsParty: createResponseHandler("refusal", refuseAsParty),
    withdraw: createResponseHandler("withdrawal", withdrawAsParty),
    refuse: (register, number, reason, logAction, viewer) =>
      runOperation({ register, number, viewer }, (context) =>
        refuseApplication(context, register, number, reason, logAction),
      ),
    async correctMistake(register, number, correction, viewer) {
      const view = viewOf(register, viewer);
      await view.readWholeRecords(() => view.requireVisibleRecord(number));
      return view.showOutcome(await fileCorrection(context, register, number, correction), "step");
    },
    cancelImport(register, number, request, viewer) {
      const requestContext = context.startRequest();
      const view = createRegisterView(requestContext, register, viewer);
      return view.readWholeRecords(() => cancelImport(requestContext, view, number, request));
    },
    correctImport(register, options, correction, viewer) {
      const requestContext = context.startRequest();
      const view = createRegisterView(requestContext, register, viewer);
      return view.readWholeRecords(() =>
        correctImport(
          requestContext,
          protectedNames,
          view,
          options.records,
          { ...correction, dryRun: options.dryRun, table: options.source },
          (records) => importRecords(context, protectedNames, register, { ...options, records }),
        ),
      );
    },
    dismissObjection: (register, number, dismissal, viewer) =>
      runOperation({ register, number, viewer }, (context) => dismissObjection(context, register, number, dismissal)),

    async acceptOrder(register, newOrder) {
      await checkKeysMayAct(signersOf(newOrder.approvals));
      const [order, outcomes] = await acceptCourtOrder(context, register, newOrder);
      return showOrder(register, withParties(anonymousViewer, signersOf(newOrder.approvals)), order, outcomes);
    },
    async readOrder(register, number, viewer) {
      const view = viewOf(register, viewer);
      const order = await showOrder(register, viewer, await view.readOrder(number));
      if (order.state !== "in force") return order;
      const unregistered = await listUnregisteredApplications(context, register, number);
      const applications = await Promise.all(unregistered.map((application) => view.showApplication(application)));
      return { ...order, applications: applications.filter((application) => application !== undefined) };
    },
    async endOrder(register, number, withdrawal) {
      const { reason, signed } = withdrawal;
      // Malformed input is refused before the order is looked up.
      await checkKeysMayAct(signersOf([signed]));
      answerHash({ kind: "withdrawal", about: "0".repeat(64), reason });
      const order = await viewOf(register, anonymousViewer).readOrder(number);
      const hash = answerHash({ kind: "withdrawal", about: order.hash, reason });
      const signer = await withSigner(ruleBook.current(register).rules, anonymousViewer, hash, signed);
      const viewer = await withRemovals(context, register, signer);
      await showOrder(register, viewer, order);
      return showOrder(register, viewer, await endOrder(context, register, number, withdrawal));
    },

    listNews: async (register, query, baseUrl, viewer) => listNews(context, viewOf(register, viewer), query, baseUrl),
    follow,
    unfollow,

    async extractStatus(file, viewer) {
      const { extract, isHidden, ...entry } = await findExtractByHash(context, file);
      const { register, record: number, version } = extract;
      const record = (await reader.readRecord(register, number)) ?? throwError(unknownExtractError());
      const view = viewOf(register, viewer);
      const status = { ...entry, ...(await view.showExtractStatus(record, version, entry.entryIndex)) };
      const isNamed = !isHidden || (viewer.roles.length > 0 && (await view.showSearchSummary(record)) !== undefined);
      return isNamed ? { register, number, version, ...status } : { ...status, since: [] };
    },
    async versionStatus(register, number, version, viewer, paper) {
      const viewerView = viewOf(register, viewer);
      const record = await viewerView.readRecord(number);
      const visibleRecord = record && (await viewerView.showSearchSummary(record));
      const isVisible =
        record !== undefined &&
        [record.state, expiredState].includes(visibleRecord?.state ?? "") &&
        version <= record.version;
      const versionRef = { register, number, version };
      const { entryIndex, opening } = (paper && (await findExtractOfVersion(context, versionRef, paper))) || {};
      const isKnown = isVisible || entryIndex !== undefined || (await findExtractOfVersion(context, versionRef));
      if (record !== undefined && isKnown) {
        return {
          ...(await viewerView.showExtractStatus(record, version, entryIndex)),
          ...(entryIndex !== undefined && { entryIndex }),
          ...(opening && { opening: encodeBase64(opening) }),
          ...(entryIndex !== undefined &&
            (await isCurrentCertificate(context, record, entryIndex)) && { isCertificate: true }),
        };
      }
      throw new AttestryError(
        "NOT_FOUND",
        `No extract of version ${version} of ${number} is known in the register "${register}".`,
      );
    },
    issueExtract: async (register, number, options, viewer) =>
      issueDocument(register, number, viewer, () => issueExtract(context, register, number, { ...options, notary })),
    issueCredential: async (register, number, options, viewer) =>
      issueDocument(register, number, viewer, () =>
        issueRecordCredential(context, register, number, { ...options, notary }),
      ),
    exportRecords: async (register, viewer, options) =>
      viewOf(register, viewer).readWholeRecords(() => exportRecords(context, register, viewer, options)),
    archive: createRegisterArchive(context),
    importRecords: (register, options) => importRecords(context, protectedNames, register, options),
    erase: (register, number, request) => eraseValues(context, register, number, request),

    getRules(register, beforeVersion = Number.POSITIVE_INFINITY) {
      const files = [...ruleBook.history(register), ruleBook.current(register)];
      const { rules, text } =
        files.findLast((file) => file.rules.version < beforeVersion) ??
        throwError(new AttestryError("NOT_FOUND", `"${register}" has no rules before version ${beforeVersion}.`));
      return { register, version: rules.version, hash: rules.hash, text };
    },
    listProposals: (register) => listProposals(context, register),
    async proposeRules(register, text, logAction, profile) {
      if (profile !== undefined) checkProfile(parseProfile(profile.text), parseRules(text));
      // The profile comes first, so that a crash leaves no new register without its words.
      return proposeRules(context, register, text, async () => {
        if (profile !== undefined) await context.profiles.put(profile.principal, register, profile.text);
        await logAction();
      });
    },
    findRulesUpdate: (register) => findRulesUpdate(context, register),
    proposeRulesUpdate: (...request) => proposeRulesUpdate(context, ...request),
    getProfile: async (register) => context.profiles.read(ruleBook.current(register).rules.register),
    async proposeProfile(register, text, principal) {
      checkProfile(parseProfile(text), ruleBook.current(register).rules);
      await context.profiles.put(principal, register, text);
      return context.profiles.read(register);
    },
    changeCounterTerms: (...change) => changeCounterTerms(context, ...change),
    proposeOfficials: (...appointment) => proposeOfficials(context, ...appointment),
    recoverOffices: (...recovery) => recoverOffices(context, notary.restrictedMode, ...recovery),
    listRecoveries: () => Promise.all(ruleBook.registers.map((register) => describeRecovery(context, register))),
    async acceptRecoveryStatement(statement, signatures, log) {
      await acceptRecoveryStatement(context, statement, signatures, log);
      return describeRecovery(context, statement.register);
    },
    approveRules: (register, id, approval) => approveRules(context, register, id, approval),
  };
}

function throwError(error: AttestryError): never {
  throw error;
}
