import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeCell } from "@attestry/core/internal/cell";
import { encodeStep, isNameField, parseStep } from "@attestry/core/register";
import * as fc from "fast-check";
import { runs } from "../../../core/test-kit/runs.ts";
import { plan } from "../../test-kit/tables.ts";
import { keptProposalOf } from "../../test-kit/whole.ts";
import { readTable } from "../table/read-table.ts";
import { toMappingJson } from "./mapping-file.ts";
import { applyAnswer, type MappingJson } from "./mapping-question.ts";

function proposalFor(text: string, hasHolders: boolean, headerRows?: string): MappingJson {
  const table = readTable(new TextEncoder().encode(text), { wanted: [], headerRows });
  return toMappingJson(keptProposalOf(table, hasHolders));
}

test("a couple's cell is asked about, with or without a separator, and the right holders are among the answers", async () => {
  for (const [cell, meant] of [
    ["MILLER JOHN A & MARY B", ["MILLER JOHN A", "MILLER MARY B"]],
    ["John & Mary Miller", ["John Miller", "Mary Miller"]],
    ["BAKER TOM & ANN MARIE", ["BAKER TOM", "BAKER ANN MARIE"]],
    ["MILLER, JOHN & MARY", ["MILLER, JOHN", "MILLER, MARY"]],
    ["Al Ash & Bo Birch", ["Al Ash", "Bo Birch"]],
    ["Marks & Spencer", ["Marks & Spencer"]],
  ] as const)
    for (const more of [{}, { holderSeparator: "&" }]) {
      const [text, mapping] = [`number,owner\n1,"${cell}"`, { number: "number", holder: "owner", ...more }];
      const { records, refused } = await plan(text, { mapping, hasHolders: true });
      assert.deepEqual(records, [], cell);
      const right = refused[0]?.question?.answers.find(({ names }) => names.join("+") === meant.join("+"));
      const answered = await plan(text, {
        mapping: applyAnswer(mapping, right ?? assert.fail(cell)),
        hasHolders: true,
      });
      assert.deepEqual(
        answered.records[0]?.holders.map(({ name }) => name),
        meant,
      );
    }
});

test("whole names are split without a question, and a given name in a second column is not a holder", async () => {
  const count = async (cells: string, holderSeparator: string): Promise<number | undefined> => {
    const mapping = { number: "n", holder: "a", jointHolders: "b", holderSeparator };
    return (await plan(`n,a,b\n1,${cells}`, { mapping, hasHolders: true })).records[0]?.holders.length;
  };
  for (const cells of ["Al Ash & Bo Ash,", "ASH AL & ASH BO,", '"ASH, AL & ELM, BO",'])
    assert.equal(await count(cells, "&"), 2, cells);
  assert.equal(await count("Al Ash; Bo Elm,", ";"), 2);
  for (const cells of ["MILLER JOHN A,MARY B", "MILLER JOHN A; MARY B,"])
    assert.equal(await count(cells, ";"), undefined);
});

test("every answer settles its question, and no reason quotes JSON", async () => {
  const asked = new Set<string>();
  for (const [text, hasHolders, more] of [
    ["Entry,OWNER\n1,Al Ash", true],
    ["APN,Who\n1,Al Ash", true],
    ["APN,OWNER1,OWNER2\n1,Al Ash,Acme LLC", true],
    ["APN,OWNER\n1,Al Ash; Bo Elm", true],
    ["APN,OWNER,Remarks\n2,Bo Elm,Canceled", true],
    ["APN,OWNER,AREA\n1,Al Ash,1000", true],
    ["APN,OWNER,Acres\n1,Al Ash,1.234", true],
    ["APN,OWNER,Acres,Roods\n1,Al Ash,2,3", true, { area: "Acres", keep: ["Roods"] }],
    ["APN,OWNER,Lender,Pos\n1,Al Ash,Kent Bank,First", true, { rank: "Pos" }],
    ["APN,OWNER,ST\n1,Al Ash,RET", true, { state: "ST" }],
    ["APN,OWNER,Lender,Amount\n1,Al Ash,Kent Bank,80000", true],
    ["number,name,born\n1,Al,01/02/1990", false],
    ["number,name,born\n1,Al,1990-02-01\n2,Bo,?? May 1801", false],
  ] as const) {
    const mapping = { ...proposalFor(text, hasHolders), ...more };
    for (const { row, why, question } of (await plan(text, { mapping, hasHolders })).refused) {
      assert.doesNotMatch(why, /[[{]|":/);
      assert.ok(question, why);
      asked.add(question.code);
      for (const answer of question.answers) {
        const { refused } = await plan(text, { mapping: applyAnswer(mapping, answer), hasHolders });
        assert.notEqual(
          refused.find((one) => one.row === row)?.question?.code,
          question.code,
          `${why}: ${answer.code}`,
        );
      }
    }
  }
  assert.equal(asked.size, 12, [...asked].join());
});

test("numbers can have a prefix", async () => {
  const mapping = { number: [{ text: "B2-" }, "No"] };
  const { records, refused } = await plan("No,Name\n1,Al\nTotal,1", { mapping });
  assert.deepEqual([records.map(({ number }) => number), refused.length], [["B2-1"], 1]);
});

test("whatever the heads are, the proposal is a valid mapping, keeps each value, and makes a valid step", async () => {
  const long = "Remarks of the transcriber (please note here anything that is hard to read)";
  const head = fc.oneof(
    fc.string({ unit: "binary", minLength: 1, maxLength: 90 }).map((end) => `Remark${end}`),
    fc.string({ minLength: 1, maxLength: 3 }).map((end) => long + end),
    fc.constantFrom("__proto__", "constructor", "(party)", "a\nb", "a b", "\u200b", "😀".repeat(40), "Note", "note"),
  );
  const property = fc.property(
    fc.uniqueArray(head, {
      maxLength: 6,
      selector: (one) =>
        one
          .replace(/[\p{C}\s]+/gu, " ")
          .trim()
          .toLowerCase(),
    }),
    fc.boolean(),
    async (heads, hasHolders) => {
      const cells = heads.map((_, at) => `v${at}`);
      const text = `number,Owner,${heads.map(encodeCell).join()}\n1,Al Ash,${cells.join()}`;
      const mapping = proposalFor(text, hasHolders, "1");
      fc.pre(!hasHolders || mapping["holder"] === "Owner");
      const { records, refused, leftOut } = await plan(text, { mapping, hasHolders, headerRows: "1" });
      fc.pre(!refused.some(({ why, question }) => question !== undefined || why.includes("more cells")));
      const fields = Object.entries(records[0]?.fields ?? {}).filter(([, value]) => cells.includes(value));
      assert.deepEqual([refused, fields.length + leftOut.length], [[], heads.length]);
      assert.ok(!fields.some(([field]) => isNameField(field)));
      const hash = "0".repeat(64);
      const change = fields.map(([field]) => ({ verb: "set" as const, field, digest: hash }));
      const about = { register: "r", rules: hash, record: "1", version: 0, name: "take-over", applicant: hash };
      parseStep(encodeStep({ ...about, change, instruments: [], at: { number: 1, time: 1 } }));
    },
  );
  await fc.assert(property, { numRuns: runs(600) });
});
