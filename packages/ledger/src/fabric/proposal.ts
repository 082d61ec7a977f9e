/**
 * A call of the chaincode as a client proposes it to peers. The id of a transaction is the hash of its sender and a
 * nonce, and peers let an id take effect once. Here the nonce is derived from the anchor, so the ledger itself prevents
 * duplicates even if a notary loses its state.
 */
import { concatBytes, encodeHex, encodeUtf8, type PublicKey, sha256 } from "@attestry/core";
import { encodeProto } from "@attestry/core/fabric";
import type { AnchorTarget } from "../ledger.ts";

export interface Caller {
  readonly channel: string;
  readonly chaincode: string;
  readonly organisation: string;
  /** PEM */
  readonly certificate: string;
  /** Anchors are stored by it, so the same checkpoint under a new key is another transaction. */
  readonly logKey: PublicKey;
}

/** `gateway.ProposedTransaction`, not signed yet. */
export interface ProposedCall {
  readonly transaction: string;
  readonly bytes: Uint8Array;
}

/** The sender's identity and the nonce of the n-th attempt to anchor a target. */
function headerOf(caller: Caller, { origin, size, rootHash }: AnchorTarget, attempt: number): Uint8Array[] {
  const { channel, chaincode, organisation, certificate, logKey } = caller;
  const [root, key] = [encodeHex(rootHash), encodeHex(logKey.bytes)];
  const what = JSON.stringify(["attestry anchor", channel, chaincode, origin, size, root, key, attempt]);
  return [encodeProto({ 1: organisation, 2: certificate }), sha256(encodeUtf8(what)).subarray(0, 24)];
}

/** The id of the transaction that the n-th attempt makes, from 0. */
export function transactionOf(caller: Caller, target: AnchorTarget, attempt: number): string {
  const [creator = new Uint8Array(), nonce = new Uint8Array()] = headerOf(caller, target, attempt);
  return encodeHex(sha256(concatBytes(nonce, creator)));
}

/** @param args of the chaincode's function @param now milliseconds since the epoch */
export function proposeCall(
  caller: Caller,
  target: AnchorTarget,
  attempt: number,
  [name, ...args]: readonly string[],
  now: number = Date.now(),
): ProposedCall {
  const { channel, chaincode } = caller;
  const transaction = transactionOf(caller, target, attempt);
  const [creator, nonce] = headerOf(caller, target, attempt);
  const called = encodeProto({ 2: chaincode });
  const time = encodeProto({ 1: Math.floor(now / 1000), 2: (now % 1000) * 1_000_000 });
  const endorserTransaction = 3; // common.HeaderType
  const channelHeader = encodeProto({
    1: endorserTransaction,
    3: time,
    4: channel,
    5: transaction,
    7: encodeProto({ 2: called }),
  });
  const header = encodeProto({ 1: channelHeader, 2: encodeProto({ 1: creator, 2: nonce }) });
  const input = encodeProto({ 1: [name ?? "", ...args] });
  const node = 2; // protos.ChaincodeSpec.Type
  const specification = encodeProto({ 1: encodeProto({ 1: node, 2: called, 3: input }) });
  const proposal = encodeProto({ 1: header, 2: encodeProto({ 1: specification }) });
  return { transaction, bytes: encodeProto({ 1: transaction, 2: encodeProto({ 1: proposal }) }) };
}
