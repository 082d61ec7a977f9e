/** What a page is: its address, and how its code and texts are loaded. */
import { h, type VNode } from "preact";
import type { Language } from "./language.ts";
import type { PageEntry } from "./page-entry.ts";
import type { PageProps } from "./page-props.ts";

interface PageWords {
  /** The title of the browser's tab, until the page has a heading. */
  readonly title: string;
}

export function definePage<Words extends PageWords>(
  name: string,
  path: RegExp,
  load: () => Promise<{ readonly Page: (props: PageProps<Words>) => VNode }>,
  dictionaries: Readonly<Record<Language, () => Promise<{ readonly words: Words }>>>,
): PageEntry {
  return {
    name,
    path,
    async load(language, route) {
      const [{ Page }, { words }] = await Promise.all([load(), dictionaries[language]()]);
      const isRegisterPage = route.params["register"] !== undefined && "terms" in words;
      const pageWords = isRegisterPage
        ? await (await import("./pages/registers/terms.ts")).loadWords(words, route)
        : words;
      return { title: words.title, content: h(Page, { words: pageWords, route }) };
    },
  };
}

/** Apart from the other pages, so that its first load does without their list. */
export const frontPage: PageEntry = definePage("verify", /^\/$/, () => import("./pages/verify/index.tsx"), {
  en: () => import("./words/en/verify.ts"),
  es: () => import("./words/es/verify.ts"),
});
