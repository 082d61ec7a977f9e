/** Decides whether a request shows that its sender has an order's paper. */

import { createHmac, timingSafeEqual } from "node:crypto";
import { AttestryError, decodeHex, encodeUtf8 } from "@attestry/core";
import { type Hash, isPublicRegister, type Rules } from "@attestry/core/register";
import { findNewestEntry } from "@attestry/notary/internal/log";
import type { HistoryStep } from "../../model/history-step.ts";
import { documentKey, exactRange } from "../../store/index/index-keys.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { isAncillary } from "./order-status.ts";

/**
 * The key in a certified copy's code. Its secret is never replaced, so a printed code outlasts the notary's keys.
 * @param number the order's, since one document may be filed in several. The codes of version 0.5.0 have none
 */
export async function computeOrderKey(
  context: ReadContext,
  register: string,
  hash: Hash,
  number: string | undefined,
): Promise<string> {
  const secret = await context.readBlindingSecret();
  if (secret === undefined) throw new AttestryError("FATAL_CORRUPT", "The registers have steps, but no secret.");
  const text = ["order copy", register, hash, ...(number === undefined ? [] : [number])].join(" ");
  return createHmac("sha256", secret).update(text).digest("hex").slice(0, 32);
}

/**
 * The numbers of the orders whose certified copy may have this key. Only a key of version 0.5.0 can fit several.
 * @param steps those of one register that have the document
 */
export async function findOrdersOfKey(
  context: ReadContext,
  rules: Rules,
  steps: readonly HistoryStep[],
  hash: Hash,
  key: string,
): Promise<string[]> {
  const given = encodeUtf8(key);
  async function isKeyOf(number: string | undefined): Promise<boolean> {
    const expected = encodeUtf8(await computeOrderKey(context, rules.register, hash, number));
    return given.length === expected.length && timingSafeEqual(given, expected);
  }
  const numbersOf = (some: readonly HistoryStep[]) => [...new Set(some.map(({ parsedStep }) => parsedStep.record))];
  for (const number of numbersOf(steps)) if (await isKeyOf(number)) return [number];
  if (steps.length === 0 || !(await isKeyOf(undefined))) return [];
  // As for the judge's file, an order that was also attached to a step of another order keeps its own standing.
  const ownSteps = steps.filter((step) => !isAncillary(rules, step));
  return numbersOf(ownSteps.length > 0 ? ownSteps : steps);
}

/** Whether anybody can read the document's hash in the log or in a public register, without having the document. */
export async function isHashPublished(context: ReadContext, hash: Hash): Promise<boolean> {
  const { ruleBook, searchIndex, entryFinder } = context;
  const isInRegister = ruleBook.registers.some(
    (register) =>
      ruleBook.history(register).some(({ rules }) => isPublicRegister(rules)) &&
      searchIndex.find([[exactRange(documentKey(register, hash))]], { maxCount: 1 }).length > 0,
  );
  return (
    isInRegister ||
    (await findNewestEntry(entryFinder, { digest: decodeHex(hash), includesStored: true })) !== undefined
  );
}
