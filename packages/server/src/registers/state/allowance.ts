/**
 * What strangers may make a notary store (docs/limits.md). Keys cost nothing, so the bounds are on all strangers
 * together, and none of them applies to an official or to somebody with a right in the record. The counts are this
 * process's own, and start anew with it.
 */
import { isAttestryError } from "@attestry/core";
import { createRateLimiter, networkOf, type RateLimiter } from "../../http/rate-limit.ts";

const [KiB, MiB] = [1024, 1024 * 1024];

export interface StrangerLimits {
  /** Bytes of all unlisted applications; beyond it the client that has stored most loses its oldest. */
  readonly unlistedBytes: number;
  /** Bytes that strangers' listed applications may add to a register and its log in a day. */
  readonly listedBytes: number;
  /** What each of their changes counts as, besides its own size. */
  readonly changeBytes: number;
  /** Their listed applications that may wait on one public record. */
  readonly waitingOnRecord: number;
  /** Their objections to one application, withdrawn ones included. */
  readonly objections: number;
  /** Beyond those, each client that has not objected to it that day can still do so, until there are this many. */
  readonly objectionsOfAllClients: number;
  /** Webhooks of all registers, and of one record, before only a new site's are accepted. */
  readonly follows: number;
  readonly followsOfRecord: number;
}

export const strangerLimits: StrangerLimits = {
  unlistedBytes: 32 * MiB,
  listedBytes: 16 * MiB,
  changeBytes: 8 * KiB,
  waitingOnRecord: 16,
  objections: 128,
  objectionsOfAllClients: 512,
  follows: 100_000,
  followsOfRecord: 1000,
};

export interface Unlisted {
  readonly register: string;
  readonly number: number;
}

export interface Allowance {
  readonly limits: StrangerLimits;
  /** Counts bytes that were stored for an unlisted application. @param address the IP address that lodged it */
  store(application: Unlisted, bytes: number, address?: string): void;
  /** The bytes counted for it; 0 when it is from before the start. */
  sizeOf(application: Unlisted): number;
  /** Stops counting an application that is now listed or deleted. */
  forget(application: Unlisted): void;
  /** The unlisted applications that the caller must delete; none while all fit. */
  takeExcess(): Unlisted[];
  /** Charges a permanent change to the register's daily allowance. False when that is used up. */
  spend(register: string, bytes?: number): boolean;
  /** Counts an objection from that IP address. False if its client has objected to the application within a day. */
  countObjection(application: Unlisted, address: string): boolean;
}

interface Counted extends Unlisted {
  readonly bytes: number;
  /** The network that lodged it. */
  readonly client: string;
}

/** A row and its indexes. */
const rowBytes = KiB;

/** @param now whole seconds of Unix time */
export function createAllowance(now: () => number, limits: StrangerLimits = strangerLimits): Allowance {
  const unlisted = new Map<string, Counted>();
  const keyOf = ({ register, number }: Unlisted): string => `${register}/${number}`;
  const daily = createRateLimiter(
    { perSecond: limits.listedBytes / 86_400, burst: limits.listedBytes },
    () => now() * 1000,
  );
  const objectors = createRateLimiter({ perSecond: 1 / 86_400, burst: 1 }, () => now() * 1000);
  let total = 0;

  function forget(application: Unlisted): void {
    total -= sizeOf(application);
    unlisted.delete(keyOf(application));
  }

  const sizeOf = (application: Unlisted): number => unlisted.get(keyOf(application))?.bytes ?? 0;
  return {
    limits,
    store({ register, number }, bytes, address = "") {
      const before = sizeOf({ register, number });
      const after = (before || rowBytes) + bytes;
      const client = unlisted.get(keyOf({ register, number }))?.client ?? networkOf(address);
      unlisted.set(keyOf({ register, number }), { register, number, bytes: after, client });
      total += after - before;
    },
    sizeOf,
    forget,
    takeExcess() {
      if (total <= limits.unlistedBytes) return [];
      const excess: Unlisted[] = [];
      // Drops an eighth at a time, since deleting locks all registers. The newest stays, because its number is the
      // highest.
      for (const one of inOrderOfDeletion([...unlisted.values()].slice(0, -1))) {
        if (total <= (limits.unlistedBytes * 7) / 8) break;
        excess.push(one);
        forget(one);
      }
      return excess;
    },
    spend: (register, bytes = 0) => tryTake(daily, register, limits.changeBytes + bytes),
    countObjection: (application, address) => tryTake(objectors, `${keyOf(application)} ${networkOf(address)}`, 1),
  };
}

/** Ranks each by what its client has stored from it onwards, so that a flood displaces only itself. @param all oldest first */
function inOrderOfDeletion(all: readonly Counted[]): Counted[] {
  const stored = new Map<string, number>();
  const ranked = all.toReversed().map((one) => {
    const rank = (stored.get(one.client) ?? 0) + one.bytes;
    stored.set(one.client, rank);
    return { one, rank };
  });
  return ranked
    .reverse()
    .sort((a, b) => b.rank - a.rank)
    .map(({ one }) => one);
}

function tryTake(limiter: RateLimiter, key: string, cost: number): boolean {
  try {
    limiter.take(key, cost);
    return true;
  } catch (error) {
    if (isAttestryError(error)) return false;
    throw error;
  }
}
