/**
 * Lists and searches. They skip what the view hides, so that neither a page's length nor its end reveals hidden data.
 */

import { AttestryError } from "@attestry/core";
import type { ApplicationQuery, ApplicationSummary, RegisterNews } from "@attestry/core/client";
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
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { ApplicationFilter } from "../store/tables/application-queries.ts";
import type { RegisterView } from "./register-view.ts";

export interface ApplicationPage {
  readonly applications: readonly Shown<ApplicationSummary>[];
  readonly next?: number;
}

/** Maximum applications per response. */
const pageSize = definePageSize(50);

/** Newest first. Unlisted applications are omitted unless they are asked for: they affect nobody yet. */
export async function listApplications(
  context: ReadContext,
  view: RegisterView,
  query: ApplicationQuery,
): Promise<ApplicationPage> {
  const { record, party, state, before, with: relatedNumber, own: isOwnOnly = false, q } = query;
  const { viewer, grants } = view;
  const rules = await withoutRemovedOfficials(context, view.rules);
  const results: Shown<ApplicationSummary>[] = [];
  if (state === "received" && !isOfficial(rules, viewer) && !viewer.roles.includes("officers"))
    return { applications: [] };
  const seesOthers = isPartlyGranted(grants, "application");
  if ((isOwnOnly || !seesOthers) && viewer.parties.length === 0) return { applications: [] };
  const relatedApplication = relatedNumber === undefined ? undefined : await view.readApplication(relatedNumber);
  if (relatedNumber !== undefined) {
    const relatedSummary = relatedApplication && (await view.showApplicationSummary(relatedApplication));
    if (relatedSummary === undefined) return { applications: [] };
  }
  // Anybody can make a key, so a key alone does not allow a search through a whole register's history.
  const isFiltered = isOwnOnly || q !== undefined || party !== undefined || relatedApplication !== undefined;
  const isPendingOnly = state !== "received" && (isFiltered || (!seesOthers && record === undefined));
  if (isPendingOnly && party === undefined && (state ?? "waiting") !== "waiting") return { applications: [] };

  // A work queue lists each set once. Otherwise the corrections of a large import would bury everything else.
  const listedSets = new Set<number | undefined>();
  const listsSetsOnce = isWorkQueue(rules, query);

  const summarize = async (application: RegisterApplication): Promise<Shown<ApplicationSummary> | undefined> => {
    if (listedSets.has(parseStepMeaning(application.step).mistake?.set)) return undefined;
    if (party !== undefined && signersOf(application.approvals).includes(party)) return undefined;
    if (relatedApplication !== undefined && !isInSameSet(rules, relatedApplication, application)) return undefined;
    if (
      isOwnOnly &&
      !namesAnyParty(application.step, viewer.parties) &&
      !(await mustAnswerRequest(context, application, viewer))
    )
      return undefined;
    return view.showApplicationSummary(application, true);
  };
  /** The parties whose applications can match the query. Undefined if anybody's application can match. */
  function findConcernedParties(): readonly RegisterParty[] | undefined {
    if (party !== undefined && !isOfficial(rules, { parties: [party] })) return [party];
    if (relatedApplication !== undefined) return [relatedApplication.step.applicant];
    return isOwnOnly || (!seesOthers && !isOfficial(rules, viewer)) ? viewer.parties : undefined;
  }
  const parties = isPendingOnly && record === undefined ? findConcernedParties() : undefined;
  const pages =
    parties === undefined
      ? readPages(context, rules.register, { record, state: isPendingOnly ? "waiting" : state, before })
      : readPendingPages(context, rules.register, parties, before);
  for await (const page of pages) {
    const summaries = await mapSkippingDamaged(page, summarize, record);
    for (const [index, { step }] of page.entries()) {
      const summary = summaries[index];
      if (summary === undefined || (q !== undefined && !matchesSearchText(summary, q))) continue;
      if (listedSets.has(summary.set)) continue;
      if (party !== undefined && !(await canDecide(context, rules, step, party, summary.missing ?? []))) continue;
      if (results.length === pageSize())
        return { applications: results, next: (results.at(-1) as ApplicationSummary).application };
      results.push(summary);
      if (listsSetsOnce && summary.set !== undefined) listedSets.add(summary.set);
    }
  }
  return { applications: results };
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
  for (let { before } = filter; ; ) {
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
    const page = await mapSkippingDamaged(numbers.splice(0, pageSize()), (number) =>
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

/** Newest first. A party gets the events of its own applications on one record. @throws POLICY_FORBIDDEN */
export async function listNews(
  { reader }: ReadContext,
  view: RegisterView,
  query: NewsQuery,
  baseUrl: string,
): Promise<Shown<RegisterNews>[]> {
  if (view.viewer.parties.length === 0 || query.record === undefined) checkSeesAllNews(view);
  const results: Shown<RegisterNews>[] = [];
  for (let { before } = query; ; ) {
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
