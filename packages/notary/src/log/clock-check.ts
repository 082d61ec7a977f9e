/**
 * Checks that the clock is plausible before its time goes into a head. One head from the future would stop every notary
 * of the log until that time. So the clock is compared with how long this machine has run (including sleep) and with
 * other clocks; after a reboot, only with other clocks. A long gap that none of them confirms is counted as unconfirmed.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { uptime } from "node:os";
import { AttestryError } from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import { readSavedJson } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { UnconfirmedTime } from "./unconfirmed-time.ts";

/** Another server's clock. */
export interface OtherClock {
  /** The clock's name, worded as the subject of a sentence: "The witness at X". */
  readonly name: string;
  /**
   * Whether this clock is really the notary's own machine's. Such a clock can contradict the notary's time, but it
   * cannot confirm a long gap.
   */
  readonly isLocal?: boolean;
  /** Milliseconds of Unix time. @throws when the clock cannot be read */
  read(signal: AbortSignal): Promise<number>;
}

export interface ClockCheck {
  /** @throws FATAL_CLOCK when the clock jumped ahead, or is ahead of every other clock that can be read */
  check(): Promise<void>;
  /**
   * Always asks the other clocks, and refuses if even the nearest that answers is too far ahead or behind. @throws
   * FATAL_CLOCK
   */
  confirm(): Promise<void>;
}

export interface ClockCheckOptions {
  readonly otherClocks: readonly OtherClock[];
  /** The file that records when this machine was booted, by its own clock. */
  readonly path: string;
  /** The operator confirms the clock: a jump is accepted unless another clock contradicts it. */
  readonly isConfirmedByOperator: boolean;
  readonly unconfirmedTime: UnconfirmedTime;
  /** The time of the log's newest head at the start, in seconds; undefined for a new log. */
  readonly lastHeadTime: number | undefined;
  readonly logger: Pick<Logger, "warn">;
}

/**
 * The most seconds that clocks may differ. If a notary's clock was ahead by this much and is corrected, the notary has
 * to wait only minutes until it can sign heads again.
 */
const toleranceSeconds = 300;
/** The time-out for reading other clocks. */
const readTimeoutMs = 2000;
/** How long a refusal is repeated without reading the other clocks again. */
const refusalTtlMs = 10_000;
/** Milliseconds between attempts to get unconfirmed time confirmed. */
const confirmIntervalMs = 600_000;

interface ClockComparison {
  readonly name: string;
  readonly aheadSeconds: number;
  readonly isConfirmed: boolean;
}

export function createClockCheck(options: ClockCheckOptions): ClockCheck {
  const { otherClocks, path, isConfirmedByOperator, unconfirmedTime, lastHeadTime, logger } = options;
  const bootId = readBootId();
  let bootTime = bootId === undefined ? undefined : readBootTime(path, bootId);
  let lastRefusal: { readonly error: AttestryError; readonly refusedAt: number } | undefined;
  let comparedAt = Number.NEGATIVE_INFINITY;
  if (isConfirmedByOperator) unconfirmedTime.clear();

  function accept(time: number): void {
    lastRefusal = undefined;
    // The wall clock and the uptime slowly drift apart, so only a jump of more than 10 seconds is saved.
    if (bootId !== undefined && (bootTime === undefined || Math.abs(time - bootTime) > 10))
      writeBootTime(path, bootId, time);
    bootTime = time;
  }

  function refuse(problem: string, hint: string): never {
    const error = new AttestryError("FATAL_CLOCK", `${problem} ${hint} (docs/reference/operations.md#clock).`);
    lastRefusal = { error, refusedAt: performance.now() };
    throw error;
  }

  /**
   * How many seconds the clock is ahead of the other clock that agrees with it best; undefined when none can be read.
   * If the clock of another machine agrees, all time so far is confirmed.
   */
  async function compareClocks(): Promise<ClockComparison | undefined> {
    comparedAt = performance.now();
    const signal = AbortSignal.timeout(readTimeoutMs);
    const pendingReadings = otherClocks.map(async ({ name, isLocal, read }) => {
      const time = await read(signal);
      return { name, isLocal, aheadSeconds: Math.round((Date.now() - time) / 1000) };
    });
    const readings = (await Promise.allSettled(pendingReadings)).flatMap((outcome) =>
      outcome.status === "fulfilled" ? [outcome.value] : [],
    );
    const isConfirmed = readings.some(
      ({ isLocal, aheadSeconds }) => isLocal !== true && Math.abs(aheadSeconds) <= toleranceSeconds,
    );
    if (isConfirmed) unconfirmedTime.clear();
    const [nearest] = readings.sort((a, b) => Math.abs(a.aheadSeconds) - Math.abs(b.aheadSeconds));
    return nearest && { ...nearest, isConfirmed };
  }

  return {
    async check(): Promise<void> {
      if (unconfirmedTime.seconds > 0 && performance.now() - comparedAt > confirmIntervalMs) await compareClocks();
      const time = currentBootTime();
      if (bootTime !== undefined && time <= bootTime + toleranceSeconds) return accept(Math.max(time, bootTime));
      if (lastRefusal !== undefined && performance.now() - lastRefusal.refusedAt < refusalTtlMs)
        throw lastRefusal.error;
      const nearest = await compareClocks();
      if (nearest !== undefined && nearest.aheadSeconds > toleranceSeconds)
        refuse(`The clock is ${nearest.aheadSeconds} seconds ahead of that of ${nearest.name}.`, correctEitherHint);
      if (bootTime !== undefined && nearest === undefined && !isConfirmedByOperator)
        refuse(
          `The clock jumped ${Math.round(time - bootTime)} seconds ahead, and no other clock confirms it.`,
          correctOrConfirmHint,
        );
      if (bootTime !== undefined) logger.warn({ seconds: Math.round(time - bootTime) }, "the clock jumped ahead");
      let gapSeconds = 0;
      if (bootTime !== undefined) gapSeconds = time - bootTime;
      else if (lastHeadTime !== undefined) gapSeconds = unconfirmedTime.secondsSince(lastHeadTime);
      if (!isConfirmedByOperator && nearest?.isConfirmed !== true) await unconfirmedTime.add(gapSeconds);
      accept(time);
    },

    async confirm(): Promise<void> {
      const nearest = await compareClocks();
      if (nearest !== undefined && Math.abs(nearest.aheadSeconds) > toleranceSeconds) {
        const side = nearest.aheadSeconds > 0 ? "ahead of" : "behind";
        refuse(
          `The clock is ${Math.abs(nearest.aheadSeconds)} seconds ${side} that of ${nearest.name}.`,
          correctEitherHint,
        );
      }
      accept(currentBootTime());
    },
  };
}

const correctOrConfirmHint = "Correct it. If it is right, start the notary with --clock-is-right";
/** The operator's word does not outweigh another clock, so this advice names no option. */
const correctEitherHint = "Correct whichever of the two is wrong: they must agree within five minutes";

/** When this machine was started, by its own clock, in seconds of Unix time. Changes only when the clock is set. */
function currentBootTime(): number {
  return Date.now() / 1000 - uptime();
}

/** Reads a server's clock from the `Date` header of any answer (RFC 9110 §6.6.1). */
export function createHttpClock(name: string, url: string): OtherClock {
  return {
    name,
    async read(signal: AbortSignal): Promise<number> {
      // Path and query may contain a secret, so only the root is requested.
      const response = await fetch(new URL("/", url).origin, {
        signal,
        redirect: "manual",
        headers: { "cache-control": "no-cache" },
      });
      await response.body?.cancel();
      const time = Date.parse(response.headers.get("date") ?? "");
      if (Number.isNaN(time)) throw new AttestryError("UNAVAILABLE_SERVER", `${name} does not send the time.`);
      return time;
    },
  };
}

/** Identifies the current boot of the machine or container; undefined if /proc does not give it. */
function readBootId(): string | undefined {
  try {
    const id = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
    const initStat = readFileSync("/proc/1/stat", "utf8"); // proc_pid_stat(5): field 22 is the process's start time
    return `${id} ${initStat.slice(initStat.lastIndexOf(")") + 2).split(" ")[19]}`;
  } catch {
    return undefined; // harmless: optional
  }
}

function readBootTime(path: string, boot: string): number | undefined {
  try {
    return readSavedJson(path, v.object({ boot: v.literal(boot), started: v.number() }))?.started;
  } catch {
    return undefined; // harmless: optional
  }
}

function writeBootTime(path: string, boot: string, started: number): void {
  try {
    writeFileSync(path, `${JSON.stringify({ boot, started })}\n`, { mode: 0o600 });
  } catch {
    // harmless: optional
    // The file is optional: without it, the next start can compare its clock only with other servers' clocks.
  }
}
