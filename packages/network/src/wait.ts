/** Polls until a condition holds. */
import { setTimeout as sleep } from "node:timers/promises";

/** @returns Whether the condition became true in time. */
export async function waitFor(isSo: () => Promise<boolean>, patienceMs: number): Promise<boolean> {
  for (const deadline = performance.now() + patienceMs; performance.now() < deadline; await sleep(200)) {
    if (await isSo()) return true;
  }
  return false;
}
