import type { TestContext } from "node:test";

/** Replaces the clock, and returns a function that lets milliseconds pass. */
export function fakeClock(t: TestContext): (milliseconds: number) => Promise<void> {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"], now: 0 });
  t.mock.method(performance, "now", () => Date.now());
  return async (milliseconds) => {
    await new Promise(setImmediate);
    for (let left = milliseconds; left > 0; left--) {
      t.mock.timers.tick(1);
      await new Promise(setImmediate);
    }
  };
}
