/**
 * Writes register steps and rule files to the log in batches. They are first stored as pending, then registered in the
 * log, and only then take effect. Anything found pending after a crash or a log outage is resumed: registering the same
 * statement again returns the same entry.
 */
import { isAttestryError, parseStatement } from "@attestry/core";
import {
  closedSubject,
  erasureContentType,
  recordSubject,
  rulesContentType,
  rulesSubject,
  stepContentType,
} from "@attestry/core/register";
import type { EventKind, NotaryIssuer } from "../../access/notary-issuer.ts";
import { findNewest } from "../../log/search.ts";
import type { Notary } from "../../notary/notary.ts";
import type { NewPending, Pending, RegisterStore, Secret } from "../store.ts";

/** The content type of statements that mark an extract as outdated; they are about its entry's leaf hash. */
export const outdatedContentType = "application/vnd.attestry.register-outdated";

/** What is to be registered. */
export type NewEvent = Omit<NewPending, "statement" | "kind"> & {
  readonly kind: "rules" | "step";
  /** A step's subject in the log (`logSubjectOf`); default: `closedSubject`. */
  readonly subject?: string;
};

export interface RegisterLogWriter {
  /**
   * When it resolves, all are in the log and in effect. Concurrent calls share a batch, so wait for this before
   * changing the same record again.
   * @throws PUSHBACK, UNAVAILABLE_*, FATAL_*, after which the next `settle` resumes what is pending;
   * POLICY_ISSUER_REVOKED
   */
  record(events: readonly NewEvent[], secrets?: readonly Secret[]): Promise<void>;
  /**
   * Registers the hash of the erasure (`encodeErasure`), then deletes its values. Returns the log entry. If
   * interrupted, the next `settle` finishes it.
   * @throws as `record`
   */
  erase(erasure: {
    readonly register: string;
    readonly record: string;
    readonly body: Uint8Array;
    readonly subject?: string;
  }): Promise<number>;
  /** Finishes what was left pending, so that the next decision sees it. @throws as `record` */
  settle(): Promise<void>;
  /** Another notary may have left something pending, or finished what this one left. */
  lookAgain(): void;
  /** At start-up: as `settle`, and marks the outdated extracts that a crash left unmarked. @throws as `record` */
  recover(): Promise<void>;
}

export interface RegisterLogWriterParts {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly notary: Pick<Notary, "find">;
  /** Called when there are new rule files, before anything depends on them. */
  readonly onRules?: (() => Promise<void>) | undefined;
}

/** Statements that go into the log together. */
const batchLength = 2048;

/** A pending item and its waiting caller. */
interface Waiting {
  readonly pending: Pending;
  /** Called once, with its log entry or the error. */
  ended(entry: number | undefined, reason?: unknown): void;
}

export function createRegisterLogWriter({ store, issuer, notary, onRules }: RegisterLogWriterParts): RegisterLogWriter {
  /** What is pending in the store, the oldest first. */
  const queue: Waiting[] = [];
  let working: Promise<void> | undefined;
  let settling: Promise<void> | undefined;
  /** Whether the log failed to accept a batch, or the previous run's pending items have not been checked yet. */
  let isStuck = true;
  let isRead = false;

  /** Writes the whole queue to the log. @throws when the log is not accepting entries */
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

  /** The log may have accepted earlier what it refuses now, if the response was lost. */
  async function findEntry({ statement }: Pending): Promise<number | undefined> {
    const { digest, subject, issuedAt, issuer: name } = parseStatement(statement);
    const found = await findNewest(notary, { digest, subject, issuer: name });
    return found?.statement.issuedAt === issuedAt ? found?.index : undefined;
  }

  /** Stores them as pending, then writes them to the log. Returns the last entry. */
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

  /** Re-signs pending statements of an earlier key that are not in the log: its new entries no longer count. */
  async function renew(): Promise<void> {
    for (const pending of await store.listPending()) {
      const { issuer: name, subject, contentType = "", relation } = parseStatement(pending.statement);
      if (name === issuer.name || (await findEntry(pending)) !== undefined) continue;
      const about = { subject, contentType, ...(relation && { relation }) };
      await store.signAnew(pending, await issuer.sign(relation?.target ?? pending.body, about));
    }
  }

  /** Marks outdated extracts in the log. */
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
    async erase({ register, body, subject = closedSubject }) {
      const about = { contentType: erasureContentType, subject };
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

function aboutOf({ kind, register, after: [own], subject = closedSubject }: NewEvent): EventKind {
  if (kind === "rules" || own === undefined) return { contentType: rulesContentType, subject: rulesSubject(register) };
  return { contentType: stepContentType, subject };
}

/** Whether the log's refusal is permanent. */
function isRefusal(error: unknown): boolean {
  return isAttestryError(error) && /^(MALFORMED|POLICY|VERIFY)_/.test(error.code) && !error.facts.retry;
}
