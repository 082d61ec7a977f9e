/** Who is looking, with what the menu and the home page must know of the office's registers. */
import type { MenuRegisters } from "./menu.ts";
import { isMirror } from "./mirror.ts";
import { officeRegisters, staffedRegisters } from "./office.ts";
import { fetchSession, hasPermissionIn, type Session } from "./session.ts";
import { type Remote, useRemote } from "./use-remote.ts";

export interface Viewer {
  readonly session: Session;
  readonly registers: MenuRegisters;
}

/** Enough for the public's menu. */
export const publicRegisters: MenuRegisters = { all: officeRegisters, staffed: staffedRegisters, counters: [] };

/** Undefined on a mirror, which has no sessions. */
export function useViewer(): Remote<Viewer | undefined> {
  return useRemote(async () => {
    if (isMirror) return undefined;
    const session = await fetchSession();
    const ownRegisters = officeRegisters.filter((register) =>
      hasPermissionIn(session, register, "register:read", "register:configure"),
    );
    if (ownRegisters.length === 0) return { session, registers: publicRegisters };

    const { fetchOwnCounters } = await import("./own-counters.ts");
    return { session, registers: { ...publicRegisters, ...(await fetchOwnCounters(session, ownRegisters)) } };
  }, "viewer");
}
