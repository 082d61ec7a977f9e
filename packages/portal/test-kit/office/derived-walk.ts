/** Derives a walk from a rule file and its profile, so that a new template is covered without a line of its own. */

import { listProfileFields, ordinaryStepsOf, type Profile } from "@attestry/core/internal/register";
import type { Rules, StepRule } from "@attestry/core/register";
import { holderOf, type Move, type Walk, type Who } from "./moves.ts";

/** Whether the notary takes the step itself, as for an import or at the recorder's counter. No form or command does. */
const isKeepers = ({ needs }: StepRule): boolean => needs.flat().every((need) => need === "keeper");

/** What the moves so far have made of a record. */
interface Played {
  readonly number: string;
  state: string;
  readonly entries: Set<string>;
  readonly fields: Set<string>;
}

function sampleOf({ fields }: Rules, field: string): string {
  const { type = "text", past, of = [] } = fields[field] ?? {};
  if (type === "date") return past ? "2020-03-04" : "2099-01-31";
  return type === "number" ? "7" : (of[0] ?? `A ${field}`);
}

const requiredIn = ({ fields }: Rules, state = ""): string[] =>
  Object.keys(fields).filter((field) => fields[field]?.required.includes(state));

/** Undefined if the record, as it is, does not allow the step. One citizen has all the rights. */
function moveOf(rules: Rules, profile: Profile, step: string, record: Played): Move | undefined {
  const { from, to, needs, change } = rules.steps[step] as StepRule;
  const signerOf = (word: string): Who[] => {
    if (word in rules.officials) return [holderOf(word)];
    return word === "order" || (word in rules.entries && !record.entries.has(word)) ? [] : ["owner"];
  };
  // The first of the offices records a citizen's right, so another one approves a step that uses it.
  const usesRight = needs.flat().some((word) => word in rules.entries);
  const signers = needs.map((need) => need.flatMap(signerOf).at(usesRight ? -1 : 0));
  const [adds, ends] = ["add ", "end "].map((verb) => change.find((one) => one.startsWith(verb))?.slice(verb.length));
  if (!from.includes(record.state) || signers.includes(undefined) || (ends && !record.entries.has(ends))) return;
  const isOwn = signers.includes("owner");
  const asked = listProfileFields(rules, profile, step);
  const missing = requiredIn(rules, to).filter((field) => !record.fields.has(field));
  const set = (missing.length > 0 ? missing : asked.slice(0, 1)).map((field) => [field, sampleOf(rules, field)]);
  return {
    step,
    on: record.number,
    by: [...new Set([...(isOwn ? ["owner"] : []), ...signers])] as [Who, ...Who[]],
    set: Object.fromEntries(set),
    ...(adds !== undefined && { add: [adds, "owner"] }),
    ...(ends !== undefined && { end: ends }),
    ...(record.state === "none" && rules.held.includes(to ?? "") && { to: "owner" }),
    ...(record.state === "none" && isOwn && { isOwn }),
  };
}

/** Takes each step once. Steps that leave a state come after those that stay in it, and dead ends last. */
export function deriveWalk(rules: Rules, profile: Profile): Walk {
  const blank = (number: number, state: string, fields: string[] = []): Played => ({
    number: String(number),
    state,
    entries: new Set(),
    fields: new Set(fields),
  });
  const old = rules.steps["take-over"]?.to ?? "";
  const columns = [...new Set([...requiredIn(rules, old), ...Object.keys(rules.fields).slice(0, 1)])];
  const table = `number,${columns.join()}\n#1,${columns.map((field) => sampleOf(rules, field)).join()}`;
  const records = [blank(1, old, columns)];
  const rank = ({ to }: StepRule): number =>
    to === undefined ? 0 : ordinaryStepsOf(rules).some(([, { from }]) => from.includes(to)) ? 1 : 2;
  const steps = ordinaryStepsOf(rules).filter(([, rule]) => !isKeepers(rule));
  const left = new Map(steps.sort(([, a], [, b]) => rank(a) - rank(b)));
  const moves: Move[] = [];
  for (;;) {
    const all = [...records, blank(records.length + 1, "none")];
    const [move] = [...left.keys()].flatMap((step) => all.flatMap((one) => moveOf(rules, profile, step, one) ?? []));
    const record = all.find(({ number }) => number === move?.on);
    if (move === undefined || record === undefined) return { register: rules.register, table, moves, later: [] };
    if (!records.includes(record)) records.push(record);
    record.state = left.get(move.step)?.to ?? record.state;
    for (const field of Object.keys(move.set ?? {})) record.fields.add(field);
    if (move.add) record.entries.add(move.add[0]);
    if (move.end) record.entries.delete(move.end);
    left.delete(move.step);
    moves.push(move);
  }
}
