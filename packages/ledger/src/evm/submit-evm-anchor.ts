/** Anchors a checkpoint: reads the contract first, then sends what is missing. */

import { isAttestryError } from "@attestry/core";
import { looseObject, type Schema, tryParseJson, v } from "@attestry/core/internal/schema";
import type { AnchorTarget, Submission } from "../ledger.ts";
import { ledgerRefusalError } from "../ledger-errors.ts";
import { isAnchored } from "./anchor-position.ts";
import {
  encodeAnchorMessage,
  encodeCall,
  type Hex,
  hashOrigin,
  keyCoordinates,
  readContract,
  signForContract,
  toHex,
} from "./anchors-contract.ts";
import type { EvmAccount } from "./evm-account.ts";
import type { EvmConnection } from "./finality.ts";
import { hexSchema } from "./rpc-results.ts";
import { type SentTransaction, sendTransaction } from "./send-transaction.ts";

/**
 * The journal of an unfinished submission, as JSON: `sent` is valid for this chain, contract and account only. The
 * anchor is in no block before `fromBlock`.
 */
export interface EvmJournal {
  readonly chainId: number;
  readonly contract: string;
  readonly account: string;
  readonly fromBlock: number;
  readonly step: "register" | "anchor";
  readonly sent: SentTransaction;
}

const journalSchema: Schema<EvmJournal> = looseObject({
  ...v.entriesFromList(["chainId", "fromBlock"], v.number()),
  ...v.entriesFromList(["contract", "account"], v.string()),
  step: v.picklist(["register", "anchor"]),
  sent: looseObject({
    ...v.entriesFromList(["nonce", "gas", "block"], v.number()),
    hashes: v.array(hexSchema),
    raw: hexSchema,
    fee: looseObject({ max: v.string(), tip: v.exactOptional(v.string()) }),
  }),
});

/**
 * Undefined for a missing or damaged journal, or one of another chain, contract or account. Ignoring a journal is safe, since the
 * contract's state decides whether an anchor is sent.
 */
export function parseJournal(
  text: string | undefined,
  connection: EvmConnection,
  account: EvmAccount,
): EvmJournal | undefined {
  const journal = tryParseJson(text, journalSchema);
  const { chainId, contract } = connection;
  const isForThisConnection =
    journal?.chainId === chainId && journal.contract === contract && journal.account === account.address;
  return isForThisConnection ? journal : undefined;
}

/** Implements `Ledger.submitAnchor`. */
export async function submitAnchor(
  connection: EvmConnection,
  account: EvmAccount,
  target: AnchorTarget,
  submission: Submission & { readonly replaceAfterBlocks?: number },
): Promise<void> {
  if (await isAnchored(connection, target)) return;
  const { signForLedger, replaceAfterBlocks } = submission;
  const { chainId, contract } = connection;
  const { step, data: getCallData } = await chooseNextTransaction(connection, account, target, signForLedger);
  const previousJournal = parseJournal(submission.journal, connection, account);
  const sendPromise = sendTransaction({
    ...connection,
    account,
    to: contract,
    getCallData,
    isIdempotent: true,
    previousTransaction: previousJournal?.step === step ? previousJournal.sent : undefined,
    save: (sent) => {
      const fromBlock = previousJournal?.fromBlock ?? Math.max(0, sent.block - maxReorgDepthBlocks);
      const journal: EvmJournal = { chainId, contract, account: account.address, fromBlock, step, sent };
      return submission.save(JSON.stringify(journal));
    },
    ...(replaceAfterBlocks === undefined ? {} : { replaceAfterBlocks }),
  });
  await sendPromise.catch(async (error: unknown) => {
    // The anchor may have been included in a block since the contract was read; the contract then refuses a second one.
    if (isAttestryError(error) && error.code === "CONFLICT_ANCHOR" && (await isAnchored(connection, target))) return;
    throw error;
  });
}

/**
 * How many blocks before its submission the search for an anchor starts. After a deeper reorganization, the search
 * could miss the anchor's block.
 */
const maxReorgDepthBlocks = 100;

/**
 * Chooses the next transaction: the anchor, or first the log's registration if the contract does not know the log. The
 * account can register the log only if it is the contract's sole member.
 * @throws POLICY_LEDGER with the reason `log-unregistered` or `log-key`
 */
async function chooseNextTransaction(
  connection: EvmConnection,
  account: EvmAccount,
  target: AnchorTarget,
  signer: Submission["signForLedger"],
): Promise<{ step: EvmJournal["step"]; data: () => Promise<Hex> }> {
  const { x, y } = keyCoordinates(signer);
  const hash = hashOrigin(target.origin);
  const { keyNumber, keyX, keyY } = await readContract(connection, "logOf", [hash]);
  if (keyNumber === 0n) {
    const members = await readContract(connection, "getMembers", []);
    if (members.length !== 1 || members[0] !== account.address) {
      throw ledgerRefusalError(
        "log-unregistered",
        "The contract does not know this log. Its members must register the log's key.",
      );
    }
    const registration = encodeCall("propose", [encodeCall("setLogKey", [target.origin, x, y])]);
    return { step: "register", data: async () => registration };
  }
  if (keyX !== x || keyY !== y) {
    throw ledgerRefusalError(
      "log-key",
      `The contract has another key for ${target.origin} than the notary's. Rotate it there.`,
    );
  }
  const data = async (): Promise<Hex> => {
    const { r, s } = await signForContract(signer, encodeAnchorMessage(connection, target));
    return encodeCall("anchor", [hash, BigInt(target.size), toHex(target.rootHash), r, s]);
  };
  return { step: "anchor", data };
}
