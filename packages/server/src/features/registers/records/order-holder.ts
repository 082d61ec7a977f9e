/** Decides whether a request shows that its sender has an order's paper. */
import { createHmac, timingSafeEqual } from "node:crypto";
import { AttestryError, decodeHex, encodeUtf8 } from "@attestry/core";
import { type Hash, isPublicRegister } from "@attestry/core/register";
import { findNewestEntry } from "../../../log/find-entries.ts";
import { documentKey, exactRange } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** The key in a certified copy's code. Its secret is never replaced, so a printed code outlasts the notary's keys. */
export async function computeOrderKey(context: ReadContext, register: string, hash: Hash): Promise<string> {
  const secret = await context.readBlindingSecret();
  if (secret === undefined) throw new AttestryError("FATAL_CORRUPT", "The registers have steps, but no secret.");
  return createHmac("sha256", secret).update(`order copy ${register} ${hash}`).digest("hex").slice(0, 32);
}

export async function isOrderKey(context: ReadContext, register: string, hash: Hash, key: string): Promise<boolean> {
  const expected = encodeUtf8(await computeOrderKey(context, register, hash));
  const given = encodeUtf8(key);
  return given.length === expected.length && timingSafeEqual(given, expected);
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
