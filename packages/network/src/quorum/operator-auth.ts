/** How a node's operator proves itself to Besu, which demands a token for votes and other administration. */
import { createPrivateKey, createPublicKey, ECDH, sign } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { createRpcClient, type Rpc } from "@attestry/ledger/rpc";
import { type EvmNetwork, evmPathsOf } from "../evm/evm-network.ts";
import type { EvmNodeAddress } from "../evm/node-addresses.ts";
import { deriveOperatorKey } from "../evm/operator-key.ts";

/**
 * The calls that need no token: those that read, and sending a transaction that is already signed. Besu holds no
 * account's key, so `eth_accounts` is always empty. The lists of peers and of waiting transactions need a token.
 */
export const publicMethods: readonly string[] = [
  ...`accounts blobBaseFee blockNumber call chainId createAccessList estimateGas feeHistory gasPrice getBalance
    getBlockByHash getBlockByNumber getBlockReceipts getBlockTransactionCountByHash getBlockTransactionCountByNumber
    getCode getFilterChanges getFilterLogs getLogs getProof getStorageAt getTransactionByBlockHashAndIndex
    getTransactionByBlockNumberAndIndex getTransactionByHash getTransactionCount getTransactionReceipt
    maxPriorityFeePerGas newBlockFilter newFilter sendRawTransaction syncing uninstallFilter`
    .split(/\s+/)
    .map((name) => `eth_${name}`),
  "net_listening",
  "net_peerCount",
  "net_version",
  "web3_clientVersion",
  "web3_sha3",
];

const tokenTtlSeconds = 3600;

function jwkOf(point: Buffer): Record<string, string> {
  return { kty: "EC", crv: "P-256", x: point.toString("base64url", 1, 33), y: point.toString("base64url", 33) };
}

const pemOf = (key: Record<string, string>): string =>
  createPublicKey({ format: "jwk", key }).export({ type: "spki", format: "pem" }).toString();

/** For a node whose key is elsewhere: the point with x = 0, whose private key is not known to anybody. */
export const placeholderOperatorKey: string = pemOf(
  jwkOf(ECDH.convertKey(Buffer.alloc(33).fill(2, 0, 1), "prime256v1") as Buffer),
);

/** The public keys of the nodes' operators, as far as the folder knows them: PEM. */
export function readOperatorKeys({ path, cards }: EvmNetwork): Map<string, string> {
  const keys = cards.flatMap(({ name: member, nodes }) =>
    nodes.flatMap(({ name, operator }) => {
      const file = evmPathsOf(path).nodeKeyFile(member, name);
      const point = existsSync(file) ? deriveOperatorKey(readFileSync(file, "utf8")).point : operator;
      return point === undefined ? [] : [[name, pemOf(jwkOf(Buffer.from(point, "hex")))] as const];
    }),
  );
  return new Map(keys);
}

/** @param node one whose key is in the folder */
export function createOperatorRpc(
  network: Pick<EvmNetwork, "path">,
  { member, name, url }: Omit<EvmNodeAddress, "mayBeRunning">,
): Rpc {
  const claims = { permissions: ["*:*"], exp: Math.floor(Date.now() / 1000) + tokenTtlSeconds };
  const content = [{ alg: "ES256", typ: "JWT" }, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  const { secret, point } = deriveOperatorKey(readFileSync(evmPathsOf(network.path).nodeKeyFile(member, name), "utf8"));
  const d = Buffer.from(secret, "hex").toString("base64url");
  const key = createPrivateKey({ format: "jwk", key: { ...jwkOf(Buffer.from(point, "hex")), d } });
  const signature = sign("sha256", Buffer.from(content), { key, dsaEncoding: "ieee-p1363" });
  return createRpcClient(url, undefined, `${content}.${signature.toString("base64url")}`);
}
