/** Decides when indexing gives way. Requests and imports go first, unless a request waits for the index itself. */
import { setTimeout as sleep } from "node:timers/promises";
import type { IsAwaited } from "@attestry/platform/internal/system";

export interface IndexingPriority {
  readonly isAwaited: IsAwaited;
  /** Marks the index as awaited until the work has ended. */
  forRequest<T>(work: Promise<T>): Promise<T>;
  /** Called for each request of an import, and disposed of at its end. */
  postpone(): Disposable;
  isImporting(): boolean;
  /** Also true between two requests of an import. */
  isPostponed(): boolean;
  /** Resolves when indexing is not postponed, or is awaited. */
  waitForImports(): Promise<void>;
}

/** An import's next request is expected within this time. */
const maxImportGapMs = 1000;
const pollIntervalMs = 20;

export function createIndexingPriority(): IndexingPriority {
  let waitingCount = 0;
  let importCount = 0;
  let postponedUntil = 0;
  const isAwaited = (): boolean => waitingCount > 0;
  const isPostponed = (): boolean => importCount > 0 || performance.now() < postponedUntil;
  return {
    isAwaited,
    isPostponed,
    isImporting: () => importCount > 0,
    forRequest(work) {
      waitingCount += 1;
      return work.finally(() => waitingCount--);
    },
    postpone() {
      importCount += 1;
      return {
        [Symbol.dispose]() {
          importCount -= 1;
          postponedUntil = performance.now() + maxImportGapMs;
        },
      };
    },
    async waitForImports() {
      while (isPostponed() && !isAwaited()) await sleep(pollIntervalMs);
    },
  };
}
