/** A table with a heading over each column. Its children are the rows. */
import type { ComponentChildren, VNode } from "preact";
import "../style/table.scss";

export interface TableProps {
  readonly class?: string;
  readonly columns: readonly string[];
  /** Whether a phone shows each row as a paragraph. Its cells then need `data-label`. */
  readonly isStacked?: boolean;
  readonly children: ComponentChildren;
}

export function Table({ class: className = "", columns, isStacked = false, children }: TableProps): VNode {
  return (
    <table class={`usa-table usa-table--borderless ${isStacked ? "usa-table--stacked" : ""} ${className}`}>
      <thead>
        <tr>
          {columns.map((label) => (
            <th key={label} scope="col">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
