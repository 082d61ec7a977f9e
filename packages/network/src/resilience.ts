/** Assesses whether a plan survives the loss of one node and of one region, and finds the smallest plan that would. */

import { kindForPlan } from "./kind-registry.ts";
import type { FaultTolerance } from "./network-kind.ts";
import { areTrialNodes, localRegion, type NetworkPlan, nodesOf, regionsOf, withNodes } from "./network-plan.ts";

const programByKind = { ethereum: "geth", quorum: "besu", fabric: "fabric", corda: "corda" } as const;

/** Where a plan runs: as processes of this machine, or from its deployment files. */
export type PlanUse = "trial" | "deployment";

export interface Resilience {
  /** The program whose rules these figures follow. */
  readonly judgedFor: (typeof programByKind)[keyof typeof programByKind];
  /** How many nodes can be lost at once while the network keeps running. */
  readonly spareNodes: number;
  /** Whether the network survives the loss of any one region. Undefined if there is only one region. */
  readonly survivesRegion: boolean | undefined;
  /** What the plan does not survive, and the smallest plan that would; undefined if it survives both losses. */
  readonly warning: string | undefined;
}

/**
 * Judges the plan for the program that will run it: the deployment files of a plan of geth run Besu.
 * @param use Default: a deployment if the plan names regions or hosts, which a trial does not have.
 */
export function assessPlan(plan: NetworkPlan, use: PlanUse = defaultUseOf(plan)): Resilience {
  if (plan.kind !== "ethereum") return assessKind(plan);
  // A trial of geth runs on one machine, whatever regions its plan has.
  if (use === "trial") return assessKind(withNodes(plan, (node) => ({ ...node, region: localRegion })));

  const { warning, ...figures } = assessKind({ ...plan, kind: "quorum" });
  return { ...figures, warning: warning && `On real machines this plan runs Besu. ${warning}` };
}

const defaultUseOf = (plan: NetworkPlan): PlanUse => (areTrialNodes(nodesOf(plan)) ? "trial" : "deployment");

function assessKind(plan: NetworkPlan): Resilience {
  const nodes = nodesOf(plan);
  const { faultTolerance } = kindForPlan(plan);
  const requiredNodes = faultTolerance.requiredNodes(nodes.length);
  const spareNodes = nodes.length - requiredNodes;
  const regions = regionsOf(plan);
  const largestRegionSize = Math.max(...regions.map((name) => nodes.filter(({ region }) => region === name).length));
  const survivesRegion =
    regions.length === 1
      ? undefined
      : faultTolerance.warning === undefined && nodes.length - largestRegionSize >= requiredNodes;
  const warnings = [
    describeWeakness(plan, { spareNodes, survivesRegion, requiredNodes, largestRegionSize }),
    faultTolerance.warning,
  ];
  return {
    judgedFor: programByKind[plan.kind],
    spareNodes,
    survivesRegion,
    warning: warnings.filter(Boolean).join(" ") || undefined,
  };
}

/** The weakness that more nodes or regions would mend. */
function describeWeakness(
  plan: NetworkPlan,
  assessment: {
    spareNodes: number;
    survivesRegion: boolean | undefined;
    requiredNodes: number;
    largestRegionSize: number;
  },
): string | undefined {
  const count = nodesOf(plan).length;
  const { faultTolerance } = kindForPlan(plan);
  const { minByzantineNodes, warning } = faultTolerance;
  if (count === 1)
    return `This network stops when its only node is lost. Use at least ${Math.max(minByzantineNodes, minNodesToSurvive(faultTolerance, 1))} nodes.`;
  if (count < minByzantineNodes) {
    return `With ${count} nodes, one dishonest node can stop or mislead the others. Use at least ${minByzantineNodes} nodes.`;
  }
  if (assessment.spareNodes === 0) {
    const minNodes = minNodesToSurvive(faultTolerance, 1);
    return `This network stops when one of its ${count} nodes is lost: it needs ${assessment.requiredNodes}. Use at least ${minNodes} nodes.`;
  }
  if (assessment.survivesRegion !== false || warning !== undefined) return undefined;
  const regionCount = Math.max(3, regionsOf(plan).length);
  const minNodes = minNodesToSurvive(faultTolerance, regionCount);
  return (
    `This network stops when its largest region is lost: ${count - assessment.largestRegionSize} of ${count} nodes are left, and it needs ` +
    `${assessment.requiredNodes}. The smallest plan that goes on has ${minNodes} nodes in ${regionCount} regions.`
  );
}

/** The fewest nodes, spread evenly, that survive the loss of one region or, with a single region, of one node. */
function minNodesToSurvive({ requiredNodes, minByzantineNodes }: FaultTolerance, regionCount: number): number {
  for (let count = Math.max(regionCount, minByzantineNodes); ; count++) {
    const lostNodes = regionCount === 1 ? 1 : Math.ceil(count / regionCount);
    if (count - lostNodes >= requiredNodes(count)) return count;
  }
}
