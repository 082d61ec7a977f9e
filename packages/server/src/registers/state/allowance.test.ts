import assert from "node:assert/strict";
import { test } from "node:test";
import { createAllowance, strangerLimits } from "./allowance.ts";

test("a flood of unlisted applications displaces its own oldest, and nobody else's", () => {
  const allowance = createAllowance(() => 0, { ...strangerLimits, unlistedBytes: 100_000 });
  allowance.store({ register: "births", number: 1 }, 9000, "192.0.2.1");
  allowance.store({ register: "births", number: 1 }, 500); // a signature
  const deleted: string[] = [];
  for (let number = 1; number <= 500; number++) {
    allowance.store({ register: "land", number }, 1000, `2001:db8::${number}`); // all of one network
    deleted.push(...allowance.takeExcess().map((one) => `${one.register} ${one.number}`));
  }
  assert.ok(deleted.length > 450);
  assert.deepEqual(
    deleted,
    deleted.map((_, at) => `land ${at + 1}`),
  );
});
