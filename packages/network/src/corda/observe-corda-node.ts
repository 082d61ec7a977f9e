/** A node's status. Corda has no blocks, so there is no height to compare. */

import { existsSync } from "node:fs";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import { msPerDay } from "@attestry/core/internal/units";
import { isListening } from "../free-ports.ts";
import { type NetworkFolder, networkPathsOf } from "../network-folder.ts";
import type { NodeObservation } from "../network-kind.ts";
import { type MemberNode, nodesOf } from "../network-plan.ts";
import { findRunningProcess } from "../node-process.ts";
import { bridgeFolderOf } from "./bridge-process.ts";
import { parseCertificate } from "./corda-certificates.ts";
import { type CordaNodeCard, findNotaryNode, hasCards, readCards } from "./member-cards.ts";
import { hasMemberKeys } from "./member-keys.ts";
import { nodeAddressOf, notaryNodeName } from "./node-config.ts";
import { hasCurrentMap, listLocalNodes } from "./prepare-nodes.ts";

const expiryWarningMs = 90 * msPerDay;

export async function observeNode(
  network: NetworkFolder,
  { name, member, host }: MemberNode,
): Promise<NodeObservation> {
  const { path } = network;
  const cards = hasCards(network) ? await readCards(network) : [];
  const card = cards.flatMap(({ nodes }) => nodes).find((candidate) => candidate.name === name);
  const url = (await findRunningProcess(networkPathsOf(path).nodeFolder(name)))?.url ?? null;
  const upCommand = `attestry network up ${path}`;
  const expiresAt = card && parseCertificate(card.certificate).validToDate;
  if (expiresAt !== undefined && expiresAt.getTime() - Date.now() < expiryWarningMs) {
    return {
      url,
      failure: `Its certificates are valid until ${formatZonedTime(expiresAt.toISOString())}. ${member} renews them: attestry network renew`,
    };
  }
  if (url === null && hasMemberKeys(path, member) && host === undefined)
    return { url, failure: `It does not run. Start it: ${upCommand}` };
  if (url === null && !(await isReachable(network, card)))
    return { url, failure: `It cannot be reached from here. Ask ${member} whether it runs.` };
  if (
    (await findRunningProcess(networkPathsOf(path).nodeFolder(notaryNodeName))) === undefined &&
    !(await isReachable(network, findNotaryNode(cards)))
  ) {
    return { url, failure: "The network's notary does not run. The first member starts it: attestry network up" };
  }
  const localNode =
    url === null ? undefined : (await listLocalNodes(network)).find((candidate) => candidate.name === name);
  if (localNode === undefined) return { url };
  if (existsSync(bridgeFolderOf(localNode)) && (await findRunningProcess(bridgeFolderOf(localNode))) === undefined)
    return { url, failure: `Its bridge does not run, so it takes no anchors. Start it: ${upCommand}` };
  if (await hasCurrentMap(network, localNode)) return { url };
  return { url, failure: `It runs with an outdated network map. Restart it: ${upCommand}` };
}

/** Whether the node's peer-to-peer port accepts connections. */
async function isReachable({ plan }: NetworkFolder, card: CordaNodeCard | undefined): Promise<boolean> {
  if (card === undefined) return false;
  const host = nodesOf(plan).find(({ name }) => name === (card.beside ?? card.name))?.host;
  return isListening(nodeAddressOf(card, host === undefined ? "trial" : "machines").port, host);
}
