import assert from "node:assert/strict";
import { test } from "node:test";
import { courtOrderRules, landRules, parseRules } from "@attestry/core/register";
import { plan, withAnswers } from "../../test-kit/tables.ts";
import { applyAnswer } from "./mapping-question.ts";
import { planOptionsOf } from "./plan-import.ts";

const orders = planOptionsOf(parseRules(courtOrderRules));
const land = planOptionsOf(parseRules(landRules));

test("a column that the register does not know raises the question of the state, whatever its header", async () => {
  for (const header of ["Disposition", "Status", "X7"]) {
    for (const [text, options] of [
      [`number,${header}\n1,D`, orders],
      [`number,holder,share,${header}\n1,Al,1,D`, land],
      [`APN,OWNER,${header}\n1,Al,D`, land],
    ] as const) {
      const { records, refused } = await plan(text, options);
      assert.deepEqual(records, [], text);
      assert.ok(withAnswers(refused[0]).endsWith(`{"state":"${header}"} {"state":{"text":""}}`), text);
    }
  }
});

test("an order's end date is asked for too, and its column is no longer kept as text", async () => {
  const text = "number,state,Ends\n1,in force,03/14/2026";
  const { refused } = await plan(text, orders);
  const [column, none] = refused[0]?.question?.answers ?? [];
  assert.ok(column && none);

  const proposal = { number: "number", state: "state", fields: { "last-day": { text: "?" }, ends: { date: "Ends" } } };
  const fieldsAfter = async (answer: typeof column) =>
    (await plan(text, { ...orders, mapping: applyAnswer(proposal, answer) })).records[0]?.fields;
  assert.deepEqual(await fieldsAfter(column), { "last-day": "2026-03-14" });
  assert.deepEqual(await fieldsAfter(none), { ends: "2026-03-14" });
});

test("a table with only the register's own columns raises no question", async () => {
  const { records } = await plan("number,judge,last-day,state\n1,Jo,,In Force\n2,Jo,2020-01-01,vacated", orders);
  assert.deepEqual(
    records.map(({ state, fields }) => [state, fields]),
    [
      ["in force", { judge: "Jo" }],
      ["vacated", { judge: "Jo", "last-day": "2020-01-01" }],
    ],
  );
  assert.equal((await plan("number,judge\n1,Jo", orders)).records.length, 1);
  assert.equal((await plan("number,holder,share,parcel\n1,Al,1,P1", land)).records.length, 1);
});

test("an order that the table calls sealed is not imported as a public one", async () => {
  const outcomeOf = async (column: string, cell: string, answers: object = {}) => {
    const mapping = { number: "No", fields: { judge: "Judge", kept: column }, ...answers };
    const { records, refused } = await plan(`No,Judge,${column}\n1,Jo,${cell}`, { ...orders, mapping });
    return [...records.map(() => "imported"), ...refused.map(({ question }) => question?.code)].join();
  };

  for (const header of [
    "Sealed",
    "ISSEALED",
    "Hidden from the public",
    "Under Seal",
    "Sealed Order",
    "Sealed (Yes/No)",
  ])
    assert.equal(await outcomeOf(header, "Y"), "sealed", header);
  assert.equal(await outcomeOf("SEAL_DATE", "2026-03-14"), "sealed");
  assert.equal(await outcomeOf("Access", "Under seal"), "sealed");
  assert.equal(await outcomeOf("S", "Sealed", { state: "S", states: { Sealed: "in force" } }), "sealed");

  for (const cell of ["N", "No", "0", "NULL", ""]) assert.equal(await outcomeOf("Sealed", cell), "imported", cell);
  assert.equal(await outcomeOf("Address", "Confidential"), "imported");
  assert.equal(await outcomeOf("Date Unsealed", "2026-03-14"), "imported");
  assert.equal(await outcomeOf("Sealed", "Y", { ignore: ["Sealed"] }), "imported");
  assert.equal(await outcomeOf("Sealed", "existence", { fields: { confidential: "Sealed" } }), "imported");
  const withSecrecy = (text: string) => outcomeOf("Sealed", "Y", { fields: { confidential: { text } } });
  assert.deepEqual([await withSecrecy("existence"), await withSecrecy("no")], ["imported", "sealed"]);
  assert.equal(await outcomeOf("Sealed", "seal", { entry: "Sealed" }), "imported");

  const { records, refused } = await plan("number,confidential,Sealed\n1,existence,Y\n2,,Y\n3,No,Y", {
    ...orders,
    mapping: { number: "number", fields: { confidential: "confidential" } },
  });
  assert.deepEqual([records.length, ...refused.map(({ question }) => question?.code)], [1, "sealed", "sealed"]);
});

test("an order that the table calls not confidential is imported as a public one", async () => {
  const mapping = { number: "No", fields: { confidential: "Secret", note: "Note" } };
  const { records } = await plan("No,Secret,Note\n1,N,N", { ...orders, mapping });
  assert.deepEqual(records[0]?.fields, { confidential: "no", note: "N" });
});

test("a status that is not understood is a question until the mapping explains it", async () => {
  for (const cell of ["Dismissed", "DISM", "Revoked", "N/A", ""]) {
    const text = `No,Judge,S\n1,Jo,${cell}`;
    const outcomeWith = async (states: object) => {
      const mapping = { number: "No", state: "S", states, fields: { judge: "Judge" } };
      const { records, refused } = await plan(text, { ...orders, mapping });
      return [...records.map(({ state }) => state), ...refused.map(({ why, question }) => question?.code ?? why)];
    };
    assert.deepEqual(await outcomeWith({ Active: "in force" }), ["meaning"], cell);
    assert.deepEqual(await outcomeWith({ [cell]: "ended" }), ["ended"], cell);
    assert.match(String(await outcomeWith({ [cell]: "not imported" })), /are not imported/, cell);
  }
});

test("an end date that cannot be read refuses its row, even if the mapping would keep it as text", async () => {
  const mapping = { number: "No", fields: { judge: "Judge", "last-day": { date: "Ends", otherwise: "note" } } };
  for (const cell of ["N/A", "see file", "2026-02-30", "March 2026"]) {
    const { records, refused } = await plan(`No,Judge,Ends\n1,Jo,${cell}`, { ...orders, mapping });
    assert.deepEqual(records, [], cell);
    assert.match(withAnswers(refused[0]), /leave the cell empty$/, cell);
  }
});

test("a mapping of version 0.6.0 keeps working, but warns, and asks about a row that says it has ended", async () => {
  const mapping = { number: "No", fields: { outcome: "Outcome" } };
  const text = "No,Clerk,Outcome\n1,Jo,Active\n2,Jo,Dismissed";
  const { records, refused, notes } = await plan(text, { ...orders, mapping });
  assert.deepEqual([records.map(({ number }) => number), refused[0]?.question?.code], [["1"], "ended"]);
  assert.match(notes.join(), /has ended: Clerk, Outcome\./);
});

test("a mapping of version 0.6.0 still holds back a row whose flag, code or date says that it has ended", async () => {
  const mapping = { number: "APN", holder: "OWNER", share: { text: "1" } };
  for (const [header, live, ended] of [
    ["STATUS", "Active", "RETIRED"],
    ["Parcel Status", "A", "I"],
    ["ACTIVE", "Y", "N"],
    ["Discharged", "", "2019-01-01"],
    ["Valid To", "9999-12-31", "2019-01-01"],
  ]) {
    const { records, refused } = await plan(`APN,OWNER,${header}\n1,Al,${live}\n2,Bo,${ended}`, { ...land, mapping });
    assert.deepEqual([records.map(({ number }) => number), refused[0]?.question?.code], [["1"], "ended"], `${header}`);
  }
});

test("a mapping of version 0.6.0 imports a row whose other columns say Paid or Historic", async () => {
  const mapping = { number: "APN", holder: "OWNER", share: { text: "1" } };
  const text = "APN,OWNER,Taxes,Zoning,Road\n1,Al,Paid,Historic,Closed";
  const { records, refused } = await plan(text, { ...land, mapping });
  assert.deepEqual([records.length, refused], [1, []]);
});
