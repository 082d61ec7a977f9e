import assert from "node:assert/strict";
import { test } from "node:test";
import { workbookOf } from "../../../test-kit/workbook.ts";
import { readWorkbook } from "./workbook.ts";
import { openZipArchive } from "./zip-archive.ts";

test("a whole number of more than 15 digits is marked as shortened, unless it is read exactly", async () => {
  const numbers = ["9007199254740993", "-9223372036854775808", "0.30000000000000004"];
  const numberRows = numbers.map((digits) => [["", `<v>${digits}</v>`] as const]);
  const archive = openZipArchive(workbookOf([{ rows: [["id"], ...numberRows] }]));
  async function read(isExact: boolean): Promise<string[]> {
    const { rows } = await readWorkbook(archive, { wanted: ["id"], isExact });
    return rows.flatMap(({ cells }) => cells);
  }
  assert.deepEqual(await read(false), ["9.00719925474099E+15", "-9.22337203685478E+18", "0.3"]);
  assert.deepEqual(await read(true), ["9007199254740993", "-9223372036854775808", "0.3"]);
});

test("a visible sheet is preferred to a hidden one, even if the hidden one has > in its name", async () => {
  const hidden = { name: "Lots > 5 acres &amp; more", isHidden: true, rows: [["id"], ["old"]] };
  const archive = openZipArchive(workbookOf([hidden, { rows: [["id"], ["new"]] }]));

  const { sheets } = await readWorkbook(archive, { wanted: ["id"] });
  assert.deepEqual(sheets, { names: ["Lots > 5 acres & more", "Roll"], read: "Roll" });

  const { notes } = await readWorkbook(archive, { wanted: ["id"], sheet: "Lots > 5 acres & more" });
  assert.ok(notes?.some(([code]) => code === "hidden-sheet"));
});
