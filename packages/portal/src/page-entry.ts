/** A page in the list of pages. */
import type { ComponentChildren } from "preact";
import type { Language } from "./language.ts";
import type { Route } from "./page-props.ts";

export interface LoadedPage {
  readonly title: string;
  readonly content: ComponentChildren;
}

export interface PageEntry {
  readonly name: string;
  readonly path: RegExp;
  /** Whether the page answers for that query. Default: for any. */
  accepts?(query: URLSearchParams): boolean;
  load(language: Language, route: Route): Promise<LoadedPage>;
}
