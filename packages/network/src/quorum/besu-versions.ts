/**
 * Which Besu a node runs on a real machine. The plan records it when the node is made, so that new deployment files never
 * upgrade a node unasked: an upgrade can convert its database, and members must take turns.
 */
import { existsSync } from "node:fs";
import { programPins } from "../install/program-pins.ts";
import { type NetworkFolder, networkPathsOf } from "../network-folder.ts";
import { type NetworkKindName, nodesOf, type PlanMember, type PlannedNode } from "../network-plan.ts";
import { isVersionAtLeast } from "../preflight-checks.ts";

/** A plan that records no version runs this one. */
const unrecordedVersion = "26.8.0";

export const besuVersionOf = ({ version = unrecordedVersion }: PlannedNode): string => version;

/** The first version that converts a node's database. */
const convertingVersion = "26.10";

/** Whether a node that has run the first version has a database that the second cannot open. */
export const convertsDatabase = (version: string, olderVersion: string): boolean =>
  isVersionAtLeast(version, convertingVersion) && !isVersionAtLeast(olderVersion, convertingVersion);

/** Gives a new member's nodes today's Besu. Other kinds of network record no version. */
export function withPinnedBesu(kind: NetworkKindName, member: PlanMember): PlanMember {
  if (kind !== "quorum") return member;
  return { ...member, nodes: member.nodes.map((node) => ({ ...node, version: programPins.besu.version })) };
}

/** Names the folder's own nodes whose Besu is older than the pinned one. Other members' versions are not known here. */
export function findBesuUpgradeAdvice({ path, plan }: NetworkFolder): string | undefined {
  if (plan.kind !== "quorum") return undefined;
  const { version } = programPins.besu;
  const outdated = nodesOf(plan)
    .filter(
      (node) =>
        existsSync(networkPathsOf(path).keysFolder(node.member)) && !isVersionAtLeast(besuVersionOf(node), version),
    )
    .map((node) => `${node.name} (${besuVersionOf(node)})`);
  if (outdated.length === 0) return undefined;
  return (
    `Besu lacks security fixes on ${outdated.join(", ")}. Run attestry network upgrade DIR --to ${version}. ` +
    `If a node is not deployed yet, give it the line version: "${version}" in network.yaml instead.`
  );
}
