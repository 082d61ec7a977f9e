/**
 * Follows logical replication with SQL alone. The guard's position in the stream is the snapshot of its last step: each
 * step applies exactly the transactions that are visible in its own snapshot but not in the previous one. So a busy
 * table can be compared with the stream, and reading a transaction twice does no harm. The slot is advanced only after
 * the step is durable.
 */

import { hash } from "node:crypto";
import { poll } from "@attestry/core/internal/every";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { ComparedTable } from "../catalogue/compare-catalogue.ts";
import { type GuardSettings, usageError } from "../guard-settings.ts";
import { type Drivers, readAddressWithPassword } from "../sources/open-snapshot.ts";
import { fetchBatches, openSession, type PostgresSession, sqlStateOf } from "../sources/postgres-session.ts";
import { quoteName, type SnapshotPosition } from "../sources/snapshot.ts";
import { type CoverageRecord, readCoverage, type StreamCoverage } from "./coverage.ts";
import {
  encodeLsn,
  parseLsn,
  parseReplicationMessage,
  parseSnapshotVisibility,
  type ReplicationMessage,
} from "./pgoutput.ts";
import { inspectPublication } from "./publication.ts";
import { checkServerForSlot, readServerSettings } from "./replication-server.ts";

/** The position in the stream at the end of a step. */
export interface StreamPosition extends CoverageRecord {
  /** `read` is how far the stream was read; `done` is how far the slot may be advanced. */
  readonly read: string;
  readonly done: string;
}

/**
 * Why changes may be missing from the stream (docs/format/guard.md).
 * - `slot-lost`: the slot was dropped, or exceeded `max_slot_wal_keep_size`.
 * - `slot-moved`: somebody else advanced the slot, or the server was restored.
 * - `publication`: the publication leaves something out, or was changed, even temporarily.
 * - `late`: an asynchronous commit reached the disk after the previous scan had read the stream.
 */
export type StreamGap = "slot-lost" | "slot-moved" | "publication" | "late";

export type ChangeMessage = Extract<ReplicationMessage, { kind: "relation" | "row" | "truncate" }>;

export interface ReplicationStream {
  /** Why the slot does not continue where the last step ended. */
  readonly gap: StreamGap | undefined;
  /** Whether there was no usable slot before this step. */
  readonly isNewSlot: boolean;
  /** Whether there is none yet, because making one waits for an open transaction. The stream cannot be read then. */
  readonly isSlotPending: boolean;
  /** Whether the server limits how much write-ahead log the slot may retain (`max_slot_wal_keep_size`). */
  readonly isWalRetentionBounded: boolean;
  /** Call it while the snapshot is open. */
  readCoverage(snapshotPosition: SnapshotPosition, tables: readonly ComparedTable[]): Promise<StreamCoverage>;
  /**
   * Passes each change up to the snapshot to `onChange`, in order.
   * @returns `isComplete`: whether these are all changes since the last step, unless a write bypassed replication
   */
  read(coverage: StreamCoverage, onChange: (message: ChangeMessage, xid: number) => void): Promise<StreamResult>;
  /** Lets the server discard the changes up to `position`, which the guard must have stored durably. */
  advance(position: StreamPosition): Promise<void>;
  close(): Promise<void>;
}

export interface StreamResult {
  readonly position: StreamPosition;
  readonly gap: StreamGap | undefined;
  readonly isComplete: boolean;
}

type StreamSettings = GuardSettings & { readonly publication: string };

function slotNameOf({ name, secret }: GuardSettings): string {
  return `attestry_${name.replaceAll("-", "_")}_${hash("sha256", secret).slice(0, 8)}`;
}

type Address = Parameters<typeof readAddressWithPassword>[0];

function connect(address: Address, drivers: Drivers): Promise<PostgresSession> {
  return openSession(async () => drivers.postgres(readAddressWithPassword(address)));
}

/** Checks that the server can be followed without harm; creates nothing. @throws USAGE, which says how to fix it */
export async function checkReplicationServer(address: Address, drivers: Drivers): Promise<void> {
  const session = await connect(address, drivers);
  await checkServerForSlot(session).finally(session.close);
}

export async function dropSlot(settings: GuardSettings, drivers: Drivers): Promise<void> {
  const session = await connect(settings, drivers);
  await session.query(dropSlotQuery, [slotNameOf(settings)]).finally(session.close);
}

const dropSlotQuery = "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = $1";

/** Creates the slot if there is none that can be used. Call it before the snapshot is taken. */
export async function openReplicationStream(
  settings: StreamSettings,
  drivers: Drivers,
  previousPosition: StreamPosition | undefined,
): Promise<ReplicationStream> {
  const session = await connect(settings, drivers);
  try {
    const slot = slotNameOf(settings);
    const slotGap = await findSlotGap(session, slot, previousPosition);
    const isNewSlot = previousPosition === undefined || slotGap !== undefined;
    const fault =
      previousPosition === undefined ? (await inspectPublication(session.query, settings, [])).fault : undefined;
    if (fault !== undefined) throw usageError(fault);
    if (isNewSlot) await checkServerForSlot(session);
    const { isWalRetentionBounded } = await readServerSettings(session);
    const reader = {
      session,
      slot,
      publicationName: settings.publication,
      slotGap,
      previousPosition: isNewSlot ? undefined : previousPosition,
    };
    return {
      gap: slotGap,
      isNewSlot,
      isSlotPending: isNewSlot && !(await createSlot(session, slot)),
      isWalRetentionBounded,
      readCoverage: (snapshotPosition, tables) => readCoverage(settings, snapshotPosition, tables, previousPosition),
      read: (coverage, onChange) => readSlot(reader, coverage, onChange),
      async advance({ done }) {
        const query = `SELECT pg_replication_slot_advance(slot_name, $2) FROM pg_replication_slots
          WHERE slot_name = $1 AND confirmed_flush_lsn < $2::pg_lsn`;
        await session.query(query, [slot, done]);
      },
      close: session.close,
    };
  } catch (error) {
    await session.close();
    throw error;
  }
}

/** A slot begins after every open transaction of the server that has written. @returns false if one stays open */
async function createSlot(session: PostgresSession, slot: string): Promise<boolean> {
  await session.query(dropSlotQuery, [slot]);
  const createSql = `SET LOCAL lock_timeout = '5s'; SELECT pg_create_logical_replication_slot('${slot}', 'pgoutput')`;
  return session.query(createSql).then(
    () => true,
    fallbackIf((error) => sqlStateOf(error) === "55P03", false),
  );
}

async function findSlotGap(
  session: PostgresSession,
  slot: string,
  previousPosition: StreamPosition | undefined,
): Promise<StreamGap | undefined> {
  const query = `SELECT active, wal_status, confirmed_flush_lsn, pg_current_snapshot()
    FROM pg_replication_slots WHERE slot_name = $1`;
  const querySlot = async () => (await session.query(query, [slot]))[0];
  // The session of a guard that was killed holds the slot until its query ends.
  const deadline = performance.now() + 30_000;
  const slotRow = await poll(querySlot, (row) => row?.[0] !== "t" || performance.now() > deadline, 100);
  const [, status, confirmed, snapshot] = slotRow ?? [];
  if (previousPosition === undefined) return undefined;
  if (!confirmed || !snapshot || status === "lost") return "slot-lost";
  const isRestored = parseSnapshotVisibility(snapshot).xmax < parseSnapshotVisibility(previousPosition.snapshot).xmax;
  return isRestored || parseLsn(confirmed) > parseLsn(previousPosition.done) ? "slot-moved" : undefined;
}

interface SlotReader {
  readonly slotGap: StreamGap | undefined;
  readonly session: PostgresSession;
  readonly slot: string;
  /** The publication's name. */
  readonly publicationName: string;
  /** The position at the end of the previous step. Undefined if the slot is new. */
  readonly previousPosition: StreamPosition | undefined;
}

async function readSlot(
  reader: SlotReader,
  coverage: StreamCoverage,
  onChange: Parameters<ReplicationStream["read"]>[1],
): Promise<StreamResult> {
  const { session, slot, publicationName, previousPosition } = reader;
  const { position: snapshotPosition } = coverage;
  let gap = reader.slotGap ?? (coverage.isRepublished ? "publication" : undefined);
  // If no transaction has ended since the last step, there is no commit to wait for.
  const flushedLsn = await awaitFlush(
    session,
    snapshotPosition.xidSnapshot === previousPosition?.snapshot ? "0/0" : snapshotPosition.walPosition,
  );
  const positionAt = (done: string): StreamPosition => ({ ...coverage.record, read: flushedLsn, done });
  if (coverage.record.version === "") return { position: positionAt(flushedLsn), gap, isComplete: false };
  const currentVisibility = parseSnapshotVisibility(snapshotPosition.xidSnapshot);
  const previousVisibility = parseSnapshotVisibility(previousPosition?.snapshot ?? snapshotPosition.xidSnapshot);
  const query = `SELECT encode(data, 'base64') FROM pg_logical_slot_peek_binary_changes($1, $2, NULL,
    'proto_version', '1', 'publication_names', $3)`;
  /** The commit position of the first transaction not visible in the snapshot. The slot must not advance past it. */
  let firstInvisibleCommit: bigint | undefined;
  let xid = 0;
  let shouldApply = false;
  try {
    await session.begin();
    for await (const batch of fetchBatches(session, query, 2000, [slot, flushedLsn, quoteName(publicationName)]))
      for (const [data] of batch) {
        const message = parseReplicationMessage(Buffer.from(data ?? "", "base64"));
        if (message?.kind === "begin") {
          xid = message.xid;
          shouldApply = currentVisibility.isVisible(xid) && !previousVisibility.isVisible(xid);
          if (!currentVisibility.isVisible(xid)) firstInvisibleCommit ??= message.commitLsn;
          if (
            previousPosition !== undefined &&
            previousVisibility.isVisible(xid) &&
            message.commitLsn >= parseLsn(previousPosition.read)
          )
            gap ??= "late";
        } else if (message !== undefined && (shouldApply || message.kind === "relation")) onChange(message, xid);
      }
    await session.end();
  } catch (error) {
    // The stream cannot be read across a period in which the publication did not exist.
    if (sqlStateOf(error) !== "42704" || (gap === undefined && previousPosition !== undefined)) throw error;
    await session.end();
    return { position: positionAt(flushedLsn), gap, isComplete: false };
  }
  const position = positionAt(firstInvisibleCommit === undefined ? flushedLsn : encodeLsn(firstInvisibleCommit));
  return { position, gap, isComplete: previousPosition?.isWhole === true && coverage.record.isWhole };
}

/**
 * Waits until the write-ahead log is flushed up to `position`. The stream has only flushed commits, but an asynchronous
 * commit is visible in snapshots earlier, by up to three times `wal_writer_delay`. Records other than commits may stay
 * unflushed for longer, so the wait has a limit. The next step reports a commit that was missed as the gap `late`.
 */
async function awaitFlush(session: PostgresSession, position: string): Promise<string> {
  const query = `SELECT pg_current_wal_flush_lsn(), pg_current_wal_lsn(), setting FROM pg_settings WHERE name = 'wal_writer_delay'`;
  const start = performance.now();
  const queryPositions = async () =>
    (await session.query(query))[0] as [flushed: string, written: string, delay: string];
  function isDone([flushed, written, delay]: [string, string, string]): boolean {
    const isIdle = parseLsn(written) <= parseLsn(flushed) && performance.now() - start > 3 * Number(delay) + 2000;
    return isIdle || parseLsn(flushed) >= parseLsn(position);
  }
  return (await poll(queryPositions, isDone, 20))[0];
}
