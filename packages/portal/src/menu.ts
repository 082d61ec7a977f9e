/** The menu's items, and the public's menu. */
import type { ExtensionLink } from "./portal-extension.ts";
import type { Shell } from "./shell.ts";

interface OwnItem {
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
    | "admin";
  readonly href: string;
}

export type MenuItem = (OwnItem | (ExtensionLink & { readonly name: "extension" })) & {
  /** Left to the home page if the menu would be long. */
  readonly isMinor?: boolean;
};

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

export function listPublicMenu(registers: MenuRegisters): MenuItem[] {
  return [
    { name: "find", href: "/search" },
    { name: "verify", href: "/" },
    ...(registers.staffed.length > 0 ? [{ name: "apply", href: "/apply" } as const] : []),
    { name: "help", href: "/help" },
  ];
}

export function menuLabelOf(item: MenuItem, { words, language }: Pick<Shell, "words" | "language">): string {
  return item.name === "extension" ? item.label[language] : words.pages[item.name];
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
