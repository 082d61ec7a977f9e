/**
 * The pages: each one's address, code and texts, loaded when it is opened. A page is a folder in `pages/` that exports
 * `Page`, and a dictionary for each language in `words/`.
 */
import { h } from "preact";
import { definePage, frontPage } from "./define-page.ts";
import { extensions } from "./extensions.ts";
import type { PageEntry } from "./page-entry.ts";
import type { Route } from "./page-props.ts";
import { ExtensionsContext } from "./portal-extension.ts";

const registerWords = {
  en: () => import("./words/en/registers.ts"),
  es: () => import("./words/es/registers.ts"),
};
const applicationWords = {
  en: () => import("./words/en/register-application.ts"),
  es: () => import("./words/es/register-application.ts"),
};
const counterWords = {
  en: () => import("./words/en/register-counter.ts"),
  es: () => import("./words/es/register-counter.ts"),
};
const staffWords = {
  en: () => import("./words/en/staff.ts"),
  es: () => import("./words/es/staff.ts"),
};
const recordPath = /^\/registers\/(?<register>[^/]+)\/records\/(?<number>[^/]+)$/;
const correctionPath = /^\/registers\/(?<register>[^/]+)\/records\/(?<number>[^/]+)\/correct$/;
const applicationPath = /^\/registers\/(?<register>[^/]+)\/applications\/(?<number>[1-9]\d{0,15})$/;
const copyPath = /^\/registers\/(?<register>[^/]+)\/copies\/(?<number>[^/]+)$/;
const extractPath = /^\/registers\/(?<register>[^/]+)\/extracts\/(?<number>[^/]+)$/;

const innerPages: readonly PageEntry[] = [
  definePage("entry", /^\/entry\/(?<index>0|[1-9]\d{0,15})$/, () => import("./pages/entry/index.tsx"), {
    en: () => import("./words/en/entry.ts"),
    es: () => import("./words/es/entry.ts"),
  }),
  {
    ...definePage("entry", /^\/search$/, () => import("./pages/entry/by-number.tsx"), {
      en: () => import("./words/en/by-number.ts"),
      es: () => import("./words/es/by-number.ts"),
    }),
    // The address that is printed on sealed PDFs.
    accepts: (query) => Boolean(query.get("subject")) && [...query.keys()].every((key) => /^(subject|lang)$/.test(key)),
  },
  definePage("apply", /^\/apply$/, () => import("./pages/apply/index.tsx"), {
    en: () => import("./words/en/apply.ts"),
    es: () => import("./words/es/apply.ts"),
  }),
  definePage("search", /^\/search$/, () => import("./pages/search/index.tsx"), {
    en: () => import("./words/en/search.ts"),
    es: () => import("./words/es/search.ts"),
  }),
  definePage("registers", /^\/registers$/, () => import("./pages/registers/index.tsx"), registerWords),
  definePage("registers", recordPath, () => import("./pages/registers/record/index.tsx"), registerWords),
  definePage(
    "registers",
    /^\/registers\/passkey$/,
    () => import("./pages/registers/passkey/index.tsx"),
    applicationWords,
  ),
  definePage(
    "registers",
    /^\/registers\/card$/,
    () => import("./pages/registers/naming/card-page.tsx"),
    applicationWords,
  ),
  definePage(
    "registers",
    /^\/registers\/invitation$/,
    () => import("./pages/registers/naming/invitation-page.tsx"),
    applicationWords,
  ),
  definePage("registers", /^\/registers\/get-copy$/, () => import("./pages/registers/get-copy/choose.tsx"), {
    en: () => import("./words/en/paper-offers.ts"),
    es: () => import("./words/es/paper-offers.ts"),
  }),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/get-copy$/,
    () => import("./pages/registers/get-copy/index.tsx"),
    {
      en: () => import("./words/en/get-copy.ts"),
      es: () => import("./words/es/get-copy.ts"),
    },
  ),
  definePage("registers", /^\/registers\/alerts$/, () => import("./pages/registers/alerts/index.tsx"), registerWords),
  definePage("registers", /^\/registers\/mine$/, () => import("./pages/registers/mine/index.tsx"), applicationWords),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/?$/,
    () => import("./pages/registers/index.tsx"),
    registerWords,
  ),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/apply$/,
    () => import("./pages/registers/apply/index.tsx"),
    applicationWords,
  ),
  definePage("registers", correctionPath, () => import("./pages/registers/correct/index.tsx"), {
    en: () => import("./words/en/register-correction.ts"),
    es: () => import("./words/es/register-correction.ts"),
  }),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/counter$/,
    () => import("./pages/registers/counter/index.tsx"),
    counterWords,
  ),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/fees$/,
    () => import("./pages/registers/counter/terms/index.tsx"),
    {
      en: () => import("./words/en/counter-terms.ts"),
      es: () => import("./words/es/counter-terms.ts"),
    },
  ),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/old-index$/,
    () => import("./pages/registers/old-index/index.tsx"),
    counterWords,
  ),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/name-alerts$/,
    () => import("./pages/registers/counter/name-alerts.tsx"),
    counterWords,
  ),
  definePage("registers", applicationPath, () => import("./pages/registers/application/index.tsx"), applicationWords),
  definePage("registers", /^\/registers\/(?<register>[^/]+)\/work$/, () => import("./pages/registers/work/index.tsx"), {
    en: () => import("./words/en/register-work.ts"),
    es: () => import("./words/es/register-work.ts"),
  }),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/import$/,
    () => import("./pages/registers/import/index.tsx"),
    {
      en: () => import("./words/en/register-import.ts"),
      es: () => import("./words/es/register-import.ts"),
    },
  ),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/identify$/,
    () => import("./pages/registers/identification/index.tsx"),
    {
      en: () => import("./words/en/register-identification.ts"),
      es: () => import("./words/es/register-identification.ts"),
    },
  ),
  definePage(
    "registers",
    /^\/registers\/(?<register>[^/]+)\/day-book$/,
    () => import("./pages/registers/day-book/index.tsx"),
    registerWords,
  ),
  definePage("registers", extractPath, () => import("./pages/registers/extract/index.tsx"), {
    en: () => import("./words/en/register-extract.ts"),
    es: () => import("./words/es/register-extract.ts"),
  }),
  definePage("registers", copyPath, () => import("./pages/registers/copy/index.tsx"), {
    en: () => import("./words/en/register-copy.ts"),
    es: () => import("./words/es/register-copy.ts"),
  }),
  definePage("help", /^\/(?<topic>help|accessibility|privacy)$/, () => import("./pages/help/index.tsx"), {
    en: () => import("./words/en/help.ts"),
    es: () => import("./words/es/help.ts"),
  }),
  definePage("manual", /^\/manual(?:\/(?!files\/)(?<name>.*))?$/, () => import("./pages/manual/index.tsx"), {
    en: () => import("./words/en/manual.ts"),
    es: () => import("./words/es/manual.ts"),
  }),
  definePage("status", /^\/status$/, () => import("./pages/status/index.tsx"), {
    en: () => import("./words/en/status.ts"),
    es: () => import("./words/es/status.ts"),
  }),
  definePage("notarize", /^\/notarize$/, () => import("./pages/notarize/index.tsx"), {
    en: () => import("./words/en/notarize.ts"),
    es: () => import("./words/es/notarize.ts"),
  }),
  definePage(
    "vault",
    /^\/vault(?:\/(?<ref>[a-z2-7]{26}|[0-9a-f]{64})|\/(?<list>cases|disposal))?$/,
    () => import("./pages/vault/index.tsx"),
    {
      en: () => import("./words/en/vault.ts"),
      es: () => import("./words/es/vault.ts"),
    },
  ),
  definePage("receive", /^\/receive$/, () => import("./pages/receive/index.tsx"), {
    en: () => import("./words/en/receive.ts"),
    es: () => import("./words/es/receive.ts"),
  }),
  definePage("staff", /^\/staff$/, () => import("./pages/staff/index.tsx"), staffWords),
  definePage("staff", /^\/staff\/work$/, () => import("./pages/staff/work.tsx"), staffWords),
  definePage("staff", /^\/staff\/invitation$/, () => import("./pages/staff/invitation.tsx"), staffWords),
  definePage("staff", /^\/staff\/approvals$/, () => import("./pages/staff/approvals.tsx"), staffWords),
  ...extensions.flatMap((extension) => extension.pages),
  definePage("admin", /^\/admin\/registers$/, () => import("./pages/registers/design/index.tsx"), {
    en: () => import("./words/en/register-design.ts"),
    es: () => import("./words/es/register-design.ts"),
  }),
  definePage("admin", /^\/admin(?:\/(?<section>[a-z]+))?$/, () => import("./pages/admin/index.tsx"), {
    en: () => import("./words/en/admin.ts"),
    es: () => import("./words/es/admin.ts"),
  }),
];

/** Gives the page's components the extensions. */
function withExtensions(page: PageEntry): PageEntry {
  return {
    ...page,
    async load(language, route) {
      const { title, content } = await page.load(language, route);
      return { title, content: h(ExtensionsContext.Provider, { value: extensions }, content) };
    },
  };
}

export const pages: readonly PageEntry[] = [frontPage, ...innerPages.map(withExtensions)];

/** For every other address. */
export const notFoundPage: PageEntry = definePage("missing", /^/, () => import("./pages/missing/index.tsx"), {
  en: () => import("./words/en/missing.ts"),
  es: () => import("./words/es/missing.ts"),
});

/** The page at an address, with its parameters; undefined when there is none. */
export function findPage(url: URL): { readonly page: PageEntry; readonly route: Route } | undefined {
  for (const entry of pages) {
    const match = entry.path.exec(url.pathname);
    if (match !== null && entry.accepts?.(url.searchParams) !== false)
      return { page: entry, route: { path: url.pathname, query: url.searchParams, params: { ...match.groups } } };
  }
  return undefined;
}
