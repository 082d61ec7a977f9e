/**
 * Simulated nodes that answer JSON-RPC as Besu's and GoQuorum's documentation describes, for machines without either.
 * Contracts run on anvil; blocks, validators and votes are added here, by QBFT's rules. The nodes have Besu's default
 * limits, as another member's real node may.
 */
import { verify } from "node:crypto";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { type Anvil, startAnvil } from "@attestry/ledger";
import { createRpcClient } from "@attestry/ledger/rpc";
import { type Hex, keccak256, toRlp } from "viem";
import type { EvmNetwork } from "../src/evm/evm-network.ts";
import { publicMethods } from "../src/quorum/operator-auth.ts";
import { defaultLimits } from "./besu.ts";

export type Program = "besu" | "goquorum";

export interface QbftChain {
  readonly chainId: number;
  /** Each node's URL, by its validator's address. */
  readonly urls: ReadonlyMap<string, string>;
  /** Ids of nodes that have connected. */
  readonly connected: Set<string>;
  /** A test may lower `logRange`, since anvil takes a long time to make 5,000 blocks. */
  readonly limits: { logRange: number };
  /** Accounts with a transaction that stays pending, as happens to unfunded accounts on Besu 26.4.0 to 26.7.0. */
  readonly leavesOut: Set<string>;
  /** With `dropsTransactions` a node accepts transactions, and neither keeps nor passes them on. */
  readonly faults: { dropsTransactions: boolean };
  /** Methods whose result is replaced, as a proxy in front of a node might do. */
  readonly replaced: Map<string, unknown>;
  /** The accounts on the list of senders, which all nodes share here. It is not enforced. */
  readonly senders: string[];
  /** Methods that were called, in order. */
  readonly called: string[];
  /** The node forgets its votes, which Besu 26.8.0 keeps only in memory (VoteProposer). */
  restart(validator: string): void;
  stop(validator: string): void;
  close(): Promise<void>;
}

interface Account {
  readonly code: string;
  readonly storage: Readonly<Record<string, string>>;
}

interface Vote {
  readonly voter: string;
  readonly subject: string;
  readonly join: boolean;
}

/** @param operators the keys whose tokens Besu's nodes accept now: PEM */
export async function startQbft(
  program: Program,
  { cards, genesis }: EvmNetwork,
  operators: () => Promise<string[]>,
): Promise<QbftChain> {
  const anvil: Anvil = await startAnvil();
  const rpc = createRpcClient(anvil.url);
  for (const [address, { code, storage }] of Object.entries((genesis as { alloc: Record<string, Account> }).alloc)) {
    await rpc.call("anvil_setCode", [address, code]);
    for (const entry of Object.entries(storage)) await rpc.call("anvil_setStorageAt", [address, ...entry]);
  }
  let validators = cards.flatMap(({ nodes }) => nodes.map(({ validator }) => validator.toLowerCase()));
  let open: Vote[] = [];
  const waiting: Vote[] = [];
  const blocks = new Map<number, { validators: readonly string[]; vote: Vote }>();
  const connected = new Set<string>();
  const limits = { logRange: defaultLimits.logRange };
  const leavesOut = new Set<string>();
  const faults = { dropsTransactions: false };
  const called: string[] = [];
  const senders = cards.map(({ account }) => account.toLowerCase());
  const replaced = new Map<string, unknown>();
  const proposals = new Map<string, Record<string, boolean>>();

  /** The next block is produced by a validator that has a vote to cast. */
  const advance = async (): Promise<void> => {
    const vote = waiting.shift();
    await rpc.call("evm_mine", []);
    if (vote === undefined) return;
    blocks.set(Number(await rpc.call("eth_blockNumber", [])), { validators, vote });
    open = [...open.filter(({ voter, subject }) => voter !== vote.voter || subject !== vote.subject), vote];
    const same = open.filter(({ subject, join }) => subject === vote.subject && join === vote.join);
    if (same.length <= validators.length / 2) return;
    validators = vote.join ? [...validators, vote.subject] : validators.filter((one) => one !== vote.subject);
    open = open.filter(({ subject, voter }) => subject !== vote.subject && validators.includes(voter));
  };
  await advance();
  await advance();
  await advance();

  const methods: Record<string, (validator: string, parameters: readonly unknown[]) => unknown> = {
    async validators() {
      await advance();
      return validators;
    },
    propose(voter, [subject, join]) {
      const vote = { voter, subject: String(subject).toLowerCase(), join: join === true };
      proposals.set(voter, { ...proposals.get(voter), [vote.subject]: vote.join });
      if (validators.includes(voter) && validators.includes(vote.subject) !== vote.join) waiting.push(vote);
      return program === "besu" ? true : null;
    },
    pending: (voter) => proposals.get(voter) ?? {},
    snapshot() {
      const count = (subject: string): number => open.filter((one) => one.subject === subject).length;
      const tally = open.map(({ subject, join }) => [subject, { authorize: join, votes: count(subject) }]);
      return { tally: Object.fromEntries(tally), validators };
    },
    senders: () => senders,
    addSenders(_, [accounts]) {
      senders.push(...(accounts as string[]));
      return "Success";
    },
    peers: () => [...connected].map((id) => ({ enode: `enode://${id}@10.1.1.1:30303`, id: `0x${id}` })),
  };
  const names: Record<string, string> =
    program === "besu"
      ? {
          qbft_getValidatorsByBlockNumber: "validators",
          qbft_proposeValidatorVote: "propose",
          qbft_getPendingVotes: "pending",
          perm_getAccountsAllowlist: "senders",
          perm_addAccountsToAllowlist: "addSenders",
          admin_peers: "peers",
        }
      : {
          istanbul_getValidators: "validators",
          istanbul_propose: "propose",
          istanbul_candidates: "pending",
          istanbul_getSnapshot: "snapshot",
          admin_peers: "peers",
        };

  const rangeOf = async (filter: unknown): Promise<number> => {
    const { fromBlock, toBlock } = filter as Record<string, string>;
    return Number(toBlock === "latest" ? await rpc.call("eth_blockNumber", []) : toBlock) - Number(fromBlock);
  };

  const answer = async (validator: string, method: string, params: readonly unknown[]): Promise<object> => {
    called.push(method);
    if (replaced.has(method)) return { result: replaced.get(method) };
    const own = methods[names[method] ?? ""];
    if (own !== undefined) return { result: await own(validator, params) };
    if (method === "eth_getLogs" && (await rangeOf(params[0])) > limits.logRange)
      return { error: { code: -32005, message: "Requested range exceeds maximum RPC range limit" } };
    if (method === "eth_getTransactionCount" && params[1] === "pending" && leavesOut.has(String(params[0])))
      return { result: "0xffff" };
    if (method === "eth_sendRawTransaction" && faults.dropsTransactions) return { result: keccak256(params[0] as Hex) };
    if (method === "net_peerCount") return { result: `0x${(validators.length - 1).toString(16)}` };
    if (method === "eth_getBlockByNumber" && params[0] === "latest") await rpc.call("evm_mine", []); // QBFT makes empty blocks
    if (/^(qbft|istanbul|perm)_/.test(method)) return { error: { code: -32601, message: "Method not found" } };
    const passed = await rpc.ask(method, params);
    if (method !== "eth_getBlockByNumber" || !("result" in passed) || passed.result === null) return passed;
    const block = passed.result as Record<string, unknown>;
    const known = blocks.get(Number(block["number"]));
    const vote = known?.vote;
    const item: Hex[] = vote === undefined ? [] : [vote.subject as Hex, vote.join ? "0xff" : "0x"];
    const extraData = toRlp([`0x${"00".repeat(32)}`, (known?.validators ?? validators) as Hex[], item, "0x", []]);
    return {
      result: { ...block, miner: vote?.voter ?? validators[Number(block["number"]) % validators.length], extraData },
    };
  };

  const servers = new Map<string, Server>();
  const urls = new Map<string, string>();
  for (const validator of validators) {
    const server = createServer(async (request, response) => {
      const { method, params } = JSON.parse(await textOf(request)) as { method: string; params: unknown[] };
      const mayCall =
        program !== "besu" ||
        publicMethods.includes(method) ||
        method.startsWith("anvil_") ||
        isOperator(request, await operators());
      const answered = mayCall
        ? await answer(validator, method, params)
        : { error: { code: -40100, message: "Unauthorized" } };
      response.end(JSON.stringify({ jsonrpc: "2.0", id: 1, ...answered }));
    });
    server.maxConnections = defaultLimits.connections;
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    servers.set(validator, server);
    urls.set(validator, `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  }
  const stop = (validator: string): void => {
    servers.get(validator)?.close();
    servers.get(validator)?.closeAllConnections();
  };
  return {
    chainId: anvil.chainId,
    urls,
    connected,
    limits,
    leavesOut,
    faults,
    replaced,
    senders,
    called,
    restart: (validator) => void proposals.delete(validator),
    stop,
    async close() {
      for (const validator of servers.keys()) stop(validator);
      await anvil.close();
    },
  };
}

/** As Besu's DefaultAuthenticationService. */
function isOperator({ headers }: IncomingMessage, keys: readonly string[]): boolean {
  const [head, body, signature] = headers.authorization?.replace(/^Bearer /, "").split(".") ?? [];
  if (body === undefined || signature === undefined) return false;
  const { permissions, exp } = JSON.parse(Buffer.from(body, "base64url").toString());
  const isBy = (key: string): boolean =>
    verify(
      "sha256",
      Buffer.from(`${head}.${body}`),
      { key, dsaEncoding: "ieee-p1363" },
      Buffer.from(signature, "base64url"),
    );
  return keys.some(isBy) && exp > Date.now() / 1000 && permissions.includes("*:*");
}

async function textOf(request: IncomingMessage): Promise<string> {
  let text = "";
  for await (const part of request.setEncoding("utf8")) text += part;
  return text;
}
