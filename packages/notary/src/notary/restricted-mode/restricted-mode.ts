/**
 * Whether this copy is closed. A copy that may lack entries may lack a withdrawal: of a person, a token, a link or a name.
 * It then serves only proofs and verdicts, except to somebody from the server's own machine (docs/operate/restore.md).
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { Logger } from "pino";
import type { Freshness } from "../../log/freshness.ts";
import type { PendingRestores } from "./pending-restores.ts";

/**
 * - `behind`: something shows that the log has entries that this copy lacks. No confirmation ends that.
 * - `restored`: no administrator has confirmed the staff, tokens, issuers and links since a restore.
 * - `acts-to-repeat`: those are confirmed. Only the registers stay closed, and only to the public.
 */
export type RestrictedModeReason = "behind" | "restored" | "acts-to-repeat";

/**
 * What a closed copy does with a route. It refuses a route that declares nothing, except to those whom it still admits.
 * At first that is only somebody from the server's own machine. Once access is confirmed, it is whoever has the route's
 * permission or, for a public route, may read the registers.
 *
 * - `served`: for proofs and verdicts, what every page needs, and the way in from the server's own machine. A pass is
 *   ignored until the registers are open again.
 * - `served-once-access-confirmed`: for public routes that show nothing of a register's records, such as signing in.
 * - `served-unless-restored`: the same, but a copy that is only behind also leaves the request to the handler. This is
 *   for statements, which such a copy refuses itself, with the remedy.
 */
type WhileClosed = "served" | "served-once-access-confirmed" | "served-unless-restored";

declare module "fastify" {
  interface FastifyContextConfig {
    /** Default: a closed copy refuses the route. */
    whileClosed?: WhileClosed;
    /** A change with `admin.token` normally lets a restored copy go on with its old log. This route's does not. */
    leavesRestoreUndecided?: true;
  }
}

export interface RestrictedMode {
  readonly reason: RestrictedModeReason;
  /** When this process noticed it, in whole seconds of Unix time. Lost entries have ended no session that began later. */
  readonly since: number;
  /** The answer to a refused request. `isRestrictedModeError` recognizes it. */
  readonly error: AttestryError;
}

export interface RestrictedModeWatch {
  /** Undefined for a copy that is open, as far as is known without waiting. */
  current(): RestrictedMode | undefined;
  /** Waits for the ledgers' first answers, and looks whether a restricted mode has ended. Never rejects. */
  check(): Promise<RestrictedMode | undefined>;
  /**
   * Asked for everybody but the holder of `admin.token`.
   * @param localSessionStart only for a session from that token's one-time link: when it began
   * @throws the restricted mode's error
   */
  checkAdmitted(localSessionStart?: number): Promise<void>;
  readonly restores: PendingRestores;
}

export interface RestrictedModeWatchDeps {
  readonly freshness: Pick<Freshness, "behindReason" | "checkBehind" | "isUnreachable">;
  readonly restores: PendingRestores;
  readonly awaitLedgersQueried: () => Promise<unknown>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** As `NotaryOptions.closedSince`. */
  readonly closedSince?: number | undefined;
  readonly logger: Pick<Logger, "warn">;
}

const messageByReason: Readonly<Record<RestrictedModeReason, string>> = {
  behind: "So it is closed: it serves proofs and verdicts, and accepts only admin.token.",
  restored:
    "This notary was restored from a backup, and is closed. It serves only proofs and verdicts until an administrator has confirmed who may use it: attestry reopen.",
  "acts-to-repeat":
    "This notary was restored from a backup. Its registers are closed to the public until an administrator has confirmed that the acts since the backup were repeated: attestry reopen.",
};

/** Whether staff, tokens, issuers and links are refused. */
function isClosedToGrants(restrictedMode: RestrictedMode | undefined): restrictedMode is RestrictedMode {
  return restrictedMode !== undefined && restrictedMode.reason !== "acts-to-repeat";
}

export function isRestrictedModeError(error: unknown): boolean {
  return isAttestryError(error) && error.data["closed"] !== undefined;
}

export function createRestrictedModeWatch(deps: RestrictedModeWatchDeps): RestrictedModeWatch {
  const { freshness, restores, awaitLedgersQueried, now, logger } = deps;
  let since = deps.closedSince;

  function findReason(): RestrictedModeReason | undefined {
    if (freshness.behindReason !== undefined) return "behind";
    if (restores.list().length === 0) return undefined;
    return restores.list().every(({ isAccessConfirmed }) => isAccessConfirmed) ? "acts-to-repeat" : "restored";
  }

  function current(): RestrictedMode | undefined {
    const reason = findReason();
    since = reason && (since ?? now());
    if (reason === undefined || since === undefined) return undefined;
    const message = [freshness.behindReason, messageByReason[reason]].join(" ").trim();
    // Clients try again after an outage of the database.
    const code = freshness.isUnreachable ? "UNAVAILABLE_STORAGE" : "UNAVAILABLE_LOG";
    return { reason, since, error: new AttestryError(code, message, { data: { closed: reason } }) };
  }

  async function check(): Promise<RestrictedMode | undefined> {
    await awaitLedgersQueried();
    if (current() === undefined) return undefined;
    if ((await freshness.checkBehind()) === undefined)
      await restores.refresh().catch((err: unknown) => logger.warn({ err }, "a restore's state is not up to date"));
    return current();
  }

  current(); // a copy that starts closed is so from its start
  return {
    current,
    check,
    restores,
    async checkAdmitted(localSessionStart = Number.NEGATIVE_INFINITY) {
      const restrictedMode = await check();
      if (isClosedToGrants(restrictedMode) && localSessionStart < restrictedMode.since) throw restrictedMode.error;
    },
  };
}
