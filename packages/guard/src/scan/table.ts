/** One table during a step: what changed in its definition, and whether the rules allow each row's change. */
import type { Column, Finding, TableDescription } from "@attestry/core/row";
import type { Layout } from "../catalogue/named.ts";
import type { Rule } from "../settings.ts";
import { hasValue, isKnown } from "../state/cells.ts";
import { type Change, type changeWriter, explainByType } from "../state/changes.ts";
import { type TableWriter, type Version, writeTable } from "../state/rows.ts";
import { readScan } from "../state/scans.ts";
import type { State } from "../state/state.ts";
import type { Matcher } from "../vouch/match.ts";

/** The state that all tables of a step share. */
export interface Step {
  readonly state: State;
  readonly number: number;
  readonly keep: boolean;
  readonly matcher: Matcher | undefined;
  readonly write: ReturnType<typeof changeWriter>;
  readonly alarms: Finding[];
  readonly notices: Finding[];
}

export interface Found {
  readonly key: string;
  readonly text: string;
  /** The stored row, with the columns of the previous scan. Undefined for a new row. */
  readonly before: Version | undefined;
  /** The new values of the columns that changed. Undefined for a removed row. */
  readonly values: ReadonlyMap<string, string | null> | undefined;
  /**
   * How the change was found: in the stream (its transaction id), or by a `scan`. `missed` means by a scan, although
   * the stream was complete and should have shown it.
   */
  readonly by: number | "scan" | "missed";
}

export interface TableStep {
  readonly layout: Layout;
  /** The columns of the stored rows. Undefined if there is nothing to compare with. */
  readonly columns: readonly Column[] | undefined;
  readonly rows: TableWriter;
  /** Checks a change against the rules, and records it. Call it before the stored row is replaced. */
  judge(found: Found): void;
  finish(): TableDescription;
}

/**
 * If a column's new type changes the text of more rows than this, or of over half the table, there is one alarm for the
 * column instead of one for each row.
 */
const mostRetyped = 100;

export function openTableStep(
  step: Step,
  layout: Layout,
  rules: readonly Rule[],
  last: TableDescription | undefined,
): TableStep {
  const { state, number, matcher } = step;
  const { name, key } = layout;
  const before = last !== undefined && JSON.stringify(last.key) === JSON.stringify(key) ? last : undefined;
  const note = (list: Finding[], reason: string, columns: readonly string[], rows = 0): void => {
    if (columns.length > 0) list.push({ reason, table: name, columns, rows });
  };
  const [was, is] = [typesOf(before ?? layout), typesOf(layout)];
  const retyped = [...is.keys()].filter((column) => was.has(column) && was.get(column) !== is.get(column));
  const ruled = rules.flatMap((rule) => (rule.kind === "append-only" ? [] : rule.column));
  if (last !== before) note(step.alarms, "key-changed", key);
  note(step.alarms, "column-removed", without(was.keys(), is));
  note(step.notices, "column-added", without(is.keys(), was));
  note(step.notices, "rule-idle", without(ruled, is));
  const rows = writeTable(state, name, number, before);
  const stored = [...was.keys()];
  const fixed = new Set(rules.flatMap((rule) => (rule.kind === "fixed" ? rule.column : [])));
  const isAppendOnly = rules.some(({ kind }) => kind === "append-only");
  let doubtful = 0;

  function isClosed({ cells }: Version): boolean {
    return rules.some((rule) => {
      const at = rule.kind === "closed" ? stored.indexOf(rule.column) : -1;
      if (rule.kind !== "closed" || at < 0 || !isKnown(cells, at)) return false;
      return rule.value === undefined ? !hasValue(cells, at, null) : hasValue(cells, at, rule.value);
    });
  }

  /**
   * The fixed columns in which a new row differs from a removed row with the same key. Without this check, deleting a
   * row and inserting it again would evade the rule.
   */
  function differingFromRemoved({ key: hash, values }: Found): string[] {
    const removed = fixed.size === 0 ? undefined : rows.removed(hash);
    if (removed === undefined) return [];
    const then =
      removed.since === number ? before : readScan(state, removed.since).tables.find((table) => table.name === name);
    return (then?.columns ?? []).flatMap(({ name: column, type }, at) => {
      const isComparable = fixed.has(column) && type === is.get(column) && isKnown(removed.cells, at);
      return isComparable && !hasValue(removed.cells, at, values?.get(column) ?? null) ? column : [];
    });
  }

  function unvouched({ text, before: old, values, by }: Found): string[] {
    if (matcher === undefined) return [];
    const isOneWrite = typeof by === "number";
    if (values === undefined) return matcher.isRemovalVouched(name, text, isOneWrite) ? [] : stored;
    if (old !== undefined) return matcher.unvouched(name, text, values, isOneWrite);
    // A voucher for a new row need not list the key columns (it names the key already), nor columns that are null.
    const given = [...values].filter(([column, value]) => value !== null && !key.includes(column));
    return matcher.unvouched(
      name,
      text,
      new Map(given.length > 0 ? given : values.entries().filter(([column]) => key.includes(column))),
      isOneWrite,
    );
  }

  return {
    layout,
    columns: before?.columns,
    rows,
    judge(found) {
      const { before: old, values, by } = found;
      const kind: Change["kind"] = old === undefined ? "added" : values === undefined ? "removed" : "changed";
      const columns = values === undefined ? stored : [...values.keys()];
      const broken =
        kind === "added"
          ? differingFromRemoved(found)
          : kind === "changed"
            ? columns.filter((column) => fixed.has(column))
            : [];
      const concerned: Record<string, readonly string[]> = {
        "append-only": isAppendOnly && old !== undefined ? columns : [],
        fixed: broken,
        closed: old !== undefined && isClosed(old) ? columns : [],
        unvouched: unvouched(found),
        unstreamed: by === "missed" ? columns : [],
      };
      const reasonsBeside = (excused: readonly string[]): string[] =>
        Object.keys(concerned).filter((reason) => concerned[reason]?.some((column) => !excused.includes(column)));
      // If a key column's type changed, the key's text may differ too. The row then seems to be removed and added.
      const excused = kind === "changed" ? retyped : key.some((column) => retyped.includes(column)) ? columns : [];
      const isDoubtful = columns.some((column) => excused.includes(column));
      doubtful += Number(isDoubtful);
      const change = { scan: number, table: name, key: found.text, kind, columns, reasons: reasonsBeside([]) };
      step.write(
        { ...change, transaction: typeof by === "number" ? by : null },
        isDoubtful ? reasonsBeside(excused) : undefined,
      );
    },
    finish() {
      const described = { ...layout, ...rows.finish() };
      note(step.alarms, "column-retyped", retyped, doubtful);
      if (doubtful > Math.min(mostRetyped, described.rows / 2)) explainByType(state, number, name);
      return described;
    },
  };
}

function typesOf({ columns }: Layout): Map<string, string> {
  return new Map(columns.map(({ name, type }) => [name, type]));
}

function without(names: Iterable<string>, others: ReadonlyMap<string, string>): string[] {
  return [...new Set(names)].filter((name) => !others.has(name));
}
