/** How far an audit has come, so that one that was interrupted need not begin again. */
import type { AuditFinding } from "./finding.ts";

/**
 * Named values that can be cloned. A part of the audit writes a bookmark only after it has yielded all findings up to
 * that point. Bookmarks are stored only while the audit has no finding, so an audit that continues has no earlier
 * findings to repeat.
 */
export interface AuditBookmarks {
  get(name: string): unknown;
  set(name: string, value: unknown): void;
}

/** Runs a piece of the audit, unless it is bookmarked as done, and returns its result. */
export async function* runBookmarked<Result>(
  bookmarks: AuditBookmarks | undefined,
  name: string,
  run: () => AsyncGenerator<AuditFinding, Result>,
): AsyncGenerator<AuditFinding, Result> {
  const bookmark = bookmarks?.get(name) as { readonly result: Result } | undefined;
  if (bookmark !== undefined) return bookmark.result;
  const result = yield* run();
  bookmarks?.set(name, { result });
  return result;
}
