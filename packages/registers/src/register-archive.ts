/**
 * Whole records for the export of all data: every version with its signed step, the values behind its hashes, and its
 * files. The register's view decides what the exporter gets, and what is marked as public.
 */

import type { RegisterRecord } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { parseWrongReferences, removedValue } from "@attestry/core/internal/register";
import { type Change, type Hash, hashesIn, isGranted, type RecordState, valuesIn } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { documentsOf } from "./applications/application-documents.ts";
import type { HistoryStep } from "./model/history-step.ts";
import type { Viewer } from "./model/viewer.ts";
import { imageFacts, readVisibility, visibilityWithoutValues } from "./records/audience/read-visibility.ts";
import { isOriginalOpenTo } from "./records/audience/sealed-original.ts";
import { anonymousViewer } from "./records/audience/viewer.ts";
import { grantsAllValues } from "./records/audience/visibility.ts";
import { changesOn } from "./records/mentions.ts";
import { findRecordedScan } from "./records/record-scans.ts";
import { scanSubjectOf } from "./records/scan-hashes.ts";
import type { ValueOpening } from "./store/secrets/secrets.ts";
import type { RegisterApplication } from "./store/state/application-state.ts";
import type { LoggedErasure } from "./store/state/prove-history.ts";
import type { RegisterContext } from "./store/state/register-context.ts";
import { createRegisterView, type RegisterView } from "./views/register-view.ts";

/** Why the public does not see all of a record. `register`: the rules close it, or a part of it, in every record. */
export type ClosedReason = "register" | "sealed" | "withheld" | "shielded";

export interface ArchivedRecord {
  readonly record: RegisterRecord;
  /** What anybody may see of it today. Undefined if the public may not know that it exists. */
  readonly publicRecord: RegisterRecord | undefined;
  readonly closed: readonly ClosedReason[];
  readonly versions: readonly ArchivedVersion[];
  readonly erasures: readonly LoggedErasure[];
  /** The values behind its hashes, other than those that were erased. */
  readonly openings: ReadonlyMap<Hash, ValueOpening>;
  readonly attachments: readonly Attachment[];
  /** The numbers of the links that were indexed in error. */
  readonly wrongLinks: readonly string[];
}

interface ArchivedVersion {
  readonly version: number;
  readonly step: Uint8Array;
  readonly entryIndex: number;
  /** The values that the step set. */
  readonly values: readonly { readonly field: string; readonly value: string | undefined }[];
}

export interface Attachment {
  readonly version: number;
  readonly kind: "scan" | "earlier-scan" | "document";
  /** Names an object of the vault. Undefined if the log has no such scan. */
  readonly ref: string | undefined;
  /** Whether anybody may have the file exactly as it is stored. */
  readonly isPublic: boolean;
}

/** `isPartial`: a seal hides some of the record from the exporter. `sealed`: it hides all. */
export type ArchiveItem = { readonly number: string } & (
  | { readonly state: "read"; readonly archived: ArchivedRecord; readonly isPartial: boolean }
  | { readonly state: "sealed" | "damaged" }
);

export interface RegisterDescription {
  readonly ruleFiles: readonly { readonly version: number; readonly text: string; readonly entryIndex: number }[];
  readonly profile: object | undefined;
  /** How many records the log has, and the database lacks. */
  readonly missingCount: number;
}

/** The methods that take a viewer throw POLICY_FORBIDDEN unless that viewer may read whole records. */
export interface RegisterArchive {
  describe(register: string, viewer: Viewer): Promise<RegisterDescription>;
  /** The records after that number, in order. */
  readRecords(register: string, viewer: Viewer, after: string): AsyncIterable<ArchiveItem>;
  /** How many erasures all registers have had, according to the rows. */
  countErasures(): Promise<number>;
}

const chunkSize = 50;
const scanField = "counter-scan";
const isDamage = hasCode("UNAVAILABLE_MISMATCH", "FATAL_CORRUPT");

export function createRegisterArchive(context: RegisterContext): RegisterArchive {
  const { reader, ruleBook } = context;
  return {
    countErasures: reader.countErasures,
    describe: (register, viewer) =>
      createRegisterView(context, register, viewer).readWholeRecords(async () => ({
        ruleFiles: ruleBook
          .history(register)
          .flatMap(({ rules, text, entryIndex }) =>
            entryIndex === undefined ? [] : { version: rules.version, text, entryIndex },
          ),
        profile: await context.profiles.readParsed(register),
        missingCount: await reader.countMissingRecords(register),
      })),
    async *readRecords(register, viewer, after) {
      for (let cursor: string | undefined = after; cursor !== undefined;) {
        const requestContext = context.startRequest();
        const view = createRegisterView(requestContext, register, viewer);
        const start: string = cursor;
        const page = await view.readWholeRecords(() => requestContext.reader.scanRecords(register, start, chunkSize));
        for (const number of page.damagedNumbers) yield { number, state: "damaged" };
        for (const record of page.records) {
          await yieldToRequests();
          const damaged: ArchiveItem = { number: record.number, state: "damaged" };
          yield await readItem(requestContext, view, record).catch(fallbackIf(isDamage, damaged));
        }
        cursor = page.nextCursor;
      }
    },
  };
}

async function readItem(context: RegisterContext, view: RegisterView, state: RecordState): Promise<ArchiveItem> {
  const { register, number } = state;
  const publicView = createRegisterView(context, register, anonymousViewer);
  const record = await view.showRecord(state);
  if (record === undefined || !grantsAllValues(visibilityWithoutValues(context, view.viewer, state).ownGrants))
    return { number, state: "sealed" };
  const publicRecord = await publicView.showRecord(state);
  // A step may have been registered since the record was read.
  const history = (await context.reader.readSteps(register, number)).slice(0, state.version);
  const isOpened = isOriginalOpenTo(context, view.viewer, state, history);
  const shownSteps = await listShownSteps(context, view, history, record, isOpened);
  // The record's page leaves out a sealed past, even for a court that has opened it.
  const hasSealedPast = shownSteps.some(
    ({ version, parsedStep }) => record.steps[version - 1]?.name !== parsedStep.name,
  );
  const hashes = new Set([
    ...hashesIn(shownSteps.flatMap(({ changes }) => changes)),
    ...record.fields.flatMap(({ digest, value }) => (value === undefined ? [] : digest)),
  ]);
  const findOpening = await (await context.loadSecrets()).decryptAll(hashes, undefined, [state]);
  const openings = new Map<Hash, ValueOpening>();
  for (const hash of hashes) {
    const opening = findOpening(hash);
    if (opening !== undefined) openings.set(hash, opening);
  }
  const versions = shownSteps.map(({ version, step, entry, changes }) => ({
    version,
    step,
    entryIndex: entry,
    values: valuesIn(changes.filter(({ verb }) => verb === "set" || verb === "open")).map(({ name, digest }) => ({
      field: name,
      value: openings.get(digest)?.value,
    })),
  }));
  const { grants: publicGrants, isScanPublic } = await readVisibility(context, anonymousViewer, state, imageFacts);
  const seesAsUsual = publicView.grants.every((grant) => publicGrants.includes(grant));
  const archived = {
    record,
    publicRecord,
    closed: listClosedReasons(record, publicRecord, publicView, { seesAsUsual, isSealed: hasSealedPast }),
    versions,
    erasures: await context.reader.listErasures(register, number),
    openings,
    attachments: [
      ...(await listScans(context, record, versions, isScanPublic)),
      ...shownSteps.flatMap(({ version, documentIds }) =>
        documentIds.map((ref): Attachment => ({ version, kind: "document", ref, isPublic: false })),
      ),
    ],
    wrongLinks: parseWrongReferences(readField(record, "counter-wrong")),
  };
  return { number, state: "read", archived, isPartial: shownSteps.length < state.version };
}

function readField(record: RegisterRecord | undefined, field: string): string | undefined {
  return record?.fields.find(({ name }) => name === field)?.value;
}

/** `seesAsUsual` says whether the public has all its usual grants on this record. */
function listClosedReasons(
  record: RegisterRecord,
  publicRecord: RegisterRecord | undefined,
  { grants }: RegisterView,
  { seesAsUsual, isSealed }: Readonly<Record<"seesAsUsual" | "isSealed", boolean>>,
): ClosedReason[] {
  const hasScan = record.fields.some(({ name }) => name === scanField);
  const copy = readField(record, "copy");
  const isImageWithheld = hasScan && (record.isUnderReview === true || (copy !== "whole" && copy !== "redacted"));
  const isRecordHidden = isGranted(grants, "record") && (publicRecord?.steps.length ?? 0) === 0;
  const applies: Record<ClosedReason, boolean> = {
    register: !isGranted(grants, "record") || !isGranted(grants, "names"),
    sealed: isSealed || (!seesAsUsual && isRecordHidden),
    withheld: isImageWithheld || (!seesAsUsual && !isRecordHidden),
    shielded: copy === "redacted" || /[\p{L}\p{N}]/u.test(readField(record, "protected") ?? ""),
  };
  return (Object.keys(applies) as ClosedReason[]).filter((reason) => applies[reason]);
}

/** Every scan that the record has had, oldest first. */
async function listScans(
  context: RegisterContext,
  record: RegisterRecord,
  versions: readonly ArchivedVersion[],
  isCurrentPublic: boolean,
): Promise<Attachment[]> {
  const scans = versions.flatMap(({ version, values }) =>
    values.flatMap(({ field, value }) =>
      field === scanField && value && value !== removedValue ? { version, id: value } : [],
    ),
  );
  return Array.fromAsync(scans, async (scan): Promise<Attachment> => {
    // The export reports an image without an object as unreadable.
    const object = await findRecordedScan(context, record, scanSubjectOf(record.register, scan.id)).catch(
      fallbackIf(isDamage, undefined),
    );
    const isCurrent = scan === scans.at(-1) && scan.id === readField(record, scanField);
    return {
      version: scan.version,
      kind: isCurrent ? "scan" : "earlier-scan",
      ref: object?.id,
      isPublic: isCurrent && isCurrentPublic,
    };
  });
}

interface ShownStep extends HistoryStep {
  readonly version: number;
  /** Those of its changes that concern this record. */
  readonly changes: readonly Change[];
  /** The vault's objects with its application's documents. */
  readonly documentIds: readonly string[];
}

/**
 * A step belongs to the export if the view shows its application, which it does not for a record's sealed past. An
 * imported step has no application. It is left out if the record's page hides any later step, which may have sealed it.
 * @param isOpened a court has opened the sealed past to the viewer
 */
async function listShownSteps(
  { reader }: RegisterContext,
  view: RegisterView,
  history: readonly HistoryStep[],
  { register, number, steps: pageSteps }: RegisterRecord,
  isOpened: boolean,
): Promise<ShownStep[]> {
  const lastHiddenIndex = history.findLastIndex((step, index) => pageSteps[index]?.name !== step.parsedStep.name);
  const steps: ShownStep[] = [];
  for (const [index, step] of history.entries()) {
    const application = await reader.readApplication(register, step.number);
    const documentIds = application ? await listDocumentIds(view, application) : [];
    if (documentIds === undefined || (application === undefined && index <= lastHiddenIndex && !isOpened)) continue;
    const changes = changesOn(number, step.parsedStep).map(([, change]) => change);
    steps.push({ ...step, version: index + 1, changes, documentIds });
  }
  return steps;
}

/** Undefined if the view hides the application. */
async function listDocumentIds(view: RegisterView, application: RegisterApplication): Promise<string[] | undefined> {
  const ids: string[] = [];
  const shown = await view.showDocuments(application, async (accessTo) => {
    for (const note of documentsOf(application)) if (accessTo(note) !== "none") ids.push(note.object);
    return [];
  });
  return shown && ids;
}
