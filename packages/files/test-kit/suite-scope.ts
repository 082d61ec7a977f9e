import { after } from "node:test";

/**
 * Collects clean-ups until the suite or file in which it is called ends. A `before` hook needs it, since an `after` that
 * is added inside a hook runs when that hook ends.
 */
export function createSuiteScope(): { after(cleanUp: () => void | Promise<void>): void } {
  const cleanUps = new AsyncDisposableStack();
  after(() => cleanUps.disposeAsync());
  return { after: (cleanUp) => cleanUps.defer(cleanUp) };
}
