/** A log of another name must be no way around what this office has cosigned (docs/format/pairing.md). */
import { AttestryError, createVerifierKey, parseVerifierKey } from "@attestry/core";
import type { Offer } from "../../notary/witness/pairing/pairing-protocol.ts";
import { type VisitResult, visitPartner } from "../../notary/witness/pairing/visit-partner.ts";
import type { WitnessFetch } from "../../notary/witness/witness-requests.ts";
import { hasPartner, type PairingsState, type PairingWithPartner } from "./pairing-store.ts";
import type { WitnessMemory } from "./witness-memory.ts";

const requestTimeoutMs = 10_000;

function isSameOffice(a: Offer, b: Offer): boolean {
  const listKeys = ({ logKeys }: Offer): string[] =>
    logKeys.map(parseVerifierKey).map(({ publicKey, type }) => createVerifierKey("log", publicKey, type).text);
  const sharesKey = listKeys(a).some((key) => listKeys(b).includes(key));
  return sharesKey || a.url === b.url || a.organization === b.organization;
}

/**
 * Compares the offered log with the last head that this office cosigned for the same office under another name. An ended
 * pairing counts too, since the other office can end one by itself.
 * @returns undefined if there is no such head
 * @throws UNAVAILABLE_SERVER
 */
export async function findSuccession(
  { partner }: PairingWithPartner,
  { pairings, getKeys }: PairingsState,
  { memory, fetch }: { readonly memory: WitnessMemory; readonly fetch: WitnessFetch },
): Promise<Extract<VisitResult, { code: "successor" }> | undefined> {
  const earlier = pairings
    .filter(hasPartner)
    .findLast((other) => other.wasConfirmed && other.partner.asksToCosign && isSameOffice(other.partner, partner));
  if (!partner.asksToCosign || earlier === undefined || earlier.partner.origin === partner.origin) return undefined;
  const { origin } = earlier.partner;
  const cosigned = (await memory.read(origin, getKeys()))?.head;
  if (cosigned === undefined) return undefined;
  const log = { url: partner.url, origin, keys: partner.logKeys.map(parseVerifierKey), cosigned };
  const result = await visitPartner(log, fetch, AbortSignal.timeout(requestTimeoutMs));
  if (result.code === "successor" && result.origin === partner.origin) return result;
  const problem = result.code === "silent" ? result.problem : "It does not serve the log that it has offered.";
  throw new AttestryError(
    "UNAVAILABLE_SERVER",
    `The other office's new log cannot be compared with its old one. ${problem}`,
  );
}
