/** Every column of the table, with some of its values and what becomes of it. */

import { isSameName } from "@attestry/intake";
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { Table } from "../../../parts/table.tsx";
import { formatTerm } from "../terms.ts";
import type { MappingGroupProps, MappingPart } from "./mapping-file.ts";
import { columnsIn, type MappingSource } from "./source-field.tsx";

/** The lists of a mapping for the columns that mean nothing to the register. */
const uses = ["keep", "ignore"] as const;

export function ColumnTable(props: MappingGroupProps): VNode {
  const { words, readResult, mapping, onChange } = props;
  const { headings, options, rest } = words.columnTable;
  const meaningOf = createMeaningFinder(props);
  const useOf = (column: string): string =>
    uses.find((use) => mapping[use]?.some((one) => isSameName(one, column))) ?? "";
  const undecided = readResult.samples.flatMap(([column]) => (meaningOf(column) || useOf(column) ? [] : column));

  const decide = (columns: readonly string[], use: string): void =>
    onChange(use === "keep" || use === "ignore" ? { [use]: [...(mapping[use] ?? []), ...columns] } : {}, columns);
  return (
    <>
      <h3>{words.columnTable.heading}</h3>
      <Table class="import__columns" columns={headings} isStacked>
        {readResult.samples.map(([column, samples], index) => (
          <tr key={index}>
            <th scope="row">{column}</th>
            <td data-label={headings[1]}>{samples.join(" · ")}</td>
            <td data-label={headings[2]}>
              {meaningOf(column) || (
                <select
                  class="usa-select"
                  aria-label={`${headings[2]}: ${column}`}
                  value={useOf(column)}
                  onChange={({ currentTarget }) => decide([column], currentTarget.value)}
                >
                  <option value="">{words.notChosen}</option>
                  {uses.map((use) => (
                    <option key={use} value={use}>
                      {options[use]}
                    </option>
                  ))}
                </select>
              )}
            </td>
          </tr>
        ))}
      </Table>
      {undecided.length > 0 && (
        <div class="buttons">
          {uses.map((use) => (
            <Button key={use} label={rest[use](undecided.length)} onClick={() => decide(undecided, use)} />
          ))}
        </div>
      )}
    </>
  );
}

/** Returns a function that names the parts of a record that a column fills. It returns "" if there are none. */
function createMeaningFinder({ words, mapping }: MappingGroupProps): (column: string) => string {
  const labels: Readonly<Record<string, string>> = { ...words.parts, ...words.rareParts, areaUnit: words.areaUnit };
  const sources: (readonly [label: string, source: MappingSource | undefined])[] = [
    ...Object.entries(labels).map(([part, label]) => [label, mapping[part as MappingPart]] as const),
    [words.parts.holder, mapping.jointHolders],
    ...(mapping.furtherHolders ?? []).flatMap(({ holder, share }) => [
      [words.parts.holder, holder] as const,
      [words.parts.share, share] as const,
    ]),
    ...Object.entries(mapping.fields ?? {}).map(
      ([name, source]) => [labels[name] ?? formatTerm(words.terms.fields, name), source] as const,
    ),
  ];
  return (column) =>
    sources
      .flatMap(([label, source]) => (columnsIn(source).some((one) => isSameName(one, column)) ? label : []))
      .join(", ");
}
