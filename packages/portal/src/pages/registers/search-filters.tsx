/** The filters of a search: the role of a name, the kind of step or record, and the days. */
import { ordinaryStepsOf } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import type { RegisterWords } from "./display-context.ts";
import { formatFieldValue, formatTerm } from "./terms.ts";

const filterNames = ["role", "kind", "from", "to"] as const;

/** A filter that is not set is left out. */
export type SearchFilter = { readonly [Name in (typeof filterNames)[number]]?: string };

export function readFilter(query: URLSearchParams): SearchFilter {
  return Object.fromEntries(filterNames.flatMap((name) => (query.get(name) ? [[name, query.get(name)]] : [])));
}

export const isDateRangeValid = ({ from, to }: SearchFilter): boolean => !from || !to || from <= to;

interface SearchFiltersProps {
  readonly words: RegisterWords;
  readonly rules: Rules | undefined;
  readonly filter: SearchFilter;
  onChange(filter: SearchFilter): void;
}

export function SearchFilters({ words: { terms, history }, rules, filter, onChange }: SearchFiltersProps): VNode {
  const labels = history.filter;
  const [isOpen] = useState(Object.keys(filter).length > 0);
  const fieldProps = (name: keyof SearchFilter) => ({
    id: `filter-${name}`,
    label: labels[name],
    value: filter[name] ?? "",
  });
  const createChangeHandler = (name: keyof SearchFilter) => (value: string) =>
    onChange(readFilter(new URLSearchParams({ ...filter, [name]: value })));
  const roles = [
    ...(rules?.held.length ? [["holder", labels.holder] as const] : []),
    ...Object.keys(rules?.entries ?? {}).map((kind) => [kind, formatTerm(terms.entries, kind)] as const),
  ];
  const kinds =
    rules?.fields["kind"]?.of?.map((kind) => [kind, formatFieldValue(terms, kind) ?? kind] as const) ??
    ordinaryStepsOf(rules ?? { steps: {} }).map(([step]) => [step, formatTerm(terms.steps, step)] as const);
  return (
    <details class="registers__filters" open={isOpen}>
      <summary>{labels.heading}</summary>
      <div class="registers__days">
        <ChoiceField
          {...fieldProps("role")}
          options={[["", labels.any], ...roles]}
          onChange={createChangeHandler("role")}
        />
        <ChoiceField
          {...fieldProps("kind")}
          options={[["", labels.any], ...kinds]}
          onChange={createChangeHandler("kind")}
        />
        <TextField {...fieldProps("from")} isDate onInput={createChangeHandler("from")} />
        <TextField
          {...fieldProps("to")}
          isDate
          error={isDateRangeValid(filter) ? undefined : labels.wrongOrder}
          onInput={createChangeHandler("to")}
        />
      </div>
    </details>
  );
}
