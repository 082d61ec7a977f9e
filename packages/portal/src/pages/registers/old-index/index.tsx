/** Imports an office's old index from its tables of documents, parties, parcels and references. */
import { findChangedNumbers, toIndexSample } from "@attestry/intake";
import {
  type Assignment,
  type DayOrder,
  guessAssignments,
  inferDayOrder,
  listDays,
  type TableSample,
  templateOf,
} from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { ChoiceField } from "../../../parts/field.tsx";
import type { Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { mappingWords as en } from "../../../words/en/register-mapping.ts";
import { mappingWords as es } from "../../../words/es/register-mapping.ts";
import type { CounterContext, CounterWords } from "../counter/counter-context.ts";
import { CounterFrame } from "../counter/counter-frame.tsx";
import { createRegisterTarget, type MappingTarget, type MappingWords } from "../mapping/mapping-target.ts";
import { describeUnanswered, TableMeanings, Unanswered } from "../mapping/table-meanings.tsx";
import { ImportPreview } from "./import-preview.tsx";
import { IndexTableField, type TableFile } from "./index-table-field.tsx";

const tableNames = ["documents", "parties", "parcels", "references"] as const;
type TableName = (typeof tableNames)[number];

interface ChosenTable extends TableFile {
  readonly sample: TableSample;
  readonly assignments: readonly Assignment[];
  /** By column: whether to `restore` its numbers, or to `keep` them. */
  readonly numbers: Readonly<Record<string, string>>;
}

interface OldIndexProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly session: Session;
}

export function Page({ words, route }: PageProps<CounterWords>): VNode {
  return (
    <CounterFrame words={words} route={route} title={words.links["old-index"]}>
      {(context, session) => <OldIndex words={words} context={context} session={session} />}
    </CounterFrame>
  );
}

/** An import happens once and has no images, but it can follow references by book and page. */
function createIndexTarget(
  { words, context: { rules, profile } }: OldIndexProps,
  mapping: MappingWords,
): MappingTarget {
  const target = createRegisterTarget(mapping, rules, profile);
  const meanings = [
    ...target.meanings.filter(({ key }) => !["correction", "deleted", "file"].includes(key)),
    ...Object.entries(words.oldIndex.meanings).map(([key, label]) => ({ key, label })),
  ];
  return {
    ...target,
    meanings,
    labelOf: (key) => meanings.find((each) => each.key === key)?.label ?? target.labelOf(key),
  };
}

/** Keeps the earlier meanings of a column's codes when the table of further years is chosen. */
function withEarlierCodes(assignment: Assignment, earlier: readonly Assignment[]): Assignment {
  const member = assignment.meaning === "party" ? "detail" : "value";
  const value = assignment[member];
  const before = earlier.find(({ meaning }) => meaning === assignment.meaning)?.[member];
  if (typeof value !== "object" || typeof before !== "object" || !value.codes || value.from !== before.from)
    return assignment;
  return { ...assignment, [member]: { ...value, codes: { ...value.codes, ...before.codes } } };
}

function OldIndex(props: OldIndexProps): VNode {
  const { words: counterWords } = props;
  const words = counterWords.oldIndex;
  const mapping = { en, es }[useShell().language];
  const target = useMemo(() => createIndexTarget(props, mapping), [props.context, mapping]);
  const [chosen, setChosen] = useState<Partial<Record<TableName, ChosenTable>>>({});
  const [earlier, setEarlier] = useState<Partial<Record<TableName, readonly Assignment[]>>>({});
  const [chosenDates, setChosenDates] = useState<DayOrder>();
  const [changeCount, setChangeCount] = useState(0);
  function update(name: TableName, next: ChosenTable | undefined): void {
    setChosen(({ [name]: _replaced, ...others }) => (next === undefined ? others : { ...others, [name]: next }));
    if (next !== undefined) setEarlier((previous) => ({ ...previous, [name]: next.assignments }));
    setChangeCount((count) => count + 1);
  }
  function setTable(name: TableName, file: TableFile | undefined): void {
    if (file === undefined) return void update(name, undefined);
    const sample = toIndexSample(file.table);
    const first = name === "documents" ? undefined : (chosen.documents?.sample ?? sample);
    const guessed = guessAssignments(sample, { meanings: target.meanings, first, isCautious: true });
    const assignments = guessed.map((assignment) => withEarlierCodes(assignment, earlier[name] ?? []));
    update(name, { ...file, sample, assignments, numbers: {} });
  }
  const tables = useMemo(
    () =>
      tableNames.flatMap((name) => {
        const each = chosen[name];
        if (each === undefined) return [];
        const changed = findChangedNumbers(each.sample, each.assignments);
        const restoredColumns = changed.flatMap(({ column }) => (each.numbers[column] === "restore" ? column : []));
        return { ...each, name, changed, restoredColumns, layout: { file: words.tables[name] } };
      }),
    [chosen],
  );
  const shownDates = useMemo(() => inferDayOrder(tables.flatMap((table) => listDays(table, table.sample))), [tables]);
  const dates = chosenDates ?? shownDates;
  const questions = [
    ...describeUnanswered(target, tables),
    ...tables.flatMap(({ name, assignments }) =>
      name === "documents" || assignments.some(({ meaning, value }) => meaning !== "id" && templateOf(value))
        ? []
        : `${words.tables[name]}: ${mapping.whatElse}`,
    ),
    ...tables.flatMap(({ name, changed, numbers }) =>
      changed.flatMap(({ column }) => (numbers[column] ? [] : `${words.tables[name]}: ${column}`)),
    ),
    ...(dates === undefined ? [`${mapping.dates}…`] : []),
  ];
  const hasTables = chosen.documents !== undefined && chosen.parties !== undefined;
  return (
    <>
      <p class="intro">{words.intro}</p>
      {tableNames.map((name) => {
        const table = tables.find((each) => each.name === name);
        return (
          <section key={name} aria-labelledby={`table-${name}`}>
            <h2 id={`table-${name}`}>{words.tables[name]}</h2>
            <IndexTableField words={counterWords} name={name} onTable={(next) => setTable(name, next)} />
            {table && (
              <>
                <p role="status">{words.rows(table.sample.rows.length)}</p>
                <TableMeanings
                  words={mapping}
                  target={target}
                  isFirst={name === "documents"}
                  sample={table.sample}
                  assignments={table.assignments}
                  onChange={(assignments) => update(name, { ...table, assignments })}
                />
                {table.changed.map(({ column, example }, index) => (
                  <ChoiceField
                    key={column}
                    id={`numbers-${name}-${index}`}
                    label={words.numbers.question(words.tables[name], column)}
                    hint={words.example(example)}
                    options={[["", mapping.choose], ...Object.entries(words.numbers.answers)]}
                    value={table.numbers[column] ?? ""}
                    onChange={(answer) => update(name, { ...table, numbers: { ...table.numbers, [column]: answer } })}
                  />
                ))}
              </>
            )}
          </section>
        );
      })}
      {chosen.documents && (
        <ChoiceField
          id="dates"
          label={mapping.dates}
          options={[["", mapping.choose], ...Object.entries(mapping.dateOrders)]}
          value={dates ?? ""}
          onChange={(value) => setChosenDates((value || undefined) as DayOrder | undefined)}
        />
      )}
      {!hasTables && <p role="status">{words.incomplete}</p>}
      {hasTables && questions.length > 0 && <Unanswered words={mapping} questions={questions} />}
      {hasTables && dates && questions.length === 0 && (
        <ImportPreview
          key={`${changeCount} ${dates}`}
          {...props}
          mapping={mapping}
          target={target}
          tables={tables}
          source={chosen.documents?.hash}
          dates={dates}
        />
      )}
    </>
  );
}
