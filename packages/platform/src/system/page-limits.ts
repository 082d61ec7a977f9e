/** The fixed limits on what one request reads. A test can lower them, to reach them with little data. */

interface PageLimits {
  readonly pageSize: number;
  readonly maxMisses: number;
}

const unlimited: PageLimits = { pageSize: Number.POSITIVE_INFINITY, maxMisses: Number.POSITIVE_INFINITY };
let ceilings = unlimited;

/** How many items a page has. */
export function definePageSize(size: number): () => number {
  return () => Math.min(size, ceilings.pageSize);
}

/** After how many items that do not match a search returns a shorter page. */
export function defineMaxMisses(count: number): () => number {
  return () => Math.min(count, ceilings.maxMisses);
}

/** Lowers these limits in the whole process. */
export function limitPagesForTest(limits: Partial<PageLimits>): Disposable {
  ceilings = { ...unlimited, ...limits };
  return {
    [Symbol.dispose]() {
      ceilings = unlimited;
    },
  };
}
