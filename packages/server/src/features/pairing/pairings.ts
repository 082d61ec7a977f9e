/** Offices that vouch for each other (docs/trust/witness.md): the notary follows its pairings without a restart. */
import { isAttestryError } from "@attestry/core";
import type { Pairing as PairingJson, PairingList } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import type { Principal } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Notary } from "@attestry/notary/internal/notary";
import { type WitnessService, witnessNameOf, witnessPrefix } from "@attestry/notary/internal/witness";
import type { PrivateNetworks } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { findSuccession } from "./find-succession.ts";
import { createFormerPartnerWatch } from "./former-partner-watch.ts";
import { createOfficeWitness } from "./office-witness.ts";
import { canAskMore, createPairingSteps, type PairingSteps } from "./pairing-steps.ts";
import { createPairingStore, hasPartner, isInForce, type Pairing, type PairingsState } from "./pairing-store.ts";
import { createPartnerFetch } from "./partner-fetch.ts";
import { createPartnerWatch, type PartnerHealth, toWitnessOption } from "./partner-watch.ts";
import { listAwaitingRenewal } from "./renewed-pairings.ts";
import { createWitnessMemory } from "./witness-memory.ts";

export interface Pairings {
  readonly witness: WitnessService;
  /** Carries out a step, and then brings the notary's witnesses up to date. */
  change<T>(step: (steps: PairingSteps) => Promise<T>): Promise<T>;
  /** Gives the witness new keys. Each office that it cosigns for must then pair again. */
  replaceKeys(actor: Principal): Promise<void>;
  list(): Promise<PairingList>;
  /** Reads the logs of partners and former partners, and repeats the news of an end. Never rejects. */
  visitPartners(): Promise<void>;
  close(): Promise<void>;
}

export interface PairingsDeps {
  readonly folder: string;
  readonly notary: Notary;
  readonly access: AccessControl;
  readonly allowedNetworks: PrivateNetworks;
  readonly logger: Logger;
}

/** The other administrator is usually still on the telephone, so a new pairing is tried often. */
const probeTimes = { newSeconds: 600, newIntervalMs: 2000, intervalMs: 60_000 };

/** Resolves when the partners have said whether they know a longer log, or after a few seconds. */
export async function loadPairings({
  folder,
  notary,
  access,
  allowedNetworks,
  logger,
}: PairingsDeps): Promise<Pairings> {
  const { now } = access;
  const fetch = notary.isolation.guardFetch(createPartnerFetch(allowedNetworks, "current"));
  const fetchFormer = notary.isolation.guardFetch(createPartnerFetch(allowedNetworks, "former"));
  const store = createPairingStore(access, notary.origin);
  const memory = createWitnessMemory({ ...access, folder, logger });
  const { steps, messages } = createPairingSteps({
    notary,
    access,
    store,
    memory,
    fetch,
    fetchFormer,
    async visitLog(origin) {
      await Promise.all([watch.visitAll(origin), formerWatch.visitAll(new AbortController().signal, origin)]);
    },
    hasAlarm: (pairing, state): boolean =>
      isInForce(pairing) ? watch.hasAlarm(pairing) : formerWatch.describe(pairing, state).condition !== undefined,
  });
  const watch = createPartnerWatch({ notary, store, memory, messages, fetch, now });
  const formerWatch = createFormerPartnerWatch({ notary, store, memory, fetch: fetchFormer });
  const syncLock = createLock();
  let appliedVersion = "";

  async function sync(): Promise<void> {
    const stored = await store.read();
    const { pairings } = stored;
    const waiting = pairings.filter(({ state }) => state === "confirmed");
    const isNew = waiting.some(({ since }) => now() - since < probeTimes.newSeconds);
    if (waiting.length > 0) probeJob.wake(isNew ? probeTimes.newIntervalMs : probeTimes.intervalMs);
    const trusted = pairings
      .filter(hasPartner)
      .filter(({ asksToCosign, state }) => asksToCosign && (state === "active" || state === "ended"));
    const required = [...trusted.filter(isInForce), ...listAwaitingRenewal(stored)];
    const version = trusted.map((pairing) => `${pairing.id} ${required.includes(pairing)}`).join();
    if (version === appliedVersion) return;
    const current = required.map((pairing) => toWitnessOption(pairing, fetch));
    const formerKeys = new Set(trusted.flatMap(({ partner }) => partner.witnessKeys));
    for (const key of current.flatMap(({ verifierKeys }) => verifierKeys)) formerKeys.delete(key);
    const runBy = new Map(trusted.map(({ partner }) => [witnessNameOf(partner.origin), partner.organization]));
    await notary.replacePartners({ current, formerKeys: [...formerKeys], runBy });
    appliedVersion = version;
  }

  const probe = (signal: AbortSignal): Promise<void> => watch.probeConfirmed(signal).finally(() => syncLock.run(sync));

  const never = Number.POSITIVE_INFINITY;
  const probeJob = runEvery("waiting for a partner's first cosignature", never, probe, { logger });
  const visitJob = runEvery("reading the partners' logs", never, () => watch.visitAll(), { logger });
  const formerJob = runEvery("reading the former partners' logs", never, formerWatch.visitAll, { logger });
  const endJob = runEvery("telling a partner of an end", never, watch.sendEnds, { logger });

  /** For the administrator who is about to confirm the code. Confirming asks the partner again. */
  async function describeSuccession(pairing: Pairing, state: PairingsState): Promise<Partial<PartnerHealth>> {
    if (pairing.state !== "comparing" || !hasPartner(pairing)) return {};
    try {
      const succession = await findSuccession(pairing, state, { memory, fetch });
      return succession === undefined ? {} : { missingEntries: succession.missingEntries };
    } catch (error) {
      if (isAttestryError(error)) return { problem: error.message };
      throw error;
    }
  }

  async function toJson(pairing: Pairing, state: PairingsState): Promise<PairingJson[]> {
    const { id, since, asksToCosign, partner, code, endedBy } = pairing;
    const invitation = messages.findInvitation(pairing, state);
    if (pairing.state === "invited" && invitation === undefined) return [];
    const health = isInForce(pairing)
      ? await watch.checkHealth(pairing, state.getKeys())
      : formerWatch.describe(pairing, state);
    if (pairing.state === "withdrawn" && health.condition === undefined) return [];
    const asWitness =
      pairing.state === "active" &&
      hasPartner(pairing) &&
      notary.status.witnesses.find(({ url }) => url === pairing.partner.url + witnessPrefix);
    const witnessCondition =
      asWitness && !asWitness.healthy && (asWitness.code === "VERIFY_CONSISTENCY" ? "refuses" : "silent");
    return [
      {
        id,
        state: pairing.state,
        since: toIsoTime(since),
        asksToCosign,
        ...(invitation !== undefined && { invitation }),
        ...(partner && { organization: partner.organization, url: partner.url, isAskedToCosign: partner.asksToCosign }),
        ...(pairing.state === "comparing" && code !== undefined && { code }),
        ...(endedBy && { endedBy }),
        ...(witnessCondition && { witnessCondition }),
        ...health,
        ...(await describeSuccession(pairing, state)),
      },
    ];
  }

  // A notary whose log is damaged still starts, to serve what it has.
  await sync().catch((err: unknown) => logger.error({ err }, "the pairings cannot be read"));
  notary.peers?.onHeartbeat(() => syncLock.run(sync));
  notary.catchUp?.addTask(() => syncLock.run(sync));
  return {
    witness: createOfficeWitness({ store, memory, restrictedMode: notary.restrictedMode, now }),
    async change(step) {
      const result = await step(steps);
      await syncLock.run(sync);
      probeJob.wake(0);
      endJob.wake(0);
      return result;
    },
    replaceKeys: (actor) => access.actions.record(actor, "witness-keys-replaced", {}),
    async list() {
      const state = await store.read();
      const pairings = (await Promise.all(state.pairings.map((pairing) => toJson(pairing, state)))).flat();
      return { pairings, hasAddress: access.getOwnUrl() !== undefined, canAskMore: canAskMore(state) };
    },
    visitPartners: async () => void (await Promise.all([visitJob.run(), formerJob.run(), endJob.run()])),
    async close() {
      await Promise.all([probeJob.stop(), visitJob.stop(), formerJob.stop(), endJob.stop()]);
      await memory.close();
    },
  };
}
