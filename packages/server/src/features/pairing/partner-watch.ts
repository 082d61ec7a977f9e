/** Keeps in touch with the partners: waits for their first cosignature, reads their logs, and tells them of an end. */
import { emptyRoot, isAttestryError, parseVerifierKey } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { Notary, WitnessOption } from "@attestry/notary/internal/notary";
import { leaderDuty } from "@attestry/notary/internal/peers";
import {
  resolveCurrentLogKeys,
  visitFormerPartner,
  visitPartner,
  type WitnessFetch,
  witnessPrefix,
} from "@attestry/notary/internal/witness";
import { findLastCosigned, listKnownKeys } from "./last-cosigned.ts";
import { type PairingMessages, pairingPrincipal } from "./pairing-steps.ts";
import {
  hasPartner,
  isInForce,
  type Pairing,
  type PairingStore,
  type PairingsState,
  type PairingWithPartner,
  type WitnessKeys,
} from "./pairing-store.ts";
import type { WitnessMemory } from "./witness-memory.ts";

/**
 * - `waiting`: the other office has not cosigned yet.
 * - `silent`: it does not answer, does not cosign, or no longer asks.
 * - `refuses`: it has seen another history of this office's log.
 * - `shorter`, `rewritten`: its log lacks entries, or has other entries, than this office has cosigned.
 * - `successor`: it has begun a log of another name, which this office cosigns only after pairing again.
 * - `other-log`: a former partner's address serves a log with unknown keys, which lacks cosigned entries.
 * - `outdated`: this office has new keys, and cosigns only after pairing again.
 * - `memory-lost`: this office's record of the other's log is missing, edited or old, so it needs new keys.
 */
export const partnerConditions = [
  "working",
  "waiting",
  "silent",
  "refuses",
  "shorter",
  "rewritten",
  "successor",
  "other-log",
  "outdated",
  "memory-lost",
] as const;

export interface PartnerHealth {
  readonly condition: (typeof partnerConditions)[number];
  readonly problem?: string;
  /** At least this many of the entries that this office has cosigned are missing. */
  readonly missingEntries?: number;
}

export interface PartnerWatch {
  /** Makes each confirmed pairing active whose partner cosigns. */
  probeConfirmed(signal: AbortSignal): Promise<void>;
  /** Reads the log of each office that this one cosigns for, or only the log of that name. */
  visitAll(origin?: string): Promise<void>;
  /** Tells the partners of recent ends, unless this process has done that. */
  sendEnds(): Promise<void>;
  /** What this office has found as the partner's witness, and while it waits for the first cosignature. */
  checkHealth(pairing: PairingWithPartner, keys: WitnessKeys): Promise<PartnerHealth>;
  /** Whether the partner's log was found rewritten, or lacked entries at the last visit. */
  hasAlarm(pairing: Pairing): boolean;
}

export interface PartnerWatchDeps {
  readonly notary: Pick<Notary, "probeWitness" | "gate">;
  readonly store: PairingStore;
  readonly memory: WitnessMemory;
  readonly messages: PairingMessages;
  readonly fetch: WitnessFetch;
  readonly now: () => number;
}

/** For this long an end is repeated to the partner, and shown to the people on duty. */
export const endNoticeSeconds: number = 7 * secondsPerDay;
const requestTimeoutMs = 20_000;
/** A partner whose log has grown asks at once, so one that has not asked for this long has stopped asking. */
const maxUnaskedSeconds = 600;

const isAlarm = (health?: PartnerHealth): boolean =>
  health?.condition === "shorter" || health?.condition === "rewritten";

export function toWitnessOption({ partner }: PairingWithPartner, fetch: WitnessFetch): WitnessOption {
  return { url: partner.url + witnessPrefix, verifierKeys: partner.witnessKeys, fetch };
}

export function createPartnerWatch({ notary, store, memory, messages, fetch, now }: PartnerWatchDeps): PartnerWatch {
  const visitById = new Map<string, PartnerHealth>();
  const probeById = new Map<string, PartnerHealth>();
  const toldEndIds = new Set<string>();

  /** Returns the error's code and message if the other office fails. */
  async function tryRequest(request: Promise<void>): Promise<{ code: string; message: string } | undefined> {
    try {
      await request;
      return undefined;
    } catch (error) {
      if (isAttestryError(error)) return error;
      throw error;
    }
  }

  async function visit(pairing: PairingWithPartner, state: PairingsState): Promise<Uint8Array | undefined> {
    const { url, origin, logKeys } = pairing.partner;
    const log = await findLastCosigned(origin, state, memory);
    if (log === undefined) return undefined;
    const keys = resolveCurrentLogKeys(logKeys.map(parseVerifierKey), log.keyHistory);
    const cosigned = log.head ?? { size: 0, rootHash: emptyRoot };
    const signal = AbortSignal.timeout(requestTimeoutMs);
    const result = await visitPartner({ url, origin, keys, cosigned }, fetch, signal);
    if (result.code === "silent" && log.head !== undefined) {
      // Keys that were not announced, or that follow a theft, get no cosignature. They must hide no difference either.
      const known = { url, keys: listKnownKeys(pairing.partner, log), cosigned: log.head.note, noted: undefined };
      const found = await visitFormerPartner(known, fetch, signal).catch(fallbackIf(isAttestryError, undefined));
      if (typeof found === "object" && found.condition !== "other-log") {
        const { condition, served } = found;
        // If a successor's status has failed, all entries were counted as missing. Only one is certain.
        const missingEntries = condition === "successor" ? 1 : found.missingEntries;
        visitById.set(pairing.id, condition === "rewritten" ? { condition } : { condition, missingEntries });
        return condition === "rewritten" ? served : undefined;
      }
    }
    if (result.code === "successor" && result.isRewritten) {
      visitById.set(pairing.id, { condition: "rewritten" });
      return new TextEncoder().encode(result.head.note);
    }
    if (result.code === "silent") visitById.set(pairing.id, { condition: "silent", problem: result.problem });
    else if (result.code === "grown" && now() - log.cosignedAt > maxUnaskedSeconds)
      visitById.set(pairing.id, { condition: "silent", problem: "Its log grows, but it asks for no cosignature." });
    else if (result.code === "shorter" || result.code === "successor")
      visitById.set(pairing.id, { condition: result.code, missingEntries: result.missingEntries });
    else if (result.code === "rewritten") visitById.set(pairing.id, { condition: result.code });
    else visitById.delete(pairing.id);
    return result.code === "rewritten" ? result.note : undefined;
  }

  return {
    async probeConfirmed(stopSignal) {
      if (!notary.gate.mayRun({ openOffice: true, duty: leaderDuty })) return;
      const confirmed = (await store.read()).pairings.filter(isInForce).filter(({ state }) => state === "confirmed");
      for (const pairing of confirmed) {
        const signal = AbortSignal.any([stopSignal, AbortSignal.timeout(requestTimeoutMs)]);
        const error = await tryRequest(notary.probeWitness(toWitnessOption(pairing, fetch), signal));
        if (error === undefined)
          await store.put(pairingPrincipal, pairing, { ...pairing, state: "active", since: now() });
        else
          probeById.set(pairing.id, {
            condition: error.code === "VERIFY_CONSISTENCY" ? "refuses" : "waiting",
            problem: error.message,
          });
      }
    },

    async visitAll(origin) {
      const state = await store.read();
      const visited = state.pairings
        .filter(isInForce)
        .filter(({ partner }) => origin === undefined || partner.origin === origin)
        .filter(({ partner, rewrittenAt }) => partner.asksToCosign && rewrittenAt === undefined);
      const notes = await Promise.all(visited.map((pairing) => visit(pairing, state)));
      // Both signed checkpoints go into this office's own log, so the alarm and its evidence outlast any later change.
      for (const [index, pairing] of visited.entries()) {
        const served = notes[index];
        if (served === undefined || !notary.gate.mayRun({ openOffice: true })) continue;
        const cosigned = (await findLastCosigned(pairing.partner.origin, state, memory))?.head?.note ?? null;
        await store.put(pairingPrincipal, pairing, { ...pairing, rewrittenAt: now() }, { served, cosigned });
      }
    },

    async sendEnds() {
      const isUntold = ({ id, endedBy, since }: Pairing): boolean =>
        endedBy === "us" && now() - since < endNoticeSeconds && !toldEndIds.has(id);
      const untold = (await store.read()).pairings.filter(hasPartner).filter(isUntold);
      await Promise.all(
        untold.map(async (pairing) => {
          if ((await tryRequest(messages.sendEnd(pairing))) === undefined) toldEndIds.add(pairing.id);
        }),
      );
    },

    hasAlarm: ({ id, rewrittenAt }) => rewrittenAt !== undefined || isAlarm(visitById.get(id)),

    async checkHealth({ id, state, partner, keysId, rewrittenAt }, keys) {
      if (rewrittenAt !== undefined) return { condition: "rewritten" };
      const visited = visitById.get(id);
      // An alarm comes first, since it forbids pairing again, which is the cure for the next two.
      if (visited !== undefined && isAlarm(visited)) return visited;
      if (partner.asksToCosign && keysId !== keys.id) return { condition: "outdated" };
      if (partner.asksToCosign && (await memory.read(partner.origin, keys)) === undefined)
        return { condition: "memory-lost" };
      const probed = state === "confirmed" ? (probeById.get(id) ?? { condition: "waiting" }) : undefined;
      return visited ?? probed ?? { condition: "working" };
    },
  };
}
