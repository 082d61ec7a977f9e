/**
 * What each role finds in the menu. It only decides what is offered; the notary checks each request itself.
 * A visitor of the front page does not load it.
 */
import type { MenuItem, MenuRegisters } from "./menu.ts";
import { listStaffLinks, type PortalExtension } from "./portal-extension.ts";
import { hasPermissionIn, type Session } from "./session.ts";

/** Whoever has one of these may open Administration. */
export const adminPermissions: readonly string[] = [
  "issuer:manage",
  "access:manage",
  "vault:manage",
  "action:read",
  "audit:run",
];

/** What fits into one row on a laptop. */
const maxMenuItems = 8;

/** The registers whose applications this person may read. */
export function listQueueRegisters(session: Session, { all, counters }: MenuRegisters): string[] {
  return all.filter((register) => !counters.includes(register) && hasPermissionIn(session, register, "register:read"));
}

/** The registers at whose counters this person records documents. */
export function listOwnCounters(session: Session, { counters, followed = [] }: MenuRegisters): string[] {
  return counters.filter(
    (register) => !followed.includes(register) && hasPermissionIn(session, register, "register:decide"),
  );
}

/** Every page that this member of staff can use. */
export function listStaffPages(
  session: Session,
  registers: MenuRegisters,
  extensions: readonly PortalExtension[],
): MenuItem[] {
  const may = (...permissions: readonly string[]): boolean => hasPermissionIn(session, undefined, ...permissions);
  const [counter] = listOwnCounters(session, registers);
  const dayBook = counter ?? registers.counters.find((register) => hasPermissionIn(session, register, "register:read"));
  const items: (MenuItem | false)[] = [
    { name: "home", href: "/staff" },
    counter !== undefined && { name: "counter", href: `/registers/${counter}/counter` },
    listQueueRegisters(session, registers).length > 0 && { name: "work", href: "/staff/work" },
    dayBook !== undefined && { name: "dayBook", href: `/registers/${dayBook}/day-book`, isMinor: true },
    may("object:read") && { name: "cases", href: "/vault/cases", isMinor: true },
    may("object:read", "object:store", "custody:read") && { name: "vault", href: "/vault" },
    (may("object:store", "entry:notarize", "issuer:manage") || hasNoRole(session)) && {
      name: "notarize",
      href: "/notarize",
    },
    ...listStaffLinks(extensions, "menu", session).map(
      ({ href, label }): MenuItem => ({ name: "extension", href, label, isMinor: true }),
    ),
    may(...adminPermissions) && { name: "admin", href: "/admin" },
    { name: "find", href: "/search" },
    { name: "verify", href: "/" },
    { name: "help", href: "/help", isMinor: true },
  ];
  return items.filter((item) => item !== false);
}

/** Such people can still seal files, with an enrolled key. */
export function hasNoRole({ permissions, registers = [], inCases = [] }: Session): boolean {
  return permissions.length + registers.length + inCases.length === 0;
}

export function listStaffMenu(
  session: Session,
  registers: MenuRegisters,
  extensions: readonly PortalExtension[],
): MenuItem[] {
  const pages = listStaffPages(session, registers, extensions);
  return pages.length > maxMenuItems ? pages.filter(({ isMinor }) => !isMinor) : pages;
}
