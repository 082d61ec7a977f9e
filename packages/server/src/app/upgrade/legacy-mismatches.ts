/** Earlier versions saved a mismatch as an English description, in `alarms.json` and in the notaries' shared note. */
import { type Schema, v, wholeNumber } from "@attestry/core/internal/schema";
import { describeStoredItem, itemWordings, type Mismatch, type StoredItem } from "@attestry/notary/internal/map";

interface DescribedMismatch {
  readonly part: string;
  readonly what: string;
  readonly time: number;
}

export type SavedMismatch = Mismatch | DescribedMismatch;

const commonFields = { part: v.string(), time: wholeNumber(0, 2 ** 40) };
const optionalText = v.exactOptional(v.string());
const codedMismatchSchema = v.object({
  ...commonFields,
  kind: v.string(),
  register: optionalText,
  id: optionalText,
  place: optionalText,
});

/** Reads a mismatch of any version, in today's form. */
export const savedMismatchSchema: Schema<Mismatch> = v.pipe(
  v.union([codedMismatchSchema, v.strictObject({ ...commonFields, what: v.string() })]),
  v.transform((saved): Mismatch => upgradeMismatch(saved)),
);

/** A description that no kind has keeps its words, under the kind "other". */
export function upgradeMismatch(saved: SavedMismatch): Mismatch {
  if ("kind" in saved) return saved;
  const [, description = saved.what, register] = /^(.*) of the register "([^"]*)"$/s.exec(saved.what) ?? [];
  return {
    part: saved.part,
    ...parseDescription(description),
    ...(register !== undefined && { register }),
    time: saved.time,
  };
}

function parseDescription(description: string): Omit<StoredItem, "part"> {
  for (const [kind, wording] of itemWordings) {
    const [, , genericWording] = wording;
    if (genericWording === description) return { kind };
  }
  for (const [kind, wording] of itemWordings) {
    const [, template] = wording;
    const pattern = template?.replace("{id}", "(?<id>.+?)").replace("{place}", "(?<place>.+)");
    const groups = pattern === undefined ? undefined : new RegExp(`^${pattern}$`, "s").exec(description)?.groups;
    if (groups === undefined) continue;
    const unescaped = { kind, ...groups, id: groups["id"]?.replace(/\\(["\\])/g, "$1") };
    return describeStoredItem(unescaped) === description ? unescaped : { kind, ...groups };
  }
  return { kind: "other" };
}
