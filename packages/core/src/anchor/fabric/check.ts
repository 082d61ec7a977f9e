/** Checks anchor proofs of Hyperledger Fabric, offline. */
import { encodeHex, equalBytes } from "../../bytes.ts";
import { AttestryError } from "../../errors.ts";
import type { Finding } from "../finding.ts";
import type { AnchoredCheckpoint } from "../kind.ts";
import { checkSameCheckpoint } from "../shared.ts";
import type { FabricAnchor } from "./anchor.ts";
import { configurationOf, type FabricBlock, fabricBlockHash } from "./block.ts";
import { type ChannelConfiguration, parseConfiguration } from "./configuration.ts";
import type { FabricLedger } from "./ledger.ts";
import { checkOrderers } from "./orderers.ts";
import { checkEndorsements, readStoredAnchor } from "./transaction.ts";

const code = "VERIFY_ANCHOR_CONFIGURATION";

/**
 * Checks that the anchor is for that checkpoint, that its channel is a trusted one, that the channel's members of
 * that time signed the block and the transaction's result, and that the transaction stored the checkpoint.
 * @throws the first check that fails, in this order: VERIFY_ANCHOR_CHECKPOINT, VERIFY_ANCHOR_LEDGER,
 *   VERIFY_ANCHOR_TRANSACTION, VERIFY_ANCHOR_CONFIGURATION, VERIFY_ANCHOR_HEADER, VERIFY_ANCHOR_ORDERERS,
 *   VERIFY_ANCHOR_ENDORSEMENTS
 */
export async function checkFabricAnchor(
  anchor: FabricAnchor,
  checkpoint: AnchoredCheckpoint,
  ledgers: readonly FabricLedger[],
): Promise<Finding<FabricLedger>> {
  checkSameCheckpoint(anchor, checkpoint);
  const trusted = ledgers.filter(
    ({ channel, chaincode }) => channel === anchor.channel && chaincode === anchor.chaincode,
  );
  if (trusted.length === 0) {
    const { channel, chaincode } = anchor;
    throw new AttestryError("VERIFY_ANCHOR_LEDGER", undefined, { data: { channel, chaincode } });
  }
  const stored = readStoredAnchor(anchor);
  const { time } = stored;
  const configuration = await followConfigurations(anchor, time);
  const orderers = await checkOrderers(anchor.block, configuration, time);
  const endorsers = await checkEndorsements(stored, configuration);
  const { number: blockNumber } = anchor.block;
  const signers = { [configuration.consensus === "BFT" ? "orderers" : "orderer"]: orderers, endorsers };
  return { time, blockNumber, blockHash: fabricBlockHash(anchor.block), ...findTrust(anchor, trusted), signers };
}

/**
 * Returns the configuration in force for the anchor's block. Each configuration but the first must be signed by the
 * orderers of the previous one. If a single orderer signs blocks (Raft), that is not enough, and only a trust file can
 * vouch for a configuration.
 */
async function followConfigurations(
  { channel, configurations, block }: FabricAnchor,
  at: number,
): Promise<ChannelConfiguration> {
  let before: ChannelConfiguration | undefined;
  let number = -1;
  for (const one of configurations) {
    if (one.number <= number) throw new AttestryError(code, "The channel's configurations are out of order.");
    const next = parseConfiguration(one);
    if (next.channel !== channel)
      throw new AttestryError(code, `A configuration belongs to the channel ${next.channel}.`);
    if (before?.consensus === "BFT") await checkSuccessor(one, before, at);
    else if (one.signatures.length + one.metadata.length > 0)
      throw new AttestryError(
        code,
        `The signatures of configuration block ${one.number} prove nothing, and do not belong here.`,
      );
    [before, number] = [next, one.number];
  }
  if (before === undefined || configurationOf(block, "VERIFY_ANCHOR_ORDERERS") !== number || block.number <= number)
    throw new AttestryError(code, "The last configuration is not the one that was in force for the anchor's block.");
  return before;
}

async function checkSuccessor(block: FabricBlock, before: ChannelConfiguration, at: number): Promise<void> {
  try {
    await checkOrderers(block, before, at);
  } catch (cause) {
    const message = `The previous orderers did not sign configuration block ${block.number}.`;
    throw new AttestryError(code, message, { cause });
  }
}

/**
 * Finds the trusted ledger for the anchor. The finality is `sealed` if a ledger lists all the anchor's unsigned
 * configurations, and `unproven` if a ledger lists the first of them or lists no configurations at all. Otherwise this
 * throws.
 */
function findTrust(
  { configurations }: FabricAnchor,
  ledgers: readonly FabricLedger[],
): Pick<Finding<FabricLedger>, "ledger" | "finality"> {
  // The configurations that no earlier orderers vouch for: the first, or with Raft all.
  const roots = configurations.filter(({ signatures }) => signatures.length === 0).map(fabricBlockHash);
  const isPinned = (hash: Uint8Array, { configurations: pinned = [] }: FabricLedger): boolean =>
    pinned.some((one) => equalBytes(one, hash));
  const sealed = ledgers.find((ledger) => roots.every((hash) => isPinned(hash, ledger)));
  if (sealed !== undefined) return { ledger: sealed, finality: "sealed" };
  const [first = new Uint8Array()] = roots;
  const open = ledgers.find((ledger) => (ledger.configurations ?? []).length === 0 || isPinned(first, ledger));
  if (open !== undefined) return { ledger: open, finality: "unproven" };
  const message = "The anchor is on another channel of that name: its first configuration is not the trusted one.";
  throw new AttestryError(code, message, { data: { found: encodeHex(first) } });
}
