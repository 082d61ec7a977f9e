/** Turns and removes the pages of a scan before it is recorded. The black areas stay on what they cover. */
import type { HiddenArea, KeptPage, ScanAnswer } from "@attestry/core/client";

/** The vault's editor asks a reason for each area. The counter does not. */
type Area = HiddenArea & { readonly reason?: string };

export interface Arrangement {
  readonly pages: readonly KeptPage[];
  /** On the pages as they are arranged. */
  readonly areas: readonly Area[];
}

export const allPagesOf = (pageCount: number): KeptPage[] =>
  Array.from({ length: pageCount }, (_, index) => ({ page: index + 1, turns: 0 }));

interface ArrangedScan {
  readonly scan: string;
  /** With the removed pages. */
  readonly pageCount: number;
  readonly arrangement: Arrangement;
  /** Pages were removed or areas hidden on an earlier scan, and their content must not be recorded unnoticed. */
  readonly hasLostEdits: boolean;
}

const omitsContent = ({ arrangement, pageCount }: ArrangedScan): boolean =>
  arrangement.areas.length > 0 || arrangement.pages.length < pageCount;

/** An arrangement fits only the scan on which it was made. */
export function fitToScan(
  arranged: ArrangedScan | undefined,
  { scan, pages }: Pick<ScanAnswer, "scan" | "pages">,
): ArrangedScan {
  if (arranged?.scan === scan) return arranged;
  const hasLostEdits = arranged !== undefined && (arranged.hasLostEdits || omitsContent(arranged));
  return { scan, pageCount: pages, arrangement: { pages: allPagesOf(pages), areas: [] }, hasLostEdits };
}

/** A quarter turn clockwise. @param position counts the kept pages, from 1 */
export function turnPage({ pages, areas }: Arrangement, position: number): Arrangement {
  const turnArea = ({ left, top, width, height, ...rest }: Area): Area => ({
    ...rest,
    left: Number(Math.max(0, 1 - top - height).toFixed(4)),
    top: left,
    width: height,
    height: width,
  });
  return {
    pages: pages.map((kept, index) => (index + 1 === position ? { ...kept, turns: (kept.turns + 1) % 4 } : kept)),
    areas: areas.map((area) => (area.page === position ? turnArea(area) : area)),
  };
}

/** A removed page keeps its turns and its black areas, in case it is put back. */
export interface RemovedPage {
  readonly position: number;
  readonly page: KeptPage;
  readonly areas: readonly HiddenArea[];
}

export function removePage({ pages, areas }: Arrangement, position: number): [Arrangement, RemovedPage] {
  const others = areas.filter(({ page }) => page !== position);
  return [
    {
      pages: pages.toSpliced(position - 1, 1),
      areas: others.map((area) => (area.page > position ? { ...area, page: area.page - 1 } : area)),
    },
    { position, page: pages[position - 1] as KeptPage, areas: areas.filter(({ page }) => page === position) },
  ];
}

/** Undoes the last removal. */
export function restorePage({ pages, areas }: Arrangement, removed: RemovedPage): Arrangement {
  const { position } = removed;
  return {
    pages: pages.toSpliced(position - 1, 0, removed.page),
    areas: [
      ...areas.map((area) => (area.page >= position ? { ...area, page: area.page + 1 } : area)),
      ...removed.areas,
    ],
  };
}

/** The pages of a recorded instrument, by its fields. */
export function recordedPagesOf(fieldValues: Partial<Record<string, string>>): KeptPage[] {
  const { pages = "0", "counter-pages": keptPages } = fieldValues;
  return keptPages === undefined ? allPagesOf(Number(pages)) : JSON.parse(keptPages);
}

export function pageUrlOf(register: string, scanId: string, { page, turns }: KeptPage): string {
  return `/v1/registers/${encodeURIComponent(register)}/scans/${scanId}/pages/${page}${turns > 0 ? `?turns=${turns}` : ""}`;
}
