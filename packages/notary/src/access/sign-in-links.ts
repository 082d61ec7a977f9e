/** One-time links to the portal, for the holder of the data folder's token. Each works once, within ten minutes. */
import { LRUCache } from "lru-cache";
import type { Logger } from "pino";
import type { Invitations } from "./invitations.ts";
import type { PendingRevocations } from "./pending-revocations.ts";
import { localName } from "./principal.ts";
import { deriveSecret, generateSecret, hashSecret } from "./secrets.ts";

export interface SignInLinks {
  /** A code for `/auth/local?code=`. Other notaries of the database accept it once `stored` has resolved. */
  create(): { readonly code: string; readonly stored: Promise<void> };
  /** Uses up the code; false if it was used, has expired, or never existed. */
  redeem(code: string): Promise<boolean>;
}

const ttlSeconds = 10 * 60;
const maxLocalLinks = 100;

/** Links in memory, for a notary without a shared database. @param now whole seconds of Unix time */
export function createLocalLinks(now: () => number): SignInLinks {
  /** When each link ends, by its code's hash. */
  const expiries = new LRUCache<string, number>({ max: maxLocalLinks });
  return {
    create() {
      const code = generateSecret();
      expiries.set(hashSecret(code), now() + ttlSeconds);
      return { code, stored: Promise.resolve() };
    },
    async redeem(code) {
      const expiresAt = expiries.get(hashSecret(code)) ?? 0;
      return expiries.delete(hashSecret(code)) && now() < expiresAt;
    },
  };
}

export interface SharedLinksDeps {
  readonly invitations: Invitations;
  readonly pendingRevocations: PendingRevocations;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Pick<Logger, "error">;
}

/**
 * Links on a shared database. They are stored and ended like the enrollment codes of devices, so that a row that is put
 * back does not make a link work again. The lookup keys are derived differently, so a link's code cannot enroll a
 * device, nor a device's code sign in.
 */
export function createSharedLinks({ invitations, pendingRevocations, now, logger }: SharedLinksDeps): SignInLinks {
  const keyOf = (code: string): string => deriveSecret(code, "link");
  const name = localName;
  const kind = "local";
  let pendingWrites: Promise<unknown> = Promise.resolve();
  return {
    create() {
      const code = generateSecret();
      const stored = invitations.add(
        { key: keyOf(code), name, inviterName: name, inviterKind: kind, expiresAt: now() + ttlSeconds },
        now(),
      );
      pendingWrites = Promise.all([
        pendingWrites,
        stored.catch((err: unknown) => logger.error({ err }, "a link was not stored")),
      ]);
      return { code, stored };
    },
    async redeem(code) {
      await pendingWrites;
      const link = await invitations.find(keyOf(code));
      if (link === undefined || link.expiresAt <= now()) return false;
      const target = `code ${link.key}` as const;
      if (pendingRevocations.has(target) || !(await invitations.remove(link))) return false;
      // The use may be logged later, since the operator must be able to sign in even while the log refuses entries.
      return pendingRevocations.revoke({
        what: target,
        action: "link-used",
        who: { name, kind },
        facts: {},
        time: now(),
      });
    },
  };
}
