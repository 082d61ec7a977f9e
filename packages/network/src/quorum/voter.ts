/** Casts validator votes over JSON-RPC at a Besu node (QBFT), or at a GoQuorum node, whose methods have other names. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { Rpc } from "@attestry/ledger/rpc";
import { fromRlp, type Hex } from "viem";
import { blockName, type Voter, votesInSnapshot } from "../evm/voter.ts";

export interface QbftVoter extends Voter {
  /** The votes that the node is casting: for each address, whether it is to join. */
  pending(): Promise<Map<string, boolean>>;
}

/** Besu's RpcErrorType.UNAUTHORIZED. */
const unauthorized = -40100;

/** @throws UNAVAILABLE_LEDGER, as do its methods */
export async function openVoter(rpc: Rpc): Promise<QbftVoter> {
  const besu = await rpc.ask("qbft_getValidatorsByBlockNumber", ["latest"]);
  if ("result" in besu) return blamingNode(rpc, besuVoter(rpc));
  const goQuorum = await rpc.ask("istanbul_getValidators", ["latest"]);
  if ("result" in goQuorum) return blamingNode(rpc, goQuorumVoter(rpc));
  const cure =
    besu.error.code === unauthorized
      ? "Write its files from the folder that has its key (attestry network files), and install them."
      : 'Its setting rpc-http-api needs "QBFT", "ADMIN" and "PERM".';
  const message = `The node at ${rpc.node} does not accept votes (${besu.error.message}). ${cure}`;
  throw new AttestryError("UNAVAILABLE_LEDGER", message);
}

/**
 * If an answer cannot be parsed, reports that the node is at fault. The error would otherwise be blamed on the member's
 * request file.
 */
function blamingNode({ node }: Rpc, voter: QbftVoter): QbftVoter {
  const blame = (cause: unknown): never => {
    if (isAttestryError(cause)) throw cause;
    const message = `The node at ${node} gave an answer that is not QBFT's. Check its address and version.`;
    throw new AttestryError("UNAVAILABLE_LEDGER", message, { cause });
  };
  return {
    validators: (...given) => voter.validators(...given).catch(blame),
    propose: (...given) => voter.propose(...given).catch(blame),
    countVotes: (...given) => voter.countVotes(...given).catch(blame),
    makerOf: (...given) => voter.makerOf(...given).catch(blame),
    newest: () => voter.newest().catch(blame),
    peers: () => voter.peers().catch(blame),
    pending: () => voter.pending().catch(blame),
  };
}

function besuVoter(rpc: Rpc): QbftVoter {
  const blocks = new Map<number, Promise<BlockVote>>(); // blocks are final, so each is read once
  const voteIn = (number: number): Promise<BlockVote> => {
    const vote = blocks.get(number) ?? readVote(rpc, number);
    blocks.set(number, vote);
    return vote;
  };
  return {
    validators: async (block) => addressesOf(await rpc.call("qbft_getValidatorsByBlockNumber", [blockName(block)])),
    async propose(validator, join) {
      await rpc.call("qbft_proposeValidatorVote", [validator, join]);
    },
    countVotes: (validator, join) => countInBlocks(rpc, voteIn, validator, join),
    pending: () => readPending(rpc, "qbft_getPendingVotes"),
    ...readBlocks(rpc),
    peers: () => readPeers(rpc),
  };
}

function goQuorumVoter(rpc: Rpc): QbftVoter {
  return {
    validators: async (block) => addressesOf(await rpc.call("istanbul_getValidators", [blockName(block)])),
    async propose(validator, join) {
      await rpc.call("istanbul_propose", [validator, join]);
    },
    async countVotes(validator, join) {
      return votesInSnapshot(await rpc.call("istanbul_getSnapshot", ["latest"]), validator, join);
    },
    pending: () => readPending(rpc, "istanbul_candidates"),
    ...readBlocks(rpc),
    peers: () => readPeers(rpc),
  };
}

const addressesOf = (value: unknown): string[] => (value as string[]).map((address) => address.toLowerCase());

const readBlocks = (rpc: Rpc): Pick<Voter, "newest" | "makerOf"> => ({
  newest: async () => Number(await rpc.call("eth_blockNumber", [])),
  async makerOf(block) {
    const { miner } = (await rpc.call("eth_getBlockByNumber", [blockName(block), false])) as { miner: string };
    return miner.toLowerCase();
  },
});

async function readPending(rpc: Rpc, method: string): Promise<Map<string, boolean>> {
  const votes = Object.entries((await rpc.call(method, [])) as object);
  return new Map(votes.map(([address, join]) => [address.toLowerCase(), join === true]));
}

async function readPeers(rpc: Rpc): Promise<string[]> {
  const peers = (await rpc.call("admin_peers", [])) as readonly { enode: string }[];
  return peers.map(({ enode }) => /^enode:\/\/([0-9a-f]{128})@/.exec(enode)?.[1] ?? "");
}

/** Blocks per epoch, as in Besu's default and in `genesis.ts`. All votes are reset after each epoch. */
const epoch = 30_000;

/**
 * How many blocks are requested at once. Besu accepts 80 connections by default, and the notary that uses the node
 * needs some.
 */
const atOnce = 16;

interface BlockVote {
  readonly validators: readonly string[];
  readonly voter: string;
  readonly vote: { readonly subject: string; readonly join: boolean } | undefined;
}

/** Besu does not report vote counts, so this counts the votes that validators put into the blocks they make. */
async function countInBlocks(
  rpc: Rpc,
  voteIn: (block: number) => Promise<BlockVote>,
  subject: string,
  join: boolean,
): Promise<number> {
  const newest = Number(await rpc.call("eth_blockNumber", []));
  const voters = new Set<string>();
  for (let last = newest; last > newest - (newest % epoch); last -= atOnce) {
    const numbers = Array.from({ length: Math.min(atOnce, last - (newest - (newest % epoch))) }, (_, at) => last - at);
    for (const { validators, vote, voter } of await Promise.all(numbers.map(voteIn))) {
      // This block already has the proposed outcome, so it and all earlier blocks belong to an earlier vote.
      if (validators.includes(subject) === join) return voters.size;
      if (vote?.subject === subject && vote.join === join) voters.add(voter);
    }
  }
  return voters.size;
}

async function readVote(rpc: Rpc, number: number): Promise<BlockVote> {
  const block = (await rpc.call("eth_getBlockByNumber", [`0x${number.toString(16)}`, false])) as Record<string, string>;
  const [, validators, vote] = fromRlp(block["extraData"] as Hex, "hex") as [Hex, Hex[], [] | [Hex, Hex]];
  const [subject, type] = vote;
  return {
    validators: validators as string[],
    voter: block["miner"] as string,
    vote: subject === undefined ? undefined : { subject: subject as string, join: type === "0xff" },
  };
}
