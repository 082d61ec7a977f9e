/** The registers' entries in the engine's queue: how they are counted and signed, and where they wait. */
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { createWriteQueue, type WriteQueue } from "@attestry/notary/internal/collections";
import type { Fact } from "@attestry/notary/internal/map";
import type { EncryptedSecret, PendingEntry, RegisterStore } from "../register-store.ts";
import {
  addPendingEntries,
  commitPending,
  listPendingEntries,
  listPendingIds,
  withdrawPending,
} from "../tables/pending-entries.ts";
import type { BlindingSecret } from "./blinding.ts";
import { type DraftEntry, signEntries } from "./register-entries.ts";
import { encodeTally, parseTally, tallyFactName } from "./register-facts.ts";

/** Logs the next values of items, by their facts' names. It writes no rows. */
export type LogFacts = (register: string, nextValues: ReadonlyMap<string, unknown>) => Promise<void>;

interface RegisterWrite {
  /** At least one. */
  readonly entries: readonly DraftEntry[];
  /** The values behind their hashes. */
  readonly secrets?: readonly EncryptedSecret[] | undefined;
}

export type RegisterLogWriter = WriteQueue<RegisterWrite>;

interface RegisterLogWriterDeps {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly blinding: BlindingSecret;
  /** Called when there are new rule files, before anything depends on them. */
  readonly onRulesChanged: () => Promise<void>;
  /** Called when pending entries in a shared store need a change under the write lock that finishes them. */
  readonly onStillPending: () => void;
}

/** By register: the fact with its tally, which is its number of records and its highest application number. */
type Tallies = Map<string, Fact>;

export function createRegisterLogWriter({
  store,
  issuer,
  blinding,
  onRulesChanged,
  onStillPending,
}: RegisterLogWriterDeps): RegisterLogWriter {
  /** The newest tallies, which may still be on their way to the log. */
  const tallies: Tallies = new Map();

  /** Adds each register's next tally to its first entry, if the entries change it, and stores it in `nextTallies`. */
  async function withTallies(entries: readonly DraftEntry[], nextTallies: Tallies): Promise<DraftEntry[]> {
    const factStore = await blinding.findOrCreateFactStore(issuer);
    const updatedEntries = [...entries];
    const newestTally = async (register: string): Promise<Fact> => {
      const [loggedFact] = (await factStore.read([tallyFactName(register)])) as [Fact];
      const cachedFact = tallies.get(register);
      return cachedFact !== undefined && cachedFact.version > loggedFact.version ? cachedFact : loggedFact;
    };
    for (const [register, registerEntries] of Map.groupBy(entries, (entry) => entry.register)) {
      const fact = nextTallies.get(register) ?? (await newestTally(register));
      nextTallies.set(register, fact);
      const previousTally = parseTally(fact);
      const recordCount = registerEntries.reduce(
        (sum, { openedCount = 0 }) => sum + openedCount,
        previousTally.recordCount,
      );
      const lastApplicationNumber = registerEntries.reduce(
        (last, { application = 0 }) => Math.max(last, application),
        previousTally.lastApplicationNumber,
      );
      if (recordCount === previousTally.recordCount && lastApplicationNumber === previousTally.lastApplicationNumber)
        continue;
      const value = encodeTally({ recordCount, lastApplicationNumber });
      const firstEntry = registerEntries.find(({ application }) => application !== undefined) as DraftEntry;
      updatedEntries[updatedEntries.indexOf(firstEntry)] = {
        ...firstEntry,
        facts: [...firstEntry.facts, factStore.nextVersion(fact, value)],
      };
      nextTallies.set(register, { ...fact, version: fact.version + 1, value });
    }
    return updatedEntries;
  }

  return createWriteQueue<RegisterWrite, PendingEntry>({
    feature: "registers",
    issuer,
    // Tallies are stored in the order of their versions, so that a crash leaves no gap among them.
    async stage(writes, attempt) {
      const nextTallies: Tallies = new Map();
      const talliedEntries = await Array.fromAsync(writes, ({ entries }) => withTallies(entries, nextTallies));
      const signedEntries = await Promise.all(talliedEntries.map((entries) => signEntries(issuer, entries)));
      attempt.isCommitting = true;
      const pendingEntries = [
        ...(await addPendingEntries(
          store,
          signedEntries.flat(),
          writes.flatMap(({ secrets = [] }) => secrets),
        )),
      ];
      for (const [register, fact] of nextTallies) tallies.set(register, fact);
      return signedEntries.map(({ length }) => pendingEntries.splice(0, length));
    },
    durably: store.durably,
    listPending: () => listPendingEntries(store),
    apply: (accepted, indexes) => commitPending(store, accepted, indexes),
    withdraw: (refused) => withdrawPending(store, refused),
    onUncertainWrite: () => tallies.clear(),
    onCommitted: async (batch) => (batch.some(({ kind }) => kind === "rules") ? onRulesChanged() : undefined),
    sharedQueue: store.isShared ? { listIds: () => listPendingIds(store), onStillPending } : undefined,
  });
}
