/** The recorder's documents as news of the land that they affect. The news tells only what the public may see. */

import type { RegisterNews } from "@attestry/core/client";
import { feeCorrectionStepName } from "@attestry/core/internal/register";
import { isGranted, type RecordState } from "@attestry/core/register";
import type { ListedDocument } from "../model/register-kind.ts";
import type { Shown } from "../model/viewer.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import type { NewsItem } from "../store/register-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { NewsFilter } from "../store/tables/news-queries.ts";
import { readPublicPlace } from "./news-view.ts";
import { createRegisterView } from "./register-view.ts";

/** These steps change nothing about the land. An alert would also draw attention to what was shielded. */
const silentSteps: readonly string[] = ["shield", feeCorrectionStepName];

/** The documents that name the land, and those that refer to one of them or did so until they were voided. */
async function listDocuments(context: ReadContext, title: RecordState): Promise<ListedDocument[]> {
  const { grants } = await createRegisterView(context, title.register, anonymousViewer).visibilityOf(title);
  if (!isGranted(grants, "parcels")) return [];

  const { parcelIndexes } = await context.kindOf(title.register).readExtractLists(context, title);
  const documents = new Map<string, ListedDocument>();
  for (const { register, instruments } of parcelIndexes)
    for (const instrument of instruments) {
      const voided = (await context.kindOf(register).listVoided?.(context, register, instrument)) ?? [];
      for (const document of [instrument, ...(instrument.laterInstruments ?? []), ...voided])
        documents.set(`${register}/${document.number}`, { ...document, register });
    }
  return [...documents.values()];
}

async function describeEvent(
  context: ReadContext,
  title: RecordState,
  { register, number, kindLabel }: ListedDocument,
  item: NewsItem,
  baseUrl: string,
): Promise<Shown<RegisterNews> | undefined> {
  const news = await createRegisterView(context, register, anonymousViewer).showNews(item, baseUrl);
  if (news?.type !== "registered" || silentSteps.includes(news.step)) return undefined;

  const isNew = (await context.reader.readApplication(register, item.application))?.step.version === 0;
  const labelIn = (language: "en" | "es"): string => {
    if (kindLabel === undefined) return news.label[language];
    return isNew ? kindLabel[language] : `${kindLabel[language]} (${news.label[language]})`;
  };
  const place = await readPublicPlace(context, title);
  return createRegisterView(context, title.register, anonymousViewer).describeRecord(title, async () => ({
    ...news,
    type: "recorded",
    register: title.register,
    record: title.number,
    document: { register, number },
    label: { en: labelIn("en"), es: labelIn("es") },
    ...(place && { place }),
    link: `${baseUrl}/registers/${encodeURIComponent(register)}/records/${encodeURIComponent(number)}`,
  }));
}

/** An instrument's event, for the first of these titles whose page lists the instrument. */
export async function showDocumentNews(
  context: ReadContext,
  titles: readonly RecordState[],
  item: NewsItem,
  baseUrl: string,
): Promise<Shown<RegisterNews> | undefined> {
  for (const title of titles) {
    const documents = await listDocuments(context, title);
    const document = documents.find(({ register, number }) => register === item.register && number === item.record);
    if (document !== undefined) return describeEvent(context, title, document, item, baseUrl);
  }
  return undefined;
}

/** In no order. Each document has at most `limit` events. */
export async function listDocumentNews(
  context: ReadContext,
  title: RecordState,
  filter: NewsFilter,
  { baseUrl, limit }: { readonly baseUrl: string; readonly limit: number },
): Promise<Shown<RegisterNews>[]> {
  const results: Shown<RegisterNews>[] = [];
  for (const document of await listDocuments(context, title)) {
    const events = await context.reader.listNews(document.register, { ...filter, record: document.number }, limit);
    for (const item of events.knownItems.filter(({ state }) => state === "registered")) {
      const news = await describeEvent(context, title, document, item, baseUrl);
      if (news !== undefined) results.push(news);
    }
  }
  return results;
}
