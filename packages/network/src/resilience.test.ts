import assert from "node:assert/strict";
import { test } from "node:test";
import { createPlan } from "./read-plan.ts";
import { assessPlan } from "./resilience.ts";

const plan = (kind: string, nodes: number, regions: number) =>
  createPlan({
    kind,
    nodes: 1,
    members: Array.from({ length: nodes }, (_, at) => `m${at}`),
    regions: Array.from({ length: regions }, (_, at) => `r${at}`),
  });

test("QBFT: whether the network survives the loss of a node and of a region", () => {
  // Validators, regions, and whether the network survives the loss of its largest region.
  for (const [nodes, regions, survives] of [
    [4, 3, false],
    [4, 4, true],
    [6, 3, true],
    [7, 3, false],
    [9, 3, true],
    [8, 2, false],
  ] as const) {
    assert.equal(assessPlan(plan("quorum", nodes, regions)).survivesRegion, survives, `${nodes} in ${regions}`);
  }
  assert.match(assessPlan(plan("quorum", 4, 3)).warning ?? "", /6 nodes in 3 regions/);
  assert.match(assessPlan(plan("quorum", 4, 2)).warning ?? "", /6 nodes in 3 regions/);
  assert.match(assessPlan(plan("quorum", 3, 1)).warning ?? "", /at least 4 nodes/);
});

test("a plan that survives the loss of a node and of a region gets no warning", () => {
  for (const kind of ["ethereum", "quorum"]) assert.equal(assessPlan(plan(kind, 9, 3)).warning, undefined);
});

test("with a single region, only the loss of nodes is assessed", () => {
  const { spareNodes, survivesRegion, warning } = assessPlan(plan("ethereum", 4, 1));
  assert.deepEqual([spareNodes, survivesRegion, warning], [1, undefined, undefined]);
});

test("Corda: the warning about its one notary does not hide that the members have no node to spare", () => {
  assert.match(
    assessPlan(plan("corda", 2, 1)).warning ?? "",
    /one of its 2 nodes is lost.* at least 3 nodes.*one notary/,
  );
  assert.match(assessPlan(plan("corda", 3, 1)).warning ?? "", /^While the notary's node is down/);
});

test("Corda: no plan survives the loss of the notary's region", () => {
  const { survivesRegion, warning } = assessPlan(plan("corda", 3, 3));
  assert.equal(survivesRegion, false);
  assert.match(warning ?? "", /^While the notary's node is down/);
});

test("a plan of geth has geth's figures only while it runs as a trial", () => {
  assert.partialDeepStrictEqual(assessPlan(plan("ethereum", 5, 3), "trial"), { judgedFor: "geth", spareNodes: 2 });
  const hosted = createPlan({ kind: "ethereum", members: ["a"], nodes: 5, domain: "ledger.invalid" });
  assert.partialDeepStrictEqual(assessPlan(hosted), { judgedFor: "besu", spareNodes: 1 });
});

test("a trial of geth is not judged by its regions, since no number of stake nodes survives one of three", () => {
  const settings = { consensus: "stake" };
  const spread = createPlan({ kind: "ethereum", members: ["a"], regions: ["x", "y", "z"], settings });
  const { spareNodes, survivesRegion, warning } = assessPlan(spread, "trial");
  assert.deepEqual([spareNodes, survivesRegion, warning], [1, undefined, undefined]);
});
