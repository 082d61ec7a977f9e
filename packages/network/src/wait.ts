/** Polls until a condition holds. */
import { setTimeout as sleep } from "node:timers/promises";

/** @returns Whether the condition became true in time. It is tested at least once. */
export async function waitFor(isSo: () => Promise<boolean>, patienceMs: number): Promise<boolean> {
  for (const deadline = performance.now() + patienceMs; ; await sleep(200)) {
    if (await isSo()) return true;
    if (performance.now() >= deadline) return false;
  }
}
