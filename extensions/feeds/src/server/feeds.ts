/** Feeds: the notary follows an office's own system by its nightly exports (docs/format/feed.md). */

import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import type {
  FeedAlarm,
  FeedNight,
  FeedNightReport,
  FeedRefusalPage,
  FeedSettings,
  FeedState,
} from "@attestry/core/client";
import { runEvery, type Schedule } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import { createKeyedLock } from "@attestry/core/lock";
import { retry } from "@attestry/core/retry";
import type { Principal } from "@attestry/notary/internal/access";
import { type AccessControl, createSharedValues } from "@attestry/notary/internal/access-store";
import type { Notary } from "@attestry/notary/internal/notary";
import type { Notices } from "@attestry/notary/internal/notices";
import type { Lease } from "@attestry/notary/internal/peers";
import { definePageSize, toIsoTime, withTimeout } from "@attestry/platform/internal/system";
import type { Registers } from "@attestry/registers/internal/registers";
import type { Vault } from "@attestry/vault/internal/vault";
import type { Logger } from "pino";
import { describeFeed, findApproved } from "./describe-feed.ts";
import { type Decision, decideAlarm, reviewAlarm, showAlarm } from "./feed-alarms.ts";
import { type Dismissal, dismissRefusals, listRefusals, reviewHeldRows } from "./feed-refusals.ts";
import { createFeedSetUp } from "./feed-set-up.ts";
import { noteLostExports } from "./lost-exports.ts";
import { type FeedDefinition, toSettings } from "./model/feed-definition.ts";
import type { FeedTarget } from "./model/feed-target.ts";
import { createNightClaims, isClaimedElsewhere } from "./night/night-claims.ts";
import { createNightProgress, type NightProgress } from "./night/night-progress.ts";
import type { NightDeps } from "./night/take-night.ts";
import { underLease } from "./night/under-lease.ts";
import { readCounterState } from "./register/counter-state.ts";
import { describeRegister } from "./register/describe-register.ts";
import { createRegisterTargets } from "./register/register-target.ts";
import type { ExportSource } from "./sources/export-source.ts";
import { readFeedPast } from "./store/feed-past.ts";
import { createFeedStore, type StoredFeed } from "./store/feed-store.ts";
import { listUnread } from "./store/refusal-list.ts";
import { type FolderState, takeFolder } from "./take-folder.ts";
import { type SentPlan, type SentResult, takeSent } from "./take-sent.ts";
import { createCaseTarget } from "./vault/case-target.ts";

/** Methods that name a feed throw NOT_FOUND. Lists are newest first, and `before` is the id at which the last page ended. */
export interface Feeds {
  readonly hasFolder: boolean;
  readonly readProgress: NightProgress["read"];
  list(): Promise<FeedState[]>;
  read(name: string): Promise<FeedState>;
  /** @throws MALFORMED_REQUEST, NOT_FOUND */
  propose(principal: Principal, name: string, settings: FeedSettings): Promise<FeedState>;
  /** @throws as `approveFeed` */
  approve(principal: Principal, name: string, proposal: string): Promise<FeedState>;
  stop(principal: Principal, name: string): Promise<FeedState>;
  listNights(name: string, before?: string): Promise<FeedNight[]>;
  readNight(principal: Principal, name: string, id: string): Promise<FeedNightReport>;
  listAlarms(
    principal: Principal,
    name: string,
    query: { state?: FeedAlarm["state"]; before?: string },
  ): Promise<FeedAlarm[]>;
  /** @throws as `decideAlarm` */
  decide(principal: Principal, name: string, id: string, decision: Decision): Promise<FeedAlarm>;
  listRefusals(principal: Principal, name: string, before?: string): Promise<FeedRefusalPage>;
  /** @throws as `dismissRefusals`; PUSHBACK while a long night is being taken */
  dismiss(principal: Principal, name: string, dismissal: Dismissal): Promise<FeedState>;
  /** Takes the exports in its folder, without waiting for them to rest. @throws POLICY_FORBIDDEN unless it is approved */
  takeNow(name: string): Promise<FeedState>;
  /** @throws POLICY_FORBIDDEN unless the principal is the approved sender */
  readAsSender(principal: Principal, name: string): Promise<FeedSettings>;
  /** @param isPlan take nothing @throws as `readAsSender`; USAGE_FILE if the export is not complete */
  takeSent(principal: Principal, name: string, source: ExportSource, isPlan: boolean): Promise<SentResult | SentPlan>;
  /** Call it before a restore is confirmed. Safe to repeat. */
  noteRestore(): Promise<void>;
  start(): void;
  /** Takes what is due now, as is done each minute. Never rejects. */
  runDue(): Promise<void>;
  close(): Promise<void>;
}

export interface FeedsDeps {
  /** The folder that holds the feeds' folders. Only the operator chooses it. */
  readonly folder: string | undefined;
  readonly cacheFolder: string;
  readonly notary: Pick<Notary, "gate" | "peers" | "status" | "restrictedMode" | "timeZone">;
  readonly access: Pick<AccessControl, "actions" | "sources" | "notaryIssuer">;
  readonly notices: Pick<Notices, "send" | "formatTime">;
  readonly registers: Registers;
  readonly vault: Vault;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Pick<Logger, "warn">;
}

const feedDuty = "feeds";
const lookIntervalMs = 60_000;
/**
 * Alarms are reviewed after erasures, and also at this interval, because shielding a name is not an administrative
 * action and so triggers no review.
 */
const reviewIntervalMs = 3_600_000;
/** Less than a client's time limit. */
const answerTimeoutMs = 20_000;
const waitingTtlSeconds = secondsPerDay;
const listLength = definePageSize(100);

const alarmWords = { changed: "changed", file: "with another file, or none", vanished: "vanished" } as const;

/** A request waits for another notary's night as for one of its own. Two that wait must not come back together. */
const delayIfClaimed = (error: unknown) => (isClaimedElsewhere(error) ? 500 + 1000 * Math.random() : undefined);

function pageOf<T extends { readonly id: string }>(oldestFirst: readonly T[], before: string | undefined): T[] {
  const end = before === undefined ? oldestFirst.length : oldestFirst.findIndex(({ id }) => id === before);
  return oldestFirst.slice(0, Math.max(end, 0)).slice(-listLength()).reverse();
}

function findOrThrow<T>(items: readonly T[], isWanted: (item: T) => boolean, description: string): T {
  const item = items.find(isWanted);
  if (item === undefined) throw new AttestryError("NOT_FOUND", `There is no ${description}.`);
  return item;
}

export function createFeeds(deps: FeedsDeps): Feeds {
  const { notary, notices, registers, now, logger } = deps;
  const store = createFeedStore({
    access: deps.access,
    deriveSecret: async (purpose) => (await registers.keeper.context.loadSecrets()).messageIdOf(purpose),
    readLogSize: () => notary.status.head.size,
  });
  const registerTargets = createRegisterTargets(registers, deps.vault);
  const isRegister = (name: string): boolean => registers.keeper.context.ruleBook.registers.includes(name);
  const targets: Readonly<Record<FeedDefinition["target"], (name: string) => FeedTarget>> = {
    register: registerTargets.open,
    cases: (name) => createCaseTarget(name, { ...deps, store, timeZone: notary.timeZone, isRegister }),
  };
  const targetOf = ({ target, name }: Pick<StoredFeed, "target" | "name">): FeedTarget => targets[target](name);
  const claims = createNightClaims(notary.peers);
  const nightProgress = createNightProgress(notary.peers);
  const nightLock = createKeyedLock();
  const decisionLock = createKeyedLock();
  const running = new Set<Promise<unknown>>();
  const stopping = new AbortController();
  /** Each feed's `FolderState`, as JSON. The value is shared, because only one notary looks into the folders. */
  const folderStates = createSharedValues("feed folder", { ...deps.access, now });
  const repeatedSignatures = new Set<string>();
  const schedules: Schedule[] = [];

  const readFeed = async (name: string): Promise<StoredFeed> =>
    findOrThrow(await store.listFeeds(), (feed) => feed.name === name, `feed "${name}"`);

  registers.keeper.closeCountersIf(async (context, register) => {
    const feed = (await store.listFeeds()).find(({ name, target }) => name === register && target === "register");
    return feed !== undefined && (await readCounterState(context, store, feed)) === "closed";
  });

  const setUp = createFeedSetUp({ access: deps.access, store, now, readFeed, targetOf });

  async function describe(feed: StoredFeed): Promise<FeedState> {
    const { name } = feed;
    const folderState = JSON.parse((await folderStates.read(name)) ?? "{}") as FolderState;
    const wasClaimed = claims.isClaimed(name);
    const state = await describeFeed(feed, targetOf(feed), store, now());
    const { lastNight, settings } = state;
    const isCutOff = settings && lastNight?.state === "running" && !wasClaimed && !claims.isClaimed(name);
    const waiting = isCutOff ? ({ name: lastNight.name, code: "failed" } as const) : folderState.waiting;
    const unread = [
      ...(folderState.unread ?? []).map(({ path, code }) => ({ path, code, isListed: false })),
      ...(await listUnread(store, await store.listNights(name))).map((item) => ({ ...item, isListed: true })),
    ];
    const progress = nightProgress.read(name);
    return {
      ...state,
      ...(progress && { progress }),
      ...(await describeRegister(registers.keeper.context, store, feed)),
      ...(waiting && { waiting }),
      ...(unread.length > 0 && { unread }),
    };
  }

  const contextOf = (feed: StoredFeed) => ({ feed: feed.name, target: targetOf(feed), store });

  /** Runs `work` after the feed's earlier nights, with the definition that is approved by then. */
  function withNight<T>(name: string, work: (nightDeps: Omit<NightDeps, "source">) => Promise<T>): Promise<T> {
    const result = nightLock.run([name], async () => {
      stopping.signal.throwIfAborted();
      const feed = await readFeed(name);
      const target = targetOf(feed);
      const definition = await findApproved(feed, target);
      if (definition === undefined)
        throw new AttestryError("POLICY_FORBIDDEN", `The feed ${name} is stopped, or not approved yet.`);
      const notify: NightDeps["notify"] = (kind, count) =>
        notices.send({
          subject: "Attestry: a feed has raised an alarm",
          line: `${notices.formatTime(toIsoTime(now()))} Feed ${name}, records ${alarmWords[kind]}: ${count}`,
          advice:
            "While a record is under review, only staff get its image or a copy. An officer accepts or rejects each difference on the feed's page.",
        });
      const cachePath = join(deps.cacheFolder, `${name}.rows`);
      const nightDeps = { definition, target, store, cachePath, signal: stopping.signal, now, notify };
      return claims.run(name, (lease) =>
        nightProgress.track(name, (progress) => work({ ...underLease(nightDeps, lease), progress })),
      );
    });
    running.add(result);
    return result.finally(() => running.delete(result));
  }

  const look = (name: string, isComplete: boolean): Promise<unknown> =>
    withNight(name, async (nightDeps) => {
      async function note(state: FolderState): Promise<void> {
        const text = state.waiting || state.unread ? JSON.stringify(state) : undefined;
        if (text !== (await folderStates.read(name))) await folderStates.replace(name, text, waitingTtlSeconds);
      }
      try {
        await note(await takeFolder(nightDeps, { root: deps.folder, isComplete, repeated: repeatedSignatures }));
      } catch (error) {
        const waiting = { name: nightDeps.definition.folder ?? name, code: "failed" } as const;
        if (!nightDeps.signal.aborted) await note({ waiting }).catch((noteError: unknown) => warn(name, noteError));
        throw error;
      }
    });

  /** A dismissal and a night both write the list of refusals, so it waits for the night, but not for a long one. */
  async function dismiss(principal: Principal, feed: StoredFeed, dismissal: Dismissal): Promise<void> {
    const signal = AbortSignal.timeout(answerTimeoutMs);
    const busyError = new AttestryError(
      "PUSHBACK",
      "An export is being taken. Dismiss its refusals once it is finished.",
    );
    let hasBegun = false;
    const work = (lease: Lease | undefined): Promise<void> => {
      if (signal.aborted) throw busyError;
      hasBegun = true;
      const writer = underLease({ ...contextOf(feed), signal, notify: async () => {} }, lease);
      return dismissRefusals(writer, principal, dismissal);
    };
    const dismissing = retry(
      () => nightLock.run([feed.name], () => claims.run(feed.name, work)),
      (error) => (signal.aborted ? undefined : delayIfClaimed(error)),
    );
    await withTimeout(answerTimeoutMs, dismissing, () => (hasBegun ? dismissing : Promise.reject(busyError)));
  }

  function warn(feed: string, err: unknown): void {
    if (!stopping.signal.aborted) logger.warn({ err, feed }, "an export was not taken, and is tried again");
  }

  /** Resolves within a client's time limit, while the work may go on. */
  async function lookNow(name: string, isComplete: boolean): Promise<void> {
    const looking = retry(() => look(name, isComplete), delayIfClaimed, { signal: stopping.signal });
    await withTimeout(answerTimeoutMs, looking, () => void looking.catch((error: unknown) => warn(name, error)));
  }

  async function runDue(): Promise<void> {
    if (deps.folder === undefined) return;
    // Lost nights must be back before the registers open: they withhold records, and clerks must shield theirs again.
    if (!(await notary.gate.confirmMayRun({ confirmedAccess: true, duty: feedDuty }))) return;
    for (const feed of await store.listFeeds())
      if ((await findApproved(feed, targetOf(feed))) !== undefined)
        await look(feed.name, false).catch((error: unknown) => warn(feed.name, error));
  }

  async function reviewAll(): Promise<void> {
    for (const feed of await store.listFeeds())
      for (const alarm of await store.listAlarms(feed.name))
        if (alarm.state !== "accepted") await reviewAlarm(contextOf(feed), alarm);
    for (const feed of await store.listFeeds()) await reviewHeldRows(contextOf(feed), now());
  }

  /** The office must not wait for a feed that is busy or damaged, so that feed's next night warns instead. */
  async function noteRestoreOf(feed: StoredFeed, restoreIds: readonly string[]): Promise<void> {
    const { name } = feed;
    const noteNow = async (): Promise<boolean> =>
      (await findApproved(feed, targetOf(feed))) === undefined ||
      withNight(name, (nightDeps) => noteLostExports(nightDeps.store, name, restoreIds, now()));
    const isDone = !claims.isClaimed(name) && (await noteNow().catch(fallbackIf(isAttestryError, false)));
    if (!isDone) await store.deferRestoreNote(name);
  }

  function checkSender({ kind, id }: Principal, name: string, definition: FeedDefinition | undefined): FeedDefinition {
    if (kind === "token" && definition?.sender === id) return definition;
    throw new AttestryError("POLICY_FORBIDDEN", `This token is not the approved sender of a feed "${name}".`);
  }

  return {
    hasFolder: deps.folder !== undefined,
    readProgress: nightProgress.read,
    list: async () => Promise.all((await store.listFeeds()).map(describe)),
    read: async (name) => describe(await readFeed(name)),
    propose: async (principal, name, settings) => describe(await setUp.propose(principal, name, settings)),
    approve: async (principal, name, proposal) => describe(await setUp.approve(principal, name, proposal)),
    async stop(principal, name) {
      const feed = await setUp.stop(principal, name);
      await folderStates.replace(name, undefined, waitingTtlSeconds);
      return describe(feed);
    },
    async listNights(name, before) {
      const nights = pageOf(await store.listNights((await readFeed(name)).name), before);
      for (const { id } of nights) await store.checkNight(id);
      return nights;
    },
    async readNight(principal, name, id) {
      const target = targetOf(await readFeed(name));
      const night = findOrThrow(await store.listNights(name), (candidate) => candidate.id === id, "such night");
      await store.checkNight(id);
      const lines = await store.readLines(id);
      if (lines === undefined) return { night };
      const numbers = [...new Set(lines.flatMap(({ number }) => number ?? []))];
      const insights = await target.readInsights(principal, numbers);
      const hidden = new Set(numbers.filter((_, index) => insights[index] === "none"));
      const show = (line: (typeof lines)[number]) => {
        const { number = "", changed: _changed, refusal, ...rest } = line;
        const { detail: _detail, ...place } = refusal ?? { code: "rules" as const };
        return hidden.has(number) ? { ...rest, ...(refusal && { refusal: place }) } : line;
      };
      return { night, lines: lines.map(show) };
    },
    async listAlarms(principal, name, { state, before }) {
      const context = contextOf(await readFeed(name));
      const past = await readFeedPast(store, name);
      const alarms = past.alarms.filter((alarm) => alarm.id === before || alarm.state === (state ?? alarm.state));
      return Array.fromAsync(pageOf(alarms, before), (alarm) => showAlarm(context, principal, alarm, past));
    },
    async decide(principal, name, id, decision) {
      const feed = await readFeed(name);
      const context = contextOf(feed);
      const definition = await findApproved(feed, context.target);
      const decided = await decisionLock.run([name], async () => {
        const past = await readFeedPast(store, name);
        const alarm = findOrThrow(past.alarms, (candidate) => candidate.id === id, "such alarm");
        return decideAlarm({ ...context, past, now, isApproved: definition !== undefined }, principal, alarm, decision);
      });
      // The decision stands although the night fails: the next look into the folder tries again.
      if (decided.hasMembers && decided.state === "accepted" && definition?.folder !== undefined)
        await lookNow(name, false).catch((error: unknown) => warn(name, error));
      return showAlarm(context, principal, decided, await readFeedPast(store, name));
    },
    listRefusals: async (principal, name, before) => listRefusals(contextOf(await readFeed(name)), principal, before),
    async dismiss(principal, name, dismissal) {
      await dismiss(principal, await readFeed(name), dismissal);
      return describe(await readFeed(name));
    },
    async takeNow(name) {
      await lookNow(name, true);
      return describe(await readFeed(name));
    },
    async readAsSender(principal, name) {
      const feed = (await store.listFeeds()).find((candidate) => candidate.name === name);
      return toSettings(checkSender(principal, name, feed && (await findApproved(feed, targetOf(feed)))));
    },
    takeSent: (principal, name, source, isPlan) =>
      withNight(name, async (nightDeps) => {
        checkSender(principal, name, nightDeps.definition);
        return takeSent({ ...nightDeps, source }, isPlan);
      }),
    async noteRestore() {
      const ids = notary.restrictedMode.restores
        .list()
        .flatMap(({ id, isAccessConfirmed }) => (isAccessConfirmed ? [] : id));
      if (ids.length === 0) return;
      const feeds = await store.listLoggedFeeds().catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
      // If an action on the feeds is lost, no feed runs until the repair.
      if (feeds === undefined) await store.deferRestoreNote(undefined);
      for (const feed of feeds ?? []) await noteRestoreOf(feed, ids);
    },
    start() {
      if (stopping.signal.aborted || !notary.gate.mayRun({ activeCopy: true })) return;
      if (deps.folder !== undefined) notary.peers?.offerDuty(feedDuty);
      const looks = runEvery("looking for exports", lookIntervalMs, runDue, { logger });
      const reviews = runEvery("reviewing feeds' alarms", reviewIntervalMs, reviewAll, { logger });
      deps.access.actions.onRecorded(({ action }) => action === "values-erased" && reviews.wake(5000));
      deps.access.actions.onRecorded(({ action }) => action === "restore-confirmed" && looks.wake(1000));
      deps.vault.onErased(async () => void reviews.wake(5000));
      looks.wake(2000);
      schedules.push(looks, reviews);
    },
    runDue,
    async close() {
      stopping.abort(new AttestryError("UNAVAILABLE_SERVER", "The notary is stopping. Send the export again."));
      // harmless: awaited elsewhere; whoever started a night gets its error.
      await Promise.allSettled([...running, ...schedules.map((schedule) => schedule.stop())]);
      await registerTargets.close();
    },
  };
}
