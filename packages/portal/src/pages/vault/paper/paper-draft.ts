/** What a custodian has changed in a paper so far, and the request that follows from it. */
import type { PageChanges } from "@attestry/core/internal/redaction";
import { looseObject, tryParseJson, v } from "@attestry/core/internal/schema";
import { type Arrangement, allPagesOf } from "../../registers/counter/page-arrangement.ts";

export interface PaperDraft extends Arrangement {
  /** Why a page of the original is removed, by its number. */
  readonly removalReasons: Readonly<Record<string, string>>;
}

const fraction = v.number();
const draftSchema = looseObject({
  pages: v.array(looseObject({ page: v.number(), turns: v.number() })),
  areas: v.array(
    looseObject({
      page: v.number(),
      left: fraction,
      top: fraction,
      width: fraction,
      height: fraction,
      reason: v.string(),
    }),
  ),
  removalReasons: v.record(v.string(), v.string()),
});

export const createEmptyDraft = (pageCount: number): PaperDraft => ({
  pages: allPagesOf(pageCount),
  areas: [],
  removalReasons: {},
});

export const parsePaperDraft = (text: string): PaperDraft | undefined => tryParseJson(text, draftSchema);

/** A new area begins with the reason of the one before it, since most areas of a paper share a few reasons. */
export function withArrangement(draft: PaperDraft, { pages, areas }: Arrangement): PaperDraft {
  const lastReason = draft.areas.at(-1)?.reason ?? "";
  return { ...draft, pages, areas: areas.map((area) => ({ ...area, reason: area.reason ?? lastReason })) };
}

/** The editor counts the pages that are kept. The request counts those of the original. */
export function toPageChanges({ pages, areas, removalReasons }: PaperDraft, pageCount: number): Required<PageChanges> {
  return {
    areas: areas.map(({ page, reason = "", ...sides }) => ({ ...sides, page: pages[page - 1]?.page ?? 0, reason })),
    removed: allPagesOf(pageCount)
      .filter(({ page }) => !pages.some((kept) => kept.page === page))
      .map(({ page }) => ({ page, reason: removalReasons[page] ?? "" })),
    turned: pages.filter(({ turns }) => turns > 0),
  };
}
