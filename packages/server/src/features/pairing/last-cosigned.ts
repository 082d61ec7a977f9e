/** The checkpoint with which a partner's log is compared. It outlasts this office's keys (docs/format/pairing.md). */
import { parseVerifierKey, type VerifierKey } from "@attestry/core";
import type { Offer } from "@attestry/notary/internal/witness";
import { hasPartner, type PairingsState, type PairingWithPartner } from "./pairing-store.ts";
import { type CosignedLog, parseHead, type WitnessMemory } from "./witness-memory.ts";

/** The pairings, past and present, in which this office has agreed to cosign. The last confirmed comes last. */
export function listVouchedFor({ pairings, confirmedIds }: PairingsState): PairingWithPartner[] {
  return pairings
    .filter(hasPartner)
    .filter(({ wasConfirmed, partner }) => wasConfirmed && partner.asksToCosign)
    .sort((a, b) => confirmedIds.indexOf(a.id) - confirmedIds.indexOf(b.id));
}

/** The offered keys of the log, and the last ones that it has announced, even if they were replaced or stolen. */
export function listKnownKeys({ logKeys }: Offer, log: CosignedLog | undefined): VerifierKey[] {
  return [...new Set([...logKeys, ...(log?.keyHistory?.verifierKeys ?? [])])].map(parseVerifierKey);
}

/**
 * The largest checkpoint in the log's row, or in the actions that ended its pairings. A later one may be lost, so only
 * `WitnessMemory.read` may decide a cosignature.
 */
export async function findLastCosigned(
  origin: string,
  state: PairingsState,
  memory: WitnessMemory,
): Promise<CosignedLog | undefined> {
  const keys = state.getKeys();
  const pairings = listVouchedFor(state).filter(({ partner }) => partner.origin === origin);
  const logged = pairings.flatMap(({ id }) => state.formerRecords.get(id)?.cosigned ?? []).map(parseHead);
  // A replaced key may have been stolen, so its seal counts only until the log or a new row has the checkpoint.
  const needsEarlierRow = logged.length < pairings.length && pairings.every(({ keysId }) => keysId !== keys.id);
  const row = (await memory.read(origin, keys)) ?? (needsEarlierRow ? await memory.readEarlier(origin) : undefined);
  const [head] = logged.concat(row?.head ?? []).sort((a, b) => b.size - a.size);
  if (row === undefined && head === undefined) return undefined;
  return { head, keyHistory: row?.keyHistory, cosignedAt: row?.cosignedAt ?? 0 };
}
