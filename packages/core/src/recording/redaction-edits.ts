/** The changes of a redacted copy that no box or range of a recipe describes (docs/format/recording.md, "Edits"). */
import { asArray, asInteger, asText, type CborValue } from "../cose/cbor.ts";
import { AttestryError } from "../errors.ts";

export interface RecipeEdit {
  /** Areas of pages were blacked out, whole pages were removed, or another program made the copy. */
  readonly kind: "covered" | "removed" | "elsewhere";
  /** Public, like the whole statement. */
  readonly reason: string;
  /** Pages of the original, from 1. Empty for `elsewhere`. */
  readonly pages: readonly number[];
}

const code = "MALFORMED_STATEMENT";
const kinds = ["covered", "removed", "elsewhere"] as const;
const maxEdits = 200;

export function editsToCbor(edits: readonly RecipeEdit[]): CborValue {
  return edits.map(({ kind, reason, pages }) => [kinds.indexOf(kind), reason, [...pages]]);
}

/** @throws MALFORMED_STATEMENT */
export function editsFromCbor(value: CborValue): RecipeEdit[] {
  const list = asArray(value, "The list of edits", code);
  if (list.length === 0 || list.length > maxEdits)
    throw new AttestryError(code, `A copy has 1 to ${maxEdits} different reasons.`);
  return list.map((item) => {
    const [kindIndex, reason, pageList, ...rest] = asArray(item, "An edit", code);
    const kind = kinds[asInteger(kindIndex, "An edit's kind", code, 0)];
    const pages = asArray(pageList, "An edit's pages", code).map((page) => asInteger(page, "A page", code, 1));
    if (kind === undefined || rest.length > 0 || (pages.length === 0) !== (kind === "elsewhere"))
      throw new AttestryError(code, "An edit is [kind, reason, pages].");
    return { kind, reason: asText(reason, "A reason", code), pages };
  });
}
