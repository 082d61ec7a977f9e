/**
 * The first half of a write: signs entries and stores them as pending. While one batch is being signed, new writes
 * collect in the next, so that concurrent steps share one sync to disk and one signed head in the log.
 */
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import type { Fact } from "../../log/map/own-state.ts";
import { addPending } from "../store/pending.ts";
import type { Pending, RegisterStore, Secret } from "../store.ts";
import type { Blinding } from "./blinding.ts";
import { type NewEntry, signEntries } from "./entries.ts";
import { encodeTally, parseTally, tallyName } from "./facts.ts";

export interface Staging {
  /**
   * Signs the entries and stores them as pending. Calls resolve in the order in which they were made. The rows are
   * durable when the store's `durably` resolves.
   */
  stage(entries: readonly NewEntry[], secrets: readonly Secret[]): Promise<readonly Pending[]>;
  /** Call it when a staged entry may never reach the log: the next tallies are then read from the log again. */
  forgetTallies(): void;
}

export interface StagingParts {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly blinding: Blinding;
}

interface Write {
  readonly entries: readonly NewEntry[];
  readonly secrets: readonly Secret[];
  readonly done: PromiseWithResolvers<readonly Pending[]>;
}

/** By register: the fact with its tally, which is its number of records and its highest application number. */
type Tallies = Map<string, Fact>;

export function createStaging({ store, issuer, blinding }: StagingParts): Staging {
  /** The newest tallies, which may still be on their way to the log. */
  const tallies: Tallies = new Map();
  const queue: Write[] = [];
  let isWorking = false;

  /** Adds each register's next tally to the first of its entries, if the entries change it, and notes it in `next`. */
  async function withTallies(entries: readonly NewEntry[], next: Tallies): Promise<NewEntry[]> {
    const facts = await blinding.open(issuer);
    const all = [...entries];
    const newestTally = async (register: string): Promise<Fact> => {
      const [logged] = (await facts.read([tallyName(register)])) as [Fact];
      const known = tallies.get(register);
      return known !== undefined && known.version > logged.version ? known : logged;
    };
    for (const [register, own] of Map.groupBy(entries, (one) => one.register)) {
      const fact = next.get(register) ?? (await newestTally(register));
      next.set(register, fact);
      const before = parseTally(fact);
      const records = own.reduce((sum, { opened = 0 }) => sum + opened, before.records);
      const lastNumber = own.reduce((last, { application = 0 }) => Math.max(last, application), before.lastNumber);
      if (records === before.records && lastNumber === before.lastNumber) continue;
      const value = encodeTally({ records, lastNumber });
      const first = own.find(({ application }) => application !== undefined) as NewEntry;
      all[all.indexOf(first)] = { ...first, facts: [...first.facts, facts.next(fact, value)] };
      next.set(register, { ...fact, version: fact.version + 1, value });
    }
    return all;
  }

  /** Tallies are stored in the order of their versions, so that a crash leaves no gap among them. */
  async function stageTogether(writes: readonly Write[]): Promise<void> {
    const next: Tallies = new Map();
    const counted: NewEntry[][] = [];
    for (const { entries } of writes) counted.push(await withTallies(entries, next));
    const results = await Promise.allSettled(counted.map((entries) => signEntries(issuer, entries)));
    const signed = results.filter((result) => result.status === "fulfilled").map(({ value }) => value);
    if (signed.length < writes.length) return requeueSigned(writes, results);
    const added = await addPending(store, signed.flat(), writes.flatMap(({ secrets }) => secrets)); // biome-ignore format: one line
    for (const [register, fact] of next) tallies.set(register, fact);
    const rest = [...added];
    for (const [at, own] of signed.entries()) writes[at]?.done.resolve(rest.splice(0, own.length));
  }

  /** A write that cannot be signed fails alone. The others are queued again, since their tallies depended on it. */
  function requeueSigned(writes: readonly Write[], results: readonly PromiseSettledResult<unknown>[]): void {
    for (const [at, result] of results.entries())
      if (result.status === "rejected") writes[at]?.done.reject(result.reason);
    queue.unshift(...writes.filter((_, at) => results[at]?.status === "fulfilled"));
  }

  async function work(): Promise<void> {
    isWorking = true;
    while (queue.length > 0) {
      const writes = queue.splice(0);
      await stageTogether(writes).catch((error: unknown) => {
        for (const { done } of writes) done.reject(error);
      });
    }
    isWorking = false;
  }

  return {
    stage(entries, secrets) {
      const done = Promise.withResolvers<readonly Pending[]>();
      queue.push({ entries, secrets, done });
      if (!isWorking) void work();
      return done.promise;
    },
    forgetTallies: () => tallies.clear(),
  };
}
