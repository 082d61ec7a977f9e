import assert from "node:assert/strict";
import { test } from "node:test";
import { createStrangerQuota, defaultStrangerLimits } from "./stranger-quota.ts";

test("a flood of unlisted applications displaces its own oldest, and nobody else's", () => {
  const allowance = createStrangerQuota(() => 0, { ...defaultStrangerLimits, maxUnlistedBytes: 100_000 });
  allowance.countStored({ register: "births", number: 1 }, 9000, "192.0.2.1");
  allowance.countStored({ register: "births", number: 1 }, 500); // a signature
  const deleted: string[] = [];
  for (let number = 1; number <= 500; number++) {
    allowance.countStored({ register: "land", number }, 1000, `2001:db8::${number}`); // all of one network
    deleted.push(...allowance.takeExcess().map((one) => `${one.register} ${one.number}`));
  }
  assert.ok(deleted.length > 450);
  assert.deepEqual(
    deleted,
    deleted.map((_, at) => `land ${at + 1}`),
  );
});

test("applications within a network's reserved quota survive a flood from other networks, for a day", () => {
  let now = 0;
  const allowance = createStrangerQuota(() => now, { ...defaultStrangerLimits, maxUnlistedBytes: 100_000 });
  const own = { register: "births", number: 1 };
  allowance.countStored(own, 9000, "192.0.2.1");
  for (let number = 1; number <= 500; number++) {
    allowance.countStored({ register: "land", number }, 1000, `2001:db8:${number}::1`);
    assert.deepEqual(allowance.takeExcess(), []);
  }
  now += 86_401;
  allowance.takeExcess();
  assert.equal(allowance.sizeOf(own), 0);
});

test("one network can use only its share of a day's listed applications", () => {
  const allowance = createStrangerQuota(() => 0);
  const admit = (number: number, address: string): boolean => {
    allowance.countStored({ register: "land", number }, 1000, address);
    return allowance.admitListing({ register: "land", number }, 1, 0);
  };
  const admitted = Array.from({ length: 3000 }, (_, at) => admit(at, `2001:db8:1:${at}::1`)).filter(Boolean);
  assert.equal(
    admitted.length,
    defaultStrangerLimits.dailyListedBytesPerNetwork / defaultStrangerLimits.bytesPerChange,
  );
  assert.ok(admit(3000, "192.0.2.1"));
});
