/**
 * What differs between two rule files, with both values. The comparison walks whatever the parser returns, so a member
 * that is added to the format cannot go unshown.
 */
import { countDifferences } from "../../register/merge-template.ts";
import type { Rules } from "../../register/register-rules.ts";
import { parseRules } from "../../register/rule-file.ts";

export interface RuleEdit {
  /**
   * `value`: another value; a step, a kind of entry, a field or a certificate comes and goes as a whole. `order`: the
   * same members in another order. `form`: the same meaning in other words, as when a default is written out.
   */
  readonly kind: "value" | "order" | "form";
  /** The place in the rule file, such as `["steps", "transfer", "needs"]`. */
  readonly path: readonly string[];
  /** Undefined if there was none. */
  readonly before?: unknown;
  readonly after?: unknown;
}

type Members = Readonly<Record<string, unknown>>;

export function isMembers(value: unknown): value is Members {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** A ledger identifies the first three by position, and the first certificate is the default one. */
const orderedMembers: readonly string[] = ["steps", "entries", "officials", "certificates", "fields"];

/** Lists all differences but those of `version` and `approvals`. @throws MALFORMED_RULES */
export function listRuleEdits(beforeText: string, afterText: string): RuleEdit[] {
  const before = readMeaning(beforeText);
  const after = readMeaning(afterText);
  const writtenBefore = JSON.parse(beforeText) as Members;
  const writtenAfter = JSON.parse(afterText) as Members;
  return namesIn(before, after).flatMap((name): RuleEdit[] => {
    const edits = compare([name], before[name], after[name]);
    if (orderedMembers.includes(name)) edits.push(...compareOrder(name, before[name], after[name]));
    const isReworded = edits.length === 0 && countDifferences(writtenBefore[name], writtenAfter[name]) > 0;
    return isReworded ? [{ kind: "form", path: [name] }] : edits;
  });
}

/** The rules with their defaults, except that a step has `days` only if it sets its own. */
function readMeaning(text: string): Members {
  const {
    hash: _h,
    draft: _d,
    terms: _t,
    ownRules: _o,
    kind: _k,
    version: _v,
    approvals: _a,
    ...rules
  } = parseRules(text);
  const written = JSON.parse(text) as Pick<Rules, "steps">;
  const steps = Object.entries(rules.steps).map(([name, step]) => [
    name,
    { ...step, days: written.steps[name]?.days ?? undefined },
  ]);
  return { ...rules, steps: Object.fromEntries(steps) };
}

const namesIn = (before: Members, after: Members): string[] => Object.keys({ ...before, ...after });

/** A step may be called "constructor". */
const memberOf = (members: Members, name: string): unknown =>
  Object.hasOwn(members, name) ? members[name] : undefined;

function compare(path: readonly string[], before: unknown, after: unknown): RuleEdit[] {
  if (isMembers(before) && isMembers(after) && path[0] !== "ledger")
    return namesIn(before, after).flatMap((name) =>
      compare([...path, name], memberOf(before, name), memberOf(after, name)),
    );
  return JSON.stringify(before) === JSON.stringify(after) ? [] : [{ kind: "value", path, before, after }];
}

function compareOrder(name: string, beforeMembers: unknown, afterMembers: unknown): RuleEdit[] {
  const before = Object.keys(beforeMembers as Members);
  const after = Object.keys(afterMembers as Members);
  return isReordered(before, after) ? [{ kind: "order", path: [name], before, after }] : [];
}

/** Whether the items that both lists have are in another order. */
export function isReordered(before: readonly string[], after: readonly string[]): boolean {
  return before.filter((item) => after.includes(item)).join() !== after.filter((item) => before.includes(item)).join();
}

/** The items of `list` that `other` lacks. A value that is no list has none. */
export function itemsOnlyIn(list: unknown, other: unknown): string[] {
  return Array.isArray(list) ? list.filter((item) => !Array.isArray(other) || !other.includes(item)) : [];
}
