/** The simulation's clock. It replaces this process's own, so that notaries, clients, audit and repair all follow it. */
import type { TestContext } from "node:test";

/**
 * The date stands still between the calls of the returned function, which moves it by that many seconds. The monotonic
 * clock runs on, and moves by as much. Timers are not affected.
 */
export function controlClock(t: TestContext): (seconds: number) => void {
  t.mock.timers.enable({ apis: ["Date"], now: Date.UTC(2026, 0, 5, 9) });
  const real = performance.now.bind(performance);
  let ahead = 0;
  // `t.mock.method` would keep a record of each call.
  Object.defineProperty(performance, "now", { value: () => real() + ahead, configurable: true });
  t.after(() => Reflect.deleteProperty(performance, "now"));
  return (seconds) => {
    ahead += seconds * 1000;
    t.mock.timers.setTime(Date.now() + seconds * 1000);
  };
}
