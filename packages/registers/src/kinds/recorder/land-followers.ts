/**
 * Notes with each step of an instrument who follows its land, so that their alerts are queued and audited like any other.
 * This errs toward a match: `views/document-news.ts` decides what is sent.
 */

import type { OldRecord } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { accessOfRecord, kindFields, parcelRole, referencesOf } from "@attestry/core/internal/register";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { RecordState, Rules } from "@attestry/core/register";
import { shortParcelNumbersOf } from "../../fields/names/parcel-numbers.ts";
import { numberWordsOf } from "../../fields/search-words.ts";
import type { FollowersNote } from "../../model/register-kind.ts";
import { dayField } from "../../records/mentions.ts";
import { findCandidates } from "../../records/search-by-words.ts";
import { exactRange, indexKeyOf } from "../../store/index/index-keys.ts";
import type { RegisterApplication } from "../../store/state/application-state.ts";
import type { ReadContext, WriteLock } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import { isLandRegister, listInstrumentRegisters } from "./naming-instruments.ts";

type NewStep = Parameters<WriteLock["registerSteps"]>[0][number];

/** A release may refer to an assignment, which refers to the mortgage that names the parcel. */
const maxReferenceDepth = 4;
/** An imported instrument that was recorded longer ago is history, so an old index does not flood the followers. */
const newsPeriodSeconds = 90 * secondsPerDay;

/** The same lock, whose `registerSteps` adds the notes. So no way to change an instrument can omit them. */
export function notingLandFollowers(tx: WriteLock): WriteLock {
  return {
    ...tx,
    registerSteps: async (steps, secrets) =>
      tx.registerSteps(await Array.fromAsync(steps, (step) => withLandFollowers(tx, step)), secrets),
  };
}

async function withLandFollowers(context: ReadContext, step: NewStep): Promise<NewStep> {
  const { application, recordsAfter } = step;
  if (application === undefined || step.isImported) return step;
  if (!listInstrumentRegisters(context).includes(application.register)) return step;

  const notes = await noteFollowers(context, await listAffectedParcels(context, application, recordsAfter));
  if (notes.length === 0) return step;
  return { ...step, application: { ...application, notes: [...(application.notes ?? []), ...notes] } };
}

/** The notes for a recent instrument that is being imported. Its values are not stored yet, so they come from its row. */
export async function noteImportFollowers(
  context: ReadContext,
  { register }: Rules,
  { entries = [], fields = {} }: OldRecord,
): Promise<FollowersNote[] | undefined> {
  const isRecent = Date.parse(fields[dayField] ?? "") / 1000 > context.now() - newsPeriodSeconds;
  if (!isRecent) return undefined;
  if (accessOfRecord(await context.profiles.readParsed(register), fields) === "entitled") return undefined;

  return noteFollowers(
    context,
    entries.flatMap((entry) => (entry.kind === parcelRole && entry.name) || []),
  );
}

async function noteFollowers(context: ReadContext, parcels: readonly string[]): Promise<FollowersNote[]> {
  const notes: FollowersNote[] = [];
  for (const register of parcels.length === 0 ? [] : context.ruleBook.registers) {
    if (!(await isLandRegister(context, register))) continue;
    const followers = await context.reader.listFollowers(register, await findTitles(context, register, parcels));
    if (followers.length > 0) notes.push({ kind: "land-followers", register, followers, time: context.now() });
  }
  return notes;
}

/** The numbers of the titles that a registered step of an instrument may affect. The notes name no title. */
export async function findAffectedTitles(
  context: ReadContext,
  application: RegisterApplication,
  register: string,
): Promise<string[]> {
  const instruments = await context.reader.readRecords(application.register, [application.record]);
  return findTitles(context, register, await listAffectedParcels(context, application, instruments));
}

/** The parcels of the instruments, and of the earlier instruments that they refer to. */
async function listAffectedParcels(
  context: ReadContext,
  application: RegisterApplication,
  instruments: readonly RecordState[],
  depth = 0,
): Promise<string[]> {
  const parcels: string[] = [];
  const references = new Set<string>();
  for (const instrument of instruments) {
    const lines = await readPublicParcels(context, application, instrument).catch(skipMismatch([]));
    if (lines === undefined) continue;
    parcels.push(...lines);
    for (const number of referencesOf(instrument.links, undefined)) references.add(number);
  }
  if (references.size === 0 || depth === maxReferenceDepth) return parcels;

  const earlier = await context.reader.readIntactRecords(application.register, [...references]);
  return [...parcels, ...(await listAffectedParcels(context, application, earlier, depth + 1))];
}

/** Undefined for a withheld kind, since even a queued alert would tie it to the land. A shielded line has no party. */
async function readPublicParcels(
  { loadSecrets, profiles }: ReadContext,
  application: RegisterApplication,
  { register, entries, fields }: RecordState,
): Promise<string[] | undefined> {
  const lines = entries.flatMap(({ kind, party }) => (kind === parcelRole && party) || []);
  const kinds = fields.filter(({ name }) => kindFields.includes(name));
  const findOpening = await (await loadSecrets()).decryptAll(
    [...lines, ...kinds.map(({ digest }) => digest)],
    application,
  );

  const values = Object.fromEntries(kinds.map(({ name, digest }) => [name, findOpening(digest)?.value]));
  if (accessOfRecord(await profiles.readParsed(register), values) === "entitled") return undefined;
  return lines.flatMap((line) => findOpening(line)?.value ?? []);
}

/** The log proves the titles with exactly these parcels. The search index adds those that are written in another way. */
async function findTitles(context: ReadContext, register: string, parcels: readonly string[]): Promise<string[]> {
  const exactTitles = await Array.fromAsync(new Set(parcels), (parcel) =>
    context.reader.readItem("titles", register, parcel).catch(skipMismatch(undefined)),
  );

  // Waiting for the index under the write lock could block the writes that the index waits for.
  const words = new Set(parcels.flatMap((parcel) => [parcel, ...shortParcelNumbersOf(parcel)]).flatMap(numberWordsOf));
  const keys = [...words].map((word) => exactRange(indexKeyOf(register, "number", word)));
  const suggestedTitles = await Array.fromAsync(findCandidates(context, [keys])).catch(
    fallbackIf(hasCode("UNAVAILABLE_STORAGE"), []),
  );

  // A title without parcels is named by its own number.
  return [...new Set([...parcels, ...exactTitles.flatMap((titles) => titles ?? []), ...suggestedTitles.flat()])];
}
