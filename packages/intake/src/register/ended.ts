/** Finds rows that say, in a name, a remark or by a line through their text, that a record or an entry has ended. */
import type { Row } from "../table/csv.ts";
import type { Table } from "../table/table.ts";
import { wordsOf } from "./column-units.ts";
import type { Mapping } from "./mapping.ts";
import { isNo, isNoValue } from "./no-value.ts";
import { type Doubt, mayHaveEnded } from "./open-columns.ts";
import { holderSources, mappedPositions, positionsOf, textAt } from "./row-cells.ts";

const voided =
  "cancell?ed|void(ed)?|deleted|revoked|annulled|superseded|closed|merged|struck (off|out)|not (used|issued)|unused|spoil(ed|t)|gel(oe|ö)scht|annul[eé]e?|anulad[oa]|cancelad[oa]";
/** The word must be a statement of its own: "VOID, JAMES" and "Closed Loop Ltd" are names. */
const statement = `((entry|title|record|number|no\\.) )?(${voided})($| ?[-–:;.()]| (in|into|on|by|with|see)\\b| \\d)`;
const voidRemark = new RegExp(`^\\W*${statement}`, "i");
const voidName = new RegExp(`(^\\W*|\\(| [-–] )${statement}|^see (\\w+\\.? )?\\S*\\d`, "i");
const paid =
  /\b(paid( off| in full|$| \d)|repaid|discharged|released|satisfied|redeemed|cancell?ed|void|gel(oe|ö)scht|getilgt)\b/i;
const remarkHead = /\b(remarks?|notes?|comments?|memo|observations?|observaciones|bemerkung(en)?)\b/;

/** Returns a function that says why such a row is refused. A column in the mapping's `ignore` is not asked about. */
export function endedFinder(table: Table, mapping: Mapping): (row: Row) => Doubt | undefined {
  const ignored = positionsOf(table, mapping.ignore);
  const lender = positionsOf(table, mapping.entryHolder);
  const remarks = table.columns.flatMap((column, at) => (remarkHead.test(wordsOf(column)) ? at : []));
  const ask = (positions: readonly number[], pattern: RegExp) => {
    const asked = positions.filter((at) => !ignored.includes(at));
    return (cells: readonly string[]) => asked.find((at) => cells[at] && pattern.test(cells[at].trim()));
  };
  const names = [...holderSources(mapping), mapping.holder === undefined ? mapping.fields?.["name"] : undefined];
  const [inName, inRemark] = [ask(positionsOf(table, ...names), voidName), ask(remarks, voidRemark)];
  const inEntry = ask([...lender, ...positionsOf(table, mapping.text), ...remarks], paid);
  const hasLender = (name: string): boolean => name !== "" && !isNo(name) && !isNoValue(name);
  const mapped = mappedPositions(table, mapping);
  return ({ row, cells }) => {
    const struck = table.struck?.get(row)?.find((at) => mapped.includes(at) && cells[at]?.trim());
    if (struck !== undefined) return [["struck", table.columns[struck]]];
    const at = inName(cells) ?? inRemark(cells) ?? (hasLender(textAt(cells, lender)) ? inEntry(cells) : undefined);
    return at === undefined ? undefined : mayHaveEnded(table.columns[at] ?? "", cells[at]?.trim() ?? "");
  };
}
