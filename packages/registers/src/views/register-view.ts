/**
 * Turns a register's state into what a viewer may see. Routes, feeds and webhooks can send only values of the type
 * `Shown`, and only this file makes such values. A request for hidden data gets exactly the same answer as a request
 * for data that does not exist.
 */

import { AttestryError } from "@attestry/core";
import type {
  ApplicationDocument,
  ApplicationState,
  ApplicationSummary,
  CourtOrder,
  ExtractStatus,
  FoundRecord,
  MappedRecord,
  RecordLink,
  RegisterNews,
  RegisterRecord,
  RegisterSummary,
} from "@attestry/core/client";
import { canHideRecords } from "@attestry/core/internal/register";
import {
  type Grants,
  isGranted,
  isPublicRegister,
  type Part,
  type RecordState,
  type Rules,
} from "@attestry/core/register";
import type { ApplicationOutcome } from "../applications/advance-application.ts";
import { type ListDocuments, withhold } from "../applications/application-documents.ts";
import { createDescriber, describeOutcome } from "../applications/describe-application.ts";
import { orderNotFoundError, readOrder } from "../applications/orders/court-orders.ts";
import type { Shown, Viewer } from "../model/viewer.ts";
import { maySeeLinkedRecord } from "../records/audience/link-visibility.ts";
import { readVisibility, visibilityWithoutValues } from "../records/audience/read-visibility.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { grantsWholeRecord, holdsOffice, isRecordParty, viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import type { RecordVisibility } from "../records/audience/visibility.ts";
import { grantsAllValues } from "../records/audience/visibility.ts";
import { isUnderReview } from "../records/audience/withdrawals.ts";
import { decryptOutline, describeRecord, describeState, showsCancellation } from "../records/describe-record.ts";
import { readPaperStatus } from "../records/lasting-papers.ts";
import { compareWithLedger, isConfirmedByLedger } from "../records/ledger-check.ts";
import { describeDecidedBy } from "../records/ledger-status.ts";
import { hasExpired } from "../records/record-expiry.ts";
import type { SearchHit } from "../records/search-by-words.ts";
import { readVoidingOrder } from "../records/voiding-order.ts";
import type { NewsItem } from "../store/register-store.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { recordNotFoundError } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { listAffectedApplications } from "./affected-applications.ts";
import {
  findRelation,
  readVisibleValues,
  type SentRequestKind,
  toVisibleApplication,
  type ViewerRelation,
} from "./application-view.ts";
import {
  listVisibleWarningCodes,
  readDocumentAccess,
  readSummaryTexts,
  readVisibleNames,
  withKnownNames,
} from "./approver-view.ts";
import { toVisibleNews } from "./news-view.ts";
import { findOfficialNames } from "./official-names.ts";
import { withOwnRequests } from "./own-requests.ts";
import { addSummaryTexts } from "./summary-texts.ts";

const markAsShown = <T>(value: T): Shown<T> => value as Shown<T>;

/** Each method resolves to undefined if the viewer may not know that the item exists. */
export interface RegisterView {
  readonly rules: Rules;
  readonly viewer: Viewer;
  /** The viewer's grants throughout the register, confidential records aside. */
  readonly grants: Grants;
  /**
   * Reads a record to pass to the methods below. A damaged one is an error only for those who may know of every record.
   */
  readRecord(number: string): Promise<RecordState | undefined>;
  /** As `readRecord`. @throws NOT_FOUND, also if the record is hidden from the viewer */
  requireVisibleRecord(number: string): Promise<RecordState>;
  /** Reads an application to pass to the methods below. Damage is hidden from the viewer as in `readRecord`. */
  readApplication(number: number): Promise<RegisterApplication | undefined>;
  /**
   * Reads a court order to pass to `showOrder`.
   * @throws NOT_FOUND, also for a damaged order that the viewer may not know of
   */
  readOrder(number: string): Promise<CourtOrder>;
  showSummary(): Promise<Shown<RegisterSummary>>;
  showRecord(record: RecordState): Promise<Shown<RegisterRecord> | undefined>;
  /** @param matchReason what a search found in it; also adds the names and the place, which identify it to people */
  showSearchSummary(
    record: RecordState,
    matchReason?: SearchHit["matchDetails"],
  ): Promise<Shown<FoundRecord> | undefined>;
  showMapSummary(record: RecordState): Promise<Shown<MappedRecord> | undefined>;
  /** In a register that is not public, a record whose values are damaged is hidden from the public, and is no error. */
  visibilityOf(record: RecordState): Promise<RecordVisibility>;
  /** Marks the result of `describe` as `Shown`. `describe` must reveal no more than the visibility allows. */
  describeRecord<T>(
    record: RecordState,
    describe: (visibility: RecordVisibility) => Promise<T | undefined>,
  ): Promise<Shown<T> | undefined>;
  /** Whether the viewer may see these parts of every record, confidential or not. */
  seesInAllRecords(parts: readonly Part[]): boolean;
  /**
   * Marks the result of `describe` as `Shown`. `describe` gets the grants that hold for every record, and must obey them.
   * @throws POLICY_FORBIDDEN unless `seesInAllRecords`
   */
  describeAllRecords<T>(parts: readonly Part[], describe: (grants: Grants) => Promise<T>): Promise<Shown<T>>;
  /**
   * Whether an issued extract of that version is still current. Anybody who holds an extract may learn this, even of a
   * hidden record.
   */
  showExtractStatus(
    record: RecordState,
    version: number,
    entryIndex?: number,
  ): Promise<Shown<Pick<ExtractStatus, "standing" | "since">>>;
  /** The application as the rules evaluate it now, with the values behind its hashes. */
  showApplication(application: RegisterApplication): Promise<Shown<ApplicationState> | undefined>;
  /** @param withTexts adds the names and the place, by which people recognize an application in a list */
  showApplicationSummary(
    application: RegisterApplication,
    withTexts?: boolean,
  ): Promise<Shown<ApplicationSummary> | undefined>;
  /** The application's stored documents, if the viewer is a party or an officer, with whether they may read each. */
  showDocuments(
    application: RegisterApplication,
    listDocuments: ListDocuments,
  ): Promise<Shown<ApplicationDocument[]> | undefined>;
  /** The answer to a request of the viewer's that was accepted. */
  showOutcome(outcome: ApplicationOutcome, sentKind: SentRequestKind): Promise<Shown<ApplicationState>>;
  showNews(item: NewsItem, baseUrl: string): Promise<Shown<RegisterNews> | undefined>;
  /** @param outcomes those of the applications that were submitted with the order */
  showOrder(order: CourtOrder, outcomes?: readonly ApplicationOutcome[]): Promise<Shown<CourtOrder> | undefined>;
  /**
   * For documents and exports, which contain whole records.
   * @throws POLICY_FORBIDDEN, before `read` is called, unless the viewer may see everything
   */
  readWholeRecords<T>(read: () => Promise<T>): Promise<Shown<T>>;
  /**
   * Marks a party's own document as `Shown`, without any check. The document must contain only what `showRecord` shows
   * that party, or what an official has certified for them.
   */
  showOwnDocument<T>(document: T): Shown<T>;
}

/** @throws NOT_FOUND when there is no such register */
export function createRegisterView(context: ReadContext, register: string, viewer: Viewer): RegisterView {
  const { reader } = context;
  const { rules } = context.ruleBook.current(register);
  const kind = context.kindOf(register);
  const viewerGrants = viewerGrantsOf(rules, viewer);
  const grants = [...rules.visibility.public, ...viewerGrants];
  const describeApplication = createDescriber(context, rules);
  const findViewerRelation = (application: RegisterApplication): Promise<ViewerRelation | undefined> =>
    findRelation(context, rules, viewer, application);

  /** The viewer's grants for every record, confidential or not. */
  const universalGrants = canHideRecords(rules) ? viewerGrants : grants;
  const seesInAllRecords: RegisterView["seesInAllRecords"] = (parts) =>
    parts.every((part) => isGranted(universalGrants, part));
  const hideDamage = <T>(part: "record" | "application", read: Promise<T>): Promise<T | undefined> =>
    isGranted(universalGrants, part) ? read : read.catch(skipMismatch(undefined));

  async function visibilityOf(record: RecordState): Promise<RecordVisibility> {
    const pending = readVisibility(context, viewer, record);
    // A public register must not deny that a damaged record exists.
    if (isPublicRegister(rules)) return pending;
    const visibility = await pending.catch(skipMismatch(undefined));
    return visibility ?? visibilityWithoutValues(context, viewer, record);
  }

  async function grantsOn(record: RecordState): Promise<Grants | undefined> {
    const { grants: recordGrants } = await visibilityOf(record);
    return recordGrants.length > 0 ? recordGrants : undefined;
  }

  async function summarize(
    application: RegisterApplication,
    withWarnings: boolean,
    withTexts = false,
  ): Promise<ApplicationSummary | undefined> {
    const relation = await findViewerRelation(application);
    if (relation === undefined) return undefined;
    const warnings = withWarnings ? listVisibleWarningCodes(relation) : [];
    const { step: _, ...summary } = toVisibleApplication(await describeApplication(application, warnings), relation);
    if (!withTexts) return summary;
    // Lists leave out what is damaged.
    return addSummaryTexts(context, relation, summary, grantsOn).catch(skipMismatch(undefined));
  }

  async function toVisibleOutcome(
    outcome: ApplicationOutcome,
    description: ApplicationState,
    sentKind: SentRequestKind = "step",
  ): Promise<ApplicationState> {
    const relation = (await findRelation(context, rules, viewer, outcome.application, sentKind)) as ViewerRelation;
    const { buildsOn } = outcome;
    return { ...toVisibleApplication(description, relation), ...(buildsOn && { buildsOn }) };
  }

  async function mayKnowOrder(number: string, records: readonly RecordState[]): Promise<boolean> {
    if (holdsOffice(rules, viewer, "court") || isGranted(viewerGrantsOf(rules, viewer, records), "orders")) return true;
    return isGranted(grants, "orders") && isOrderOpen(number).catch(skipMismatch(false));
  }

  /** Whether the court's own register leaves the order with that number open to the public, or does not have it. */
  async function isOrderOpen(number: string): Promise<boolean> {
    const order = await reader.readRecord(rules.ordersFrom, number);
    return order === undefined || (await readVisibility(context, anonymousViewer, order)).secrecy === "none";
  }

  /** Removes links to records that the viewer may not know of. A viewer who may see every record gets all links. */
  async function filterVisibleLinks(links: readonly RecordLink[]): Promise<readonly RecordLink[]> {
    if (isGranted(viewerGrants, "record")) return links;
    const mayKnow = await Promise.all(links.map(({ record }) => maySeeLinkedRecord(context, viewer, register, record)));
    return links.filter((_, index) => mayKnow[index]);
  }

  async function markReview(record: RecordState, recordGrants: Grants): Promise<{ readonly isUnderReview?: true }> {
    const isMarked = isGranted(recordGrants, "state", record.state) && (await isUnderReview(context, record));
    return isMarked ? { isUnderReview: true } : {};
  }

  /** The field `copy` must not promise an image that the viewer would be refused. */
  async function withTrueCopy(
    record: RecordState,
    fields: RegisterRecord["fields"],
  ): Promise<RegisterRecord["fields"]> {
    const copy = kind.fileType === "scan" && fields.find(({ name, value }) => name === "copy" && value !== undefined);
    if (!copy || !(await readVisibility(context, viewer, record, ["withdrawal"])).isImageWithdrawn) return fields;
    return fields.map((field) => (field === copy ? { ...field, value: "withheld" } : field));
  }

  return {
    rules,
    viewer,
    grants,
    readRecord: (number) => hideDamage("record", reader.readRecord(register, number)),
    async requireVisibleRecord(number) {
      const record = await hideDamage("record", reader.readRecord(register, number));
      if (record === undefined || (await grantsOn(record)) === undefined) throw recordNotFoundError(register, number);
      return record;
    },
    readApplication: (number) => hideDamage("application", reader.readApplication(register, number)),
    async readOrder(number) {
      const mayKnow = await mayKnowOrder(number, []);
      const read = readOrder(context, register, number);
      const order = await (mayKnow ? read : read.catch(skipMismatch(undefined)));
      if (order === undefined) throw orderNotFoundError(register, number);
      return order;
    },
    async showSummary() {
      const isCounted = isGranted(universalGrants, "count");
      return markAsShown({
        name: register,
        title: rules.title,
        records: isCounted ? await reader.countRecords(register) : 0,
        ...(!isCounted && { uncounted: true }),
        rules: rules.hash,
        steps: Object.keys(rules.steps),
        offices: Object.keys(rules.officials),
        decidedBy: describeDecidedBy(rules),
      });
    },
    async showRecord(record) {
      const recordGrants = await grantsOn(record);
      if (recordGrants === undefined) return undefined;
      const [{ links: allLinks = [], ...description }, pendingApplications = []] = await Promise.all([
        describeRecord(context, record, recordGrants)
          .then((baseDescription) => withKnownNames(context, rules, viewer, record, baseDescription))
          .then((baseDescription) => withOwnRequests(context, rules, viewer, record, baseDescription)),
        hideDamage("application", reader.listWaiting(register, [record.number])),
      ]);
      const applications = await Promise.all(pendingApplications.map((application) => summarize(application, false)));
      const entries = description.entries.map(async ({ order, ...entry }) =>
        order !== undefined && (await mayKnowOrder(order, [record])) ? { ...entry, order } : entry,
      );
      const links = await filterVisibleLinks(allLinks);
      return markAsShown({
        ...description,
        ...(await markReview(record, recordGrants)),
        fields: await withTrueCopy(record, description.fields),
        ...(links.length > 0 && { links }),
        entries: await Promise.all(entries),
        applications: applications.filter((summary) => summary !== undefined),
      });
    },
    async showSearchSummary(record, matchReason) {
      const { grants: recordGrants, isNumberOnly, hidesNames, secrecy } = await visibilityOf(record);
      if (recordGrants.length === 0) return undefined;
      const { state } = await describeState(context, record, recordGrants);
      if (isNumberOnly) return markAsShown({ number: record.number, state, parcels: [] });
      const parcels = isGranted(recordGrants, "parcels") ? record.parcels : [];
      const about = matchReason ? await readSummaryTexts(context, record, recordGrants) : [];
      const voidedBy = isGranted(recordGrants, "links") ? await readVoidingOrder(context, record) : undefined;
      const summary = {
        number: record.number,
        state,
        parcels,
        ...((await showsCancellation(context, record, recordGrants))
          ? { isCanceled: true }
          : voidedBy !== undefined && { voidedBy }),
        ...(await markReview(record, recordGrants)),
      };
      if (hidesNames && secrecy === "none") {
        const { kind: documentKind, day } = matchReason ?? {};
        return markAsShown({
          ...summary,
          ...(documentKind && { kind: documentKind }),
          ...(day && { day }),
          isRestricted: true,
        });
      }
      const details = matchReason && (await kind.describeSearchHit(context, { viewer, record, grants: recordGrants }));
      return markAsShown({ ...summary, ...(about.length > 0 && { about }), ...details, ...matchReason });
    },
    visibilityOf,
    async describeRecord(record, describe) {
      const description = await describe(await visibilityOf(record));
      return description === undefined ? undefined : markAsShown(description);
    },
    seesInAllRecords,
    async describeAllRecords(parts, describe) {
      if (seesInAllRecords(parts)) return markAsShown(await describe(universalGrants));
      const message = `This lists changes to every record of "${register}", and its rules do not show you all. Sign in as its registrar or auditor.`;
      throw new AttestryError("POLICY_FORBIDDEN", message);
    },
    async showMapSummary(record) {
      const { grants: recordGrants, isNumberOnly } = await visibilityOf(record);
      if (recordGrants.length === 0 || isNumberOnly) return undefined;
      const outline = await decryptOutline(context, record, recordGrants);
      const { state } = await describeState(context, record, recordGrants);
      return markAsShown({ number: record.number, state, ...(outline && { outline }) });
    },
    async showExtractStatus(record, version, entryIndex) {
      const recordGrants = await grantsOn(record);
      const { steps = [] } = recordGrants === undefined ? {} : await describeRecord(context, record, recordGrants);
      const laterSteps = steps.filter((step) => step.version > version);
      const status = await readPaperStatus(context, record, version, entryIndex);
      const standing = status === "current" && (await hasExpired(context, record)) ? "expired" : status;
      const isInDoubt =
        (status === "current" && (await isUnderReview(context, record))) ||
        (standing === "current" && !isConfirmedByLedger((await compareWithLedger(context, record))?.state));
      return markAsShown({
        standing: isInDoubt ? "unknown" : standing,
        since: laterSteps.map((step) => ({ version: step.version, name: step.name, registeredAt: step.registeredAt })),
      });
    },
    async showApplication(application) {
      const relation = await findViewerRelation(application);
      if (relation === undefined) return undefined;
      const description = await describeApplication(application, listVisibleWarningCodes(relation));
      const names = await readVisibleNames(context, relation);
      const affected = await listAffectedApplications(context, relation);
      const values = await readVisibleValues(context, relation);
      const officialNames = await findOfficialNames(context, relation, { ...names, values });
      const state = { ...toVisibleApplication(description, relation), ...names, ...affected, ...officialNames };
      return markAsShown(values.length > 0 || isGranted(relation.grants, "field") ? { ...state, values } : state);
    },
    async showApplicationSummary(application, withTexts) {
      const summary = await summarize(application, true, withTexts);
      return summary && markAsShown(summary);
    },
    async showDocuments(application, listDocuments) {
      const relation = await findViewerRelation(application);
      if (relation === undefined) return undefined;
      const documents = await listDocuments(await readDocumentAccess(context, relation));
      const isAnyReadable = documents.some(({ state }) => state === "readable");
      const record = isAnyReadable ? await reader.readRecord(register, application.record) : undefined;
      const isErased = record && visibilityWithoutValues(context, viewer, record).secrecy === "expunged";
      return markAsShown(isErased ? documents.map(withhold) : documents);
    },
    showOutcome: async (outcome, sentKind) =>
      markAsShown(await toVisibleOutcome(outcome, describeOutcome(context, rules, outcome), sentKind)),
    async showNews(row, baseUrl) {
      const application = await reader.readApplication(register, row.application);
      const relation = application && (await findViewerRelation(application));
      const news = relation && (await toVisibleNews(context, row, relation, baseUrl));
      return news && markAsShown(news);
    },
    async showOrder({ reason, ...order }, outcomes = []) {
      const records = await reader.readRecords(register, order.records);
      if (!(await mayKnowOrder(order.number, records))) return undefined;
      const readsFreeText =
        viewer.roles.includes("officers") || holdsOffice(rules, viewer, "court") || isRecordParty(viewer, records);
      const applications = outcomes.map(async (outcome) =>
        toVisibleOutcome(
          outcome,
          outcome.decision === undefined
            ? await describeApplication(outcome.application)
            : describeOutcome(context, rules, outcome),
        ),
      );
      return markAsShown({
        ...order,
        ...(readsFreeText && reason !== undefined && { reason }),
        applications: await Promise.all(applications),
      });
    },
    showOwnDocument: markAsShown,
    async readWholeRecords(read) {
      if (grantsAllValues(viewerGrants) && grantsWholeRecord(viewerGrants)) return markAsShown(await read());
      throw new AttestryError("POLICY_FORBIDDEN", `The rules of "${register}" do not show whole records to your role.`);
    },
  };
}
