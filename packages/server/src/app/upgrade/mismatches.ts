/** Earlier versions saved a mismatch as an English description, in `alarms.json` and in the notaries' shared note. */
import { type Schema, v, wholeNumber } from "@attestry/core/internal/schema";
import type { Mismatch } from "../../log/map/mismatches.ts";
import { describeStored, type StoredItem, wordings } from "../../log/map/stored-item.ts";

interface DescribedMismatch {
  readonly part: string;
  readonly what: string;
  readonly time: number;
}

export type SavedMismatch = Mismatch | DescribedMismatch;

const common = { part: v.string(), time: wholeNumber(0, 2 ** 40) };
const code = v.exactOptional(v.string());
const coded = v.object({ ...common, kind: v.string(), register: code, id: code, place: code });

/** Reads a mismatch of any version, in today's form. */
export const savedMismatch: Schema<Mismatch> = v.pipe(
  v.union([coded, v.strictObject({ ...common, what: v.string() })]),
  v.transform((saved): Mismatch => upgradeMismatch(saved)),
);

/** A description that no kind has keeps its words, under the kind "other". */
export function upgradeMismatch(saved: SavedMismatch): Mismatch {
  if ("kind" in saved) return saved;
  const [, words = saved.what, register] = /^(.*) of the register "([^"]*)"$/s.exec(saved.what) ?? [];
  return { part: saved.part, ...parseWords(words), ...(register !== undefined && { register }), time: saved.time };
}

function parseWords(words: string): Omit<StoredItem, "part"> {
  for (const [kind, [, , unnamed]] of wordings) if (unnamed === words) return { kind };
  for (const [kind, [, named]] of wordings) {
    const pattern = named?.replace("{id}", "(?<id>.+?)").replace("{place}", "(?<place>.+)");
    const found = pattern === undefined ? undefined : new RegExp(`^${pattern}$`, "s").exec(words)?.groups;
    if (found === undefined) continue;
    const unescaped = { kind, ...found, id: found["id"]?.replace(/\\(["\\])/g, "$1") };
    return describeStored(unescaped) === words ? unescaped : { kind, ...found };
  }
  return { kind: "other" };
}
