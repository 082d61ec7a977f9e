import assert from "node:assert/strict";
import { test } from "node:test";
import { plan } from "../../test-kit/tables.ts";
import type { Table } from "../table/read-table.ts";
import { chooseMapping } from "./plan-import.ts";

const orderFields = ["case-number", "last-day"];

test("an order's state is read as its state, and not kept as a field of an order in force", async () => {
  for (const header of ["number,text,state", "number,Summary,Status"]) {
    const table = { columns: header.split(","), rows: [], separator: "," } as unknown as Table;
    const { mapping } = chooseMapping(table, undefined, false, orderFields);
    const { records } = await plan(`${header}\n1,Pay,in force\n2,Wait,stayed\n3,Go,vacated`, { mapping });
    assert.deepEqual(
      records.map(({ state }) => state),
      ["in force", "stayed", "vacated"],
    );
    assert.equal(chooseMapping(table, undefined, false, ["name"]).mapping.state, undefined);
  }
});
