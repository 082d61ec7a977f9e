/** What each role finds in the menu. It only decides what is offered; the notary checks each request itself. */
import { hasPermissionIn, type Session } from "./session.ts";

export interface MenuItem {
  readonly name:
    | "find"
    | "verify"
    | "apply"
    | "help"
    | "home"
    | "counter"
    | "work"
    | "dayBook"
    | "cases"
    | "vault"
    | "notarize"
    | "guards"
    | "admin";
  readonly href: string;
  /** Left to the home page if the menu would be long. */
  readonly isMinor?: boolean;
}

/** The office's registers. */
export interface MenuRegisters {
  readonly all: readonly string[];
  /** Those that take applications. */
  readonly staffed: readonly string[];
  /** Those in which clerks record documents at a counter. */
  readonly counters: readonly string[];
  /** Those of `counters` whose documents are recorded in the office's own system instead. */
  readonly followed?: readonly string[];
}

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
export function listStaffPages(session: Session, registers: MenuRegisters): MenuItem[] {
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
    may("audit:run") && { name: "guards", href: "/guards", isMinor: true },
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

export function listMenuItems(session: Session | undefined, registers: MenuRegisters): MenuItem[] {
  if (session?.signedIn === true) {
    const pages = listStaffPages(session, registers);
    return pages.length > maxMenuItems ? pages.filter(({ isMinor }) => !isMinor) : pages;
  }
  return [
    { name: "find", href: "/search" },
    { name: "verify", href: "/" },
    ...(registers.staffed.length > 0 ? [{ name: "apply", href: "/apply" } as const] : []),
    { name: "help", href: "/help" },
  ];
}

/** Pages that belong to an item, though their address does not begin with the item's. The first match counts. */
const ownersByPath: readonly (readonly [RegExp, MenuItem["name"]])[] = [
  [/^\/registers\/[^/]+\/work$/, "work"],
  [/^\/registers\/(passkey|mine|get-copy|[^/]+\/(apply|get-copy))$/, "apply"],
  [/^\/(registers(?!\/[^/]+\/(fees|import)$)|entry)\b/, "find"],
];

/** The item under which the page at that path lies. */
export function findCurrentItem(items: readonly MenuItem[], path: string): MenuItem | undefined {
  const owner = ownersByPath.find(([pattern]) => pattern.test(path))?.[1];
  return (
    items.find(({ href }) => href === path) ??
    items.find(({ href, name }) => name === owner || path.startsWith(`${href}/`))
  );
}
