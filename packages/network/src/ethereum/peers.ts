/** Trial nodes do not use peer discovery. Members learn the addresses from invitations and requests. */

import { waitFor } from "@attestry/core/internal/every";
import { v } from "@attestry/core/internal/schema";
import { evmPathsOf, knownPeers, type MemberCard } from "../evm/cards.ts";
import { checkFields, matching } from "../fields.ts";
import { type NetworkFolder, writeJson } from "../folder.ts";
import type { Fields } from "../kind.ts";
import type { ProcessRecord } from "../process.ts";
import { planAddresses, readPeers } from "./geth.ts";
import { callIpc } from "./ipc.ts";

export async function withAddresses(network: NetworkFolder, request: Fields): Promise<Fields> {
  return { ...request, peers: await planAddresses(network, (request["card"] as MemberCard).nodes) };
}

const idOf = (address: string): string => address.slice("enode://".length, address.indexOf("@"));

/**
 * Connects to the nodes in a join request, and saves the addresses of those that answer.
 * @throws USAGE_FILE
 */
export async function meetPeers(network: NetworkFolder, own: readonly ProcessRecord[], request: Fields): Promise<void> {
  const named = checkFields(request["peers"] ?? [], v.array(matching(/^enode:\/\/[0-9a-f]{128}@127\.0\.0\.1:\d+$/)));
  const ownIds = await Promise.all(own.map(async ({ ipc }) => idOf((await readPeers(ipc)).self)));
  for (const address of named.filter((one) => !ownIds.includes(idOf(one)))) {
    if (!(await Promise.all(own.map(({ ipc }) => dial(ipc, address)))).includes(true)) continue;
    const others = (await knownPeers(network)).filter((one) => idOf(one) !== idOf(address));
    await writeJson(evmPathsOf(network.path).peers, [...others, address]);
  }
}

async function dial(ipc: string, address: string): Promise<boolean> {
  await callIpc(ipc, "admin_addPeer", [address]);
  if (await waitFor(async () => (await readPeers(ipc)).others.includes(idOf(address)), 3000, 100)) return true;
  // Removing the peer stops geth's retries: otherwise both nodes may later dial at once, and refuse each other.
  await callIpc(ipc, "admin_removePeer", [address]);
  return false;
}
