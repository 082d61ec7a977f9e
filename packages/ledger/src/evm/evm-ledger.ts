/** The EVM driver: for Ethereum, Quorum, Besu, or any other chain with Ethereum's JSON-RPC. */

import type {
  AnchorPosition,
  AnchorTarget,
  BlockPosition,
  Ledger,
  LedgerHealth,
  ProvenAnchor,
  Submission,
} from "../ledger.ts";
import { readAnchorGas } from "./anchor-gas.ts";
import { type NewestAnchor, readAnchorPosition, readBlockPosition, readNewestAnchor } from "./anchor-position.ts";
import { createAnchorProver } from "./anchor-prover.ts";
import { readContract } from "./anchors-contract.ts";
import { type ConnectOptions, checkChain, connect } from "./connect-contract.ts";
import type { EvmAccount } from "./evm-account.ts";
import { readBaseFee } from "./fee.ts";
import { feeCeilingOf, priceTooHighError } from "./fee-ceiling.ts";
import { createProgressReader, type EvmConnection, type Finality, findFinality } from "./finality.ts";
import { findStall } from "./find-stall.ts";
import { addLaterHeaders } from "./later-headers.ts";
import { callRpc, quantitySchema } from "./rpc-results.ts";
import { parseJournal, submitAnchor } from "./submit-evm-anchor.ts";

export interface EvmLedgerOptions extends ConnectOptions {
  /** The ledger's name in the configuration. */
  readonly name: string;
  /**
   * Sends the anchors; a writer of the contract. Use a separate account for each notary, since programs that share an
   * account compete for its nonces.
   */
  readonly account: EvmAccount;
  /**
   * When a block is final: `finalized` by the chain's own rule, or a number of confirmations. Default: detected from
   * the chain, i.e. at once for QBFT and IBFT, `finalized` for proof of stake. Other chains need the number.
   */
  readonly finality?: Finality;
  /** An anchor that is still pending after this many blocks is replaced with a higher fee. Default 5. */
  readonly patience?: number;
}

/**
 * Does not contact the node: a problem with the node or the options is reported at the first call, and the next call
 * tries to connect again.
 */
export function createEvmLedger(options: EvmLedgerOptions): Ledger {
  const { name, account, patience: replaceAfterBlocks } = options;
  const prover = createAnchorProver(name);
  const readProgress = createProgressReader();
  let cachedConnection: EvmConnection | undefined;
  let anchorGas: bigint | undefined;
  const getConnection = async (): Promise<EvmConnection> => {
    if (cachedConnection === undefined) {
      const contractRef = await connect(options);
      cachedConnection = { ...contractRef, finality: options.finality ?? (await findFinality(contractRef.rpc)) };
    } else await checkChain(cachedConnection.rpc, cachedConnection.chainId);
    return cachedConnection;
  };
  return {
    name,
    submitAnchor: async (target: AnchorTarget, submission: Submission): Promise<void> =>
      submitAnchor(await getConnection(), account, target, {
        ...submission,
        ...(replaceAfterBlocks === undefined ? {} : { replaceAfterBlocks }),
      }),
    readAnchor: async (target: AnchorTarget, journal?: string): Promise<AnchorPosition> => {
      const connection = await getConnection();
      const position = await readAnchorPosition(
        connection,
        target,
        parseJournal(journal, connection, account)?.fromBlock ?? 0,
      );
      if (position.state === "included") await prover.prepare(connection, target);
      return position;
    },
    collectProof: async (target: AnchorTarget, position: BlockPosition): Promise<ProvenAnchor> => {
      const connection = await getConnection();
      // A register's history keeps them apart, since its format allows no anchor of a new kind.
      return addLaterHeaders(connection, await prover.collect(connection, target, position));
    },
    readProgress: async (): Promise<string> => readProgress(cachedConnection ?? (await getConnection())),
    readNewest: async (origin: string): Promise<NewestAnchor | undefined> =>
      readNewestAnchor(await getConnection(), origin),
    health: async (): Promise<LedgerHealth> => {
      const connection = await getConnection();
      anchorGas ??= await readAnchorGas(connection.rpc);
      return readHealth(connection, account, anchorGas);
    },
  };
}

async function readHealth(connection: EvmConnection, account: EvmAccount, anchorGas: bigint): Promise<LedgerHealth> {
  const { rpc, chainId } = connection;
  await checkChain(rpc, chainId);
  const newestBlock = await readBlockPosition(rpc, "latest");
  const balance = await callRpc(rpc, quantitySchema, "eth_getBalance", account.address, "latest");
  const writers = await readContract(connection, "getWriters", []);
  const gasPrice = await callRpc(rpc, quantitySchema, "eth_gasPrice");
  const ceiling = feeCeilingOf(account);
  const minimumPrice = gasPrice > ceiling ? ((await readBaseFee(rpc)) ?? gasPrice) : gasPrice;
  const isAboveCeiling = minimumPrice > ceiling;
  const paidPrice = gasPrice > ceiling ? ceiling : gasPrice;
  const stall = await findStall(connection, account.address);
  const nodeProblems = (await rpc.listNodeProblems?.()) ?? [];
  const problems = [
    ...(stall === undefined ? [] : [stall]),
    ...(isAboveCeiling ? [priceTooHighError(minimumPrice, ceiling).message] : []),
    ...(writers.includes(account.address) ? [] : [`The account ${account.address} is not a writer of the contract.`]),
    ...(balance >= paidPrice * maxAnchorGas
      ? []
      : [`The account ${account.address} does not have enough funds for an anchor.`]),
  ];
  return {
    network: `chain ${chainId}`,
    account: account.address,
    block: newestBlock.block,
    time: newestBlock.time,
    problems,
    ...(nodeProblems.length > 0 && { nodeProblems }),
    ...(isAboveCeiling && { reason: "fee-ceiling" }),
    anchorCost: Number(paidPrice * anchorGas) / 1e18,
    ...(paidPrice > 0n && { fundedAnchors: Number(balance / (paidPrice * maxAnchorGas)) }),
  };
}

/** An upper bound on the gas that one anchor uses, even on a chain without a precompile for P-256. */
const maxAnchorGas = 400_000n;
