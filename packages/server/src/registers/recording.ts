/**
 * The way of register steps and rule files into the log, many at once. First the store keeps them as pending, then the log takes them,
 * and only then do they count. Whoever finds something pending, after a crash or a log that was away, goes on with it: the same statement
 * again gives the same entry.
 */
import { isAttestryError, parseStatement } from "@attestry/core";
import {
  erasureContentType,
  recordSubject,
  rulesContentType,
  rulesSubject,
  stepContentType,
} from "@attestry/core/register";
import type { EventKind, NotaryIssuer } from "../access/notary-issuer.ts";
import { findNewest } from "../log/search.ts";
import type { Notary } from "../notary.ts";
import type { NewPending, Pending, RegisterStore, Secret } from "./store.ts";

/** The content type of those that say that an extract no longer shows what holds; they are over its entry's leaf hash. */
export const outdatedContentType = "application/vnd.attestry.register-outdated";

/** What is to be registered. */
export type NewEvent = Omit<NewPending, "statement" | "kind"> & { readonly kind: "rules" | "step" };

export interface RegisterRecorder {
  /**
   * When it resolves, all are in the log and count. What is asked for at the same time goes into the log together, so who changes a record
   * again waits for that.
   * @throws PUSHBACK, UNAVAILABLE_*, FATAL_*: then what is pending is gone on with by the next `settle`; POLICY_ISSUER_REVOKED
   */
  record(events: readonly NewEvent[], secrets?: readonly Secret[]): Promise<void>;
  /**
   * The log takes the hash of the erasure (`encodeErasure`), and then its values are gone. Gives the log's entry. What is cut off in between is
   * finished by the next `settle`. @throws as `record`
   */
  erase(erasure: { readonly register: string; readonly record: string; readonly body: Uint8Array }): Promise<number>;
  /** Goes on with what was left pending, so that what is decided next is decided on it. @throws as `record` */
  settle(): Promise<void>;
  /** Another notary may have left something pending, or gone on with what this one has left. */
  lookAgain(): void;
  /** At the start: as `settle`, and says of extracts what a crash has left unsaid. @throws as `record` */
  recover(): Promise<void>;
}

export interface RegisterRecorderParts {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly notary: Pick<Notary, "find">;
  /** Told when there are new rule files, before anybody builds on them. */
  readonly onRules?: (() => Promise<void>) | undefined;
}

/** Statements that go into the log together. */
const batchLength = 2048;

/** Something pending, and whoever waits for it. */
interface Waiting {
  readonly pending: Pending;
  /** Told once: its entry in the log, or why there is none. */
  ended(entry: number | undefined, reason?: unknown): void;
}

export function createRegisterRecorder({ store, issuer, notary, onRules }: RegisterRecorderParts): RegisterRecorder {
  /** What is pending in the store, the oldest first. */
  const queue: Waiting[] = [];
  let working: Promise<void> | undefined;
  let settling: Promise<void> | undefined;
  /** Whether the log did not take what it was given, or nobody has looked yet what the run before has left. */
  let isStuck = true;
  let isRead = false;

  /** Brings all of the queue into the log. @throws when the log takes nothing now */
  function work(): Promise<void> {
    working ??= settleQueue().finally(() => {
      working = undefined;
    });
    return working;
  }

  async function settleQueue(): Promise<void> {
    try {
      while (queue.length > 0) await settleBatch(queue.slice(0, batchLength));
      isStuck = false;
    } catch (error) {
      isStuck = true;
      for (const { ended } of queue) ended(undefined, error);
      throw error;
    }
  }

  async function settleBatch(batch: readonly Waiting[]): Promise<void> {
    const outcomes = await issuer.submitAll(batch.map(({ pending }) => pending.statement));
    const taken: [Waiting, number][] = [];
    const refused: [Waiting, unknown][] = [];
    for (const [at, one] of batch.entries()) {
      const outcome = outcomes[at];
      const entry = outcome !== undefined && "index" in outcome ? outcome.index : await findEntry(one.pending);
      if (entry !== undefined) taken.push([one, entry]);
      else {
        const reason = (outcome as { error: unknown }).error;
        if (!isRefusal(reason)) throw reason;
        refused.push([one, reason]);
      }
    }
    await store.settle(
      taken.map(([{ pending }]) => pending),
      taken.map(([, entry]) => entry),
    );
    if (refused.length > 0) await store.withdraw(refused.map(([{ pending }]) => pending));
    if (taken.some(([{ pending }]) => pending.kind === "rules")) await onRules?.();
    queue.splice(0, batch.length);
    for (const [{ ended }, entry] of taken) ended(entry);
    for (const [{ ended }, reason] of refused) ended(undefined, reason);
  }

  /** What the log refuses now it may have taken before, when the answer was lost. */
  async function findEntry({ statement }: Pending): Promise<number | undefined> {
    const { digest, subject, issuedAt, issuer: name } = parseStatement(statement);
    const found = await findNewest(notary, { digest, subject, issuer: name });
    return found?.statement.issuedAt === issuedAt ? found?.index : undefined;
  }

  /** Keeps them in the store, and then brings them into the log. Gives the last entry. */
  async function take(pending: readonly NewPending[], secrets: readonly Secret[]): Promise<number | undefined> {
    if (pending.length === 0) return undefined;
    const kept = await store.durably(() => store.addPending(pending, secrets));
    const { promise, resolve, reject } = Promise.withResolvers<number | undefined>();
    let left = kept.length;
    let why: unknown;
    const ended: Waiting["ended"] = (entry, reason) => {
      why ??= reason;
      left -= 1;
      if (left === 0) why === undefined ? resolve(entry) : reject(why);
    };
    queue.push(...kept.map((one) => ({ pending: one, ended })));
    work().catch(() => {}); // each that waits is told
    return promise;
  }

  /** What an earlier key has signed and the log does not have: entries of that key count no more. */
  async function renew(): Promise<void> {
    for (const pending of await store.listPending()) {
      const { issuer: name, subject, contentType = "", relation } = parseStatement(pending.statement);
      if (name === issuer.name || (await findEntry(pending)) !== undefined) continue;
      const about = { subject, contentType, ...(relation && { relation }) };
      await store.signAnew(pending, await issuer.sign(relation?.target ?? pending.body, about));
    }
  }

  /** Says in the log which extracts no longer show what holds. */
  async function outdate(of?: { readonly register: string; readonly record: string }): Promise<void> {
    const pending = (await store.listOutdated(of)).map(
      async ({ register, record, entry, leafHash }): Promise<NewPending> => {
        const relation = { kind: "supersedes", target: leafHash, reason: "the record has changed since" } as const;
        const about = { contentType: outdatedContentType, subject: recordSubject(register, record), relation };
        const statement = await issuer.sign(leafHash, about);
        return { kind: "outdated", register, number: entry, statement, body: new Uint8Array(), after: [] };
      },
    );
    await take(await Promise.all(pending), []);
  }

  async function settleLeft(): Promise<void> {
    if (!isRead) {
      await renew();
      queue.push(...(await store.listPending()).map((pending) => ({ pending, ended: () => {} })));
      isRead = true;
    }
    await work();
  }

  async function settle(): Promise<void> {
    if (!isStuck) return;
    settling ??= settleLeft().finally(() => {
      settling = undefined;
    });
    await settling;
  }

  return {
    async record(events, secrets = []) {
      const signed = events.map(async (event): Promise<NewPending> => {
        const statement = await issuer.sign(event.body, aboutOf(event));
        return { ...event, statement };
      });
      await take(await Promise.all(signed), secrets);
      const changed = events.flatMap(({ after }) => after).filter(({ version }) => version > 1);
      for (const { register, number: record } of changed) await outdate({ register, record });
    },
    async erase({ register, record, body }) {
      const about = { contentType: erasureContentType, subject: recordSubject(register, record) };
      const statement = await issuer.sign(body, about);
      const erased = { kind: "erasure", register, number: 0, statement, body, after: [] } as const;
      const entry = await store.durably(() => take([erased], []));
      await store.purge();
      return entry as number;
    },
    settle,
    lookAgain() {
      queue.length = 0; // whoever waited has been told
      isStuck = true;
      isRead = false;
    },
    async recover() {
      await settle();
      await outdate();
    },
  };
}

function aboutOf({ kind, register, after: [own] }: NewEvent): EventKind {
  if (kind === "rules" || own === undefined) return { contentType: rulesContentType, subject: rulesSubject(register) };
  return { contentType: stepContentType, subject: recordSubject(register, own.number) };
}

/** Whether the log said no for good. */
function isRefusal(error: unknown): boolean {
  return isAttestryError(error) && /^(MALFORMED|POLICY|VERIFY)_/.test(error.code) && !error.facts.retry;
}
