/**
 * Revocations that must take effect even while the log cannot be written: a sign-out, the use of a sign-in link, a
 * replaced `admin.token`. Deleting a row is not enough, since the row can be restored. So until the revocation is in
 * the log, the notary stores it in the data folder, sends it to the other notaries of its database, and keeps trying
 * to record it.
 */

import { rm } from "node:fs/promises";
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf, hasCode, isMissing } from "@attestry/core/internal/fallback";
import { startOutbox } from "@attestry/core/internal/outbox";
import { parseJson, type Schema, v, wholeNumber } from "@attestry/core/internal/schema";
import { createLock } from "@attestry/core/lock";
import { backOff } from "@attestry/core/retry";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { NotaryState } from "../log/map/notary-state.ts";
import type { Peers } from "../notary/peers/peers.ts";
import type { ActionName } from "./action-event.ts";
import type { ActionLog } from "./action-log.ts";
import type { SignInMethod } from "./principal.ts";
import { createAbsentPrincipal } from "./roles.ts";
import { createRevocationFact, type RevocationSubject, readRevocationFact } from "./state/revocation-facts.ts";

/** A revocation, and the action that records it. */
export interface PendingRevocation {
  readonly what: RevocationSubject;
  readonly action: ActionName;
  readonly who: { readonly name: string; readonly kind: SignInMethod };
  readonly facts: Readonly<Record<string, string | number>>;
  /** Whole seconds of Unix time. */
  readonly time: number;
}

export interface PendingRevocations {
  /** Whether the session, link or token has ended, although the log may not say so yet. */
  has(target: RevocationSubject): boolean;
  /** Whether any revocation waits for the log. */
  readonly hasPending: boolean;
  /**
   * Records the revocation in the log, or stores it to record later. Resolves to false if it was already in the log or
   * already pending. Never rejects.
   */
  revoke(revocation: PendingRevocation): Promise<boolean>;
  /** Starts recording the pending revocations, and any that are added later. Never rejects. */
  start(): Promise<void>;
  close(): Promise<void>;
}

export interface PendingRevocationsDeps {
  readonly path: string;
  readonly actions: Pick<ActionLog, "perform">;
  readonly issuer: { readonly notaryState: NotaryState };
  readonly peers: Pick<Peers, "publish" | "readPublished" | "sendHeartbeat"> | undefined;
  readonly logger: Pick<Logger, "error" | "warn">;
}

const savedRevocationsSchema: Schema<unknown> = v.array(v.looseObject({ what: v.string(), time: wholeNumber(0) }));

const topic = "endings";
/** The first delay between attempts to record pending revocations, and the interval of polling the other notaries. */
const intervalMs = 1000;
/** The longest delay between attempts to record pending revocations. */
const maxRetryDelayMs = 300_000;

/** @throws as `readPendingRevocations` */
export async function loadPendingRevocations({
  path,
  actions,
  issuer,
  peers,
  logger,
}: PendingRevocationsDeps): Promise<PendingRevocations> {
  const pending = new Map((await readPendingRevocations(path)).map((item) => [item.what, item]));
  const saveLock = createLock();
  const readPeerRevocations = (): PendingRevocation[] => peers?.readPublished<PendingRevocation[]>(topic).flat() ?? [];
  const logFailure = (err: unknown): void =>
    logger.error({ err }, "an ended session, link or token is not in the log yet");
  const save = (): Promise<void> =>
    saveLock.run(() => writePendingRevocations(path, [...pending.values()])).catch(logFailure);
  let isStarted = false;

  async function logRevocation({ what: target, action, who: actor, facts, time }: PendingRevocation): Promise<boolean> {
    if ((await readRevocationFact(issuer.notaryState, target)) !== undefined) return false;
    const request = { action, facts, time, statedFacts: [createRevocationFact(target, time)] };
    return actions
      .perform(createAbsentPrincipal(actor.name, actor.kind), request, async () => true)
      .catch(fallbackIf(hasCode("CONFLICT_EXISTS"), false));
  }

  async function send(revocation: PendingRevocation): Promise<void> {
    await logRevocation(revocation);
    pending.delete(revocation.what);
    await save();
  }
  const sender = startOutbox({ takeDueItems: () => (isStarted ? pending.values().take(1) : []) }, send, {
    name: "recording ended sessions and tokens",
    backoffMs(error, failures) {
      logFailure(error);
      return backOff(failures, intervalMs, maxRetryDelayMs);
    },
  });

  /** Copies the revocations that other notaries announce, so that they are not lost if those notaries stop. */
  async function copyPeerRevocations(): Promise<void> {
    const { size } = pending;
    for (const revocation of readPeerRevocations()) {
      if (
        !pending.has(revocation.what) &&
        // harmless: tried again
        !(await readRevocationFact(issuer.notaryState, revocation.what).catch(() => undefined))
      )
        pending.set(revocation.what, revocation);
    }
    if (pending.size !== size) await save().then(() => sender.wake());
  }

  peers?.publish(topic, () => [...pending.values()]);
  const poller = peers && runEvery("hearing of ended sessions and tokens", intervalMs, copyPeerRevocations, { logger });
  return {
    has: (target) => pending.has(target) || readPeerRevocations().some((item) => item.what === target),
    get hasPending(): boolean {
      return pending.size > 0;
    },
    revoke: (revocation) =>
      logRevocation(revocation).catch(async (error: unknown) => {
        logFailure(error);
        const isNew = !pending.has(revocation.what);
        pending.set(revocation.what, revocation);
        // harmless: tried again; a failed heartbeat is repeated within a second
        await Promise.all([save(), peers?.sendHeartbeat().catch(() => {})]);
        sender.wake(intervalMs);
        return isNew;
      }),
    async start() {
      await Array.fromAsync(pending.values(), send).catch(logFailure);
      isStarted = true;
      sender.wake(intervalMs);
    },
    async close() {
      await Promise.all([poller?.stop(), sender.close()]);
      await saveLock.idle();
    },
  };
}

/** @throws USAGE_FILE, UNAVAILABLE_STORAGE */
export async function readPendingRevocations(path: string): Promise<PendingRevocation[]> {
  const text = await readPrivateFile(path).catch(fallbackIf(isMissing, "[]"));
  const message = `${path} is damaged. Delete it, and end all sessions with attestry key replace admin-token.`;
  return parseJson(text, savedRevocationsSchema, () => new AttestryError("USAGE_FILE", message)) as PendingRevocation[];
}

/** Durable when it resolves. @throws UNAVAILABLE_STORAGE */
export function writePendingRevocations(path: string, revocations: readonly PendingRevocation[]): Promise<void> {
  return revocations.length === 0
    ? rm(path, { force: true })
    : replacePrivateFile(path, `${JSON.stringify(revocations)}\n`);
}
