// What the counter does before and after a step, where no answer shows it. The register is a stand-in.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { WriteLock } from "../store/state/register-context.ts";
import { correctIndex } from "./change-instrument.ts";
import { type CounterStep, registerCounterStep } from "./counter-steps.ts";
import { type CounterContext, rejectPaper } from "./record-instrument.ts";
import { shieldNames } from "./shield-instrument.ts";

const step: CounterStep = {
  register: "instruments",
  record: "1",
  version: 0,
  name: "record",
  clerk: "Cleo",
  fieldValues: {},
};

test("a register on a ledger takes no step from the counter", async () => {
  const tx = { beginRegister: async () => ({ rules: { ledger: { chainId: 1 } } }) };
  await assert.rejects(registerCounterStep(tx as unknown as WriteLock, step), { code: "POLICY_FORBIDDEN" });
});

test("a protected name is not compared with subscriptions, since the stored match would hint at it", async () => {
  async function countLookUps(isProtected: boolean): Promise<number> {
    const targets: unknown[] = [];
    const tx = {
      beginRegister: async () => ({ rules: {} }),
      reader: { listFollowers: async (_: string, target: unknown) => void targets.push(target) },
      loadSecrets: async () => ({ decoyHashOf: () => "0000" }),
      followedNames: { findTargets: async (_: unknown, __: string, names: string[]) => names },
      ruleBook: { current: () => assert.fail("the step is lodged") },
    };
    const indexLines = [{ role: "grantee", name: "ZORN", isProtected }];
    await assert.rejects(
      registerCounterStep(tx as unknown as WriteLock, { ...step, indexLines }),
      /the step is lodged/,
    );
    return targets.length;
  }
  assert.deepEqual([await countLookUps(false), await countLookUps(true)], [3, 0]);
});

const requests: Record<string, [(desk: CounterContext) => Promise<unknown>, calls: string[]]> = {
  "a new number first makes room among unlisted applications": [
    (desk) => rejectPaper(desk, { reason: "Not signed", request: "1" }),
    ["make room", "transact"],
  ],
  "a correction first makes room among unlisted applications": [
    (desk) => correctIndex(desk, "1", { version: 1, note: "Misread" }),
    ["make room", "transact"],
  ],
  "shielding ends by removing the erased names from the search index": [
    (desk) => shieldNames(desk, "1", { version: 1 }),
    ["make room", "transact", "make room", "transact", "forget erased"],
  ],
};
for (const [name, [request, expected]] of Object.entries(requests))
  test(name, async () => {
    const calls: string[] = [];
    const context = {
      strangerQuota: {
        takeExcess() {
          calls.push("make room");
          return [];
        },
      },
      transact: async () => calls.push("transact"),
      searchIndex: { purgeErased: async () => calls.push("forget erased") },
    };
    const protectedNames = { checkNoneExposed() {} };
    await request({ context, protectedNames, register: "instruments", clerk: "Cleo" } as unknown as CounterContext);
    assert.deepEqual(calls, expected);
  });
