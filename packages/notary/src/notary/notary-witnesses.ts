/** Connects a notary to its witnesses: those that its options name, and the offices that it is paired with. */

import { parseNote, parseVerifierKey, type Trust } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { groupOf, satisfies } from "@attestry/core/tlog";
import type { Logger } from "pino";
import type { ContinuityCheck } from "../log/continuity.ts";
import type { FurtherCosignedHeads } from "../log/entry-prover.ts";
import { createFirstCosignedFinder } from "../log/first-cosigned.ts";
import type { HeadSigner } from "../log/head-signer.ts";
import type { CurrentHead, LogStore } from "../log/store/log-store.ts";
import type { NotaryOptions, PartnerWitnesses, Sighting, WitnessOption } from "./notary.ts";
import { leaderDuty, type Peers } from "./peers/peers.ts";
import type { Isolation } from "./restricted-mode/isolation.ts";
import type { TaskGate } from "./task-gate.ts";
import { createWitnessComparer } from "./witness/compare-with-witnesses.ts";
import { createCosignedWriter } from "./witness/merge-cosignatures.ts";
import { createPaceStore } from "./witness/pace-store.ts";
import { startPacedWitnesses } from "./witness/paced-witnesses.ts";
import { createWitnessClient, type WitnessClient, type WitnessStatus } from "./witness/witness-client.ts";
import { requestCosignature, type WitnessTarget } from "./witness/witness-requests.ts";

interface WitnessDeps {
  readonly folder: string;
  readonly signer: HeadSigner;
  readonly store: LogStore;
  readonly peers: Peers | undefined;
  readonly gate: TaskGate;
  readonly isolation: Isolation;
  readonly logger: Logger;
  readonly continuity: ContinuityCheck;
  readonly consistencyPath: (size1: number, size2: number) => Promise<Uint8Array[]>;
}

type WitnessTrust = Pick<Trust, "witnesses" | "quorum" | "witnessGroup">;

export interface CurrentWitnesses {
  /** Asks the witnesses that receipts wait for. Undefined while the notary has none. */
  readonly client: WitnessClient | undefined;
  readonly status: readonly WitnessStatus[];
  /** The verifier keys of former partners, whose cosignatures still count. */
  readonly formerKeys: readonly string[];
  /** What the notary itself trusts. */
  readonly trust: WitnessTrust;
  /** Asks the witnesses whether they have cosigned a longer log than this notary has. Waits a few seconds at most. */
  start(getHead: () => CurrentHead): Promise<void>;
  /** Asks these witnesses from now on, beginning with the newest head. @throws MALFORMED_KEY; nothing changes then */
  replace(witnesses: readonly WitnessOption[]): Promise<void>;
  /** As `replace`, for the paired offices. */
  replacePartners(partners: PartnerWitnesses): Promise<void>;
  /** Asks every witness and partner which head it has seen, and compares the log with it. Waits a few seconds at most. */
  askAll(): Promise<Sighting[]>;
  /** Asks a witness once, and stores nothing. @throws as `requestCosignature` */
  probe(witness: WitnessOption, head: CurrentHead, signal: AbortSignal): Promise<void>;
  /** As `EntryProverOptions.findFurtherCosigned`. */
  findFurtherCosigned(index: number, note: Uint8Array): Promise<FurtherCosignedHeads>;
  close(): Promise<void>;
}

/** The longest that a start waits for the witnesses. */
const startTimeoutMs = 2000;
/**
 * If a witness policy is set, only that policy says whose cosignatures are required. Partners are then asked at this
 * interval.
 */
const partnerIntervalMs = 60_000;

export function createCurrentWitnesses(options: NotaryOptions, deps: WitnessDeps): CurrentWitnesses {
  const { folder, store, peers, gate, isolation, logger, continuity, consistencyPath } = deps;
  const keyChanges = deps.signer.keyChanges.map(({ bytes }) => bytes);
  const paceStore = createPaceStore(folder, peers?.notes);
  const save = createCosignedWriter(store, () => current.trust.witnesses);
  const lock = createLock();
  let getHead = (): CurrentHead | undefined => undefined;
  let isClosed = false;

  function toTarget({ verifierKeys, ...rest }: WitnessOption): WitnessTarget & Pick<WitnessOption, "intervalMs"> {
    const target = { ...rest, keys: verifierKeys.map(parseVerifierKey) };
    return isolation.isIsolated() ? { ...target, fetch: isolation.guardFetch(rest.fetch ?? fetch) } : target;
  }

  function connect(configured: readonly WitnessOption[], partners: PartnerWitnesses) {
    const pace = options.witnessGroup === undefined ? {} : { intervalMs: partnerIntervalMs };
    const furtherPartners = partners.current.filter(({ url }) => !configured.some((witness) => witness.url === url));
    const all = [...configured, ...furtherPartners.map((partner) => ({ ...partner, ...pace }))].map(toTarget);
    const targets = all.filter(({ intervalMs }) => intervalMs === undefined);
    const pacedTargets = all.flatMap(({ intervalMs, ...target }) => (intervalMs ? { ...target, intervalMs } : []));
    const quorum = options.witnessQuorum ?? majorityOf(targets.length);
    const formerKeys = partners.formerKeys.map(parseVerifierKey);
    const countedKeys = [...targets.flatMap(({ keys }) => keys), ...formerKeys];
    const needsGroup = quorum > 0 && pacedTargets.length > 0;
    const trust: WitnessTrust = {
      witnesses: [...all.flatMap(({ keys }) => keys), ...formerKeys],
      quorum,
      witnessGroup: options.witnessGroup ?? (needsGroup ? groupOf({ witnesses: countedKeys, quorum }) : undefined),
    };
    const comparer = createWitnessComparer({
      targets,
      believedTargets: targets.filter(({ url }) => configured.some((witness) => witness.url === url)),
      quorum,
      store,
      continuity,
      logger,
      timeoutMs: startTimeoutMs,
    });
    const shared = { logger, consistencyPath, save, onRefusal: comparer.onRefusal };
    const group = options.witnessGroup;
    const client =
      targets.length === 0 ? undefined : createWitnessClient({ ...shared, targets, quorum, group, keyChanges });
    const paced =
      pacedTargets.length === 0
        ? undefined
        : startPacedWitnesses({
            ...shared,
            targets: pacedTargets,
            paceStore,
            isSender: () => gate.mayRun({ completeLog: true, outsideAccess: true, duty: leaderDuty }),
            // A proof uses the first stored checkpoint after its entry, so no checkpoint may be stored without the
            // quorum.
            getHead: () => (client === undefined ? getHead() : client.cosignedHead),
          });
    const close = async (): Promise<void> => void (await Promise.all([client?.close(), paced?.close()]));
    const findFirstWithQuorum = createFirstCosignedFinder(store, (signatures) => satisfies(signatures, groupOf(trust)));
    return { configured, partners, all, trust, comparer, client, paced, findFirstWithQuorum, close };
  }

  let current = connect(options.witnesses ?? [], { current: [], formerKeys: [] });

  async function askFirstTime(): Promise<void> {
    const { client, comparer, paced } = current;
    const head = getHead();
    if (head?.size === 0 || isolation.isIsolated())
      await comparer.compareAll(); // neither sends a head
    else if (head !== undefined) {
      client?.publish(head);
      await client?.awaitFirstResponses(startTimeoutMs);
    }
    void paced?.run();
  }

  async function reconnect(configured: readonly WitnessOption[], partners: PartnerWitnesses): Promise<void> {
    const previous = current;
    current = connect(configured, partners);
    await previous.close();
    await askFirstTime();
  }

  const listStatus = (): WitnessStatus[] => [...(current.client?.status ?? []), ...(current.paced?.status ?? [])];
  return {
    get client(): WitnessClient | undefined {
      return current.client;
    },
    get status(): readonly WitnessStatus[] {
      return listStatus();
    },
    get formerKeys(): readonly string[] {
      return current.partners.formerKeys;
    },
    get trust(): WitnessTrust {
      return current.trust;
    },
    start(readHead) {
      getHead = readHead;
      if (isolation.isIsolated())
        isolation.ended
          .then(() => lock.run(async () => isClosed || reconnect(current.configured, current.partners)))
          .catch((err: unknown) => logger.error({ err }, "the witnesses are not asked"));
      return askFirstTime();
    },
    replace: (witnesses) => lock.run(() => reconnect(witnesses, current.partners)),
    replacePartners: (partners) => lock.run(() => reconnect(current.configured, partners)),
    askAll() {
      const { all, partners, comparer } = current;
      return Array.fromAsync(
        all.map(async (target): Promise<Sighting> => {
          const name = target.keys[0]?.name ?? target.url;
          const treeSize = await comparer.compare(target);
          const kind = partners.current.some(({ url }) => url === target.url) ? "partner" : "witness";
          return { kind, name: partners.runBy?.get(name) ?? name, ...(treeSize !== undefined && { treeSize }) };
        }),
      );
    },
    async probe(witness, head, signal) {
      await requestCosignature(toTarget(witness), head, 0, { consistencyPath, keyChanges, signal });
    },
    async findFurtherCosigned(index, note) {
      const { client, paced, trust, findFirstWithQuorum } = current;
      if (client === undefined && paced === undefined) return { quorumHead: undefined, storedSizes: [] };
      const { signatures } = parseNote(note);
      const absent = paced?.status.filter(({ name }) => !signatures.some((line) => line.name === name)) ?? [];
      const storedSizes = absent.map(({ lastSize }) => lastSize);
      if (satisfies(signatures, groupOf(trust))) return { quorumHead: undefined, storedSizes };
      const first = await findFirstWithQuorum(index);
      return { quorumHead: client?.cosignedHead, storedSizes: first ? [first.size, ...storedSizes] : storedSizes };
    },
    close() {
      isClosed = true;
      return lock.run(() => current.close());
    },
  };
}

const majorityOf = (count: number): number => (count === 0 ? 0 : Math.floor(count / 2) + 1);
