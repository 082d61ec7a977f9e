import assert from "node:assert/strict";
import { test } from "node:test";
import { type AccessType, accessTypes, readTypeOf, toComparable } from "./access-types.ts";

const typeNamed = (name: string): AccessType =>
  Object.values(accessTypes).find((type) => type.name === name) as AccessType;

for (const [type, value, text] of [
  ["currency", -9223372036854775807n, "-922337203685477.5807"],
  ["currency", -1n, "-0.0001"],
  ["currency", 0n, "0.0000"],
  ["date/time", 2.5, "1900-01-01 12:00:00"],
  ["date/time", -1.25, "1899-12-29 06:00:00"],
  ["date/time", 250 / 86_400_000, "1899-12-30 00:00:00.250"],
  ["date/time", -1e12, "-1000000000000"],
  ["date/time extended", Buffer.from("0000000000000737424:0000000000011234567:7"), "2020-01-01 00:00:01.1234567"],
  ["date/time extended", Buffer.from("?"), "\\x3f"],
  ["guid", Buffer.from("000102030405060708090a0b0c0d0e0f", "hex"), "03020100-0504-0706-0809-0a0b0c0d0e0f"],
  ["text", "é", "é"],
  ["memo", "\ud800", "\\x00d8"],
  ["ole", Buffer.of(255), "\\xff"],
] as const)
  test(`the ${type} ${text} is read without loss`, () => {
    assert.equal(typeNamed(type).format?.(value as never), text);
  });

for (const [type, equal, different, invalid] of [
  ["text", ["Done", "done  "], " done", []],
  ["yes/no", ["true", "YES", "-1"], "no", ["1x", "nope"]],
  ["yes/no", ["false", "No", "0"], "yes", []],
  ["currency", ["10", "010.0000"], "-10", ["ten", "1e1", ""]],
  ["long", ["10", "10.0"], "1", []],
  ["date/time", ["2020-01-02", "2020-01-02T00:00", "2020-01-02 00:00:00.000"], "2020-01-02 00:00:00.001", ["1/2/2020"]],
  ["binary", ["\\xab"], "\\xAB", []],
] as const)
  test(`a rule's ${type} ${equal[0]} equals what Access finds equal, and nothing else`, () => {
    const formOf = (value: string) => toComparable(typeNamed(type), value);
    assert.notEqual(formOf(equal[0]), undefined);
    for (const value of equal) assert.equal(formOf(value), formOf(equal[0]), value);
    assert.notEqual(formOf(different), formOf(equal[0]));
    for (const value of invalid) assert.equal(formOf(value), undefined, value);
  });

test("a type that the library would round or refuse is read as another", () => {
  const [long, currency, dateTime, attachment] = [4, 5, 8, 18];
  assert.deepEqual([long, currency, dateTime, attachment].map(readTypeOf), [undefined, 19, 7, 9]);
});
