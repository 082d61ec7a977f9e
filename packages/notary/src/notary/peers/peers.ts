/**
 * Coordinates the notaries of one database. Each writes its own row every second (a "beat", or heartbeat), and reads
 * the others' rows. A duty goes to the longest-running notary among those that offer it, so there is no lock that a
 * frozen process could keep. Two notaries may both have a duty for a moment, and all have it if there has been no
 * leader for a long time: work that runs under a duty must tolerate that.
 */

import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { runEvery, type Schedule } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import { maxBeatAgeMs, type ProgramVersions } from "@attestry/platform/internal/sql";
import { withTimeout } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { createLeases, type Lease } from "./lease.ts";
import type { SealedNotes } from "./sealed-notes.ts";
import { watchVacancy } from "./vacancy.ts";

/** The duty of audits, notices and other periodic work. Each ledger is a duty of its own. */
export const leaderDuty = "lead";

export interface Peers {
  /** Values that outlast the notary that wrote them. */
  readonly notes: SealedNotes;
  /** Offers to do a duty, from the next beat on. */
  offerDuty(duty: string, offer?: DutyOffer): void;
  /**
   * Whether the duty falls to this notary now. False while it cannot write its row. But if there has been no leader for
   * a long time, every notary that offers the duty has it, so that a lock on the table cannot stop all periodic work.
   */
  hasDuty(duty: string): boolean;
  /**
   * Whether there has been no leader for a long time, although this notary is ready to lead. It stays true until there
   * has been a leader for equally long.
   */
  isLeaderless(): boolean;
  /** For work that this notary has announced to the others: it lapses before they count this notary as ended. */
  currentLease(): Lease;
  /** The notary that leads, and the number of running notaries including this one. */
  status(): PeersStatus;
  /** Publishes a value to the other notaries with each beat. It must be small. */
  publish(topic: string, read: () => unknown): void;
  /** The values that the other running notaries publish. */
  readPublished<T>(topic: string): T[];
  /**
   * On the leader, calls `handle` with the last value that each ended notary published under the topic. A value may be
   * handled twice: a notary that was only cut off may still act on it, and a leader that has just started may get one
   * that an earlier leader got.
   */
  onPeerEnded<T>(topic: string, handle: (value: T | undefined) => unknown): void;
  /** Runs the task after each beat, even a failed one, unless it is still running. A failure is logged. */
  onHeartbeat(task: () => Promise<unknown>): void;
  /** Writes a heartbeat now. @throws UNAVAILABLE_STORAGE */
  sendHeartbeat(): Promise<void>;
  /** Stops the tasks, and hands this notary's duties to the others at once. Never rejects. */
  leave(): Promise<void>;
}

interface DutyOffer {
  /** Asked at each beat. While it is true, every other notary that offers the duty goes first. */
  readonly isLastResort?: () => boolean;
}

export interface PeersStatus {
  readonly leader: { readonly name: string; readonly isThisNotary: boolean } | undefined;
  readonly running: number;
}

/** The heartbeat's timing. */
export interface PeerTimes {
  readonly beatIntervalMs: number;
  /** A notary whose row has not changed for this long counts as ended. It drops its duties one beat before that. */
  readonly leaseMs: number;
}

export interface PeersDeps {
  readonly heartbeatRows: SealedNotes;
  readonly notes: SealedNotes;
  /** Whether this notary is fit for duties. */
  readonly canTakeDuties: () => boolean;
  /** Goes into each beat, so that a newer version does not migrate the database under this notary. */
  readonly readVersions?: () => ProgramVersions;
  readonly times?: PeerTimes | undefined;
  readonly logger: Pick<Logger, "warn">;
}

/** A notary's heartbeat. */
interface Heartbeat extends Partial<ProgramVersions> {
  /** The notary's display name. */
  readonly name: string;
  /**
   * Determines who gets a duty: the lowest rank wins. It is higher than the rank of every notary that was running when
   * this one started or came back.
   */
  readonly rank: number;
  /** When the beat was written, in milliseconds of Unix time. It grows with each beat. */
  readonly time: number;
  readonly duties: readonly string[];
  /** Those of `duties` that the notary takes only if no other notary does. */
  readonly lastResortDuties?: readonly string[];
  /**
   * Whether the notary knows that it leads. It is stated explicitly, because with delayed beats each notary could take
   * another for the leader, and nobody would notice that none leads.
   */
  readonly leads: boolean;
  readonly topics: Readonly<Record<string, unknown>>;
  readonly hasLeft?: true;
}

interface Peer extends Heartbeat {
  readonly id: string;
  /** When the beat was written or first read, by this process's monotonic clock. */
  readonly seenAt: number;
}

const defaultTimes: PeerTimes = { beatIntervalMs: 1000, leaseMs: 6000 };
/**
 * How many lease periods may pass without a leader. By default that is a minute, twice as long as a database failover
 * may take.
 */
const maxVacantLeases = 10;
/** The longest that a notary waits for the database when it stops, in milliseconds. */
const leaveTimeoutMs = 2000;

export function createPeers(deps: PeersDeps): Peers {
  const { heartbeatRows, notes, canTakeDuties, readVersions, times = defaultTimes, logger } = deps;
  const id = randomBytes(8).toString("hex");
  const name = `${hostname()} (${id.slice(0, 6)})`;
  const offeredDuties = new Map<string, DutyOffer>();
  const topics = new Map<string, () => unknown>();
  const takeoverHandlers: ((topics: Heartbeat["topics"]) => unknown)[] = [];
  /** A task runs after each heartbeat, and at no other time. */
  const createHeartbeatTask = (task: () => Promise<unknown>): Schedule =>
    runEvery("exchanging state with the other notaries", Number.POSITIVE_INFINITY, task, { logger });
  const tasks = [createHeartbeatTask(takeOverEndedPeers)];
  /** The newest beat of each notary. An older beat that is replayed is ignored. */
  const otherPeers = new Map<string, Peer>();
  /** When each ended notary's values were taken over, in milliseconds of Unix time. */
  const takenOverAt = new Map<string, number>();
  const lock = createLock();
  const leases = createLeases();
  let storedBeats: Map<string, Heartbeat | undefined> | undefined;
  let ownBeat: Peer | undefined;
  let hasLeft = false;

  const isRunning = (peer: Peer, leaseMs = times.leaseMs): boolean =>
    !peer.hasLeft && performance.now() < peer.seenAt + leaseMs && Date.now() < peer.time + maxBeatAgeMs;
  const runningSelf = (): Peer[] =>
    ownBeat !== undefined && isRunning(ownBeat, times.leaseMs - times.beatIntervalMs) ? [ownBeat] : [];
  const runningOthers = (): Peer[] => [...otherPeers.values()].filter((peer) => isRunning(peer));

  function holderOf(duty: string): Peer | undefined {
    const candidates = [...runningSelf(), ...runningOthers()].filter(({ duties }) => duties.includes(duty));
    const penaltyOf = ({ lastResortDuties }: Peer): number => (lastResortDuties?.includes(duty) ? 1 : 0);
    return candidates.sort((a, b) => penaltyOf(a) - penaltyOf(b) || a.rank - b.rank || (a.id < b.id ? -1 : 1))[0];
  }

  const isLeader = (): boolean => holderOf(leaderDuty)?.id === id;
  const isVacant = (): boolean =>
    offeredDuties.has(leaderDuty) && canTakeDuties() && !isLeader() && !runningOthers().some((peer) => peer.leads);
  const vacancy = watchVacancy(isVacant, times.beatIntervalMs, maxVacantLeases * times.leaseMs);
  const isActingLeader = (): boolean => vacancy.isLong && isVacant();

  async function readBeats(): Promise<void> {
    // Old rows are expected at a start, after all notaries were down. An old row that appears later was replayed.
    const minTime = storedBeats === undefined ? 0 : Date.now() - maxBeatAgeMs;
    storedBeats = await heartbeatRows.list<Heartbeat>();
    storedBeats.delete(id);
    for (const [peerId, beat] of storedBeats)
      if (beat !== undefined && beat.time > (otherPeers.get(peerId)?.time ?? minTime))
        otherPeers.set(peerId, { ...beat, id: peerId, seenAt: performance.now() });
  }

  async function writeBeat(rank: number): Promise<void> {
    const seenAt = performance.now();
    const beat: Heartbeat = {
      name,
      ...readVersions?.(),
      rank,
      time: Math.max(Date.now(), (ownBeat?.time ?? 0) + 1),
      duties: canTakeDuties() ? [...offeredDuties.keys()] : [],
      lastResortDuties: [...offeredDuties].flatMap(([duty, offer]) => (offer.isLastResort?.() ? [duty] : [])),
      leads: isLeader(),
      topics: Object.fromEntries([...topics].map(([topic, readValue]) => [topic, readValue()])),
      ...(hasLeft && { hasLeft }),
    };
    await heartbeatRows.write(id, beat);
    ownBeat = { ...beat, id, seenAt };
    if (!hasLeft) leases.extendTo(seenAt + times.leaseMs - times.beatIntervalMs);
  }

  const sendHeartbeat = (): Promise<void> =>
    lock.run(async () => {
      if (hasLeft) return;
      await readBeats();
      // A notary that was cut off or frozen is ranked last, so that it takes no duty back.
      await writeBeat(runningSelf()[0]?.rank ?? 1 + Math.max(0, ...runningOthers().map(({ rank }) => rank)));
    });

  /** Takes over the last values of notaries that have ended, and removes their rows and any unsealed rows. */
  async function takeOverEndedPeers(): Promise<void> {
    for (const lastBeat of [...otherPeers.values()]) if (!isRunning(lastBeat)) await takeOver(lastBeat);
    for (const peerId of storedBeats?.keys() ?? []) {
      const lastBeat = otherPeers.get(peerId);
      if (isLeader() && (lastBeat === undefined || (!isRunning(lastBeat) && isTakenOver(lastBeat))))
        await heartbeatRows.remove(peerId);
    }
  }

  /** Only a beat from after the takeover shows that a notary came back; earlier ones may just have been delayed. */
  const isTakenOver = (lastBeat: Peer): boolean => lastBeat.time <= (takenOverAt.get(lastBeat.id) ?? 0);

  async function takeOver(lastBeat: Peer): Promise<void> {
    const takeoverTime = Math.max(Date.now(), lastBeat.time);
    if (isTakenOver(lastBeat)) {
      if (Date.now() < (takenOverAt.get(lastBeat.id) ?? 0) + maxBeatAgeMs) return;
      otherPeers.delete(lastBeat.id); // `readBeats` now ignores its beats because they are too old
      takenOverAt.delete(lastBeat.id);
    } else if (isLeader()) {
      for (const handle of takeoverHandlers) await handle(lastBeat.topics);
      takenOverAt.set(lastBeat.id, takeoverTime);
      await sendHeartbeat(); // saves the inherited values in this notary's row before the other row is removed
    } else if (!storedBeats?.has(lastBeat.id) && runningOthers().some((peer) => peer.leads))
      takenOverAt.set(lastBeat.id, takeoverTime);
  }

  const heartbeatTask = runEvery(
    "exchanging heartbeats with the other notaries",
    times.beatIntervalMs,
    beatAndRunTasks,
    { logger },
  );
  async function beatAndRunTasks(): Promise<void> {
    try {
      await sendHeartbeat();
    } finally {
      for (const task of tasks) void task.run();
    }
  }

  return {
    notes,
    offerDuty: (duty, offer = {}) => void offeredDuties.set(duty, offer),
    hasDuty: (duty) => !hasLeft && (isActingLeader() ? offeredDuties.has(duty) : holderOf(duty)?.id === id),
    isLeaderless: () => vacancy.isLong,
    currentLease: leases.current,
    status() {
      const leader = isActingLeader() ? undefined : holderOf(leaderDuty);
      return {
        leader: leader && { name: leader.name, isThisNotary: leader.id === id },
        running: runningOthers().length + 1,
      };
    },
    publish: (topic, readValue) => void topics.set(topic, readValue),
    readPublished: <T>(topic: string) =>
      runningOthers().flatMap(({ topics: peerTopics }) => (topic in peerTopics ? [peerTopics[topic] as T] : [])),
    onPeerEnded: <T>(topic: string, handle: (value: T | undefined) => unknown) =>
      void takeoverHandlers.push((peerTopics) => handle(peerTopics[topic] as T | undefined)),
    onHeartbeat: (task) => void tasks.push(createHeartbeatTask(task)),
    sendHeartbeat,
    async leave() {
      if (hasLeft) return;
      hasLeft = true;
      leases.extendTo(0);
      void heartbeatTask.stop();
      void vacancy.stop();
      const finalWrite = Promise.all(tasks.map((task) => task.stop())).then(() =>
        lock.run(() => ownBeat && writeBeat(ownBeat.rank)),
      );
      // harmless: awaited elsewhere; if it fails, the lease ends by itself
      await withTimeout(leaveTimeoutMs, finalWrite).catch(() => {});
    },
  };
}
