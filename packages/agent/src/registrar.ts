/**
 * Registers recordings whenever there is a line. One entry covers all segments up to it, so of each recording only the newest state is sent,
 * and of several recordings the newest first: time is what waiting loses.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { AttestryError, isAttestryError, parseStatement } from "@attestry/core";
import { type Head, type Identity, signAgain } from "./signing.ts";

/** The way to a notary. */
export interface NotaryConnection {
  /**
   * Registers a signed statement and gives its proof file. @throws what it was refused for, or why nobody answers
   * @param isLast whether the recording's proof is made of it: it then needs the checkpoint that the start quotes
   */
  register(statement: Uint8Array, isLast: boolean): Promise<Uint8Array>;
  /** The time by the notary's log, in whole seconds since 1970; undefined when it does not say. */
  time(): Promise<number | undefined>;
}

export interface RegistrarEvents {
  /** `proof` is of the head's statement, or of the same signed as of another time. */
  onRegistered(head: Head, proof: Uint8Array): void;
  /** Told once for each new kind of trouble. */
  onTrouble(error: AttestryError): void;
}

export interface Registrar {
  offer(head: Head): void;
  /** Resolves when all is registered, with what is in the way when it still is after so many milliseconds. */
  settle(patience: number): Promise<AttestryError | undefined>;
  /** What is not registered yet. */
  backlog(): Backlog;
  /** Nothing more is sent when it resolves. */
  stop(): Promise<void>;
}

export interface Backlog {
  /** Marks: segments, gaps, starts and ends. */
  readonly marks: number;
  /** When the oldest of them was made, by the clock that is never set; undefined when there is none. */
  readonly since: number | undefined;
  /** What was in the way the last time. */
  readonly trouble: AttestryError | undefined;
}

/** Milliseconds from one entry to the next: segments that end sooner share one, which keeps entries below a thousandth of the content. */
const pace = 800;
const [firstWait, longestWait] = [250, 30_000];

export function createRegistrar(line: NotaryConnection, identity: () => Identity, events: RegistrarEvents): Registrar {
  const open = new Map<number, Head>();
  /** Of open recordings, how many marks are registered. */
  const done = new Map<number, number>();
  /** Of these the notary took none the last time: the others go first. */
  const refused = new Set<number>();
  const stopping = new AbortController();
  /** Which is under way. */
  let sent: Head | undefined;
  let trouble: AttestryError | undefined;
  let offered = Promise.withResolvers<void>();
  let emptied = Promise.withResolvers<void>();
  let hurry = new AbortController();
  let nudge = new AbortController();
  let wait = firstWait;

  const pause = (wait: number): Promise<void> =>
    sleep(wait, undefined, { signal: AbortSignal.any([hurry.signal, stopping.signal]) }).catch(() => {});

  async function registerNewest(): Promise<void> {
    if ([...open.keys()].every((id) => refused.has(id))) refused.clear();
    const id = Math.max(...[...open.keys()].filter((one) => !refused.has(one)));
    const head = open.get(id) as Head;
    refused.add(id);
    sent = head;
    let proof: Uint8Array;
    try {
      proof = await registerHead(line, identity, head);
    } catch (error) {
      open.set(id, { ...(open.get(id) ?? head), since: head.since });
      throw error;
    } finally {
      sent = undefined;
    }
    events.onRegistered(head, proof);
    refused.delete(id);
    done.set(id, head.size);
    if (open.get(id) === head) open.delete(id);
    if (head.hasEnded) done.delete(id);
  }

  async function work(): Promise<void> {
    while (!stopping.signal.aborted) {
      if (open.size === 0) {
        emptied.resolve();
        await offered.promise;
        offered = Promise.withResolvers();
        continue;
      }
      const began = performance.now();
      try {
        await registerNewest();
        [trouble, wait] = [undefined, firstWait];
        if (open.size > 0 || !hurry.signal.aborted) await pause(Math.max(0, pace - (performance.now() - began)));
      } catch (thrown) {
        const error = isAttestryError(thrown)
          ? thrown
          : new AttestryError("FATAL_INTERNAL", undefined, { cause: thrown });
        if (trouble?.code !== error.code) events.onTrouble(error);
        trouble = error;
        if (!error.facts.retry && refused.size < open.size) continue;
        await sleep(wait, undefined, { signal: AbortSignal.any([nudge.signal, stopping.signal]) }).catch(() => {});
        wait = Math.min(2 * wait, longestWait);
      }
    }
  }
  const working = work();

  return {
    offer(head) {
      const before = open.get(head.id);
      open.set(head.id, before === undefined || before === sent ? head : { ...head, since: before.since });
      offered.resolve();
    },
    async settle(patience) {
      if (open.size === 0) return undefined;
      emptied = Promise.withResolvers();
      hurry.abort();
      nudge.abort(); // it may be in the middle of a long wait
      [nudge, wait] = [new AbortController(), firstWait];
      const enough = new AbortController();
      await Promise.race([emptied.promise, sleep(patience, undefined, { signal: enough.signal }).catch(() => {})]);
      enough.abort();
      hurry = new AbortController();
      return open.size === 0 ? undefined : (trouble ?? new AttestryError("UNAVAILABLE_TIMEOUT"));
    },
    backlog() {
      const waiting = [...open.values()];
      return {
        marks: waiting.reduce((sum, { id, size }) => sum + Math.max(0, size - (done.get(id) ?? 0)), 0),
        since: waiting.length === 0 ? undefined : Math.min(...waiting.map(({ since }) => since)),
        trouble,
      };
    },
    async stop() {
      stopping.abort();
      offered.resolve();
      await working;
    },
  };
}

/**
 * A notary takes no statement from the future, nor under another name than it knows the key by. What a device signed while its clock was
 * ahead, or before it knew its name, is signed again.
 */
async function registerHead(
  line: NotaryConnection,
  identity: () => Identity,
  { statement, hasEnded }: Head,
): Promise<Uint8Array> {
  try {
    return await line.register(statement, hasEnded);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const { issuer, issuedAt } = parseStatement(statement);
    const time = error.code === "POLICY_CLAIMS" ? await line.time() : issuedAt;
    const isSame = time === issuedAt && issuer === identity().issuer;
    if (time === undefined || isSame || error.facts.retry) throw error;
    return line.register(await signAgain(statement, identity(), time), hasEnded);
  }
}
