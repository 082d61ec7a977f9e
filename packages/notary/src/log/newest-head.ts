/**
 * The newest head that a process knows. It never goes back. A stored head is accepted only if the log's keys signed it
 * and it extends the known one, so a restored or forked store is detected at once.
 */
import { AttestryError, checkConsistency, equalBytes } from "@attestry/core";
import { createLogReader } from "./log-reader.ts";
import type { CurrentHead, Head, LogStore } from "./store/log-store.ts";

export interface NewestHead {
  /** Undefined only before the first head of a new log. */
  readonly value: CurrentHead | undefined;
  /** Advances to a head that this process has made durable. */
  advanceTo(head: CurrentHead): void;
  /**
   * Reads the store, and advances to its head.
   * @param read returns the stored head, with whatever else is read at the same time
   * @throws FATAL_CORRUPT when it is shorter than the known one, of another log, or not signed by this log's keys
   */
  syncWithStore<T extends { readonly head: CurrentHead | undefined }>(read: () => Promise<T>): Promise<T>;
}

export interface NewestHeadOptions {
  readonly store: LogStore;
  checkHead?(head: CurrentHead): Promise<void>;
  /** Called whenever the head advances, but not for the one at the start. */
  onHead?(head: CurrentHead): void;
}

export function createNewestHead({ store, checkHead, onHead }: NewestHeadOptions): NewestHead {
  const reader = createLogReader(store);
  let newest: CurrentHead | undefined;

  function advanceTo(head: CurrentHead): void {
    if (newest !== undefined && head.size <= newest.size) return;
    store.recordDurableHead(head); // before anybody is served the head
    newest = head;
    onHead?.(head);
  }

  async function check(head: CurrentHead | undefined, knownHead: CurrentHead | undefined): Promise<void> {
    if (knownHead !== undefined && (head?.size ?? 0) < knownHead.size) {
      throw await reportLoss(
        knownHead,
        `The log had ${knownHead.size} entries and now has ${head?.size ?? 0}; it was replaced by an older copy.`,
      );
    }
    if (head === undefined || (knownHead !== undefined && isSameTree(head, knownHead))) return;
    try {
      await checkHead?.(head);
    } catch (cause) {
      const message = `The head at size ${head.size} is not signed by this process's keys. All notaries of a database need the same keys.`;
      throw corruptError(message, cause);
    }
    if (knownHead !== undefined) await checkExtends(head, knownHead);
  }

  async function checkExtends(head: Head, knownHead: Head): Promise<void> {
    const path = await reader.consistencyPath(knownHead.size, head.size);
    try {
      checkConsistency({
        size1: knownHead.size,
        root1: knownHead.rootHash,
        size2: head.size,
        root2: head.rootHash,
        path,
      });
    } catch (cause) {
      throw await reportLoss(
        knownHead,
        `The log at size ${head.size} does not extend the earlier one of ${knownHead.size} entries.`,
        cause,
      );
    }
  }

  async function reportLoss(knownHead: Head, message: string, cause?: unknown): Promise<AttestryError> {
    // A failed report is ignored: this process refuses the store anyway, and reports the loss again next time.
    await store.shared?.reportLoss(knownHead).catch(() => {}); // harmless: tried again
    return corruptError(message, cause);
  }

  return {
    get value(): CurrentHead | undefined {
      return newest;
    },
    advanceTo,
    async syncWithStore(read) {
      const knownHead = newest; // before reading: another batch of this process may become durable meanwhile
      const result = await read();
      await check(result.head, knownHead);
      if (result.head === undefined) return result;
      if (newest === undefined) {
        store.recordDurableHead(result.head);
        newest = result.head;
      } else advanceTo(result.head);
      return result;
    },
  };
}

function isSameTree(a: Head, b: Head): boolean {
  return a.size === b.size && equalBytes(a.rootHash, b.rootHash);
}

function corruptError(message: string, cause?: unknown): AttestryError {
  return new AttestryError("FATAL_CORRUPT", `${message} Run attestry audit.`, { cause });
}
