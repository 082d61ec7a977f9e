/** The counters among the registers in which somebody works. The public does not load this. */
import type { MenuRegisters } from "./menu.ts";
import { hasPermissionIn, type Session } from "./session.ts";

export async function fetchOwnCounters(
  session: Session,
  ownRegisters: readonly string[],
): Promise<Pick<MenuRegisters, "counters" | "followed">> {
  const counters = await (await import("./profiles.ts")).listCounters(ownRegisters);
  const ownCounters = counters.filter((register) => hasPermissionIn(session, register, "register:decide"));
  const followed = ownCounters.length === 0 ? [] : await (await import("./counter-state.ts")).listFollowed(ownCounters);
  return { counters, followed };
}
