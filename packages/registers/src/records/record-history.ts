/** The names and values of a record's history, as far as they are granted. */

import type { StepChange } from "@attestry/core/client";
import { unlessRemoved } from "@attestry/core/internal/register";
import { type Change, type Grants, type Hash, isByName, isGranted, type RecordState } from "@attestry/core/register";
import { isRespelling } from "../fields/names/respelling.ts";
import { isFieldGranted } from "../fields/place-fields.ts";
import { splitFieldValue } from "../fields/protected-field.ts";
import { holdsName } from "../fields/search-words.ts";
import type { HistoryStep } from "../model/history-step.ts";
import type { Secrets, ValueOpening } from "../store/secrets/secrets.ts";
import { importedHashesOf } from "../store/state/imported-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { type FormerValues, findHiddenValues } from "./audience/former-values.ts";
import { createNameHashLookup, listMentions, type Mention, textField } from "./mentions.ts";
import { describeStepChanges, type HistoryValues, traceEntries } from "./step-changes.ts";

/** A name or value that a record has, or once had. */
export interface MentionText extends Pick<Mention, "source" | "role" | "isFormer"> {
  readonly text: string;
  /**
   * Set for a spelling that the viewer may not see: the present one, to show in its place. A search must still find the
   * record by it, since nothing but a mark in an export has replaced it.
   */
  readonly respelledAs?: string;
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

  // The record proves only its present values. That a former one must exist follows from the step that supplied it.
  const absentHashes = new Set(hashes.filter((hash) => findOpening?.(hash) === undefined));
  if (secrets !== undefined && absentHashes.size > 0)
    for (const step of history) await checkSuppliedValues(secrets, record, step, absentHashes);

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

/** @throws UNAVAILABLE_MISMATCH if the step supplied a value for one of the absent hashes, and it was not erased */
async function checkSuppliedValues(
  secrets: Secrets,
  record: RecordState,
  { number, isImported, parsedStep }: HistoryStep,
  absentHashes: ReadonlySet<Hash>,
): Promise<void> {
  const hashes = importedHashesOf(parsedStep.change).filter((hash) => absentHashes.has(hash));
  if (hashes.length === 0) return;

  if (isImported)
    await secrets.decryptAll(hashes, undefined, [{ ...record, fields: toValueFields(hashes, parsedStep.change) }]);
  else await secrets.decryptAll(hashes, { register: record.register, number });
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
  const hashes = mentions.flatMap((mention) => mention.hashes);
  const values = await decryptHistoryValues(context, record, history, grants, hashes);
  const hidden = findHiddenValues(context, record, history, grants);

  const shownTexts = mentions.flatMap((mention) => listShownTexts(mention, values, hidden, history.length > 0));
  const respellings = mentions.flatMap((mention) => findRespelling(mention, values, hidden, shownTexts) ?? []);

  const presentFirst = [...shownTexts, ...respellings].sort((a, b) => Number(a.isFormer) - Number(b.isFormer));
  const byRoleAndText = Map.groupBy(presentFirst, ({ role, text }) => `${role} ${text}`);
  return Array.from(byRoleAndText.values(), ([first]) => first as MentionText);
}

function readMention(values: HistoryValues, source: Mention["source"], hash: Hash | undefined): string | undefined {
  return source === "field" ? unlessRemoved(values.readField(hash)) : values.readName([hash]);
}

/** A party's earlier names are shown only to a viewer who sees the history. */
function listShownTexts(
  { source, role, hashes, isFormer }: Mention,
  values: HistoryValues,
  hidden: FormerValues,
  seesHistory: boolean,
): MentionText[] {
  const texts = hashes.filter((hash) => !hidden.has(hash)).flatMap((hash) => readMention(values, source, hash) ?? []);

  return (seesHistory ? texts : texts.slice(0, 1)).flatMap((value, index) => {
    const parts = source === "field" ? splitFieldValue(role, value) : [value];
    return parts.map((text) => ({ source, role, text, isFormer: isFormer || index > 0 }));
  });
}

/** The hidden spelling that a feed has corrected, if a present text in the same role only respells it. */
function findRespelling(
  { source, role, hashes }: Mention,
  values: HistoryValues,
  hidden: FormerValues,
  shownTexts: readonly MentionText[],
): MentionText | undefined {
  const hash = hashes.find((candidate) => hidden.get(candidate)?.feedKind === "correction");
  const text = readMention(values, source, hash);
  if (text === undefined) return undefined;

  const present = shownTexts.find((other) => other.role === role && !other.isFormer && isRespelling(text, other.text));
  return present && { source, role, text, isFormer: true, respelledAs: present.text };
}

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
  const facts = { rules, record, history, grants, entries, hidden, nameHashesOfParty };

  const isDescribed = (step: HistoryStep): boolean =>
    shouldDescribe(step) && isGranted(grants, "step", step.parsedStep.name);
  const describeAll = (values: HistoryValues): StepChange[][] =>
    history.map((step, stepIndex) =>
      isDescribed(step) ? describeStepChanges({ ...facts, step, stepIndex, values }) : [],
    );

  const neededHashes = collectHashes(grants, describeAll).difference(hidden);
  const values = await decryptHistoryValues(context, record, history, grants, [...neededHashes]);

  return describeAll(withoutHidden(values, hidden));
}

/** Runs `read` without any value, to learn the hashes that it needs, so that nothing else is decrypted. */
function collectHashes(grants: Grants, read: (values: HistoryValues) => unknown): Set<Hash> {
  const hashes = new Set<Hash>();
  const collect = (hash: Hash | undefined): undefined => void (hash !== undefined && hashes.add(hash));
  const collectName = isGranted(grants, "names") ? collect : () => undefined;

  read({ readName: (nameHashes) => void nameHashes.map(collectName), readText: collectName, readField: collect });
  return hashes;
}

function withoutHidden(values: HistoryValues, hidden: FormerValues): HistoryValues {
  const ifShown = (hash: Hash | undefined): Hash | undefined => (hidden.has(hash ?? "") ? undefined : hash);
  return {
    readName: (hashes) => values.readName(hashes.map(ifShown)),
    readText: (hash) => values.readText(ifShown(hash)),
    readField: (hash) => values.readField(ifShown(hash)),
  };
}
