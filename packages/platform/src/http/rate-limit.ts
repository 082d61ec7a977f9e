/** Rate limits: a token bucket for each client, with a size and a refill rate. */
import { isIPv6 } from "node:net";
import { AttestryError } from "@attestry/core";

export interface RateLimit {
  /** Tokens added each second. */
  readonly perSecond: number;
  /** The size of the bucket. */
  readonly burst: number;
}

export interface RateLimiter {
  /**
   * Takes `cost` tokens from the client's bucket. A request that costs more than the bucket's size needs a full bucket
   * and empties it, since otherwise it could never succeed.
   * @throws POLICY_RATE with `retryAfter` seconds
   */
  consume(client: string, cost: number): void;
}

/**
 * Buckets are kept in two generations of this size. When the newer one is full the older one is dropped, so the least
 * recently seen clients get a full bucket.
 */
const generationSize = 5000;

interface Bucket {
  tokens: number;
  refilledAt: number;
}

/** @param now milliseconds of a clock that never goes back */
export function createRateLimiter(limit: RateLimit, now: () => number = () => performance.now()): RateLimiter {
  let recentBuckets = new Map<string, Bucket>();
  let olderBuckets = new Map<string, Bucket>();

  function bucketOf(key: string, time: number): Bucket {
    const bucket = recentBuckets.get(key) ?? olderBuckets.get(key) ?? { tokens: limit.burst, refilledAt: time };
    if (recentBuckets.size >= generationSize && !recentBuckets.has(key)) {
      olderBuckets = recentBuckets;
      recentBuckets = new Map();
    }
    recentBuckets.set(key, bucket);
    return bucket;
  }

  return {
    consume(client: string, cost: number): void {
      const time = now();
      const bucket = bucketOf(networkOf(client), time);
      bucket.tokens = Math.min(limit.burst, bucket.tokens + ((time - bucket.refilledAt) / 1000) * limit.perSecond);
      bucket.refilledAt = time;
      const neededTokens = Math.min(cost, limit.burst);
      if (bucket.tokens < neededTokens) {
        const retryAfter = Math.ceil((neededTokens - bucket.tokens) / limit.perSecond);
        throw new AttestryError("POLICY_RATE", undefined, { data: { retryAfter } });
      }
      bucket.tokens -= neededTokens;
    },
  };
}

/** Returns the /64 prefix of an IPv6 address, since one customer usually has a whole /64. Other input is unchanged. */
export function networkOf(address: string): string {
  if (!isIPv6(address) || address.startsWith("::ffff:")) return address;
  const [head = "", tail] = address.split("::");
  const groups = head === "" ? [] : head.split(":");
  const tailGroups = tail === undefined || tail === "" ? [] : tail.split(":");
  while (groups.length + tailGroups.length < 8) groups.push("0");
  return [...groups, ...tailGroups].slice(0, 4).join(":");
}
