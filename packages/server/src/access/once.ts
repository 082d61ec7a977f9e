/**
 * Stores values under random, short-lived one-time codes. The values are held in memory, keyed by the code's hash.
 */
import { hashSecret, newSecret } from "./secrets.ts";

export interface OnceStore<T> {
  /** Returns the code. When there are too many, the oldest is dropped. */
  put(value: T): string;
  /** The code's value, once and before it expires; otherwise undefined. */
  take(code: string): T | undefined;
}

export interface OnceLimits {
  /** Seconds. */
  readonly lifetime: number;
  readonly most: number;
}

/** @param now whole seconds of Unix time */
export function createOnceStore<T>({ lifetime, most }: OnceLimits, now: () => number): OnceStore<T> {
  const pending = new Map<string, { readonly value: T; readonly until: number }>();
  return {
    put(value: T): string {
      const [oldest] = pending.keys(); // a map iterates in insertion order
      if (pending.size >= most && oldest !== undefined) pending.delete(oldest);
      const code = newSecret();
      pending.set(hashSecret(code), { value, until: now() + lifetime });
      return code;
    },
    take(code: string): T | undefined {
      const key = hashSecret(code);
      const found = pending.get(key);
      pending.delete(key);
      return found !== undefined && now() < found.until ? found.value : undefined;
    },
  };
}
