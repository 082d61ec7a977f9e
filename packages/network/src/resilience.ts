/** Assesses whether a plan survives the loss of one node and of one region, and finds the smallest plan that would. */
import type { FaultTolerance } from "./kind.ts";
import { kindFor } from "./kinds.ts";
import { nodesOf, type Plan, regionsOf } from "./plan.ts";

export interface Resilience {
  /** How many nodes can be lost at once while the network keeps running. */
  readonly spareNodes: number;
  /** Whether the network survives the loss of any one region. Undefined if there is only one region. */
  readonly survivesRegion: boolean | undefined;
  /** What the plan does not survive, and the smallest plan that would; undefined if it survives both losses. */
  readonly warning: string | undefined;
}

export function assessPlan(plan: Plan): Resilience {
  const nodes = nodesOf(plan);
  const { survival } = kindFor(plan);
  const needed = survival.needed(nodes.length);
  const spareNodes = nodes.length - needed;
  const regions = regionsOf(plan);
  const inLargest = Math.max(...regions.map((name) => nodes.filter(({ region }) => region === name).length));
  const survivesRegion =
    regions.length === 1 ? undefined : survival.warning === undefined && nodes.length - inLargest >= needed;
  const warnings = [warningOf(plan, { spareNodes, survivesRegion, needed, inLargest }), survival.warning];
  return { spareNodes, survivesRegion, warning: warnings.filter(Boolean).join(" ") || undefined };
}

/** The weakness that more nodes or regions would mend. */
function warningOf(
  plan: Plan,
  found: { spareNodes: number; survivesRegion: boolean | undefined; needed: number; inLargest: number },
): string | undefined {
  const count = nodesOf(plan).length;
  const { survival } = kindFor(plan);
  const { fewest, warning } = survival;
  if (count === 1)
    return `This network stops when its only node is lost. Use at least ${Math.max(fewest, smallestFor(survival, 1))} nodes.`;
  if (count < fewest) {
    return `With ${count} nodes, one dishonest node can stop or mislead the others. Use at least ${fewest} nodes.`;
  }
  if (found.spareNodes === 0) {
    const enough = smallestFor(survival, 1);
    return `This network stops when one of its ${count} nodes is lost: it needs ${found.needed}. Use at least ${enough} nodes.`;
  }
  if (found.survivesRegion !== false || warning !== undefined) return undefined;
  const regions = Math.max(3, regionsOf(plan).length);
  const enough = smallestFor(survival, regions);
  return (
    `This network stops when its largest region is lost: ${count - found.inLargest} of ${count} nodes are left, and it needs ` +
    `${found.needed}. The smallest plan that goes on has ${enough} nodes in ${regions} regions.`
  );
}

/** The fewest nodes, spread evenly, that survive the loss of one region or, with a single region, of one node. */
function smallestFor({ needed, fewest }: FaultTolerance, regions: number): number {
  for (let count = Math.max(regions, fewest); ; count++) {
    const lost = regions === 1 ? 1 : Math.ceil(count / regions);
    if (count - lost >= needed(count)) return count;
  }
}
