/** When and how a record was registered, as its certificates say it. */

import { isSealed, lateKind, legalForceOf } from "@attestry/core/internal/register";
import { hidesLink, type RecordState } from "@attestry/core/register";
import { correctHistory } from "../../model/corrected-history.ts";
import { exactRange, indexKeyOf } from "../../store/index/index-keys.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { maySealOriginals } from "../audience/sealed-original.ts";
import { findCandidates } from "../search-by-words.ts";

export interface Registration {
  /** The record that was registered: this one, or the sealed one that it replaces. */
  readonly record: RecordState;
  /** Seconds of Unix time; undefined for an imported record. */
  readonly registeredAt: number | undefined;
  readonly isLate: boolean;
}

/** @throws UNAVAILABLE_MISMATCH */
export async function findRegistration(context: ReadContext, record: RecordState): Promise<Registration> {
  const { rules } = context.ruleBook.current(record.register);
  const original = (await findReplacedRecord(context, record)) ?? record;
  const history = correctHistory(await context.reader.readSteps(original.register, original.number));
  const step =
    history.find(({ parsedStep }) => legalForceOf(rules, rules.steps[parsedStep.name]?.to ?? "") === "full") ??
    history[0];
  const rule = step && rules.steps[step.parsedStep.name];
  return {
    record: original,
    registeredAt: step?.isImported ? undefined : step?.registeredStep.entered,
    isLate: rule?.change.includes(`end ${lateKind}`) === true,
  };
}

/**
 * Earlier rules carried out an adoption by closing the record, with a hidden link to a new one. Returns the first record
 * of such a chain. The links lead only forward, so all sealed records are read; they are few.
 */
async function findReplacedRecord(context: ReadContext, record: RecordState): Promise<RecordState | undefined> {
  const { register } = record;
  if (!maySealOriginals(context, register)) return undefined;
  const { rules } = context.ruleBook.current(register);
  const closedStates = Object.values(rules.steps).flatMap((rule) => (hidesLink(rule) && rule.to) || []);
  await context.searchIndex.catchUpFully();
  const ranges = closedStates.map((state) => exactRange(indexKeyOf(register, "state", state)));
  const numbers = ranges.length === 0 ? [] : (await Array.fromAsync(findCandidates(context, [ranges]))).flat();
  const closedRecords = await context.reader.readIntactRecords(register, numbers);
  const sealedRecords = closedRecords.filter((candidate) => isSealed(rules, candidate));
  if (sealedRecords.length === 0) return undefined;
  // A record is replaced again only after its earlier replacement was canceled, so its last hidden link counts.
  const digestsOf = ({ links }: RecordState): string[] => links.flatMap(({ digest }) => digest ?? []).slice(-1);
  const findOpening = await (await context.loadSecrets()).decryptAll(sealedRecords.flatMap(digestsOf));
  const replacedBySuccessor = new Map(
    sealedRecords.flatMap((sealed) => digestsOf(sealed).map((digest) => [findOpening(digest)?.value, sealed] as const)),
  );
  const chain = new Set([record]);
  // The loop also visits the records that it adds, and ends at one that it has seen.
  for (const { number } of chain) chain.add(replacedBySuccessor.get(number) ?? record);
  return chain.size === 1 ? undefined : [...chain].at(-1);
}
