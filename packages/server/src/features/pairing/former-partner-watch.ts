/** Goes on reading the logs of former partners, so that ending a pairing hides no rewrite. */
import { isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { Notary } from "@attestry/notary/internal/notary";
import {
  differenceConditions,
  type LogDifference,
  visitFormerPartner,
  type WitnessFetch,
} from "@attestry/notary/internal/witness";
import { takesPlaceOf } from "./find-succession.ts";
import type { FormerPartnerRecord } from "./former-partner-records.ts";
import { findLastCosigned, listKnownKeys, listVouchedFor } from "./last-cosigned.ts";
import { pairingPrincipal } from "./pairing-steps.ts";
import {
  isInForce,
  type Pairing,
  type PairingStore,
  type PairingsState,
  type PairingWithPartner,
} from "./pairing-store.ts";
import type { PartnerHealth } from "./partner-watch.ts";
import type { WitnessMemory } from "./witness-memory.ts";

/** The result of the last visit. `unknown` raises no alarm, since a former partner may close or move. */
export const comparisons = ["agrees", "differs", "unknown"] as const;
type Comparison = (typeof comparisons)[number];

export interface FormerPartnerWatch {
  /** @param origin limits the visits to the log of that name */
  visitAll(stopSignal: AbortSignal, origin?: string): Promise<void>;
  /** For a pairing that is not in force. */
  describe(pairing: Pairing, state: PairingsState): Partial<PartnerHealth> & { readonly comparison?: Comparison };
}

export interface FormerPartnerWatchDeps {
  readonly notary: Pick<Notary, "gate">;
  readonly store: PairingStore;
  readonly memory: WitnessMemory;
  readonly fetch: WitnessFetch;
}

const visitTimeoutMs = 20_000;

export function createFormerPartnerWatch({ notary, store, memory, fetch }: FormerPartnerWatchDeps): FormerPartnerWatch {
  const comparisonById = new Map<string, Comparison>();

  async function visit(pairing: PairingWithPartner, state: PairingsState, signal: AbortSignal): Promise<Comparison> {
    const { url, origin } = pairing.partner;
    const record = state.formerRecords.get(pairing.id);
    const log = await findLastCosigned(origin, state, memory);
    const cosigned = log?.head?.note;
    if (cosigned === undefined) return "unknown";
    const keys = listKnownKeys(pairing.partner, log);
    // A shorter log that grows again has other entries in the place of the cosigned ones, which is news.
    const noted = record?.noted?.condition === "shorter" ? undefined : record?.noted?.served;
    const result = await visitFormerPartner({ url, keys, cosigned, noted }, fetch, signal).catch(
      fallbackIf(isAttestryError, "unknown" as const),
    );
    if (typeof result === "string") return result === "noted" ? "differs" : result;
    const isOpen = notary.gate.mayRun({ openOffice: true });
    if (isOpen && isNews(result, (await store.read()).formerRecords.get(pairing.id))) {
      const action = result.condition === "rewritten" ? "partner-log-rewritten" : "partner-log-differs";
      await store.recordFormer(pairingPrincipal, action, pairing, { ...result, cosigned });
    }
    return "differs";
  }

  return {
    async visitAll(stopSignal, origin) {
      const state = await store.read();
      const signal = AbortSignal.any([stopSignal, AbortSignal.timeout(visitTimeoutMs)]);
      await Promise.all(
        listWatched(state)
          .filter(({ partner }) => origin === undefined || partner.origin === origin)
          .map(async (pairing) => comparisonById.set(pairing.id, await visit(pairing, state, signal))),
      );
    },

    describe({ id, rewrittenAt, endedBy, state: pairingState }, state) {
      const isEndUnnoted = pairingState === "ended" && endedBy === "them";
      const difference = state.formerRecords.get(id)?.open;
      if (difference?.condition === "rewritten" || (rewrittenAt !== undefined && isEndUnnoted))
        return { condition: "rewritten" };
      if (difference !== undefined)
        return { condition: difference.condition, missingEntries: difference.missingEntries };
      if (!listWatched(state).some((pairing) => pairing.id === id)) return {};
      const comparison = comparisonById.get(id);
      return comparison === undefined ? {} : { comparison };
    },
  };
}

/**
 * Of several pairings with one office only the last is watched. It has taken over the cosigned checkpoint or, if its log
 * has another name, was compared with it.
 */
function listWatched(state: PairingsState): PairingWithPartner[] {
  const vouchedFor = listVouchedFor(state);
  return vouchedFor.filter(({ partner, endedBy, rewrittenAt }, index) => {
    const isReplaced = vouchedFor
      .filter((other, otherIndex) => otherIndex > index || isInForce(other))
      .some(({ partner: other }) => takesPlaceOf(other, partner));
    return endedBy !== undefined && rewrittenAt === undefined && !isReplaced;
  });
}

/** While a difference is open, only a more serious one is recorded. So another office cannot fill this one's log. */
function isNews({ condition, missingEntries }: LogDifference, { open, noted }: FormerPartnerRecord = {}): boolean {
  if (open !== undefined) return differenceConditions.indexOf(condition) > differenceConditions.indexOf(open.condition);
  return condition !== "shorter" || noted?.condition !== "shorter" || missingEntries > noted.missingEntries;
}
