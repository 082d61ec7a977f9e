/**
 * Carries the changes between two versions of a template into an office's own copy: a three-way merge of JSON. Where
 * the office has changed the same thing, the office's version stays.
 */

export type JsonObject = Readonly<Record<string, unknown>>;

export interface MergeInput<T = JsonObject> {
  /** The template that the office began with. */
  readonly base: T;
  /** The template as it is today. */
  readonly shipped: T;
  readonly own: T;
}

export interface MergeResult {
  readonly merged: JsonObject;
  /** The places that both have changed, such as ["steps", "register", "needs"]. */
  readonly conflicts: readonly (readonly string[])[];
}

/** Lists of required approvals. A mixture of two such lists would be a rule that nobody has written. */
const indivisibleLists: readonly string[] = ["needs", "amend"];

const isObject = (value: unknown): value is JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value);
const isTextList = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((item) => typeof item === "string");
const memberOf = (object: JsonObject, name: string): unknown =>
  Object.hasOwn(object, name) ? object[name] : undefined;

/** The number of values in which two files differ. The order of an object's members does not count. */
export function countDifferences(a: unknown, b: unknown): number {
  if (!isObject(a) || !isObject(b)) return JSON.stringify(a) === JSON.stringify(b) ? 0 : 1;
  const names = new Set([...Object.keys(a), ...Object.keys(b)]);
  return [...names].reduce((sum, name) => sum + countDifferences(memberOf(a, name), memberOf(b, name)), 0);
}

/**
 * @param order with "append", new members come after the office's, since a ledger identifies them by position. With
 *   "shipped", the template's order applies unless the office has its own.
 */
export function mergeTemplate(input: MergeInput, order: "append" | "shipped"): MergeResult {
  const conflicts: string[][] = [];

  function mergeObjects({ base, shipped, own }: MergeInput, path: readonly string[]): JsonObject {
    const hasOwnOrder = order === "append" || Object.keys(own).join() !== Object.keys(base).join();
    const names = new Set((hasOwnOrder ? [own, shipped] : [shipped, own]).flatMap((object) => Object.keys(object)));
    const members = [...names].map((name) => {
      const values = { base: memberOf(base, name), shipped: memberOf(shipped, name), own: memberOf(own, name) };
      return [name, mergeValues(values, [...path, name])] as const;
    });
    return Object.fromEntries(members.filter(([, value]) => value !== undefined));
  }

  function mergeValues({ base, shipped, own }: MergeInput<unknown>, path: string[]): unknown {
    if (countDifferences(base, shipped) === 0 || countDifferences(own, shipped) === 0) return own;
    if (isObject(base) && isObject(shipped) && isObject(own)) return mergeObjects({ base, shipped, own }, path);
    if (countDifferences(base, own) === 0) return shipped;
    if (isTextList(base) && isTextList(shipped) && isTextList(own) && !indivisibleLists.includes(path.at(-1) ?? ""))
      return [
        ...own.filter((item) => shipped.includes(item) || !base.includes(item)),
        ...shipped.filter((item) => !base.includes(item) && !own.includes(item)),
      ];
    conflicts.push(path);
    return own;
  }

  return { merged: mergeObjects(input, []), conflicts };
}
