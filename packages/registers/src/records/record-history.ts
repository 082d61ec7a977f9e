/** The names and values of a record's history, as far as they are granted. */

import type { StepChange } from "@attestry/core/client";
import { counterDataFields, isHidingStep, parseStepName } from "@attestry/core/internal/register";
import {
  type Change,
  type Grants,
  type Hash,
  isByName,
  isGranted,
  isNameField,
  type RecordEntry,
  type RecordState,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { isRespelling } from "../fields/names/respelling.ts";
import { isFieldGranted, isOutlineField } from "../fields/place-fields.ts";
import { splitFieldValue } from "../fields/protected-field.ts";
import { holdsName } from "../fields/search-words.ts";
import type { HistoryStep } from "../model/history-step.ts";
import type { ValueOpening } from "../store/secrets/secrets.ts";
import { importedHashesOf } from "../store/state/imported-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { findHiddenValues } from "./audience/former-values.ts";
import { changesOn, createNameHashLookup, holderRole, listMentions, type Mention, textField } from "./mentions.ts";
import { readRelatedSteps } from "./related-steps.ts";

/** A name or value that a record has, or once had. */
export interface MentionText extends Pick<Mention, "source" | "role" | "isFormer"> {
  readonly text: string;
  /**
   * Set for a spelling that the viewer may not see: the present one, to show in its place. A search must still find the
   * record by it, since nothing but a mark in an export has replaced it.
   */
  readonly respelledAs?: string;
}

/** The most characters of a value that a history repeats. */
const maxValueLength = 200;

/** The values behind a record's hashes. Each is undefined if it was erased, never given, or is not granted. */
interface HistoryValues {
  /** @param hashes the first that has a name counts */
  readName(hashes: readonly (Hash | undefined)[]): string | undefined;
  readText(hash: Hash | undefined): string | undefined;
  readField(hash: Hash | undefined): string | undefined;
}

/** @throws UNAVAILABLE_MISMATCH, also if a value that the record no longer has is lost */
async function decryptHistoryValues(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
  grants: Grants,
  hashes: readonly Hash[],
): Promise<HistoryValues> {
  const secrets = hashes.length === 0 ? undefined : await context.loadSecrets();
  const findOpening = await secrets?.decryptAll(hashes, undefined, [record]);
  const absentHashes = new Set(hashes.filter((hash) => findOpening?.(hash) === undefined));
  // The record proves only its present values. That a former one must exist follows from the step that supplied it.
  for (const { number, parsedStep } of absentHashes.size === 0 ? [] : history) {
    const suppliedHashes = importedHashesOf(parsedStep.change).filter((hash) => absentHashes.has(hash));
    if (suppliedHashes.length === 0) continue;
    if (!parseStepName(parsedStep.name).isImported)
      await secrets?.decryptAll(suppliedHashes, { register: record.register, number });
    else
      await secrets?.decryptAll(suppliedHashes, undefined, [
        { ...record, fields: toValueFields(suppliedHashes, parsedStep.change) },
      ]);
  }
  // A step can put the hash of a private value anywhere, so access depends on the field name that is stored with it.
  const textOf = (hash: Hash | undefined, isAllowed: (opening: ValueOpening) => boolean): string | undefined => {
    const opening = hash === undefined ? undefined : findOpening?.(hash);
    return opening !== undefined && isAllowed(opening) ? opening.value : undefined;
  };
  const seesNames = isGranted(grants, "names");
  return {
    readName: (nameHashes) =>
      nameHashes.map((hash) => textOf(hash, ({ field }) => seesNames && holdsName(field))).find(Boolean),
    readText: (hash) => textOf(hash, ({ field }) => seesNames && field === textField),
    readField: (hash) => textOf(hash, ({ field }) => isFieldGranted(record, field, grants)),
  };
}

/** As fields: those of the hashes that are not keys. The log itself says whether a key has a name. */
function toValueFields(hashes: readonly Hash[], change: readonly Change[]): RecordState["fields"] {
  const isValue = (hash: Hash): boolean =>
    change.some((operation) => "digest" in operation && operation.digest === hash);
  return hashes.filter((hash) => isByName(hash) || isValue(hash)).map((digest) => ({ name: "", digest }));
}

/**
 * The record's names, and the values of some of its fields; each once, present ones first.
 * @param history empty for a viewer who may not see every step
 * @throws UNAVAILABLE_MISMATCH
 */
export async function decryptMentions(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
  grants: Grants,
  fields: ReadonlySet<string>,
): Promise<MentionText[]> {
  const mentions = listMentions(record, history).filter(({ source, role }) =>
    source === "field" ? fields.has(role) && isFieldGranted(record, role, grants) : isGranted(grants, "names"),
  );
  const values = await decryptHistoryValues(
    context,
    record,
    history,
    grants,
    mentions.flatMap(({ hashes }) => hashes),
  );
  const hidden = findHiddenValues(context, record, history, grants);
  const mentionTexts = mentions.flatMap(({ source, role, hashes, isFormer }) => {
    const texts = hashes
      .filter((hash) => !hidden.has(hash))
      .flatMap((hash) => (source === "field" ? values.readField(hash) : values.readName([hash])) ?? []);
    const visibleTexts = history.length === 0 ? texts.slice(0, 1) : texts;
    return visibleTexts.flatMap((value, index) =>
      (source === "field" ? splitFieldValue(role, value) : [value]).map(
        (text): MentionText => ({ source, role, text, isFormer: isFormer || index > 0 }),
      ),
    );
  });
  const respellings = mentions.flatMap(({ source, role, hashes }): MentionText[] => {
    const hash = hashes.find((candidate) => parseStepName(hidden.get(candidate) ?? "").feedKind === "correction");
    const text = source === "field" ? values.readField(hash) : values.readName([hash]);
    if (text === undefined) return [];
    const present = mentionTexts.find(
      (other) => other.role === role && !other.isFormer && isRespelling(text, other.text),
    );
    return present === undefined ? [] : [{ source, role, text, isFormer: true, respelledAs: present.text }];
  });
  const byRoleAndText = Map.groupBy(
    [...mentionTexts, ...respellings].sort((a, b) => Number(a.isFormer) - Number(b.isFormer)),
    ({ role, text }) => `${role} ${text}`,
  );
  return Array.from(byRoleAndText.values(), ([first]) => first as MentionText);
}

type AddedEntry = Omit<RecordEntry, "id" | "rank">;

/**
 * For each step of the history, what it changed: from whom, to whom, and how much. A party has the name that it had then.
 * @param shouldDescribe narrows the steps that are described; one that is not granted never is
 * @throws UNAVAILABLE_MISMATCH
 */
export async function describeChanges(
  context: ReadContext,
  record: RecordState,
  history: readonly HistoryStep[],
  grants: Grants,
  shouldDescribe: (step: HistoryStep) => boolean = () => true,
): Promise<StepChange[][]> {
  const nameHashesOfParty = createNameHashLookup(record, history);
  const { rules } = context.ruleBook.current(record.register);
  const entries = isGranted(grants, "entries") ? await traceEntries(context, rules, record, history) : undefined;
  const hidden = findHiddenValues(context, record, history, grants);
  /** When the entry was replaced, if its name is left out for that reason. Shielding a name corrects nothing. */
  function findCorrectionTime(entryId: string, party = ""): string | undefined {
    if (!hidden.has(party) || !isGranted(grants, "names")) return undefined;
    const step = history.find(({ parsedStep }) =>
      parsedStep.change.some((operation) => operation.verb === "end" && operation.entry === entryId),
    );
    const name = step?.parsedStep.name ?? "";
    const rule = rules.steps[name];
    const isShown = rule !== undefined && !isHidingStep(rules, name, rule) && isGranted(grants, "step", name);
    return step && isShown && name === hidden.get(party) ? toIsoTime(step.registeredStep.entered) : undefined;
  }
  const describeAll = (values: HistoryValues): StepChange[][] =>
    history.map((step, index) => {
      if (!shouldDescribe(step) || !isGranted(grants, "step", step.parsedStep.name)) return [];
      const rule = rules.steps[step.parsedStep.name];
      const nameOf = (party: RegisterParty | undefined, digest?: Hash): string | undefined =>
        values.readName([...(party === undefined ? [] : nameHashesOfParty(party, index)), digest]);
      const describeEntry = (
        verb: "add" | "end",
        id: string,
        { kind, party, digest, amount, currency }: AddedEntry,
      ): PartialStepChange => {
        const name = nameOf(party, digest);
        const correctedAt = name === undefined ? findCorrectionTime(id, party) : undefined;
        const partyField = { [verb === "add" ? "to" : "from"]: name };
        return { verb, role: kind, ...partyField, amount, currency, text: values.readText(digest), correctedAt };
      };
      const changes = changesOn(record.number, step.parsedStep).flatMap(
        ([position, operation]): PartialStepChange[] => {
          if (operation.verb === "add")
            return entries === undefined ? [] : [describeEntry("add", `${step.number}.${position}`, operation)];
          if (operation.verb === "end") {
            const endedEntry = entries?.get(operation.entry);
            return endedEntry === undefined ? [] : [describeEntry("end", operation.entry, endedEntry)];
          }
          if (operation.verb === "set") {
            const { field: role = "", digest } = operation;
            const isShown =
              !isNameField(role) &&
              !isOutlineField(role) &&
              !counterDataFields.includes(role) &&
              isFieldGranted(record, role, grants);
            const text = isShown ? values.readField(digest) : undefined;
            return text === undefined
              ? []
              : [{ verb: "set", role, text: Array.from(text).slice(0, maxValueLength).join("") }];
          }
          if (!isGranted(grants, "holders")) return [];
          const role = holderRole;
          if (operation.verb === "open")
            return operation.holders.map(({ party, share }) => ({
              verb: "add",
              role,
              to: nameOf(party),
              share: share.join("/"),
            }));
          if (operation.verb !== "move") return [];
          const names = { from: nameOf(operation.from.party), to: nameOf(operation.to.party) };
          return [
            rule?.replaces
              ? { verb: "rekey", role, ...names }
              : { verb: "move", role, ...names, share: operation.share.join("/") },
          ];
        },
      );
      if (!rule?.checks.includes("assigns") || entries === undefined) return changes.map(omitUndefined);
      const ended = changes.find(({ verb }) => verb === "end");
      const added = changes.find(({ verb }) => verb === "add");
      return [omitUndefined({ ...ended, verb: "move", role: added?.role, to: added?.to })];
    });
  // The first pass only collects the hashes that are needed, so that nothing else is decrypted.
  const neededHashes = new Set<Hash>();
  const collect = (hash: Hash | undefined): undefined => void (hash !== undefined && neededHashes.add(hash));
  const collectName = isGranted(grants, "names") ? collect : () => undefined;
  describeAll({ readName: (hashes) => void hashes.map(collectName), readText: collectName, readField: collect });
  const values = await decryptHistoryValues(context, record, history, grants, [...neededHashes.difference(hidden)]);
  const ifShown = (hash: Hash | undefined): Hash | undefined => (hidden.has(hash ?? "") ? undefined : hash);
  return describeAll({
    readName: (hashes) => values.readName(hashes.map(ifShown)),
    readText: (hash) => values.readText(ifShown(hash)),
    readField: (hash) => values.readField(ifShown(hash)),
  });
}

type PartialStepChange = { readonly [Member in keyof StepChange]: StepChange[Member] | undefined };

const omitUndefined = (change: PartialStepChange): StepChange =>
  Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined)) as unknown as StepChange;

/** The entries that the record's steps end, by their ids, with their last holders. Some were added to a predecessor. */
async function traceEntries(
  { reader }: ReadContext,
  rules: Rules,
  record: RecordState,
  history: readonly HistoryStep[],
): Promise<ReadonlyMap<string, AddedEntry>> {
  function collectAddedEntries(steps: readonly HistoryStep[]): Map<string, AddedEntry> {
    const added = new Map<string, AddedEntry>();
    const ended = new Set<string>();
    for (const { number, parsedStep } of steps) {
      const rule = rules.steps[parsedStep.name];
      const endedIds = parsedStep.change.flatMap((operation) => (operation.verb === "end" ? operation.entry : []));
      const assigned = rule?.checks.includes("assigns") ? added.get(endedIds[0] ?? "") : undefined;
      for (const id of endedIds) ended.add(id);
      for (const [index, operation] of parsedStep.change.entries()) {
        if (operation.verb === "add")
          added.set(`${number}.${index}`, { amount: assigned?.amount, currency: assigned?.currency, ...operation });
        if (operation.verb !== "move" || !rule?.replaces) continue;
        for (const [id, entry] of added)
          if (entry.party === operation.from.party && !ended.has(id))
            added.set(id, { ...entry, party: operation.to.party });
      }
    }
    return added;
  }
  const ownEntries = collectAddedEntries(history);
  const endsInheritedEntry = (operation: Change): boolean =>
    operation.verb === "end" && !ownEntries.has(operation.entry);
  return history.some(({ parsedStep }) => parsedStep.change.some(endsInheritedEntry))
    ? collectAddedEntries(await readRelatedSteps(reader, record))
    : ownEntries;
}
