/** The nodes that a member's notary uses, and its way to those in other regions. */
import type { Machine } from "../machines.ts";
import { apiVersions, interfaceIdOf, networkIdOf, networkNameOf, resourceIdOf } from "./arm-resources.ts";

export interface NotaryNodes {
  /** Those in the notary's region, with a fixed private address as `host`. */
  readonly nearby: readonly Machine[];
  /**
   * The first node of each other region, with a placeholder as `host`. Azure chooses its private address, which stays
   * until the network interface is deleted. In an existing deployment, another node may have the one that we would fix.
   */
  readonly distant: readonly Machine[];
}

/** @param machines The member's. The notary runs in the region of the first. */
export function chooseNotaryNodes(
  machines: readonly Machine[],
  rangeNumber: number,
  hasFailover: boolean,
): NotaryNodes {
  const [nearby = [], ...otherRegions] = Map.groupBy(machines, ({ region }) => region).values();
  const distant = hasFailover ? otherRegions.flatMap((nodes) => nodes.slice(0, 1)) : [];
  return {
    nearby: nearby.map((node, index) => ({ ...node, host: `10.${rangeNumber}.0.${index + 4}` })),
    distant: distant.map((node, index) => ({ ...node, host: `__NODE${index + 1}__` })),
  };
}

/** The expression for each distant node's private address, by its placeholder. */
export const addressExpressionsOf = (distantNodes: readonly Machine[]): Record<string, string> =>
  Object.fromEntries(
    distantNodes.map(({ name, host }) => [
      host,
      `reference(${interfaceIdOf(name)}, '${apiVersions.network}').ipConfigurations[0].properties.privateIPAddress`,
    ]),
  );

const peeringType = "Microsoft.Network/virtualNetworks/virtualNetworkPeerings";

/**
 * Peers the notary's virtual network with each distant node's, in both directions. A peering updates both networks, so
 * nothing else may change them meanwhile.
 * @param subnetUserIds the resources that attach to these networks
 */
export function createPeerings(
  notaryRegion: string,
  distantNodes: readonly Machine[],
  subnetUserIds: readonly string[],
): { readonly ids: readonly string[]; readonly resources: readonly object[] } {
  const directions = distantNodes.flatMap(({ region }) => [
    { from: notaryRegion, to: region },
    { from: region, to: notaryRegion },
  ]);
  const ids = directions.map(({ from, to }) => resourceIdOf(peeringType, networkNameOf(from), to));
  const resources = directions.map(({ from, to }, index) => ({
    type: peeringType,
    apiVersion: apiVersions.network,
    name: `${networkNameOf(from)}/${to}`,
    dependsOn: (index === 0 ? subnetUserIds : [ids[index - 1]]).map((id) => `[${id}]`),
    properties: { remoteVirtualNetwork: { id: `[${networkIdOf(to)}]` }, allowVirtualNetworkAccess: true },
  }));
  return { ids, resources };
}
