/**
 * Lists and searches. They skip what the view hides, so that neither a page's length nor its end reveals hidden data.
 */

import { AttestryError } from "@attestry/core";
import type {
  ApplicationQuery,
  ApplicationState,
  ApplicationSummary,
  RegisterNews,
  RegisterRecord,
} from "@attestry/core/client";
import { parseStepMeaning } from "@attestry/core/internal/register";
import { isGranted, isPartlyGranted, isPublicRegister, type RegisterParty, type Rules } from "@attestry/core/register";
import { definePageSize } from "@attestry/platform/internal/system";
import { mustAnswerRequest } from "../applications/application-documents.ts";
import { signersOf } from "../applications/approvals.ts";
import { canDecide } from "../applications/describe-application.ts";
import { isInSameSet } from "../applications/identification.ts";
import type { Shown } from "../model/viewer.ts";
import { isOfficial, namesAnyParty, viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import { createTextMatcher } from "../records/match-texts.ts";
import { withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import { isPending, type RegisterApplication } from "../store/state/application-state.ts";
import { prefetchRecords, type ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { ApplicationFilter } from "../store/tables/application-queries.ts";
import { listDocumentNews } from "./document-news.ts";
import type { RegisterView } from "./register-view.ts";

export interface ApplicationPage<T = Shown<ApplicationSummary>> {
  readonly applications: readonly T[];
  readonly next?: number;
}

export interface SetPage extends ApplicationPage<Shown<ApplicationState>> {
  readonly records: readonly Shown<RegisterRecord>[];
}

/** Maximum applications per response. */
const pageSize = definePageSize(50);

/** A query, with what is needed to answer it. */
interface Listing {
  readonly context: ReadContext;
  readonly view: RegisterView;
  /** Without the officials who were removed. */
  readonly rules: Rules;
  readonly query: ApplicationQuery;
  /** The application whose set the query asks for. */
  readonly related: RegisterApplication | undefined;
}

type Show<T> = (application: RegisterApplication) => Promise<T | undefined>;

/** Newest first. Unlisted applications are omitted unless they are asked for: they affect nobody yet. */
export function listApplications(
  context: ReadContext,
  view: RegisterView,
  query: ApplicationQuery,
): Promise<ApplicationPage> {
  return listPage(context, view, query, (application) => view.showApplicationSummary(application, true));
}

/** As `listApplications`, with all that an approver reads: each whole application, and its record. */
export async function readSetPage(context: ReadContext, view: RegisterView, query: ApplicationQuery): Promise<SetPage> {
  const records = new Map<string, Shown<RegisterRecord> | undefined>();
  const page = await listPage(context, view, query, async (application) => {
    const record = await view.readRecord(application.record);
    records.set(application.record, record && (await view.showRecord(record)));
    return view.showApplication(application);
  });
  return { ...page, records: page.applications.flatMap(({ record }) => records.get(record) ?? []) };
}

async function listPage<T extends ApplicationSummary>(
  context: ReadContext,
  view: RegisterView,
  query: ApplicationQuery,
  show: Show<T>,
): Promise<ApplicationPage<T>> {
  const rules = await withoutRemovedOfficials(context, view.rules);
  if (!mayList(rules, view, query)) return { applications: [] };

  const related = query.with === undefined ? undefined : await view.readApplication(query.with);
  const relatedSummary = related && (await view.showApplicationSummary(related));
  if (query.with !== undefined && relatedSummary === undefined) return { applications: [] };

  const applications: T[] = [];
  for await (const summary of findMatches({ context, view, rules, query, related }, show)) {
    if (applications.length === pageSize()) return { applications, next: (applications.at(-1) as T).application };
    applications.push(summary);
  }
  return { applications };
}

function mayList(rules: Rules, { viewer, grants }: RegisterView, { state, own }: ApplicationQuery): boolean {
  if (state === "received" && !isOfficial(rules, viewer) && !viewer.roles.includes("officers")) return false;
  return viewer.parties.length > 0 || (!own && isPartlyGranted(grants, "application"));
}

async function* findMatches<T extends ApplicationSummary>(listing: Listing, show: Show<T>): AsyncGenerator<T> {
  const { context, rules, query } = listing;
  const { record, party, q } = query;

  // A work queue lists each set once. Otherwise the corrections of a large import would bury everything else.
  const listedSets = new Set<number | undefined>();
  const listsSetsOnce = isWorkQueue(rules, query);
  const summarize: Show<T> = async (application) => {
    if (listedSets.has(parseStepMeaning(application.step).mistake?.set)) return undefined;
    return (await isAskedFor(listing, application)) ? show(application) : undefined;
  };

  for await (const page of readCandidates(listing)) {
    const records = listing.related ? page.map((application) => application.record) : [];
    await prefetchRecords(context, rules.register, records);
    const summaries = await mapSkippingDamaged(page, summarize, record);
    for (const [index, { step }] of page.entries()) {
      const summary = summaries[index];
      if (summary === undefined || (q !== undefined && !matchesSearchText(summary, q))) continue;
      if (listedSets.has(summary.set)) continue;
      if (party !== undefined && !(await canDecide(context, rules, step, party, summary.missing ?? []))) continue;
      yield summary;
      if (listsSetsOnce && summary.set !== undefined) listedSets.add(summary.set);
    }
  }
}

/** The filters that need no summary. */
async function isAskedFor(
  { context, view: { viewer }, rules, query: { party, own }, related }: Listing,
  application: RegisterApplication,
): Promise<boolean> {
  if (party !== undefined && signersOf(application.approvals).includes(party)) return false;
  if (related !== undefined && !isInSameSet(rules, related, application)) return false;
  return !own || namesAnyParty(application.step, viewer.parties) || mustAnswerRequest(context, application, viewer);
}

/** Pages of the applications that can match the query. */
async function* readCandidates(listing: Listing): AsyncGenerator<readonly RegisterApplication[]> {
  const { context, rules, query } = listing;
  const { record, party, state, before } = query;
  if (!isPendingOnly(listing)) return yield* readPages(context, rules.register, { record, state, before });
  if (party === undefined && (state ?? "waiting") !== "waiting") return;

  const parties = record === undefined ? findConcernedParties(listing) : undefined;
  yield* parties === undefined
    ? readPages(context, rules.register, { record, state: "waiting", before })
    : readPendingPages(context, rules.register, parties, before);
}

/** Anybody can make a key, so a key alone does not allow a search through a whole register's history. */
function isPendingOnly({ view, query: { record, party, state, own, q }, related }: Listing): boolean {
  const isFiltered = own || [q, party, related].some((filter) => filter !== undefined);
  return state !== "received" && (isFiltered || (!isPartlyGranted(view.grants, "application") && record === undefined));
}

/** The parties whose applications can match the query. Undefined if anybody's application can match. */
function findConcernedParties({ view, rules, query, related }: Listing): readonly RegisterParty[] | undefined {
  const { viewer, grants } = view;
  const { party, own } = query;
  if (party !== undefined && !isOfficial(rules, { parties: [party] })) return [party];
  if (related !== undefined) return [related.step.applicant];
  return own || (!isPartlyGranted(grants, "application") && !isOfficial(rules, viewer)) ? viewer.parties : undefined;
}

/** Whether the query asks for everything that waits for the office, or for one official. */
function isWorkQueue(rules: Rules, { record, party, state, with: related, own, q }: ApplicationQuery): boolean {
  if (own || [record, related, q].some((filter) => filter !== undefined)) return false;
  return party === undefined ? state === "waiting" : isOfficial(rules, { parties: [party] });
}

async function* readPages(
  { reader }: ReadContext,
  register: string,
  filter: ApplicationFilter,
): AsyncGenerator<readonly RegisterApplication[]> {
  for (let { before } = filter; ;) {
    const { knownItems: page } = await reader.listApplications(register, { ...filter, before }, pageSize());
    yield page;
    if (page.length < pageSize()) return;
    before = page.at(-1)?.number;
  }
}

/** The pending applications that concern one of these parties, newest first. */
async function* readPendingPages(
  { reader, pendingIndex }: ReadContext,
  register: string,
  parties: readonly RegisterParty[],
  before: number = Number.POSITIVE_INFINITY,
): AsyncGenerator<readonly RegisterApplication[]> {
  const numbers = (await pendingIndex.find(register, parties)).knownItems.filter((number) => number < before);
  while (numbers.length > 0) {
    // One more than a page tells whether another page follows.
    const page = await mapSkippingDamaged(numbers.splice(0, pageSize() + 1), (number) =>
      reader.readApplication(register, number),
    );
    yield page.filter((application) => application !== undefined).filter(isPending);
  }
}

/**
 * Leaves out the items of damaged records, which must not block a list of many records.
 * @param record the one record that the list is about, if any; its damage is an error
 */
function mapSkippingDamaged<T, S>(
  items: readonly T[],
  show: (item: T) => Promise<S>,
  record?: string,
): Promise<(S | undefined)[]> {
  return Promise.all(
    items.map((item) => (record === undefined ? show(item).catch(skipMismatch(undefined)) : show(item))),
  );
}

function matchesSearchText({ about = [] }: ApplicationSummary, text: string): boolean {
  return createTextMatcher(text)(about.map((value) => ({ source: "field", text: value }))).matchedBy !== undefined;
}

/** Filters events by record and id. */
export interface NewsQuery {
  readonly record?: string | undefined;
  /** Only events after the one with this id. */
  readonly after?: number | undefined;
  /** Only events before the one with this id. */
  readonly before?: number | undefined;
}

/** Maximum events per response. */
export const maxNewsItems: () => number = definePageSize(100);

/**
 * Newest first. A party gets the events of its own applications on one record. The news of land includes the recorder's
 * documents on that land.
 * @throws POLICY_FORBIDDEN
 */
export async function listNews(
  context: ReadContext,
  view: RegisterView,
  query: NewsQuery,
  baseUrl: string,
): Promise<Shown<RegisterNews>[]> {
  if (view.viewer.parties.length === 0 || query.record === undefined) checkSeesAllNews(view);
  const ownNews = await listOwnNews(context, view, query, baseUrl);
  if (query.record === undefined || !isPublicRegister(view.rules)) return ownNews;

  const limit = maxNewsItems();
  const [land] = await context.reader.readIntactRecords(view.rules.register, [query.record]);
  const documentNews =
    land && (await listDocumentNews(context, land, query, { baseUrl, limit }).catch(skipMismatch([])));
  return [...ownNews, ...(documentNews ?? [])].sort((a, b) => b.id - a.id).slice(0, limit);
}

async function listOwnNews(
  { reader }: ReadContext,
  view: RegisterView,
  query: NewsQuery,
  baseUrl: string,
): Promise<Shown<RegisterNews>[]> {
  const results: Shown<RegisterNews>[] = [];
  for (let { before } = query; ;) {
    const { knownItems: page } = await reader.listNews(view.rules.register, { ...query, before }, maxNewsItems());
    const news = await mapSkippingDamaged(page, (item) => view.showNews(item, baseUrl), query.record);
    results.push(...news.filter((item) => item !== undefined));
    if (page.length < maxNewsItems() || results.length >= maxNewsItems()) return results.slice(0, maxNewsItems());
    before = page.at(-1)?.id;
  }
}

/** @throws POLICY_FORBIDDEN unless the viewer may see every application of the register */
export function checkSeesAllNews({ rules, viewer }: RegisterView): void {
  if (isPublicRegister(rules) || isGranted(viewerGrantsOf(rules, viewer), "application")) return;
  throw new AttestryError(
    "POLICY_FORBIDDEN",
    `Applications to the register "${rules.register}" are visible only to the parties.`,
  );
}
