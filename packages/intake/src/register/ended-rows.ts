/** Finds rows that say, in a name, a remark or by a line through their text, that a record or an entry has ended. */

import { isEmptyPlaceholder, isNegativeAnswer } from "../table/cells/no-value.ts";
import type { Table } from "../table/read-table.ts";
import type { Row } from "../table/split-rows.ts";
import { headerWordsOf } from "./column-units.ts";
import type { Mapping } from "./mapping.ts";
import { createIgnoreAnswer, UnreadableRowError } from "./mapping-question.ts";
import { holderSourcesOf, joinCellsAt, mappedPositionsOf, positionsOf } from "./row-cells.ts";

const voidWords =
  "cancell?ed|void(ed)?|deleted|revoked|annulled|superseded|closed|merged|struck (off|out)|not (used|issued)|unused|spoil(ed|t)|gel(oe|ö)scht|annul[eé]e?|anulad[oa]|cancelad[oa]";
/** The word must be a statement of its own: "VOID, JAMES" and "Closed Loop Ltd" are names. */
const voidStatement = `((entry|title|record|number|no\\.) )?(${voidWords})($| ?[-–:;.()]| (in|into|on|by|with|see)\\b| \\d)`;
const voidRemarkPattern = new RegExp(`^\\W*${voidStatement}`, "i");
const voidNamePattern = new RegExp(`(^\\W*|\\(| [-–] )${voidStatement}|^see (\\w+\\.? )?\\S*\\d`, "i");
const paidPattern =
  /\b(paid( off| in full|$| \d)|repaid|discharged|released|satisfied|redeemed|cancell?ed|void|gel(oe|ö)scht|getilgt)\b/i;
const remarkHeaderPattern = /\b(remarks?|notes?|comments?|memo|observations?|observaciones|bemerkung(en)?)\b/;

/** Returns a function that says why such a row is refused. A column in the mapping's `ignore` is not asked about. */
export function createEndedCheck(table: Table, mapping: Mapping): (row: Row) => UnreadableRowError | undefined {
  const ignoredPositions = positionsOf(table, mapping.ignore);
  const lenderPositions = positionsOf(table, mapping.entryHolder);
  const remarkPositions = table.columns.flatMap((column, position) =>
    remarkHeaderPattern.test(headerWordsOf(column)) ? position : [],
  );
  const createCellFinder = (positions: readonly number[], pattern: RegExp) => {
    const checkedPositions = positions.filter((position) => !ignoredPositions.includes(position));
    return (cells: readonly string[]) =>
      checkedPositions.find((position) => cells[position] && pattern.test(cells[position].trim()));
  };
  const nameSources = [
    ...holderSourcesOf(mapping),
    mapping.holder === undefined ? mapping.fields?.["name"] : undefined,
  ];
  const findVoidName = createCellFinder(positionsOf(table, ...nameSources), voidNamePattern);
  const findVoidRemark = createCellFinder(remarkPositions, voidRemarkPattern);
  const findPaidEntry = createCellFinder(
    [...lenderPositions, ...positionsOf(table, mapping.text), ...remarkPositions],
    paidPattern,
  );
  const hasLender = (name: string): boolean => name !== "" && !isNegativeAnswer(name) && !isEmptyPlaceholder(name);
  const positionsInMapping = mappedPositionsOf(table, mapping);
  return ({ row, cells }) => {
    const struckPosition = table.struck
      ?.get(row)
      ?.find((position) => positionsInMapping.includes(position) && cells[position]?.trim());
    if (struckPosition !== undefined) return new UnreadableRowError(["struck", table.columns[struckPosition]]);
    const position =
      findVoidName(cells) ??
      findVoidRemark(cells) ??
      (hasLender(joinCellsAt(cells, lenderPositions)) ? findPaidEntry(cells) : undefined);
    if (position === undefined) return undefined;

    const column = table.columns[position] ?? "";
    const question = { code: "ended", about: column, answers: [createIgnoreAnswer(column)] } as const;
    return new UnreadableRowError(["ended", column, cells[position]?.trim() ?? ""], question);
  };
}
