/** Turns a search into queries to the index. */

import type { SearchFilter } from "@attestry/core/client";
import { type Grants, isGranted } from "@attestry/core/register";
import { findDatesInText } from "../fields/find-dates.ts";
import { parseName } from "../fields/names/compare-names.ts";
import { type NameQuery, nameQueriesOf } from "../fields/names/name-keys.ts";
import { isLocationField } from "../fields/place-fields.ts";
import type { Viewer } from "../model/viewer.ts";
import { exactRange, type IndexSection, indexKeyOf, prefixRange } from "../store/index/index-keys.ts";
import type { KeyCondition } from "../store/index/segment-list.ts";

/** A search of one register, within what is granted. */
export interface RecordSearch extends Omit<SearchFilter, "most"> {
  readonly register: string;
  readonly text: string;
  readonly viewer: Viewer;
  readonly grants: Grants;
  /** The fields that are searched, besides the parties' names. */
  readonly fields: readonly string[];
}

/** The queries to the index, those for the closest matches first. */
export function conditionsOf(search: RecordSearch): KeyCondition[][] {
  const { register, text, role, kind, from, to } = search;
  const parts = searchablePartsOf(search);
  const filters: KeyCondition[] = [];
  if (role !== undefined && !search.fields.includes(role))
    filters.push([exactRange(indexKeyOf(register, "role", role))]);
  else if (role !== undefined && text === "")
    filters.push(parts.map((part) => prefixRange(indexKeyOf(register, part))));
  if (kind !== undefined) filters.push([exactRange(indexKeyOf(register, "kind", kind))]);
  // The index has the days of UTC, which differ from the agency's by one at most.
  if ((from ?? to) !== undefined)
    filters.push([
      [indexKeyOf(register, "day", from && addDays(from, -1)), indexKeyOf(register, "day", to ? addDays(to, 1) : "~")],
    ]);
  if (text === "") return filters.length === 0 ? [] : [filters];

  const toConditions = (query: NameQuery): KeyCondition[] =>
    query.map((terms) =>
      parts.flatMap((part) =>
        terms.map(({ key, isPrefix }) => (isPrefix ? prefixRange : exactRange)(indexKeyOf(register, part, key))),
      ),
    );
  const queries = parts.length === 0 ? [] : [...dateQueriesOf(text), ...nameQueriesOf(parseName(text))];
  return queries.map((query) => [...toConditions(query), ...filters]);
}

/** For each way to read a date in the text: that date, and the other words by their beginnings. */
function dateQueriesOf(text: string): NameQuery[] {
  const { dates, remainingText } = findDatesInText(text);
  const wordQuery = dates.length === 0 ? [] : (nameQueriesOf(parseName(remainingText)).at(-1) ?? []);
  return dates.map((date) => [[{ key: date, isPrefix: false }], ...wordQuery]);
}

/** Words of other parts are never read, so the response time does not depend on a name that the user may not see. */
export function searchablePartsOf({ grants, fields, role }: RecordSearch): IndexSection[] {
  const grantedFields = fields.filter((name) => isGranted(grants, "field", name) && (role ?? name) === name);
  const privateFields = isGranted(grants, "field") ? grantedFields.filter(isLocationField) : [];
  const hasNames = isGranted(grants, "names") && (role === undefined || !fields.includes(role));
  return [
    ...(hasNames ? (["name"] as const) : []),
    ...grantedFields.map((name) => `field ${name}` as const),
    ...privateFields.map((name) => `private ${name}` as const),
  ];
}

function addDays(day: string, days: number): string {
  const shifted = Temporal.PlainDate.from(day).add({ days }).toString();
  return /^\d/.test(shifted) ? shifted : day;
}
