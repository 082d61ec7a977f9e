import assert from "node:assert/strict";
import { test } from "node:test";
import { allowsValue, parseVouchers, type Voucher } from "./voucher.ts";

const valid = { table: "deeds", key: 1, values: { owner: "Ada" } };
const parse = (...changes: unknown[]): Voucher[] => parseVouchers(JSON.stringify({ changes }), ["deeds"]);
const voucher = (values: Voucher["values"], columns: string[] = []): Voucher => ({
  table: "deeds",
  key: "1",
  removed: false,
  values,
  columns,
});

test("a voucher names new values, further columns, or a removal", () => {
  assert.deepEqual(
    parse(valid, { table: "deeds", key: ["1"], columns: ["seen"] }, { table: "deeds", key: ["A", 2], removed: true }),
    [voucher({ owner: "Ada" }), voucher({}, ["seen"]), { ...voucher({}), key: '["A","2"]', removed: true }],
  );
});

for (const [what, change] of Object.entries({
  "a table that is not guarded": { ...valid, table: "wills" },
  "a key that JSON may have rounded": { ...valid, key: 2 ** 53 },
  "a fraction as its key": { ...valid, key: [1, 1.5] },
  "an empty key": { ...valid, key: [] },
  "a null key": { ...valid, key: null },
  "a removal with values": { ...valid, removed: true },
  "a removal with columns": { table: "deeds", key: 1, removed: true, columns: ["owner"] },
  "no change": { table: "deeds", key: 1 },
  "a misspelled member": { ...valid, column: ["seen"] },
}))
  test(`a request is refused whole if a voucher has ${what}`, () =>
    assert.throws(() => parse(valid, change), { code: "MALFORMED_REQUEST" }));

test("a request without vouchers is refused", () => {
  for (const body of ["", "[]", "{}", '{"changes":[]}'])
    assert.throws(() => parseVouchers(body, undefined), { code: "MALFORMED_REQUEST" }, body);
});

const noon = "2020-05-01T12:00:00Z";
const noons = [
  "2020-05-01 12:00:00",
  "2020-05-01 12:00:00.000+00",
  "2020-05-01T14:30:00+02:30",
  "2020-05-01 07:00:00-05",
];

for (const [value, allowed, refused] of [
  [null, [null], ["", "null"]],
  ["Ada", ["Ada"], ["ada", "Ada ", '"Ada"', null]],
  ["1", ["1"], ["1.0"]],
  [true, ["t", "true", "1"], ["f", "false", "0", "", null]],
  [false, ["f", "false", "0"], ["t", "true", "1", "", null]],
  [1.5, ["1.5", "1.50"], ["1.51", "x"]],
  [0, ["0", "0.00"], ["", " ", null]],
  [noon, noons, ["2020-05-01 12:00:00.001", "2020-05-01 12:00:00+01", `x${noon}`, `${noon}x`]],
  ["2020-05-01 12:00:00", ["2020-05-01 12:00:00"], [noon]],
  ["GOMEZ", ["GOMEZ"], ["LOPEZ"]],
  [{ a: [1], b: 2 }, ['{"b": 2, "a": [1]}'], ['{"a":[1]}', '{"a":["1"],"b":2}', "{", null]],
] satisfies [unknown, (string | null)[], (string | null)[]][])
  test(`a voucher for ${JSON.stringify(value)} allows the source's spellings of it, and nothing else`, () => {
    const texts = [...allowed, ...refused].filter((text) => allowsValue(voucher({ owner: value }), "owner", text));
    assert.deepEqual(texts, allowed);
  });

test("a voucher allows any value in the columns that it lists, and none in others", () => {
  const listed = voucher({ owner: "Ada" }, ["seen", "seen_by"]);
  assert.ok(allowsValue(listed, "seen_by", "anybody"));
  for (const text of ["Ada", "not JSON", null]) assert.ok(!allowsValue(listed, "price", text));
});
