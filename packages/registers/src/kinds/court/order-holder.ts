/** Decides whether a request shows that its sender has an order's paper. */

import { createHmac, timingSafeEqual } from "node:crypto";
import { AttestryError, decodeHex, encodeUtf8 } from "@attestry/core";
import { type Hash, isPublicRegister, type Rules } from "@attestry/core/register";
import { findNewestEntry } from "@attestry/notary/internal/log";
import type { HistoryStep } from "../../model/history-step.ts";
import { documentKey, exactRange } from "../../store/index/index-keys.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import { isAncillary } from "./order-status.ts";

/** The order that a certified copy is of. */
export interface CopiedOrder {
  /** One document may be filed in several orders. */
  readonly number: string;
  /** The log entry of the order's last step when the copy was issued. A printed code may lack it. */
  readonly issuedAfter?: number | undefined;
}

/**
 * The key in a certified copy's code. Its secret is never replaced, so a printed code outlasts the notary's keys.
 * @param order a printed code's key may have been computed without it
 */
export async function computeOrderKey(
  context: ReadContext,
  register: string,
  hash: Hash,
  order: CopiedOrder | undefined,
): Promise<string> {
  const secret = await context.readBlindingSecret();
  if (secret === undefined) throw new AttestryError("FATAL_CORRUPT", "The registers have steps, but no secret.");
  const text = ["order copy", register, hash, ...(order === undefined ? [] : [order.number])].join(" ");
  const lastStep = order?.issuedAfter === undefined ? "" : `\n${order.issuedAfter}`;
  return createHmac("sha256", secret).update(`${text}${lastStep}`).digest("hex").slice(0, 32);
}

/**
 * The orders whose certified copy may have this key. Only a key that was computed without its order can fit several.
 * @param steps those of one register that have the document
 */
export async function findOrdersOfKey(
  context: ReadContext,
  rules: Rules,
  steps: readonly HistoryStep[],
  hash: Hash,
  key: string,
): Promise<CopiedOrder[]> {
  const given = encodeUtf8(key);
  async function isKeyOf(order: CopiedOrder | undefined): Promise<boolean> {
    const expected = encodeUtf8(await computeOrderKey(context, rules.register, hash, order));
    return given.length === expected.length && timingSafeEqual(given, expected);
  }
  const numbersOf = (some: readonly HistoryStep[]) => [...new Set(some.map(({ parsedStep }) => parsedStep.record))];

  for (const number of numbersOf(steps)) {
    // An error would tell somebody without the key that a hidden order exists.
    const history = await context.reader.readSteps(rules.register, number).catch(skipMismatch([]));
    for (const issuedAfter of [undefined, ...history.map(({ entry }) => entry)])
      if (await isKeyOf({ number, issuedAfter })) return [{ number, issuedAfter }];
  }

  if (steps.length === 0 || !(await isKeyOf(undefined))) return [];
  // As for the judge's file, an order that was also attached to a step of another order keeps its own standing.
  const ownSteps = steps.filter((step) => !isAncillary(rules, step));
  return numbersOf(ownSteps.length > 0 ? ownSteps : steps).map((number) => ({ number }));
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
