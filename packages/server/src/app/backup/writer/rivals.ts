/** A backup to which several copies of a notary have written, so that no snapshot holds all of its entries. */
import { AttestryError, decodeHex } from "@attestry/core";
import { findLongestState, readLastState } from "../increments/read-backup.ts";
import type { BackupRepository } from "../repository/repository.ts";
import { listSnapshotNumbers, readNewestSnapshot, type Snapshot } from "../repository/snapshot.ts";
import type { StoredLog } from "../stored-log.ts";
import { listHeartbeats } from "./heartbeats.ts";

export interface WriterChoice {
  /** If two copies have written to the backup: 1 for the earlier, 2 for the later. */
  readonly writer?: number | undefined;
  /** The number of a snapshot to restore as it was made. Default: the newest, with its increments. */
  readonly snapshot?: number | undefined;
}

/** The last snapshot of the writer before this snapshot's, if that one has worked beside it. */
export async function findRivalNumber(
  repository: BackupRepository,
  { number, writer }: Snapshot,
): Promise<number | undefined> {
  if (writer?.replaced === undefined || writer.hasRival) return writer?.replaced;
  const heartbeats = await listHeartbeats(repository, writer.firstOrigin, number);
  return heartbeats.some(({ term }) => term <= (writer.replacedTerm ?? 0)) ? writer.replaced : undefined;
}

/** The last state of each writer that holds entries which the log lacks, oldest first. */
export async function listAbandonedStates(
  repository: BackupRepository,
  log: StoredLog,
  newest: Snapshot,
): Promise<Snapshot[]> {
  const { abandoned = [], replaced } = newest.writer ?? {};
  const states = new Map<number, Snapshot | undefined>();
  for (const number of [...abandoned, replaced ?? []].flat())
    states.set(number, await readLastState(repository, number));
  const longest = await findLongestState(repository, newest);
  states.set(longest.number, longest);

  const lacking: Snapshot[] = [];
  for (const state of states.values())
    if (state && !(await log.hasHead({ size: state.treeSize, rootHash: decodeHex(state.rootHash) })))
      lacking.push(state);
  return lacking.sort((a, b) => a.number - b.number);
}

/** Says that a restored copy lacks entries of that state, and how to get them. */
export function describeAbandonedState(state: Snapshot, newest: Snapshot): string {
  const options = newest.writer?.abandoned?.includes(state.number)
    ? `--writer 1 --snapshot ${state.number}`
    : "--writer 2";
  return `Snapshot ${state.number} has entries that this copy lacks. Another copy of the server wrote it: ${describeState(state)} To get those entries, restore into another folder with ${options}.`;
}

function describeState({ writer, origin, treeSize, time }: Snapshot): string {
  return `${origin}${writer ? ` on ${writer.host}` : ""}, with ${treeSize} entries at ${time}.`;
}

/**
 * The backup as the chosen writer has left it, and the snapshot to take without its increments, if any. With writer 1, the
 * number of an abandoned snapshot only says which of the earlier writers is meant.
 * @throws USAGE with `data.writers` if there are two, and neither a writer nor a snapshot is chosen
 */
export async function chooseWriter(
  repository: BackupRepository,
  newest: Snapshot,
  { writer: choice, snapshot }: WriterChoice,
): Promise<{ readonly repository: BackupRepository; readonly snapshot: number | undefined }> {
  const { abandoned = [] } = newest.writer ?? {};
  if (choice === 1 && snapshot !== undefined && abandoned.includes(snapshot))
    return { repository: hideSnapshotsAfter(repository, snapshot), snapshot: undefined };

  const rivalNumber = (await findRivalNumber(repository, newest)) ?? (choice === 1 ? abandoned.at(-1) : undefined);
  const earlierView = hideSnapshotsAfter(repository, rivalNumber ?? 0);
  const rival = await readNewestSnapshot(earlierView, await listSnapshotNumbers(earlierView));
  if (rival !== undefined && choice === 1) return { repository: earlierView, snapshot };
  if (rival === undefined || choice === 2 || snapshot !== undefined) return { repository, snapshot };

  const states = [await findLongestState(earlierView, rival), await findLongestState(repository, newest)];
  const writers = states.map((state, index) => `Writer ${index + 1}: ${describeState(state)}`);
  const message = `Two copies of the notary have written to this backup. ${writers.join(" ")} Say which is your office: --writer 1 or --writer 2.`;
  throw new AttestryError("USAGE", message, { data: { writers } });
}

function hideSnapshotsAfter(repository: BackupRepository, lastNumber: number): BackupRepository {
  const isHidden = (name: string): boolean => Number(/^(?:snapshots|increments)\/(\d{8})/.exec(name)?.[1]) > lastNumber;
  return { ...repository, list: async (folder) => (await repository.list(folder)).filter((name) => !isHidden(name)) };
}
