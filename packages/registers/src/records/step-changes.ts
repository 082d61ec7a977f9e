/** Describes what one step of a record's history changed, as far as that is granted. It decrypts nothing. */

import type { StepChange } from "@attestry/core/client";
import { describeArea } from "@attestry/core/internal/area";
import { counterDataFields, haveSameParcels, isHidingStep } from "@attestry/core/internal/register";
import {
  type Change,
  type Grants,
  type Hash,
  isGranted,
  isNameField,
  parcelsIn,
  type RecordEntry,
  type RecordState,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { isFieldGranted, isOutlineField } from "../fields/place-fields.ts";
import type { HistoryStep } from "../model/history-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { FormerValues } from "./audience/former-values.ts";
import { changesOn, type createNameHashLookup, holderRole } from "./mentions.ts";
import { readRelatedSteps } from "./related-steps.ts";

/** The most characters of a value that a history repeats. */
const maxValueLength = 200;

/** The values behind a record's hashes. Each is undefined if it was erased, never given, or is not granted. */
export interface HistoryValues {
  /** @param hashes the first that has a name counts */
  readName(hashes: readonly (Hash | undefined)[]): string | undefined;
  readText(hash: Hash | undefined): string | undefined;
  readField(hash: Hash | undefined): string | undefined;
}

interface HistoryFacts {
  readonly rules: Rules;
  readonly record: RecordState;
  readonly history: readonly HistoryStep[];
  readonly grants: Grants;
  /** From `traceEntries`; undefined if entries are not granted. */
  readonly entries: ReadonlyMap<string, AddedEntry> | undefined;
  readonly hidden: FormerValues;
  readonly nameHashesOfParty: ReturnType<typeof createNameHashLookup>;
}

interface StepFacts extends HistoryFacts {
  readonly step: HistoryStep;
  readonly stepIndex: number;
  readonly values: HistoryValues;
}

type AddedEntry = Omit<RecordEntry, "id" | "rank">;
type PartialStepChange = { readonly [Member in keyof StepChange]: StepChange[Member] | undefined };

export function describeStepChanges(facts: StepFacts): StepChange[] {
  const { rules, record, entries, step } = facts;
  const changes = changesOn(record.number, step.parsedStep).flatMap(([position, operation]) => [
    ...describeOperation(facts, operation, position),
    ...describeParcels(facts, operation),
  ]);

  const isAssignment = entries !== undefined && rules.steps[step.parsedStep.name]?.checks.includes("assigns");
  return (isAssignment ? [toAssignment(changes)] : changes).map(omitUndefined);
}

function describeOperation(facts: StepFacts, operation: Change, position: number): PartialStepChange[] {
  const { grants, entries, step } = facts;
  switch (operation.verb) {
    case "add":
      return entries === undefined ? [] : [describeEntry(facts, "add", `${step.number}.${position}`, operation)];
    case "end": {
      const endedEntry = entries?.get(operation.entry);
      return endedEntry === undefined ? [] : [describeEntry(facts, "end", operation.entry, endedEntry)];
    }
    case "set":
      return describeField(facts, operation.field ?? "", operation.digest);
    default:
      return isGranted(grants, "holders") ? describeHolders(facts, operation) : [];
  }
}

function describeEntry(facts: StepFacts, verb: "add" | "end", id: string, entry: AddedEntry): PartialStepChange {
  const { kind, party, digest, amount, currency } = entry;
  const name = readPartyName(facts, party, digest);
  const correctedAt = name === undefined ? findCorrectionTime(facts, id, party) : undefined;

  const partyField = { [verb === "add" ? "to" : "from"]: name };
  return { verb, role: kind, ...partyField, amount, currency, text: facts.values.readText(digest), correctedAt };
}

function describeField({ record, grants, values }: StepFacts, role: string, digest?: Hash): PartialStepChange[] {
  const isPlainField = !isNameField(role) && !isOutlineField(role) && !counterDataFields.includes(role);
  const text = isPlainField && isFieldGranted(record, role, grants) ? values.readField(digest) : undefined;

  return text === undefined ? [] : [{ verb: "set", role, text: Array.from(text).slice(0, maxValueLength).join("") }];
}

/** The parcels that a record began with are listed only if they were corrected since. */
function describeParcels({ record, grants }: StepFacts, operation: Change): PartialStepChange[] {
  const parcels = parcelsIn([operation]);
  const isUnchanged = operation.verb === "open" && haveSameParcels({ parcels }, record);
  if (parcels.length === 0 || isUnchanged || !isGranted(grants, "parcels")) return [];

  const text = parcels.map((parcel) => [parcel.number, describeArea(parcel)].filter(Boolean).join(", ")).join("; ");
  return [{ verb: "set", role: "parcels", text }];
}

function describeHolders(facts: StepFacts, operation: Change): PartialStepChange[] {
  const role = holderRole;
  const nameOf = ({ party }: { readonly party: RegisterParty }): string | undefined => readPartyName(facts, party);

  if (operation.verb === "open")
    return operation.holders.map((one) => ({ verb: "add", role, to: nameOf(one), share: one.share.join("/") }));
  if (operation.verb !== "move") return [];

  const names = { from: nameOf(operation.from), to: nameOf(operation.to) };
  if (facts.rules.steps[facts.step.parsedStep.name]?.replaces) return [{ verb: "rekey", role, ...names }];
  return [{ verb: "move", role, ...names, share: operation.share.join("/") }];
}

/** An assignment ends one entry and adds another. It is shown as one move. */
function toAssignment(changes: readonly PartialStepChange[]): PartialStepChange {
  const ended = changes.find(({ verb }) => verb === "end");
  const added = changes.find(({ verb }) => verb === "add");
  return { ...ended, verb: "move", role: added?.role, to: added?.to };
}

/** The name that the party had at this step, or else the one behind `digest`. */
function readPartyName(facts: StepFacts, party: RegisterParty | undefined, digest?: Hash): string | undefined {
  const partyHashes = party === undefined ? [] : facts.nameHashesOfParty(party, facts.stepIndex);
  return facts.values.readName([...partyHashes, digest]);
}

/** When the entry was replaced, if its name is left out for that reason. Shielding a name corrects nothing. */
function findCorrectionTime({ rules, history, grants, hidden }: StepFacts, id: string, party = ""): string | undefined {
  if (!hidden.has(party) || !isGranted(grants, "names")) return undefined;

  const step = history.find((candidate) => endedIdsOf(candidate).includes(id));
  const name = step?.parsedStep.name ?? "";
  const rule = rules.steps[name];
  const isShown = rule !== undefined && !isHidingStep(rules, name, rule) && isGranted(grants, "step", name);
  return step && isShown && name === hidden.get(party)?.parsedStep.name
    ? toIsoTime(step.registeredStep.entered)
    : undefined;
}

const omitUndefined = (change: PartialStepChange): StepChange =>
  Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined)) as unknown as StepChange;

export const endedIdsOf = ({ parsedStep }: HistoryStep): string[] =>
  parsedStep.change.flatMap((operation) => (operation.verb === "end" ? operation.entry : []));

/** The entries that the record's steps end, by their ids, with their last holders. Some were added to a predecessor. */
export async function traceEntries(
  { reader }: ReadContext,
  rules: Rules,
  record: RecordState,
  history: readonly HistoryStep[],
): Promise<ReadonlyMap<string, AddedEntry>> {
  const ownEntries = collectAddedEntries(rules, history);
  const endsInheritedEntry = history.flatMap(endedIdsOf).some((id) => !ownEntries.has(id));

  return endsInheritedEntry ? collectAddedEntries(rules, await readRelatedSteps(reader, record)) : ownEntries;
}

function collectAddedEntries(rules: Rules, steps: readonly HistoryStep[]): Map<string, AddedEntry> {
  const added = new Map<string, AddedEntry>();
  const ended = new Set<string>();

  /** An entry that has ended keeps the key that its holder had then. */
  function replaceKey(oldParty: RegisterParty, party: RegisterParty): void {
    for (const [id, entry] of added) if (entry.party === oldParty && !ended.has(id)) added.set(id, { ...entry, party });
  }

  function applyStep(step: HistoryStep): void {
    const rule = rules.steps[step.parsedStep.name];
    const endedIds = endedIdsOf(step);
    const assigned = rule?.checks.includes("assigns") ? added.get(endedIds[0] ?? "") : undefined;
    for (const id of endedIds) ended.add(id);

    for (const [index, operation] of step.parsedStep.change.entries()) {
      if (operation.verb === "add")
        added.set(`${step.number}.${index}`, { amount: assigned?.amount, currency: assigned?.currency, ...operation });
      if (operation.verb === "move" && rule?.replaces) replaceKey(operation.from.party, operation.to.party);
    }
  }

  for (const step of steps) applyStep(step);
  return added;
}
