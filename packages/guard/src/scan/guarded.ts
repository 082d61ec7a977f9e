/** Takes one table through a step: reads it, compares it, also under its earlier key, and describes what is stored then. */
import type { TableDescription } from "@attestry/core/row";
import { finding } from "../catalogue/differences.ts";
import { successorsOf } from "../catalogue/layout.ts";
import type { Pinned } from "../catalogue/pinned.ts";
import type { Reading, Surveyed } from "../catalogue/survey.ts";
import { noContent, type Row, type Snapshot } from "../sources/source.ts";
import { type CompareOptions, compareTable } from "./compare.ts";
import { withFiles } from "./files.ts";
import type { Followed } from "./follow.ts";
import { earlierTexts } from "./retyped.ts";
import { idleRules, readSpellings } from "./rules.ts";
import type { Sorter } from "./sorter.ts";
import { type Keying, keyingOf, respill, type Spilled, spillInto, spillTable } from "./spill.ts";
import { openTableStep, type Step, type Stored, type TableStep } from "./table.ts";

export interface Guarded {
  /** Whether its key, or the text of its key, is not that of the stored rows. */
  readonly isRekeyed: boolean;
  /** For a scan, while the snapshot is open. @throws `tableFault` */
  read(snapshot: Snapshot, rate: number | undefined): Promise<void>;
  /** Undefined if there are no stored rows that the stream could be applied to. */
  follow(): Followed | undefined;
  /** Compares the rows that were read, if any, and adds the table's findings to the step's. */
  finish(streamed: CompareOptions["streamed"]): Promise<Finished>;
}

export interface Finished {
  readonly description: TableDescription;
  readonly pinned: Pinned;
  /** Whether its rows were compared with nothing. */
  readonly isFirst: boolean;
  /** Whether the scan found rows that came or went, beside those of the stream. */
  readonly hasUnstreamedRows: boolean;
}

/** How to get the stored rows' keys from today's rows. Undefined if one of that key's columns is gone. */
function earlierKeying({ layout }: Reading, { table, columns }: Stored): Keying | undefined {
  const places = successorsOf(layout, columns, table.key);
  if (places.includes(-1)) return undefined;
  const types = places.map((at) => {
    const { place = -1, type = "" } = layout.columns[at] ?? {};
    return [columns[place]?.type ?? type, type] as const;
  });
  const respell = (values: Row): Row =>
    values.map((value, at) => {
      const [was, is] = types[at] as (typeof types)[number];
      return value === null || was === is ? value : (earlierTexts(value, was, is)[0] as string);
    });
  return {
    places,
    isKeyless: table.keyless === true,
    respell: types.some(([was, is]) => was !== is) ? respell : undefined,
  };
}

export function openGuarded(
  step: Step,
  { before, pinned: was }: Surveyed,
  reading: Reading,
  { createSorter, signal }: { createSorter(): Sorter; readonly signal: AbortSignal | undefined },
): Guarded {
  const { layout, rules, found } = reading;
  const { name, key, columns, isKeyless } = layout;
  let { pinned } = reading;
  const keying = keyingOf(layout);
  const stored = before && was && { table: before.table, columns: was.columns };
  const earlier = stored && earlierKeying(reading, stored);
  const isSameKey = earlier?.isKeyless === isKeyless && earlier.places.join() === keying.places.join();
  const isRekeyed = stored !== undefined && (!isSameKey || earlier?.respell !== undefined);
  const hasLostKey = pinned.primaryKey?.length === 0 && (was?.primaryKey?.length ?? 0) > 0;
  if (stored !== undefined && earlier === undefined) found.alarms.push(finding("key-changed", name, key));
  else if (stored !== undefined && (hasLostKey || (!isSameKey && !(isKeyless && earlier?.isKeyless))))
    found.alarms.push(
      finding(
        "key-replaced",
        name,
        key,
        isKeyless || hasLostKey ? "" : `${stored.table.key.join(", ")} → ${key.join(", ")}`,
      ),
    );

  const idle = new Set(idleRules(rules, layout));
  const spill = (by: Keying): Spilled => spillInto(createSorter(), by, step.hasherOf(name));
  const unreadable = new Map<string, number>();
  const contents = [...columns.entries()].filter(([, { contentOf }]) => contentOf !== undefined);
  let [spilled, compared]: [Spilled?, TableStep?] = [];
  const open = (): TableStep => (compared ??= openTableStep(step, { ...reading, pinned }, earlier && stored));

  async function withContents(row: Row): Promise<Row> {
    const whole = await withFiles(layout, row, signal);
    for (const [at, column] of contents)
      if (whole[at] === noContent.unreadable) unreadable.set(column.name, (unreadable.get(column.name) ?? 0) + 1);
    return whole;
  }

  return {
    isRekeyed,
    async read(snapshot, rate) {
      const asked = await readSpellings(snapshot, rules, layout, pinned.spellings);
      pinned = { ...pinned, spellings: asked.spellings };
      for (const column of asked.idle) idle.add(column);
      spilled = spill(keying);
      await spillTable(snapshot, layout, spilled, { rate, signal });
    },
    follow: () =>
      earlier && !earlier.isKeyless
        ? { table: open() as Followed["table"], keying: earlier, isLossy: false }
        : undefined,
    async finish(streamed) {
      let table = open();
      // Files are hashed only now, so that the source's snapshot is not held meanwhile.
      const rows = spilled && contents.length > 0 ? await respill(spilled, spill(keying), withContents) : spilled;
      const isOldKey = isRekeyed && earlier !== undefined;
      const sorted = rows && isOldKey ? await respill(rows, spill(earlier), (row) => row) : rows;
      const hasUnstreamedRows =
        sorted !== undefined && (await compareTable(step, table, sorted, { streamed, isOldKey, signal }));
      const doubtful = table.conclude();
      if (rows !== undefined && isOldKey) {
        table = openTableStep(step, reading, undefined);
        await compareTable(step, table, rows, { streamed, signal });
      }
      const excuse = found.alarms.findLast(({ reason }) => /^column-re(typed|placed|named)$/.test(reason));
      step.alarms.push(...found.alarms.map((one) => (one === excuse ? { ...one, rows: doubtful } : one)));
      step.notices.push(...found.notices);
      if (idle.size > 0) step.notices.push(finding("rule-idle", name, [...idle]));
      if (layout.withheld.length > 0) step.notices.push(finding("column-withheld", name, layout.withheld));
      for (const [column, count] of unreadable)
        step.notices.push({ ...finding("content-unreadable", name, [column]), rows: count });
      const described = { name, key, columns: columns.map((one) => ({ name: one.name, type: one.type })) };
      const description = { ...described, ...(isKeyless && { keyless: true as const }), ...table.rows.finish() };
      return { description, pinned, hasUnstreamedRows, isFirst: earlier === undefined };
    },
  };
}
