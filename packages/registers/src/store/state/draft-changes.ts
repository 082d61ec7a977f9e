/** Computes how a step, or a change of an application, changes the items of a register. */

import { encodeHex } from "@attestry/core";
import { isEndedOrderState } from "@attestry/core/internal/register";
import {
  isByName,
  logSubjectOf,
  partiesIn,
  partiesOf,
  type RecordState,
  type Rules,
  recordsOf,
  stepContentType,
  valuesIn,
} from "@attestry/core/register";
import type { ItemId } from "@attestry/notary/internal/collections";
import { type EncryptedSecret, parcelsOpenedBy, type RegisterStore } from "../register-store.ts";
import { readSecrets } from "../tables/secret-queries.ts";
import { encodeApplication, isPending, type RegisterApplication } from "./application-state.ts";
import { draftValueStatuses, findNewHashes, hashesOf } from "./checked-secrets.ts";
import { createEndingEntry, hasEnded, type LoggedPaper, type PaperEnding, publicEndingOf } from "./paper-endings.ts";
import type { DraftEntry } from "./register-entries.ts";
import type { ValueStatus } from "./register-facts.ts";
import { type RegisterDraft, type RegisterProver, updateDraft } from "./register-prover.ts";
import { draftSuccessorFollowers } from "./subscriptions.ts";

/** A step that the rules allow. */
export interface NewStep {
  readonly register: string;
  readonly number: number;
  /** From `encodeRegisteredStep`. */
  readonly body: Uint8Array;
  /** The records as they are after the step, its own first. */
  readonly recordsAfter: readonly RecordState[];
  /** The step's application, with its latest approvals; an imported record has one only to carry alerts. */
  readonly application?: RegisterApplication | undefined;
  /** Whether its values are stored together with the step, and not earlier with an application. */
  readonly isImported?: boolean;
  /** The entries of its own record's papers that stay current, since it changes nothing that they say. */
  readonly lastingPapers?: readonly number[] | undefined;
  /** Set if it changes whether its instrument is void: the copies that end with the record's extracts, and why all do. */
  readonly voiding?: { readonly copies: readonly LoggedPaper[]; readonly ending: PaperEnding } | undefined;
}

export interface DraftContext {
  readonly draft: RegisterDraft;
  readonly prover: RegisterProver;
  readonly store: RegisterStore;
  readonly rulesOf: (register: string) => Rules;
}

/** Updates the application, its position in the queue of each of its records, and its claims on parcels. */
export async function draftApplication(draft: RegisterDraft, application: RegisterApplication): Promise<void> {
  const { register, number, step, state } = application;
  await updateDraft(draft, { kind: "application", register, id: String(number) }, () => encodeApplication(application));
  const lists = [
    ["line", recordsOf(step), isPending(application)],
    ["claims", step.ledger === undefined ? [] : parcelsOpenedBy(step), state === "submitted"],
  ] as const;
  for (const [kind, ids, isListed] of lists) {
    await draft.load(kind, register, ids);
    for (const id of ids) {
      const otherNumbers = (draft.get({ kind, register, id }) ?? []).filter((listedNumber) => listedNumber !== number);
      draft.set({ kind, register, id }, isListed ? [...otherNumbers, number].sort((a, b) => a - b) : otherNumbers);
    }
  }
}

/**
 * The log entries for steps. Each step is preceded by the entries that mark its records' papers as outdated, so that
 * a crash cannot leave an old paper looking current.
 */
export async function draftSteps(
  draftContext: DraftContext,
  steps: readonly NewStep[],
  secrets: readonly EncryptedSecret[],
): Promise<DraftEntry[]> {
  const { draft } = draftContext;
  for (const [register, registerSteps] of Map.groupBy(steps, (step) => step.register)) {
    const recordsAfter = registerSteps.flatMap((step) => step.recordsAfter);
    await draft.load(
      "record",
      register,
      recordsAfter.map(({ number }) => number),
    );
    await draft.load(
      "titles",
      register,
      recordsAfter.flatMap((record) => listChangedParcels(draft, record)),
    );
    await draft.load(
      "extracts",
      register,
      recordsAfter.flatMap((record) => (isNewRecord(record) ? [] : record.number)),
    );
  }
  let suppliedTags: Map<string, Uint8Array | undefined> | undefined; // most imports never need it
  const entries: DraftEntry[] = [];
  for (const step of steps) {
    const { register, number, body, recordsAfter, application, voiding, lastingPapers = [] } = step;
    const recordsBefore = recordsAfter.flatMap(({ number: id }) => draft.get({ kind: "record", register, id }) ?? []);
    const rules = draftContext.rulesOf(register);
    for (const record of recordsAfter)
      for (const paper of draftRecord(draft, record, rules, lastingPapers))
        entries.push(
          createEndingEntry(
            logSubjectOf(rules, paper.record),
            paper,
            voiding?.ending ?? publicEndingOf(rules, record.state),
          ),
        );
    if (voiding !== undefined)
      for (const copy of voiding.copies)
        entries.push(createEndingEntry(logSubjectOf(rules, copy.record), copy, voiding.ending));
    if (application !== undefined) {
      await draftApplication(draft, application);
      await draftSuccessorFollowers(draftContext, recordsAfter);
    }
    if (application !== undefined || recordsAfter.some(hasPartyWithKey)) {
      suppliedTags ??= new Map(secrets.map(({ digest, tag }) => [encodeHex(digest), tag]));
      await draftValues(draftContext, step, recordsBefore, suppliedTags);
    }
    const [subject = "", ...otherSubjects] = recordsAfter.map((record) => logSubjectOf(rules, record.number));
    const also = otherSubjects.filter((otherSubject) => otherSubject !== subject);
    const about = { contentType: stepContentType, subject, ...(also.length > 0 && { also }) };
    const tallyFields = {
      application: number,
      openedCount: recordsAfter.filter(isNewRecord).length,
      needsNoPadding: application === undefined,
    };
    entries.push({
      kind: "step",
      register,
      number,
      body,
      after: recordsAfter,
      about,
      ...tallyFields,
      ...draft.takeChanges(),
    });
  }
  return entries;
}

const isNewRecord = ({ version }: RecordState): boolean => version === 1;
const hasPartyWithKey = (record: RecordState): boolean => ![...partiesOf(record)].every(isByName);
const parcelsOf = ({ parcels }: RecordState): string[] => parcels.map(({ number }) => number);

/** The parcels that the record gains or loses, compared with its version in the draft. */
function listChangedParcels(draft: RegisterDraft, record: RecordState): string[] {
  const before = draft.get({ kind: "record", register: record.register, id: record.number });
  return [...new Set(parcelsOf(record)).symmetricDifference(new Set(before && parcelsOf(before)))];
}

/** Updates the record and the items that depend on it, and returns the extracts that are outdated now. */
function draftRecord(
  draft: RegisterDraft,
  record: RecordState,
  rules: Rules,
  lastingPapers: readonly number[],
): LoggedPaper[] {
  const { register, number: id, state } = record;
  // A step that changes only the state leaves `since` as it is, though it may revoke the record.
  const hasJustEnded = draft.get({ kind: "record", register, id })?.state !== state && hasEnded(rules, state);
  const stateBefore = draft.get({ kind: "record", register, id })?.state ?? state;
  const isReinstated = stateBefore !== state && isEndedOrderState(rules, stateBefore);
  const oldestValidVersion = hasJustEnded || isReinstated ? record.version : record.since;
  for (const parcel of listChangedParcels(draft, record)) {
    const item: ItemId<"titles"> = { kind: "titles", register, id: parcel };
    const otherTitles = (draft.get(item) ?? []).filter((number) => number !== id);
    draft.set(item, parcelsOf(record).includes(parcel) ? [...otherTitles, id].sort() : otherTitles);
  }
  draft.set({ kind: "record", register, id }, record);
  if (isNewRecord(record)) return [];

  const item: ItemId<"extracts"> = { kind: "extracts", register, id };
  const { outdated = [], current = [] } = Object.groupBy(draft.get(item) ?? [], ({ version, entry }) =>
    version < oldestValidVersion && !lastingPapers.includes(entry) ? "outdated" : "current",
  );
  draft.set(item, current);
  return outdated;
}

/**
 * The hashes whose `ValueStatus` the steps may change. Imports are left out: an import locks all registers, so its
 * hashes need no locks.
 */
export function listValueHashesToLock(steps: readonly NewStep[], secrets: readonly EncryptedSecret[]): string[] {
  const hashes = steps.flatMap(({ application }) => {
    if (application === undefined) return [];
    const { supplied, step } = application;
    const digests = valuesIn(step.change).map(({ digest }) => digest);
    return [...hashesOf(secrets), ...supplied, ...digests, ...partiesIn(step.change).filter(isByName)];
  });
  return [...new Set(hashes)];
}

/** Records the `ValueStatus` of each value that the step supplies, and of each that it names without supplying it. */
async function draftValues(
  { draft, prover, store }: DraftContext,
  { register, recordsAfter, application, isImported }: NewStep,
  recordsBefore: readonly RecordState[],
  suppliedTags: ReadonlyMap<string, Uint8Array | undefined>,
): Promise<void> {
  const parties = recordsAfter.flatMap(({ holders, entries }) =>
    [...holders, ...entries].flatMap(({ party }) => party ?? []),
  );
  const addedHashes = new Set(findNewHashes(recordsBefore, recordsAfter));
  const namedParties = parties.filter((party) => suppliedTags.has(party) && !addedHashes.has(party)); // the names of parties with keys
  if (application === undefined || isImported)
    return draftValueStatuses(
      prover,
      draft,
      namedParties,
      (_, status) => (status === "erased" ? "stored" : status),
      suppliedTags,
    );
  const { supplied, number } = application;
  const storedValues = await readSecrets(store, [...supplied, ...addedHashes], application);
  if (supplied.some((hash) => !storedValues.has(hash)))
    throw prover.reportMismatch({ kind: "application-value", register, id: String(number) });
  const withheldHashes = [...addedHashes].filter((hash) => !storedValues.has(hash));
  const nextStatus = (hash: string, status: ValueStatus): ValueStatus => {
    if (namedParties.includes(hash)) return "stored";
    if (supplied.includes(hash)) return status === "stored" ? status : "usual";
    return status === "usual" ? "withheld" : status;
  };
  await draftValueStatuses(prover, draft, [...namedParties, ...supplied, ...withheldHashes], nextStatus, suppliedTags);
}
