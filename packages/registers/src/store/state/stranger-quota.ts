/**
 * Limits on how much strangers may make a notary store (docs/reference/limits.md). Anybody can generate keys, so the limits apply
 * per IP network, and each network has a reserved quota. None applies to an official or to somebody with a right in the
 * record. The counts are this process's own, and are reset when it restarts.
 */

import { isAttestryError } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import { createRateLimiter, networkOf, type RateLimiter } from "@attestry/platform/internal/http";
import { isLoopback } from "@attestry/platform/internal/system";
import { LRUCache } from "lru-cache";
import { unsignedTtlSeconds } from "./application-state.ts";

const KiB = 1024;
const MiB = 1024 * 1024;

export interface StrangerLimits {
  /**
   * The total bytes of unlisted applications (those that no required approver has signed). Beyond this, the oldest
   * applications of the network that has stored the most are deleted.
   */
  readonly maxUnlistedBytes: number;
  /** Bytes of a network's newest unlisted applications that are reserved, and never deleted to make room. */
  readonly reservedBytesPerNetwork: number;
  /**
   * Bytes that strangers' listed applications may add to a register and its log in a day. Strangers' subscriptions have
   * a separate allowance of the same size.
   */
  readonly dailyListedBytes: number;
  /** The part of `dailyListedBytes` that one network may use. */
  readonly dailyListedBytesPerNetwork: number;
  /** Bytes charged for each change of a stranger's listed application, in addition to its size. */
  readonly bytesPerChange: number;
  /** The most listed applications by strangers that may wait on one public record. */
  readonly maxWaitingPerRecord: number;
  /**
   * The most objections by strangers to one application, withdrawn ones included. Beyond that, each network can still
   * send one.
   */
  readonly maxObjections: number;
  /** The most objections by strangers to one application, including each network's extra one. */
  readonly maxTotalObjections: number;
  /** While this many objections by strangers are open, each further one is charged to its network's daily share. */
  readonly maxOpenObjections: number;
  /** Bytes of documents that strangers may add to their applications in a day. */
  readonly dailyDocumentBytes: number;
  /** One network's share of `dailyDocumentBytes`. */
  readonly dailyDocumentBytesPerNetwork: number;
  /** Mails that one network can make the notary send to unconfirmed addresses in a day. */
  readonly dailyMailsPerNetwork: number;
  /** The most webhooks in all registers. Beyond that, a site may have only one per record. */
  readonly maxWebhooks: number;
  /** The most webhooks on one record. Beyond that, a site may have only one on it. */
  readonly maxWebhooksPerRecord: number;
}

export const defaultStrangerLimits: StrangerLimits = {
  maxUnlistedBytes: 32 * MiB,
  reservedBytesPerNetwork: 16 * KiB,
  dailyListedBytes: 16 * MiB,
  dailyListedBytesPerNetwork: MiB,
  bytesPerChange: 8 * KiB,
  maxWaitingPerRecord: 16,
  maxObjections: 128,
  maxTotalObjections: 1024,
  maxOpenObjections: 8,
  dailyDocumentBytes: 1024 * MiB,
  dailyDocumentBytesPerNetwork: 64 * MiB,
  dailyMailsPerNetwork: 100,
  maxWebhooks: 100_000,
  maxWebhooksPerRecord: 1000,
};

/** What a document counts as at least, since it also adds entries to the log. */
export const minDocumentBytes: number = MiB;

export interface UnlistedApplication {
  readonly register: string;
  readonly number: number;
}

export interface StrangerQuota {
  readonly limits: StrangerLimits;
  /** Counts bytes that were stored for an unlisted application. @param address the IP address that lodged it */
  countStored(application: UnlistedApplication, bytes: number, address?: string): void;
  /** The bytes counted for the application; 0 if it was stored before this process started. */
  sizeOf(application: UnlistedApplication): number;
  /** Stops counting an application that is now listed or deleted. */
  stopCounting(application: UnlistedApplication): void;
  /** The unlisted applications that the caller must delete; none while the total is within the limit. */
  takeExcess(): UnlistedApplication[];
  /**
   * Charges the cost of listing the application to the daily allowances of its network and its register. False when
   * either is used up.
   */
  admitListing(application: UnlistedApplication, changeCount: number, bytes: number): boolean;
  /** Charges one change to the daily allowance of that IP address's network alone. False when that is used up. */
  admitChange(address?: string): boolean;
  /**
   * Charges a subscription to alerts, whose beginning and end are entries of the log, to the daily allowance of that IP
   * address's network and to the register's allowance for subscriptions. False when either is used up.
   */
  admitSubscription(register: string, address?: string): boolean;
  /** Counts a mail that asks to confirm an address. False when that IP address's network has caused too many today. */
  admitMail(address?: string): boolean;
  /** Charges a document to the daily allowances of its network and of all strangers. False when either is used up. */
  admitDocument(bytes: number, address?: string): boolean;
  /** Counts an objection from that IP address. False if its network has objected to the application before. */
  countObjection(application: UnlistedApplication, address: string): boolean;
}

interface CountedApplication extends UnlistedApplication {
  readonly bytes: number;
  /** The network that lodged the application. */
  readonly network: string;
  readonly time: number;
}

/** The bytes counted for the overhead of a row and its indexes. */
const rowBytes = KiB;

/** How many pairs of application and objecting network are remembered. A forgotten network can object once more. */
const maxObjectors = 100_000;

/** The network that limits apply to: an IPv4 address, or an IPv6 /48, which is what one site can get for free. */
const quotaNetworkOf = (address: string): string =>
  address.startsWith("::ffff:") ? address.slice(7) : networkOf(address).split(":", 3).join(":");

/** @param now whole seconds of Unix time */
export function createStrangerQuota(now: () => number, limits: StrangerLimits = defaultStrangerLimits): StrangerQuota {
  /** Oldest first. */
  const unlistedApplications = new Map<string, CountedApplication>();
  const keyOf = ({ register, number }: UnlistedApplication): string => `${register}/${number}`;
  const createDailyLimiter = (bytes: number): RateLimiter =>
    createRateLimiter({ perSecond: bytes / secondsPerDay, burst: bytes }, () => now() * 1000);
  const registerLimiter = createDailyLimiter(limits.dailyListedBytes);
  const networkLimiter = createDailyLimiter(limits.dailyListedBytesPerNetwork);
  const subscriptionLimiter = createDailyLimiter(limits.dailyListedBytes);
  const mailLimiter = createDailyLimiter(limits.dailyMailsPerNetwork);
  const documentLimiter = createDailyLimiter(limits.dailyDocumentBytes);
  const networkDocumentLimiter = createDailyLimiter(limits.dailyDocumentBytesPerNetwork);
  // With `max`, the cache would reserve its whole memory at once.
  const objectors = new LRUCache<string, true>({ maxSize: maxObjectors, sizeCalculation: () => 1 });
  let totalBytes = 0;
  /** The total after the last deletion. It may be above the limit, since reserved quotas are never deleted. */
  let protectedBytes = 0;

  function stopCounting(application: UnlistedApplication): void {
    totalBytes -= sizeOf(application);
    unlistedApplications.delete(keyOf(application));
  }

  function releaseExpired(): void {
    for (const application of unlistedApplications.values()) {
      if (application.time >= now() - unsignedTtlSeconds) break;
      stopCounting(application);
    }
    protectedBytes = Math.min(protectedBytes, totalBytes);
  }

  // Loopback is exempt: behind a proxy that is not configured as trusted, all requests come from that address.
  const charge = (network: string, bytes: number): boolean =>
    isLoopback(network) || tryTake(networkLimiter, network, bytes);
  const sizeOf = (application: UnlistedApplication): number => unlistedApplications.get(keyOf(application))?.bytes ?? 0;
  return {
    limits,
    countStored({ register, number }, bytes, address = "") {
      const previous = unlistedApplications.get(keyOf({ register, number }));
      const { network = quotaNetworkOf(address), time = now() } = previous ?? {};
      const newBytes = (previous?.bytes ?? rowBytes) + bytes;
      unlistedApplications.set(keyOf({ register, number }), { register, number, bytes: newBytes, network, time });
      totalBytes += newBytes - (previous?.bytes ?? 0);
    },
    sizeOf,
    stopCounting,
    takeExcess() {
      releaseExpired();
      const eighthOfLimit = limits.maxUnlistedBytes / 8;
      if (totalBytes <= Math.max(limits.maxUnlistedBytes, protectedBytes + eighthOfLimit)) return [];
      const excess: UnlistedApplication[] = [];
      // Drops an eighth at a time, since deleting locks all registers. The newest application is kept, so that its
      // number, the highest, is not given out again.
      for (const { application, storedBytes } of rankForDeletion([...unlistedApplications.values()].slice(0, -1))) {
        if (totalBytes <= 7 * eighthOfLimit || storedBytes <= limits.reservedBytesPerNetwork) break;
        excess.push(application);
        stopCounting(application);
      }
      protectedBytes = totalBytes;
      return excess;
    },
    admitListing(application, changeCount, bytes) {
      const cost = changeCount * limits.bytesPerChange + bytes;
      const network = unlistedApplications.get(keyOf(application))?.network ?? "";
      return charge(network, cost) && tryTake(registerLimiter, application.register, cost);
    },
    admitChange: (address = "") => charge(quotaNetworkOf(address), limits.bytesPerChange),
    admitSubscription: (register, address = "") =>
      charge(quotaNetworkOf(address), limits.bytesPerChange) &&
      tryTake(subscriptionLimiter, register, limits.bytesPerChange),
    admitMail: (address = "") => isLoopback(address) || tryTake(mailLimiter, quotaNetworkOf(address), 1),
    admitDocument(bytes, address = "") {
      const cost = Math.max(bytes, minDocumentBytes);
      return (
        (isLoopback(address) || tryTake(networkDocumentLimiter, quotaNetworkOf(address), cost)) &&
        tryTake(documentLimiter, "", cost)
      );
    },
    countObjection(application, address) {
      const key = `${keyOf(application)} ${quotaNetworkOf(address)}`;
      if (objectors.has(key)) return false;
      objectors.set(key, true);
      return true;
    },
  };
}

/**
 * Ranks each application by the bytes that its network has stored since, so that a flood evicts only its own
 * applications.
 * @param applications oldest first
 */
function rankForDeletion(
  applications: readonly CountedApplication[],
): { readonly application: CountedApplication; readonly storedBytes: number }[] {
  const sums = new Map<string, number>();
  const ranked = applications.toReversed().map((application) => {
    const storedBytes = (sums.get(application.network) ?? 0) + application.bytes;
    sums.set(application.network, storedBytes);
    return { application, storedBytes };
  });
  return ranked.reverse().sort((a, b) => b.storedBytes - a.storedBytes);
}

function tryTake(limiter: RateLimiter, key: string, cost: number): boolean {
  try {
    limiter.consume(key, cost);
    return true;
  } catch (error) {
    if (isAttestryError(error)) return false;
    throw error;
  }
}
