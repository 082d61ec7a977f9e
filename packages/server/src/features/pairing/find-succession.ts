/** A log of another name must be no way around what this office has cosigned (docs/format/pairing.md). */
import { AttestryError, createVerifierKey, parseVerifierKey } from "@attestry/core";
import { type Offer, type VisitResult, visitPartner, type WitnessFetch } from "@attestry/notary/internal/witness";
import { findLastCosigned, listVouchedFor } from "./last-cosigned.ts";
import type { PairingsState, PairingWithPartner } from "./pairing-store.ts";
import type { WitnessMemory } from "./witness-memory.ts";

export interface Succession extends Extract<VisitResult, { code: "successor" }> {
  /** The pairing with whose log the offered one was compared. */
  readonly earlier: PairingWithPartner;
}

const requestTimeoutMs = 10_000;

/** Whatever the logs are named. */
function sharesLogKey(a: Offer, b: Offer): boolean {
  const listKeys = ({ logKeys }: Offer): string[] =>
    logKeys.map(parseVerifierKey).map(({ publicKey, type }) => createVerifierKey("log", publicKey, type).text);
  return listKeys(a).some((key) => listKeys(b).includes(key));
}

function isSameOffice(a: Offer, b: Offer): boolean {
  return sharesLogKey(a, b) || a.url === b.url || a.organization === b.organization;
}

/**
 * Compares the offered log with the last head that this office cosigned for the same office under another name. An ended
 * pairing counts too, since the other office can end one by itself.
 * @returns undefined if there is no such head
 * @throws UNAVAILABLE_SERVER; VERIFY_CONSISTENCY for a rewrite that has raised no alarm yet, since pairing would hide it
 */
export async function findSuccession(
  { partner }: PairingWithPartner,
  state: PairingsState,
  { memory, fetch }: { readonly memory: WitnessMemory; readonly fetch: WitnessFetch },
): Promise<Succession | undefined> {
  const earlier = listVouchedFor(state).findLast((other) => isSameOffice(other.partner, partner));
  if (!partner.asksToCosign || earlier === undefined || earlier.partner.origin === partner.origin) return undefined;
  const { origin } = earlier.partner;
  const cosigned = (await findLastCosigned(origin, state, memory))?.head;
  if (cosigned === undefined) return undefined;
  const log = { url: partner.url, origin, keys: partner.logKeys.map(parseVerifierKey), cosigned };
  const result = await visitPartner(log, fetch, AbortSignal.timeout(requestTimeoutMs));
  const noted = state.formerRecords.get(earlier.id)?.noted;
  const isRecorded = earlier.rewrittenAt !== undefined || (noted !== undefined && noted.condition !== "shorter");
  if (result.code === "successor" && result.isRewritten && !isRecorded)
    throw new AttestryError(
      "VERIFY_CONSISTENCY",
      "That agency's new log contradicts what you have vouched for. Its earlier pairing shows an alarm within five minutes, or else once you have ended it. Settle that first.",
    );
  if (result.code === "successor" && result.origin === partner.origin) return { ...result, earlier };
  const problem = result.code === "silent" ? result.problem : "It does not serve the log that it has offered.";
  throw new AttestryError(
    "UNAVAILABLE_SERVER",
    `The other agency's new log cannot be compared with its old one. ${problem}`,
  );
}

/** Whether a pairing with the later offer ends the watch over the earlier one's log. */
export function takesPlaceOf(later: Offer, earlier: Offer): boolean {
  return later.url === earlier.url || later.origin === earlier.origin || sharesLogKey(later, earlier);
}

/** Whether confirming the successor at `url` takes note of a former partner's open finding. It never settles a rewrite. */
export function coversLoss({ earlier, missingEntries }: Succession, url: string, state: PairingsState): boolean {
  const difference = state.formerRecords.get(earlier.id)?.open;
  if (difference === undefined || difference.condition === "rewritten") return false;
  return url === earlier.partner.url && missingEntries >= difference.missingEntries;
}
