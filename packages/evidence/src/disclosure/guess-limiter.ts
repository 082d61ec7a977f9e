/**
 * Limits the guesses of a disclosure's code: ten, and then one every half hour, from all addresses, at all notaries of the
 * log, and across restarts. In a disclosure's longest life, the odds of guessing stay below 1 in 5,000.
 */
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createSealedStore } from "@attestry/notary/internal/collections";
import { createRateLimiter, type RateLimit } from "@attestry/platform/internal/http";
import { type Disclosure, packageRows } from "./disclosure-collections.ts";
import type { DisclosureDeps } from "./disclosure-deps.ts";

const periodSeconds = 1800;
export const guessRateLimit: RateLimit = { perSecond: 1 / periodSeconds, burst: 10 };
/** So many wrong codes are counted only in memory, since a row tells the database's owner when the recipient came. */
const maxInMemoryGuesses = 2;

/** The function resolves if the try is allowed. @throws POLICY_RATE, UNAVAILABLE_STORAGE */
export function createGuessLimiter({
  access,
  now,
}: DisclosureDeps): (disclosure: Disclosure, isCorrect: boolean) => Promise<void> {
  const rows = createSealedStore(packageRows, access.sources);
  // This one holds even if the rows are deleted.
  const memoryLimiter = createRateLimiter(guessRateLimit);
  const wrongCounts = new Map<string, number>();

  return async ({ id: disclosureId, made_at: createdAt }, isCorrect) => {
    memoryLimiter.consume(disclosureId, 1);
    const id = `${disclosureId} guesses`;
    const usedSlots = (await rows.find({ id })).map(({ kind }) => kind);
    const count = wrongCounts.get(id) ?? 0;
    if (usedSlots.length === 0 && count < maxInMemoryGuesses) return void (isCorrect || wrongCounts.set(id, count + 1));
    // Each half hour has one row. A right code needs a free one too, or a refusal would tell that a guess was wrong.
    const latestSlot = Math.floor((now() - createdAt) / periodSeconds);
    const slotCount = guessRateLimit.burst - maxInMemoryGuesses;
    for (let slot = latestSlot - slotCount + 1; slot <= latestSlot; slot++) {
      const row = {
        id,
        kind: `guess ${slot}`,
        expires_at: createdAt + (slot + slotCount) * periodSeconds,
        content: "",
      };
      if (usedSlots.includes(row.kind)) continue;
      if (!(await rows.add(row).then(() => true, fallbackIf(hasCode("CONFLICT_EXISTS"), false)))) continue;
      return void (isCorrect && (await rows.remove(row)));
    }
    throw new AttestryError("POLICY_RATE", undefined, {
      data: { retryAfter: createdAt + (latestSlot + 1) * periodSeconds - now() },
    });
  };
}
