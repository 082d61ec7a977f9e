/**
 * The calls that a member's administrator makes to its node. They throw UNAVAILABLE_LEDGER if the node gives no answer,
 * and POLICY_LEDGER if it refuses.
 */

import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, sha256 } from "@attestry/core";
import { looseObject, tryParseJson, v } from "@attestry/core/internal/schema";
import {
  broadcasts,
  buildMessage,
  common,
  decodeMessage,
  discovery,
  encodeMessage,
  gateway,
  gossip,
  identities,
  ledger,
  queries,
  responses,
  transactions,
} from "@attestry/ledger/fabric-messages";
import { noLocalNodesError } from "../no-local-nodes.ts";
import {
  type Administrator,
  type ChaincodeCall,
  createSignedProposal,
  loadAdministrator,
  signPayload,
} from "./administrator.ts";
import { defaultPorts, hostNameOf } from "./fabric-addresses.ts";
import { hasSameKey, issueCertificate } from "./fabric-certificates.ts";
import { type FabricNodeCard, keyPathOf } from "./fabric-members.ts";
import { type FabricNetwork, type FabricNode, listLocalNodes } from "./fabric-network.ts";
import { callGrpc, callHttps, refusalError, type TlsEndpoint } from "./node-transport.ts";

export interface AdminClient {
  readonly node: FabricNode;
  readonly channel: string;
  readonly administrator: Administrator;
  readonly peer: TlsEndpoint;
  readonly orderer: TlsEndpoint;
  /** The orderer's admin port, and the file with the client key for it. */
  readonly ordererAdmin: TlsEndpoint & { readonly keyFile: string };
}

/**
 * Clients for the member's nodes that have local ports or an `rpc` address. `rpc` is the peer's address; the orderer's
 * ports are shifted from their defaults by as much as the peer's.
 */
export async function findAdminClients(network: FabricNetwork): Promise<AdminClient[]> {
  const reachableNodes = listLocalNodes(network).filter(({ ports, rpc }) => ports !== undefined || rpc !== undefined);
  return Promise.all(
    reachableNodes.map(async (node) => {
      const { name, member, ports, rpc = "https://localhost" } = node;
      const { hostname, port } = new URL(rpc);
      const portOffset = Number(port || defaultPorts.peer) - defaultPorts.peer;
      const endpointOf = (service: "peer" | "orderer" | "admin"): TlsEndpoint => ({
        url: `https://${hostname}:${ports?.[service] ?? defaultPorts[service] + portOffset}`,
        servername: hostNameOf(service === "peer" ? "peer" : "orderer", name),
        ca: member.tlsAuthority,
      });
      const ordererAdmin = {
        ...endpointOf("admin"),
        keyFile: join(network.path, keyPathOf(member.name, `${name}-orderer-tls`)),
      };
      const administrator = await loadAdministrator(network.path, member);
      return {
        node,
        channel: network.channel,
        administrator,
        peer: endpointOf("peer"),
        orderer: endpointOf("orderer"),
        ordererAdmin,
      };
    }),
  );
}

/** @throws USAGE if none of the member's nodes has local ports or an `rpc` address */
export async function requireAdminClients(network: FabricNetwork): Promise<AdminClient[]> {
  const clients = await findAdminClients(network);
  if (clients.length > 0) return clients;
  throw noLocalNodesError(network, "fabric-nodes", "https://localhost:7051");
}

/** Timeout for peer discovery, and for chaincode functions whose names start with `Get`. */
const queryTimeoutMs = 15_000;

/** Calls a chaincode at this peer alone: nothing is written to the channel. */
export async function queryPeer(
  { peer, administrator }: AdminClient,
  channel: string,
  call: ChaincodeCall,
): Promise<Uint8Array> {
  const { proposal } = createSignedProposal(administrator, channel, call);
  const timeoutMs = call[1].startsWith("Get") ? queryTimeoutMs : undefined;
  const responseBytes = await callGrpc(peer, "protos.Endorser/ProcessProposal", proposal.serializeBinary(), timeoutMs);
  const response = decodeMessage(responses.ProposalResponse, responseBytes).getResponse();
  if (response?.getStatus() === common.Status.SUCCESS) return response.getPayload_asU8();
  throw refusalError(peer, response?.getMessage() ?? "");
}

/**
 * Resolves when the call has taken effect on the channel (`gateway/gateway.proto`).
 * @param endorsers The organizations that endorse it; none to let the peer choose.
 * @param timeoutMs The time limit for each step: endorsing, submitting, and waiting for the commit.
 */
export async function transact(
  { peer, administrator, channel }: AdminClient,
  call: ChaincodeCall,
  endorsers: readonly string[],
  timeoutMs?: number,
): Promise<void> {
  const { id, proposal } = createSignedProposal(administrator, channel, call);
  const send = (method: string, message: Uint8Array) => callGrpc(peer, `gateway.Gateway/${method}`, message, timeoutMs);
  const transactionRef = { transactionId: id, channelId: channel };
  const endorseResponse = await send(
    "Endorse",
    encodeMessage(gateway.EndorseRequest, {
      ...transactionRef,
      proposedTransaction: proposal,
      endorsingOrganizationsList: endorsers,
    }),
  );
  const payload = decodeMessage(gateway.EndorseResponse, endorseResponse).getPreparedTransaction()?.getPayload_asU8();
  if (payload === undefined) throw refusalError(peer, `${call[1]} was not endorsed. Run this again.`);
  const preparedTransaction = buildMessage(common.Envelope, signPayload(administrator, payload));
  await send("Submit", encodeMessage(gateway.SubmitRequest, { ...transactionRef, preparedTransaction }));
  const request = encodeMessage(gateway.CommitStatusRequest, { ...transactionRef, identity: administrator.identity });
  const signedRequest = encodeMessage(gateway.SignedCommitStatusRequest, {
    request,
    signature: administrator.sign(request),
  });
  const code = decodeMessage(gateway.CommitStatusResponse, await send("CommitStatus", signedRequest)).getResult();
  if (code !== transactions.TxValidationCode.VALID)
    throw refusalError(peer, `${call[1]} had no effect (validation code ${code}). Run this again.`);
}

export const readConfigurationBlock = (client: AdminClient): Promise<Uint8Array> =>
  queryPeer(client, "", ["cscc", "GetConfigBlock", client.channel]);

/** The number of the peer's newest block. */
export async function readHeight(client: AdminClient): Promise<number> {
  const responseBytes = await queryPeer(client, client.channel, ["qscc", "GetChainInfo", client.channel]);
  return decodeMessage(ledger.BlockchainInfo, responseBytes).getHeight() - 1;
}

export interface LivePeers {
  /** The number of live peers, including the one that was queried. */
  readonly count: number;
  heightOf(node: FabricNodeCard): number | undefined;
}

/** The channel's peers that this one hears from (`discovery/protocol.proto`). */
export async function readLivePeers({ peer, administrator, channel }: AdminClient): Promise<LivePeers> {
  const query = buildMessage(discovery.Query, { channel, peerQuery: new discovery.PeerMembershipQuery() });
  // A query is bound to its connection by a client certificate, which may be self-signed.
  const { certificate: cert, key } = issueCertificate({ organisation: administrator.organisation, name: "discovery" });
  const boundEndpoint = {
    ...peer,
    clientCredentials: { cert, key: String(key.export({ type: "pkcs8", format: "pem" })) },
  };
  const authentication = buildMessage(discovery.AuthInfo, {
    clientIdentity: administrator.identity,
    clientTlsCertHash: sha256(new X509Certificate(cert).raw),
  });
  const request = encodeMessage(discovery.Request, { authentication, queriesList: [query] });
  const signedRequest = encodeMessage(discovery.SignedRequest, signPayload(administrator, request));
  const responseBytes = await callGrpc(boundEndpoint, "discovery.Discovery/Discover", signedRequest, queryTimeoutMs);
  const [result] = decodeMessage(discovery.Response, responseBytes).getResultsList();
  const error = result?.getError();
  if (error !== undefined) throw refusalError(peer, error.getContent());
  const peers: discovery.Peer[] = [];
  result
    ?.getMembers()
    ?.getPeersByOrgMap()
    .forEach((organisation) => {
      peers.push(...organisation.getPeersList());
    });
  const certificateOf = (livePeer: discovery.Peer) =>
    decodeMessage(identities.SerializedIdentity, livePeer.getIdentity_asU8()).getIdBytes_asU8();
  return {
    count: peers.length,
    heightOf(node) {
      const found = peers.find((livePeer) => hasSameKey(certificateOf(livePeer), node.peer));
      if (found === undefined) return undefined;
      const state = decodeMessage(gossip.GossipMessage, found.getStateInfo()?.getPayload_asU8()).getStateInfo();
      return (state?.getProperties()?.getLedgerHeight() ?? 0) - 1;
    },
  };
}

/** Sends an envelope to the node's orderer, which forwards it to the leader. */
export async function broadcast({ orderer }: AdminClient, envelope: Uint8Array): Promise<void> {
  const responseBytes = await callGrpc(orderer, "orderer.AtomicBroadcast/Broadcast", envelope);
  const response = decodeMessage(broadcasts.BroadcastResponse, responseBytes);
  if (response.getStatus() !== common.Status.SUCCESS) throw refusalError(orderer, response.getInfo());
}

const unusableFirstBlockMessage =
  "an earlier version of Attestry made this channel's first block, and no orderer can join it. " +
  "Nothing was recorded on the channel. Make the network again with attestry network new.";

async function callOrdererAdmin(
  { ordererAdmin, node }: AdminClient,
  path: string,
  form?: FormData,
): Promise<string | undefined> {
  const clientCredentials = { cert: node.ordererTls, key: await readFile(ordererAdmin.keyFile, "utf8") };
  const { status, body } = await callHttps(
    { ...ordererAdmin, clientCredentials },
    `/participation/v1/channels${path}`,
    form,
  );
  if (status === 404 && form === undefined) return undefined;
  if (status < 300) return body;
  throw refusalError(
    ordererAdmin,
    body.includes("RequestMaxBytes is bigger") ? `${unusableFirstBlockMessage} (${body})` : body,
  );
}

/** The orderer's status in the channel; undefined if it has not joined. */
export async function readOrdererStatus(
  client: AdminClient,
): Promise<{ readonly consensusRelation: string; readonly status: string } | undefined> {
  const body = await callOrdererAdmin(client, `/${client.channel}`);
  const ordererStatus = tryParseJson(body, looseObject({ consensusRelation: v.string(), status: v.string() }));
  if (body === undefined || ordererStatus !== undefined) return ordererStatus;
  throw new AttestryError(
    "UNAVAILABLE_LEDGER",
    `The orderer of ${client.node.name} does not say its status in the channel.`,
  );
}

/**
 * Joins orderer and peer to the channel, unless they have joined.
 * @param latestBlock The newest configuration block, which names the orderers to fetch the other blocks from.
 */
export async function joinChannel(client: AdminClient, firstBlock: Uint8Array, latestBlock: Uint8Array): Promise<void> {
  if ((await readOrdererStatus(client)) === undefined) {
    const form = new FormData();
    form.set("config-block", new Blob([Uint8Array.from(latestBlock)]), "config.block");
    await callOrdererAdmin(client, "", form);
  }
  const joinedChannels = decodeMessage(
    queries.ChannelQueryResponse,
    await queryPeer(client, "", ["cscc", "GetChannels"]),
  );
  if (!joinedChannels.getChannelsList().some((channelInfo) => channelInfo.getChannelId() === client.channel))
    await queryPeer(client, "", ["cscc", "JoinChain", firstBlock]);
}

/**
 * Returns the first answer from any of the nodes.
 * @throws The first node's error if none answers.
 */
export function callAnyNode<Result>(
  clients: readonly AdminClient[],
  call: (client: AdminClient) => Promise<Result>,
): Promise<Result> {
  return Promise.any(clients.map(call)).catch((error: AggregateError) => Promise.reject(error.errors[0]));
}
