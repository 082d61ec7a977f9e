/** Says what a table's columns mean. A feed's set-up and the import of an old index both ask with this form. */
import {
  type Assignment,
  createAssignment,
  findColumn,
  listColumns,
  listUnanswered,
  type TableDraft,
  type TableSample,
  templateOf,
} from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { AssignmentFields } from "./assignment-fields.tsx";
import { nameColumn } from "./column-field.tsx";
import type { MappingTarget, MappingWords } from "./mapping-target.ts";
import "../../../style/mapping.scss";

interface TableMeaningsProps {
  readonly words: MappingWords;
  readonly target: MappingTarget;
  /** Whether it has one row for each record. */
  readonly isFirst: boolean;
  readonly sample: TableSample;
  readonly assignments: readonly Assignment[];
  onChange(assignments: readonly Assignment[]): void;
}

const isRepeatable = (key: string): boolean => /^(entry |party|holder|parcel|refers$|file)/.test(key);
const oldKind = "field old-kind";

export function TableMeanings({ words, target, isFirst, sample, assignments, onChange }: TableMeaningsProps): VNode {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const [newKey, setNewKey] = useState("");
  /** Where the keyboard goes on after a meaning was added or removed. */
  const [focus, setFocus] = useState<{ readonly index: number }>();
  useEffect(() => {
    if (focus !== undefined)
      (list.current?.children[focus.index]?.querySelector("select") ?? document.getElementById(id))?.focus();
  }, [focus]);
  const offered = target.meanings.filter(
    ({ key }) =>
      (isFirst || !["number", "state", "deleted"].includes(key)) &&
      (isRepeatable(key) || !assignments.some(({ meaning }) => meaning === key)),
  );
  const usedPositions = assignments.flatMap(listColumns).map((column) => findColumn(sample, column));
  const unusedColumns = sample.columns.filter(
    (_name, index) => !usedPositions.includes(index) && sample.rows.some((cells) => cells[index]?.trim()),
  );
  function add(): void {
    const meaning = offered.find(({ key }) => key === newKey);
    if (meaning === undefined) return;
    onChange([...assignments, createAssignment(meaning)]);
    setNewKey("");
    setFocus({ index: assignments.length });
  }
  function update(index: number, assignment: Assignment): void {
    const next = assignments.with(index, assignment);
    const value = templateOf(assignment.value);
    const isNewKind = assignment.meaning === "field kind" && value !== templateOf(assignments[index]?.value ?? "");
    // The office's own code is kept beside the kind, since it can also decide that a document is withheld.
    const withOldKind = [...next.filter(({ meaning }) => meaning !== oldKind), { meaning: oldKind, value }];
    onChange(isNewKind && target.hasScans ? withOldKind : next);
  }
  function remove(index: number): void {
    onChange(assignments.toSpliced(index, 1));
    setFocus({ index });
  }
  return (
    <>
      <div ref={list}>
        {assignments.map((assignment, index) => {
          const { meaning: key } = assignment;
          const meaning = target.meanings.find((each) => each.key === key) ?? { key, label: target.labelOf(key) };
          const isNeeded = key === (isFirst ? "number" : "id");
          return (
            <AssignmentFields
              key={`${key} ${index}`}
              words={words}
              meaning={meaning}
              sample={sample}
              assignment={assignment}
              onChange={(next) => update(index, next)}
              onRemove={isNeeded ? undefined : () => remove(index)}
            />
          );
        })}
      </div>
      <div class="feeds__meaning">
        {unusedColumns.length > 0 && (
          <p>{words.unused(unusedColumns.map((name) => nameColumn(words, name)).join(", "))}</p>
        )}
        <ChoiceField
          id={id}
          label={words.whatElse}
          options={[["", words.choose], ...offered.map(({ key, label }) => [key, label] as const)]}
          value={newKey}
          onChange={setNewKey}
        />
        <Button label={words.add} onClick={add} />
      </div>
    </>
  );
}

/** "night-cfn.txt: Kind", for each question that is open. */
export function describeUnanswered(target: MappingTarget, tables: readonly TableDraft[]): string[] {
  const open = listUnanswered(tables, target.meanings);
  return [...new Set(open.map(({ table, meaning }) => `${tables[table]?.layout.file}: ${target.labelOf(meaning)}`))];
}

export function Unanswered({
  words,
  questions,
}: {
  readonly words: MappingWords;
  readonly questions: readonly string[];
}): VNode {
  return (
    <div role="status">
      <p>{words.unanswered}</p>
      <ul>
        {questions.map((question) => (
          <li key={question}>{question}</li>
        ))}
      </ul>
    </div>
  );
}
