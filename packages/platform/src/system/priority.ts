/** The priority of the processes that work beside a notary. */
import { constants, getPriority, setPriority } from "node:os";

/**
 * Raises `nice` by five, which gives the process a third of the processor time of one of the notary's threads. At the
 * lowest priority it would get a seventieth, so an attacker who keeps the notary busy could delay an audit for
 * days. On Windows the priority levels are ten apart.
 */
export function lowerPriority(pid: number): void {
  const steps = process.platform === "win32" ? 10 : 5;
  try {
    setPriority(pid, Math.min(getPriority() + steps, constants.priority.PRIORITY_LOW));
  } catch {
    // harmless: optional; the priority cannot be lowered, so the process competes with the notary.
  }
}
