/** Opens the notaries' tables in a shared database with the log's keys. */
import type { KeyChange, Signer } from "@attestry/core";
import { type Sql, type Storage, watchSilentSessions } from "@attestry/platform/internal/db";
import { openTables } from "@attestry/platform/internal/sql";
import { version } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { MismatchTracker } from "../../log/map/mismatches.ts";
import { createPeers, type Peers, type PeersDeps } from "./peers.ts";
import { type PeerTables, peersSchema } from "./peers-schema.ts";
import { createSealedNotes, type SealedNotes } from "./sealed-notes.ts";

export interface PeerKeys {
  /** The log's ES256 key. */
  readonly signer: Signer;
  readonly keyChanges: readonly KeyChange[];
}

export interface JoinPeersDeps extends PeerKeys, Pick<PeersDeps, "canTakeDuties" | "times"> {
  readonly logger: Pick<Logger, "warn" | "error">;
  readonly mismatches: Pick<MismatchTracker, "report">;
  /** Whether the notary starts even if it cannot write. */
  readonly serveOnly?: boolean | undefined;
}

export function createSharedNotes(
  connection: Sql<PeerTables>,
  { signer, keyChanges }: PeerKeys,
  onInvalidSeal = (): void => {},
): SealedNotes {
  return createSealedNotes("note", {
    ...connection,
    signer,
    earlierKeys: keyChanges.map(({ from }) => from.es256),
    onInvalidSeal,
  });
}

/**
 * Joins the other notaries of the database. Undefined on embedded storage, which has only one notary.
 * @param resources collects the resources that the caller must close
 * @throws as `openTables`
 */
export async function joinPeers(
  storage: Storage,
  deps: JoinPeersDeps,
  resources: AsyncDisposableStack,
): Promise<Peers | undefined> {
  const { database } = storage;
  if (database === undefined) return undefined;
  const { signer, mismatches, logger } = deps;
  const { versionWatch } = database;
  const tables = resources.adopt(await openTables(storage, peersSchema), (openedTables) => openedTables.close());
  const notes = createSharedNotes(tables, deps, () => mismatches.report({ part: "peers", kind: "note" }));
  const heartbeatRows = createSealedNotes("peer", { ...tables, signer });
  const readVersions = () => ({ version, schemas: versionWatch?.listKnownVersions() ?? {} });
  const peers = createPeers({ ...deps, heartbeatRows, notes, readVersions });
  resources.defer(peers.leave);
  const silentSessions = watchSilentSessions(database, () => peers.status().running > 1, logger);
  resources.defer(silentSessions.stop);
  versionWatch?.outdated.addEventListener("abort", () => {
    logger.error({ err: versionWatch.outdated.reason }, "this notary is outdated, and has stopped serving");
    void peers.leave(); // otherwise it would act as the leader once it has seen none for a minute
  });
  await peers.sendHeartbeat().catch((error: unknown) => {
    if (deps.serveOnly !== true) throw error;
  });
  return peers;
}
