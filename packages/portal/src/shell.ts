/** The context of all components: the language, the shared texts, and navigation. */
import { formatNumber } from "@attestry/core/internal/format";
import { type Context, createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Language } from "./language.ts";
import type { words } from "./words/en/common.ts";

export type CommonWords = typeof words;

export interface Shell {
  readonly language: Language;
  readonly words: CommonWords;
  /** Name of the open page. */
  readonly pageName: string;
  /** The open page's address, decrypted. The browser's own changes earlier, while the next page is loading. */
  readonly url: URL;
  /** Shows the open page anew, with none of its state. */
  reopenPage(): void;
  /** Navigates to an address of the portal. */
  navigate(href: string): void;
  setLanguage(language: Language): void;
}

export const ShellContext: Context<Shell | undefined> = createContext<Shell | undefined>(undefined);

export function useShell(): Shell {
  const shell = useContext(ShellContext);
  if (shell === undefined) throw new Error("A component of the portal is used outside of it.");
  return shell;
}

/** Writes numbers as the page's language does. */
export function useNumberFormat(): (value: number) => string {
  const { language } = useShell();
  return (value) => formatNumber(value, language);
}
