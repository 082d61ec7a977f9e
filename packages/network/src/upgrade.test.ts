import assert from "node:assert/strict";
import { test } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { createNetwork } from "./network-operations.ts";
import { withNodes } from "./network-plan.ts";
import { createPlan } from "./read-plan.ts";
import { upgradeNext } from "./upgrade.ts";

for (const [planned, requested, expected] of [
  ["26.11.1", "26.9.0", /county-1 has 26\.11\.1 in the plan, and 26\.9\.0 is older.*cannot open/],
  ["26.9.0", "26.8.1", /county-1 is unhealthy/],
  ["26.9.0", "26.10.0", /county-1 is unhealthy/],
] as const)
  test(`an upgrade from Besu ${planned} to ${requested} stops at ${expected}`, async (t) => {
    const path = temporaryFolder(t);
    const plan = createPlan({ kind: "quorum", members: ["county"] });
    await createNetwork(
      path,
      withNodes(plan, (node) => ({ ...node, version: planned })),
    );
    await assert.rejects(upgradeNext(path, requested), expected);
  });
