import assert from "node:assert/strict";
import { test } from "node:test";
import { checkOrigin } from "../../../../notary/src/log/head-signer.ts";
import { nameSuccessor } from "./pending-successor.ts";

const day = new Date("2030-05-06T12:00:00Z");

test("two successors of one log get different names, and a successor's successor no longer one", () => {
  const name = nameSuccessor("log.example/county", day);
  assert.match(name, /^log\.example\/county\/2030-05-06-[0-9a-f]{12}$/);
  assert.notEqual(nameSuccessor("log.example/county", day), name);
  assert.equal(nameSuccessor(name, day).length, name.length);
});

test("the longest origin has a successor", () => {
  for (const origin of ["a".repeat(255), "é".repeat(127)]) checkOrigin(nameSuccessor(origin, day));
});
