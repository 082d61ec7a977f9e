/**
 * Asks witnesses that allow only so many requests a day, such as public ones. Each gets one request in each of its
 * intervals, whatever it answers. Nothing waits for them: their cosignatures are added to stored checkpoints later.
 */
import { type ErrorCode, encodeNote, encodeUtf8, isAttestryError, parseNote } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import type { Logger } from "pino";
import type { CurrentHead } from "../../log/store/log-store.ts";
import type { PaceRecord, PaceStore } from "./pace-store.ts";
import type { WitnessStatus } from "./witness-client.ts";
import { requestCosignatureOnce, retryAfterMsOf, type WitnessTarget } from "./witness-requests.ts";

export interface PacedTarget extends WitnessTarget {
  /** The least time between two requests. */
  readonly intervalMs: number;
}

export interface PacedWitnessesDeps {
  readonly targets: readonly PacedTarget[];
  readonly paceStore: PaceStore;
  /** Whether this notary is the one that sends the requests. The others of its database only read the results. */
  isSender(): boolean;
  /** The head that should be cosigned next. */
  getHead(): CurrentHead | undefined;
  consistencyPath(size1: number, size2: number): Promise<Uint8Array[]>;
  /** Adds the note's cosignatures to the stored checkpoint of that size. */
  save(size: number, note: Uint8Array): Promise<void>;
  /** As `WitnessClientOptions.onRefusal`. */
  onRefusal(target: WitnessTarget, size: number | undefined): Promise<void>;
  readonly logger: Pick<Logger, "warn">;
}

export interface PacedWitnesses {
  readonly status: readonly WitnessStatus[];
  /** Sends the requests that are due now, as the schedule does. Never rejects. */
  run(): Promise<void>;
  close(): Promise<void>;
}

const maxTickMs = 5000;
const requestTimeoutMs = 20_000;
const firstRecord: PaceRecord = { askedAt: 0, waitMs: 0, oldSize: 0, cosignedSize: 0 };

export function startPacedWitnesses(deps: PacedWitnessesDeps): PacedWitnesses {
  const { targets, paceStore, logger } = deps;
  const recordByUrl = new Map<string, PaceRecord>();
  const recordOf = ({ url }: WitnessTarget): PaceRecord => recordByUrl.get(url) ?? firstRecord;

  function isDue(target: PacedTarget, head: CurrentHead, now: number): boolean {
    const { askedAt, waitMs, cosignedSize } = recordOf(target);
    // The distance counts in both directions, so that a clock that was once far ahead does not end all requests.
    return head.size > cosignedSize && Math.abs(now - askedAt) >= Math.max(target.intervalMs, waitMs);
  }

  async function ask(target: PacedTarget, head: CurrentHead, stopSignal: AbortSignal): Promise<PaceRecord> {
    const record = recordOf(target);
    const signal = AbortSignal.any([stopSignal, AbortSignal.timeout(requestTimeoutMs)]);
    try {
      const result = await requestCosignatureOnce(target, head, record.oldSize, { ...deps, signal });
      if ("witnessSize" in result) return { ...record, oldSize: result.witnessSize };
      const { text, signatures } = parseNote(head.note);
      await deps.save(head.size, encodeUtf8(encodeNote({ text, signatures: [...signatures, ...result.signatures] })));
      return { askedAt: record.askedAt, waitMs: 0, oldSize: head.size, cosignedSize: head.size, time: result.time };
    } catch (error) {
      if (stopSignal.aborted) return record;
      if (!isAttestryError(error)) throw error;
      const { code, message: problem } = error;
      if (problem !== record.problem) logger.warn({ witness: nameOf(target), code, problem }, "witness did not cosign");
      if (code === "VERIFY_CONSISTENCY") await deps.onRefusal(target, undefined);
      const retryAfterMs = retryAfterMsOf(error);
      return { ...record, waitMs: retryAfterMs && Date.now() - record.askedAt + retryAfterMs, code, problem };
    }
  }

  async function askDueWitnesses(stopSignal: AbortSignal): Promise<void> {
    for (const [url, stored] of (await paceStore.read()) ?? [])
      if (stored.askedAt >= (recordByUrl.get(url)?.askedAt ?? 0)) recordByUrl.set(url, stored);
    const head = deps.getHead();
    if (head === undefined || !deps.isSender()) return;
    const askedAt = Date.now();
    const dueTargets = targets.filter((target) => isDue(target, head, askedAt));
    if (dueTargets.length === 0) return;
    // The time is stored before the request is sent, so that restarts cannot exceed the rate.
    for (const target of dueTargets) recordByUrl.set(target.url, { ...recordOf(target), askedAt, waitMs: 0 });
    await paceStore.write([...recordByUrl]);
    await Promise.all(
      dueTargets.map(async (target) => recordByUrl.set(target.url, await ask(target, head, stopSignal))),
    );
    await paceStore.write([...recordByUrl]);
  }

  const tickMs = Math.min(maxTickMs, ...targets.map(({ intervalMs }) => intervalMs));
  const job = runEvery("asking the paced witnesses", tickMs, askDueWitnesses, { logger });
  return {
    get status(): WitnessStatus[] {
      return targets.map((target) => {
        const { cosignedSize, time, problem, code } = recordOf(target);
        return {
          name: nameOf(target),
          url: target.url,
          verifierKeys: target.keys.map(({ text }) => text),
          lastSize: cosignedSize,
          lastTime: time,
          healthy: code === undefined,
          problem,
          code: code as ErrorCode | undefined,
          isOptional: true,
        };
      });
    },
    run: job.run,
    close: job.stop,
  };
}

const nameOf = ({ url, keys }: WitnessTarget): string => keys[0]?.name ?? url;
