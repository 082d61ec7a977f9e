/** Every name and value that a record has or once had, by its hashes. It decrypts nothing, and knows no viewer. */

import { correctionReasonField } from "@attestry/core/internal/register";
import {
  type Change,
  type Hash,
  isNameField,
  nameFieldOf,
  type RecordState,
  type RegisterParty,
  type Step,
} from "@attestry/core/register";
import { isOutlineField } from "../fields/place-fields.ts";
import type { HistoryStep } from "../model/history-step.ts";

/** A step that sets these fields has their values as its kind and its day, such as a deed from an old book. */
export const kindField = "kind";
export const dayField = "recorded";

export const holderRole = "holder";

/** The field name under which an entry's text is stored. Under `name` it is the name of the entry's holder. */
export const textField = "text";

export interface Mention {
  readonly source: "holder" | "entry" | "field";
  /** `holder`, the kind of entry, or the field's name. */
  readonly role: string;
  /** What may stand for it. A party can have had several names: the newest comes first. */
  readonly hashes: readonly Hash[];
  /** The record no longer has it. */
  readonly isFormer: boolean;
  /** The position in the history of the step that brought it. */
  readonly stepIndex: number;
}

/** The changes of a step that concern this record, each with its position in the step. */
export function changesOn(number: string, { record, change }: Step): (readonly [at: number, Change])[] {
  return [...change.entries()].filter(([, operation]) => {
    const mayNameOtherRecord = operation.verb === "open" || operation.verb === "close" || operation.verb === "end";
    return ((mayNameOtherRecord ? operation.record : undefined) ?? record) === number;
  });
}

/** The hash to which the step sets a field of its own record. */
export function findSetDigest({ change }: Step, field: string): Hash | undefined {
  return change
    .flatMap((operation) => (operation.verb === "set" && operation.field === field && operation.digest) || [])
    .at(-1);
}

function fieldsIn(change: Change): RecordState["fields"] {
  if (change.verb === "open") return change.fields ?? [];
  return change.verb === "set" && change.field && change.digest ? [{ name: change.field, digest: change.digest }] : [];
}

/**
 * Returns a function that gives the hashes that may stand for a party's name, the newest first. Its `lastStepIndex` is
 * the position of the last step that counts; default: all, and the record as it is now.
 */
export function createNameHashLookup(
  record: RecordState,
  history: readonly HistoryStep[],
): (party: RegisterParty, lastStepIndex?: number) => Hash[] {
  const setFields = history.flatMap(({ parsedStep }, stepIndex) =>
    changesOn(record.number, parsedStep).flatMap(([, operation]) =>
      fieldsIn(operation).map((field) => ({ ...field, stepIndex })),
    ),
  );
  // A successor inherits names that none of its own steps sets.
  const inherited = record.fields.filter(({ digest }) => !setFields.some((operation) => operation.digest === digest));
  const byField = Map.groupBy(
    [...inherited.map((field) => ({ ...field, stepIndex: 0 })), ...setFields],
    ({ name }) => name,
  );
  return (party, lastStepIndex = history.length) => {
    const nameFields = (byField.get(nameFieldOf(party)) ?? []).filter(({ stepIndex }) => stepIndex <= lastStepIndex);
    return [...nameFields.map(({ digest }) => digest).reverse(), party];
  };
}

/** @param history the record's steps, oldest first; without them only what the record has now is listed */
export function listMentions(record: RecordState, history: readonly HistoryStep[]): Mention[] {
  const nameHashesOfParty = createNameHashLookup(record, history);
  const mentions = new Map<string, Mention>();
  function visit(stepIndex: number, isFormer: boolean, contents: RecordContents): void {
    const add = (source: Mention["source"], role: string, party?: RegisterParty, digest?: Hash): void => {
      const id = `${source} ${role} ${party} ${digest}`;
      const hashes = [
        ...(party === undefined ? [] : nameHashesOfParty(party)),
        ...(digest === undefined ? [] : [digest]),
      ];
      if (hashes.length > 0)
        mentions.set(id, { source, role, hashes, isFormer, stepIndex: mentions.get(id)?.stepIndex ?? stepIndex });
    };
    for (const { party } of contents.holders ?? []) add("holder", holderRole, party);
    for (const { kind, party, digest } of contents.entries ?? []) add("entry", kind, party, digest);
    for (const { name, digest } of contents.fields ?? [])
      if (!isNameField(name) && !isOutlineField(name) && name !== correctionReasonField)
        add("field", name, undefined, digest);
  }
  for (const [stepIndex, { parsedStep }] of history.entries())
    for (const [, operation] of changesOn(record.number, parsedStep))
      visit(stepIndex, true, contentsAddedBy(operation, record));
  visit(0, false, record);
  return [...mentions.values()];
}

interface RecordContents {
  readonly holders?: readonly { readonly party: RegisterParty }[];
  readonly entries?: readonly Pick<RecordState["entries"][number], "kind" | "party" | "digest">[];
  readonly fields?: RecordState["fields"];
}

function contentsAddedBy(change: Change, { holders }: RecordState): RecordContents {
  if (change.verb === "add") return { entries: [change] };
  if (change.verb === "open") return { holders: change.holders, fields: fieldsIn(change) };
  // In a record without holders, a move only gives an entry's holder a key.
  return change.verb === "move" && holders.length > 0 ? { holders: [change.to] } : { fields: fieldsIn(change) };
}
