/** The notary as its partners' witness. Each request is decided by a witness server's code, over the stored memory. */
import { AttestryError, parseAddCheckpoint, parseCheckpoint, parseVerifierKey, readKeyHistory } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import type { RestrictedModeWatch } from "@attestry/notary/internal/notary";
import { createWitness, hashText, type Witness, type WitnessService } from "@attestry/notary/internal/witness";
import { isInForce, type PairingStore } from "./pairing-store.ts";
import { createOutdatedMemoryError, type LogMemory, type WitnessMemory } from "./witness-memory.ts";

export interface OfficeWitnessDeps {
  readonly store: PairingStore;
  readonly memory: WitnessMemory;
  readonly restrictedMode: Pick<RestrictedModeWatch, "check">;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createOfficeWitness({ store, memory, restrictedMode, now }: OfficeWitnessDeps): WitnessService {
  /** A witness that knows only this log, or none. @throws UNAVAILABLE_LOG, UNAVAILABLE_MISMATCH */
  async function openWitness(origin: string | undefined): Promise<Witness> {
    const closed = await restrictedMode.check();
    if (closed !== undefined) throw closed.error;
    const { pairings, isComplete, getKeys } = await store.read();
    if (!isComplete) throw new AttestryError("UNAVAILABLE_MISMATCH");
    const keys = getKeys();
    const pairing = pairings.filter(isInForce).find(({ partner }) => partner.origin === origin && partner.asksToCosign);
    let log: LogMemory | undefined;
    if (pairing !== undefined) {
      log = pairing.keysId === keys.id ? await memory.read(pairing.partner.origin, keys) : undefined;
      if (log === undefined) throw createOutdatedMemoryError();
    }
    return createWitness({
      ...keys,
      logs: pairing?.partner.logKeys ?? [],
      now,
      state: {
        getHead: () => log?.head,
        readKeys: () => log?.keyHistory,
        async advanceHead(logOrigin, _oldSize, head) {
          if (await log?.replaceHead(head)) return true;
          log = await memory.read(logOrigin, keys); // the refusal names the size that another request has stored
          if (log === undefined) throw createOutdatedMemoryError();
          return false;
        },
      },
      watermark: {
        setCosignedSize() {}, // the memory has a watermark of its own
        putKeys: async (history, isAllowed) => isAllowed() && (await log?.replaceKeyHistory(history)) === true,
      },
    });
  }

  return {
    addCheckpoint: async (body) => (await openWitness(findOrigin(body))).addCheckpoint(body),
    addKeyChanges: async (changes) =>
      (await openWitness((await readKeyHistory(changes))?.origin)).addKeyChanges(changes),
    async readView(originHash) {
      const { pairings, getKeys } = await store.read();
      const keys = getKeys();
      // A former partner's checkpoint stays visible, since its old proofs name this witness.
      const knownOrigins = pairings.flatMap(({ wasConfirmed, partner }) =>
        wasConfirmed && partner?.asksToCosign ? partner.origin : [],
      );
      const origins = [...new Set(knownOrigins)].filter(
        (origin) => originHash === undefined || hashText(origin) === originHash,
      );
      const logs = new Map(
        await Promise.all(origins.map(async (origin) => [origin, await memory.read(origin, keys)] as const)),
      );
      return {
        verifierKeys: keys.verifierKeys.map(parseVerifierKey),
        origins,
        getLatestHead: (origin) => logs.get(origin)?.head,
      };
    },
  };
}

/** Undefined for a malformed request, which the witness then refuses with the reason. */
function findOrigin(body: Uint8Array): string | undefined {
  return ifValid(() => parseCheckpoint(parseAddCheckpoint(body).checkpoint.text).origin);
}
