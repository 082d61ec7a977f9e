/** Two offices never confirm at the same moment. In between, the trust file must not drop the partner's cosignature. */
import { hasPartner, type PairingsState, type PairingWithPartner } from "./pairing-store.ts";

/** The ended pairings whose cosignature is still required, because their renewal awaits its first cosignature. */
export function listAwaitingRenewal({
  pairings,
  confirmedIds,
  activatedIds,
}: Pick<PairingsState, "pairings" | "confirmedIds" | "activatedIds">): PairingWithPartner[] {
  const confirmed = confirmedIds
    .flatMap((id) => pairings.find((pairing) => pairing.id === id) ?? [])
    .filter(hasPartner);
  return confirmed
    .filter(({ state, asksToCosign }) => state === "confirmed" && asksToCosign)
    .flatMap((renewal) => {
      // A renewal that never became active may itself have been renewed.
      const last = confirmed
        .filter(({ id, partner }) => id !== renewal.id && partner.url === renewal.partner.url)
        .findLast(({ id, endedBy }) => endedBy !== "renewal" || activatedIds.includes(id));
      return last?.endedBy === "renewal" && last.state === "ended" && last.asksToCosign ? [last] : [];
    });
}
