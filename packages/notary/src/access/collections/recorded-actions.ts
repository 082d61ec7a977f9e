/** What the log and the data folder say about access, read once for an audit or a repair. */
import { encodeHex, equalBytes, isAttestryError, sha256 } from "@attestry/core";
import type { NotaryState } from "../../log/map/notary-state.ts";
import { type CollectionSources, memoizeBySources, type TablesOf } from "../../log/state/collection.ts";
import { accessSchema } from "../access-schema.ts";
import type { StoredAction } from "../access-store.ts";
import { actionContentType, actionSubject } from "../action-event.ts";
import { createAccessStore } from "../sql-access-store.ts";
import {
  type ActionHistory,
  iterateActions,
  readActionHistory,
  wasRecordedByKnownNotary,
} from "../state/action-history.ts";
import type { IssuerSources } from "../state/prove-issuer.ts";

export interface HistorySources extends CollectionSources {
  readHistory(): Promise<ActionHistory>;
  /** Whether every action is known. If so, a change that has no action was unauthorized. */
  isHistoryComplete(): Promise<boolean>;
}

export interface AccessSources extends HistorySources, IssuerSources {
  /** The hashes of the certificates that entries name without their chains, in hexadecimal. */
  readonly chainlessCertificateHashes?: ReadonlySet<string>;
  /** Whether an issuer's row without a seal or an action may await the upgrade. A running notary tolerates none. */
  mayBeUnrecorded?(sources: AccessSources): Promise<boolean>;
}

export type RunningSources = AccessSources & { readonly seal: NonNullable<CollectionSources["seal"]> };

/** The sources of an audit or a repair, which read the history once. */
export function withHistory(baseSources: Omit<AccessSources, "readHistory" | "isHistoryComplete">): AccessSources {
  const sources: AccessSources = {
    ...baseSources,
    readHistory: async () => (await readRecordedActions(sources)).history,
    isHistoryComplete: async () => (await readRecordedActions(sources)).isComplete,
  };
  return sources;
}

export interface RecordedActions {
  readonly history: ActionHistory;
  /** For each action of the log, by its entry: the row that has its event, if any has. */
  readonly rowsByEntry: ReadonlyMap<number, StoredAction | undefined>;
  /** The entries of the actions, by the hashes of their events in hexadecimal. */
  readonly entriesByEventHash: ReadonlyMap<string, number>;
  /** The actions that are in no copy, and cannot be in the data folder of another notary. */
  readonly lostEntries: ReadonlySet<number>;
  /** The number of actions that may still be in the data folder of another notary. */
  readonly onOtherNotariesCount: number;
  /** The number of actions signed by a key that is not in the data folder. They prove nothing. */
  readonly foreignCount: number;
  readonly isComplete: boolean;
}

export const readRecordedActions: (sources: AccessSources) => Promise<RecordedActions> = memoizeBySources(
  async (sources) => {
    const { notaryState, storage, marker } = sources;
    const { isShared } = storage;
    const indexes = await notaryState.listEventIndexes(actionContentType, actionSubject);
    const storedActions = await listActions(sources.tablesOf);
    const backupActions = await listActions(sources.backupTablesOf);
    const combinedStore = {
      listPendingActions: async () => [...backupActions, ...storedActions],
      listActions: async () => [],
    };
    const history = await readActionHistory(combinedStore, notaryState, isShared, marker?.heads);
    const entriesByEventHash = new Map(
      history.actions.map(({ event, entryIndex }) => [encodeHex(sha256(event)), entryIndex]),
    );
    const rowsByEntry = new Map<number, StoredAction | undefined>(indexes.map((index) => [index, undefined]));
    let foreignCount = 0;
    for (const row of storedActions) {
      const index = entriesByEventHash.get(encodeHex(sha256(row.event)));
      if (index === undefined) foreignCount += Number((await signerOf(notaryState, row)) === "foreign");
      else if (rowsByEntry.get(index)?.entryIndex !== index) rowsByEntry.set(index, row);
    }
    const knownIndexes = new Set(entriesByEventHash.values());
    const unknownIndexes = indexes.filter((index) => !knownIndexes.has(index));
    // A file that has not moved into the shared database yet has only its own notary's actions.
    const isOwnFile = isShared && (await sources.tablesOf(accessSchema))?.dialect.name === "sqlite";
    const lostEntries = new Set(
      isOwnFile
        ? unknownIndexes.filter((index) => wasRecordedByKnownNotary(history.actions, marker?.heads, index))
        : history.lostEntries,
    );
    const counts = {
      foreignCount,
      onOtherNotariesCount: unknownIndexes.length - lostEntries.size,
      isComplete: unknownIndexes.length + foreignCount === 0,
    };
    return { history, rowsByEntry, entriesByEventHash, lostEntries, ...counts };
  },
);

async function listActions(tablesOf: TablesOf | undefined): Promise<StoredAction[]> {
  const tables = await tablesOf?.(accessSchema);
  if (tables === undefined) return [];
  const store = createAccessStore(tables);
  return [...(await store.listPendingActions()), ...(await Array.fromAsync(iterateActions(store)))];
}

/** Who signed the event's hash in the entry that the row names. `unreadable`: the log's own audit reports that entry. */
export async function signerOf(
  notaryState: NotaryState,
  { event, entryIndex }: Pick<StoredAction, "event" | "entryIndex">,
): Promise<"own" | "foreign" | "nobody" | "unreadable"> {
  if (entryIndex === undefined) return "nobody";
  try {
    const { digest, key } = (await notaryState.log.readEntry(entryIndex)).statement;
    if (!equalBytes(digest, sha256(event))) return "nobody";
    return notaryState.isNotaryKey(key.thumbprint) ? "own" : "foreign";
  } catch (error) {
    if (!isAttestryError(error) || !["MALFORMED_REQUEST", "FATAL_CORRUPT"].includes(error.code)) throw error;
    return error.code === "FATAL_CORRUPT" ? "unreadable" : "nobody";
  }
}
