/** Whether a mapping knew a document's kind, or fell back on `otherwise` (docs/format/feed.md). */
import type { FeedMapping } from "./feed-mapping.ts";

/**
 * `listed-code`: the record has kept its code as `old-kind`, and the mapping lists that code for its kind. `guess`: its row
 * named no kind, or nothing excludes that the kind came from `otherwise`. `row`: its kind cannot be a fallback.
 * @param values the record's fields
 */
export function findKindSource(
  { tables }: FeedMapping,
  { kind = "", "old-kind": oldKind = "" }: Readonly<Record<string, string | undefined>>,
): "listed-code" | "guess" | "row" {
  const { kind: source, "old-kind": codeSource } = tables.find(({ fields }) => fields?.["kind"])?.fields ?? {};
  if (source === undefined) return "row";
  if (!/[\p{L}\p{N}]/u.test(kind)) return "guess";
  if (typeof source === "string" || source.codes === undefined) return "row";
  const keepsCode =
    source.from === (typeof codeSource === "object" && !codeSource.codes ? codeSource.from : codeSource);
  const isListed = Object.entries(source.codes).some(
    ([code, meaning]) => meaning === kind && code.toLowerCase() === oldKind.toLowerCase(),
  );
  if (keepsCode && isListed) return "listed-code";
  return kind === source.otherwise ? "guess" : "row";
}
