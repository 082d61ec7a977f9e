// The promise about imports (docs/reference/promises.md), tried on tables with arbitrary headings, codes, formats and units.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as fc from "fast-check";
import { isFullDepth, runs } from "../../../core/test-kit/runs.ts";
import { noPdfText, textOf } from "../../../registers/test-kit/counter.ts";
import { anyTable, type DrawnTable, type Truth } from "../../test-kit/drawn-tables.ts";
import { type Json, runJson, startSuite, temporaryHome } from "../../test-kit/program.ts";

const { suite, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const home = temporaryHome(suite);

async function register(...args: string[]): Promise<Json> {
  const { values, stderr } = await runJson(["register", ...args, ...notaryArgs], { home });
  return values.at(-1) ?? assert.fail(stderr);
}

const fieldContents = ["judge", "last-day", "confidential"];

/** The clerk answers truthfully, but only what is asked. A column that nobody asks about stays as the import has it. */
function answer(table: DrawnTable, { mapping: { undecided = [], ...mapping }, refused }: Json, rest: string): Json {
  const next = structuredClone({ fields: {}, ...mapping });
  const choose = (content: string): void => {
    (fieldContents.includes(content) ? next.fields : next)[content] = table.headings[content] ?? { text: "" };
    if (content === "entryHolder") next.entry = { text: "mortgage" };
    if (content === "area") next.areaUnit = { text: "?" };
  };

  for (const [name, source] of Object.entries<Json>({ ...next, ...next.fields }))
    if (source.text === "?" && name !== "areaUnit") choose(name);
  for (const [content, heading] of Object.entries(table.headings).filter(([, name]) => undecided.includes(name))) {
    if (content === "remark") next[rest] = [heading];
    else choose(content);
  }

  for (const { question: { code, about } = {} as Json } of refused) {
    const retired = table.register === "land" ? "not imported" : "ended";
    if (code === "unit") next.areaUnit = { text: table.unit };
    if (code === "state")
      next.states = { ...next.states, [about]: about === table.statusCodes[0] ? "in force" : retired };
    if (code === "seal") next.seals = { ...next.seals, [about]: about === table.sealCodes[0] ? "no" : "existence" };
  }
  return next;
}

/** Each round first tries the import itself, as a hasty script would. Whatever that imports must be right too. */
async function importTable(table: DrawnTable, rest: string): Promise<void> {
  writeFileSync(join(home, "table"), table.file);
  const args = ["import", table.register, "table", "--header-rows", "1"];

  for (let round = 0, before = ""; round < 6; round++) {
    const mappingArgs = round === 0 ? [] : ["--mapping", "mapping.json"];
    await register(...args, ...mappingArgs);
    const preview = await register(...args, ...mappingArgs, "--dry-run");
    assert.ok(preview.mapping, JSON.stringify(preview));

    const mapping = JSON.stringify(answer(table, preview, rest));
    if (mapping === before) return;
    writeFileSync(join(home, "mapping.json"), mapping);
    before = mapping;
  }
  assert.fail("the import keeps asking");
}

async function checkTitle({ number, isRetired, values, lenders }: Truth, shown: Json, field: (name: string) => string) {
  if (isRetired) return assert.equal(shown.error?.code, "NOT_FOUND", `${number} is retired`);

  assert.deepEqual(
    shown.holders?.map(({ name }: Json) => name),
    [values["holder"]],
    `${number} is in force`,
  );
  assert.deepEqual(
    shown.parcels.map((parcel: Json) => parcel.number),
    [values["parcel"] ?? []].flat(),
  );
  assert.deepEqual(
    shown.entries.map(({ name, rank }: Json) => [rank, name]),
    lenders.map((name, at) => [at + 1, name]),
  );
  if (values["parcel"] === undefined) return assert.equal(field("area"), values["area"]);
  if (noPdfText) return;

  await register("extract", "land", number, "--out", `${number}.pdf`);
  const extract = textOf(readFileSync(join(home, `${number}.pdf`))).replace(/\s+/g, " ");
  for (const value of [number, values["holder"], values["parcel"], values["area"], ...lenders])
    assert.ok(extract.includes(value ?? ""), `the extract lacks "${value}": ${extract}`);
}

async function checkOrder(
  { number, isRetired, isSealed, values }: Truth,
  shown: Json,
  field: (name: string) => string,
) {
  const lastDay = values["last-day"];
  const stateByDate = lastDay?.startsWith("2019") ? "expired" : "in force";
  assert.equal(shown.state, isRetired ? "ended" : stateByDate, number);
  assert.deepEqual([field("judge"), field("last-day")], [values["judge"], lastDay]);

  const { status } = await fetch(`${notary.url}/v1/registers/court-orders/records/${number}`);
  assert.equal(status, isSealed ? 404 : 200, `what the public gets of ${number}`);
}

test("a record says exactly what its row shows, and no column is left out unless the clerk chose that", async (t) => {
  if (noPdfText) t.diagnostic(`Extracts are not compared. That ${noPdfText}`);

  const property = fc.property(anyTable, fc.constantFrom("keep", "ignore"), async (draw, rest) => {
    const table = draw();
    try {
      await importTable(table, rest);
      for (const truth of table.records) {
        const shown = await register("show", table.register, truth.number);
        const field = (name?: string): string => shown.fields?.find((one: Json) => one.name === name)?.value;
        await (table.register === "land" ? checkTitle : checkOrder)(truth, shown, field);
        if (!shown.error)
          assert.equal(
            field(table.headings["remark"]),
            rest === "keep" ? truth.values["remark"] || undefined : undefined,
          );
      }
    } catch (cause) {
      throw new Error(`The table was ${table.text}`, { cause });
    }
  });
  const seed = Number(process.env["ATTESTRY_TEST_SEED"] ?? (isFullDepth() ? Date.now() : 1));
  await fc.assert(property, { seed, endOnFailure: !isFullDepth(), numRuns: runs(240) });
});
