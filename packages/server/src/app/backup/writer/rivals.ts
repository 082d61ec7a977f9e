/** A backup to which two copies of a notary have written. A restore must be told which of them is the office. */
import { AttestryError } from "@attestry/core";
import { findLongestState } from "../increments/read-backup.ts";
import type { BackupRepository } from "../repository/repository.ts";
import { listSnapshotNumbers, readNewestSnapshot, type Snapshot } from "../repository/snapshot.ts";
import { listHeartbeats } from "./heartbeats.ts";

/** The last snapshot of the writer before this snapshot's, if that one has worked beside it. */
export async function findRivalNumber(
  repository: BackupRepository,
  { number, writer }: Snapshot,
): Promise<number | undefined> {
  if (writer?.replaced === undefined || writer.hasRival) return writer?.replaced;
  const heartbeats = await listHeartbeats(repository, writer.firstOrigin, number);
  return heartbeats.some(({ term }) => term <= (writer.replacedTerm ?? 0)) ? writer.replaced : undefined;
}

/**
 * The backup as the chosen writer has left it.
 * @param choice 1 for the earlier writer, and 2 for the later
 * @throws USAGE with `data.writers` if there are two, and neither a writer nor a snapshot is chosen
 */
export async function chooseWriter(
  repository: BackupRepository,
  newest: Snapshot,
  { writer: choice, snapshot }: { readonly writer?: number | undefined; readonly snapshot?: number | undefined },
): Promise<BackupRepository> {
  const rivalNumber = (await findRivalNumber(repository, newest)) ?? 0;
  const earlierView = hideSnapshotsAfter(repository, rivalNumber);
  const rival = await readNewestSnapshot(earlierView, await listSnapshotNumbers(earlierView));
  if (rival === undefined || choice === 2) return repository;
  if (choice === 1) return earlierView;
  if (snapshot !== undefined) return repository;
  const states = [await findLongestState(earlierView, rival), await findLongestState(repository, newest)];
  const writers = states.map(
    ({ writer, origin, treeSize, time }, index) =>
      `Writer ${index + 1}: ${origin}${writer ? ` on ${writer.host}` : ""}, with ${treeSize} entries at ${time}.`,
  );
  const message = `Two copies of the notary have written to this backup. ${writers.join(" ")} Say which is your office: --writer 1 or --writer 2.`;
  throw new AttestryError("USAGE", message, { data: { writers } });
}

function hideSnapshotsAfter(repository: BackupRepository, lastNumber: number): BackupRepository {
  const isHidden = (name: string): boolean => Number(/^(?:snapshots|increments)\/(\d{8})/.exec(name)?.[1]) > lastNumber;
  return { ...repository, list: async (folder) => (await repository.list(folder)).filter((name) => !isHidden(name)) };
}
