/**
 * Asks ledger nodes for the blocks that a proof's anchors name. The verdict then relies on those nodes, and says so. A
 * trust file that names validators or block hashes needs no node.
 */

import { type EvmAnchor, parseEvmAnchor } from "../anchor/evm/evm-anchor.ts";
import { checkEvmAnchor } from "../anchor/evm/evm-kind.ts";
import type { TrustedLedger } from "../anchor/trusted-ledger.ts";
import { isAttestryError } from "../errors.ts";
import { leafHash } from "../merkle/hash.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { type Receipt, receiptRoot, withInheritedReceipts } from "../statement/receipt.ts";

/** A node of a ledger, however it is reached. */
export interface LedgerNode {
  /** The name in verdicts: "localhost:8545". The rest of the address is often secret, and verdicts are shared. */
  readonly host: string;
  /** @throws UNAVAILABLE_LEDGER */
  chainId(): Promise<number>;
  /** 32 bytes; undefined when the node has no such block. @throws UNAVAILABLE_LEDGER */
  blockHash(number: number): Promise<Uint8Array | undefined>;
  /**
   * Words (32 bytes each) of a contract's storage in the node's newest block, and that block's time in seconds since 1970.
   * Without this method, the node is not asked whether an extract is current.
   * @param contract 0x and 40 hexadecimal digits
   * @throws UNAVAILABLE_LEDGER
   */
  readStorage?(
    contract: string,
    slots: readonly Uint8Array[],
  ): Promise<{ readonly time: number; readonly words: readonly Uint8Array[] }>;
  /**
   * The age in seconds beyond which the node's newest block is stale: at least two minutes. Undefined if the chain makes
   * blocks only on demand. Then, and without this method, the limit is that of a status proof.
   * @throws UNAVAILABLE_LEDGER
   */
  readMaxBlockAge?(): Promise<number | undefined>;
}

export interface LedgerQueryResult {
  /** Ledgers to trust, each with the hash of a node's block. An anchor with a different block then fails. */
  readonly ledgers: readonly TrustedLedger[];
  /** Queries that failed. */
  readonly warnings: readonly string[];
}

/** For each anchor, asks the nodes until one serves the anchor's chain. Does not throw on a bad proof or answer. */
export async function queryLedgers(nodes: readonly LedgerNode[], proof: ProofFile): Promise<LedgerQueryResult> {
  const anchors = withInheritedReceipts(proof.receipts).flatMap((receipt) =>
    (receipt.evidence.anchors ?? []).map((bytes) => ({ receipt, bytes })),
  );
  if (anchors.length === 0) {
    const warning = "The proof has no anchor to check on the ledger. Fetch the newest proof: attestry proof refresh.";
    return { ledgers: [], warnings: [warning] };
  }
  const leaf = leafHash(proof.statement.entry);
  const results = await Promise.all(anchors.map(({ receipt, bytes }) => queryNodes(nodes, receipt, bytes, leaf)));
  return {
    ledgers: results.flatMap(({ ledgers }) => ledgers),
    warnings: [...new Set(results.flatMap(({ warnings }) => warnings))],
  };
}

async function queryNodes(
  nodes: readonly LedgerNode[],
  receipt: Receipt,
  bytes: Uint8Array,
  leaf: Uint8Array,
): Promise<LedgerQueryResult> {
  const warnings: string[] = [];
  for (const node of nodes) {
    try {
      const result = await queryNode(node, receipt, parseEvmAnchor(bytes), leaf);
      if (typeof result !== "string") return { ledgers: [result], warnings: [] };
      warnings.push(result);
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      if (error.code !== "UNAVAILABLE_LEDGER") continue; // `verify` reports a malformed anchor
      warnings.push(`The ledger's node at ${node.host} could not be asked.`);
    }
  }
  return { ledgers: [], warnings };
}

/** The ledger to trust, or why there is none. */
async function queryNode(
  node: LedgerNode,
  receipt: Receipt,
  anchor: EvmAnchor,
  leaf: Uint8Array,
): Promise<TrustedLedger | string> {
  const { chainId, contract } = anchor;
  const name = `the node at ${node.host}`;
  const ledger = { kind: "evm", name: `chain ${chainId}`, chainId, contract, basis: `${name}, asked now` } as const;
  const checkpoint = { origin: receipt.claims.iss ?? "", size: receipt.size, rootHash: receiptRoot(receipt, leaf) };
  const { blockNumber, blockHash } = await checkEvmAnchor(anchor, checkpoint, [ledger]);
  const [nodeChainId, hash] = await Promise.all([node.chainId(), node.blockHash(blockNumber)]);
  if (nodeChainId !== chainId) return `An anchor is on chain ${chainId}; ${name} is on chain ${nodeChainId}.`;
  if (hash === undefined) return `An anchor is in block ${blockNumber}, which ${name} does not have.`;
  return { ...ledger, blockHashes: [hash], isFromNode: true, askedBlockHash: blockHash };
}
