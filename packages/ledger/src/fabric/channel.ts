/** A client for a channel. It queries chaincodes, reads blocks and sends calls through one peer's gateway. */
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { AttestryError, encodeHex, isAttestryError } from "@attestry/core";
import { configurationNumberOf, type FabricBlock, fabricBlockHash, parseFabricBlock } from "@attestry/core/fabric";
import { ledgerRefusalError } from "../ledger-errors.ts";
import type { FabricLibraries, Gateway } from "./fabric-libraries.ts";
import { isChaincodeError, translateGatewayError } from "./gateway-errors.ts";
import { decodeMessage, ledger, transactions } from "./messages/index.ts";
import type { ProposedCall } from "./proposal.ts";

export interface ChannelOptions {
  readonly libraries: FabricLibraries;
  /** A peer's address: grpcs://peer0.county.example:7051, or grpc:// on this machine. */
  readonly peer: string;
  /** PEM; the authorities of the peer's TLS certificate. Default: those of the system. */
  readonly tlsRoots?: string | undefined;
  /** PEM; the client's certificate and key, for a peer that requires mutual TLS. */
  readonly tlsCertificate?: string | undefined;
  readonly tlsKey?: string | undefined;
  /** The number of the configuration block that proofs begin with, and that verifiers trust. Default: 0, the first block. */
  readonly proofsFrom?: number | undefined;
  readonly channel: string;
  readonly chaincode: string;
  /** MSP ID of the notary's organization. */
  readonly organisation: string;
  /** PEM: the certificate of one of the organization's clients, and its private key. */
  readonly certificate: string;
  readonly key: string;
}

/**
 * The methods throw UNAVAILABLE_LEDGER when the peer cannot answer, and POLICY_LEDGER when somebody must act first
 * (`data.reason`).
 */
export interface FabricChannel {
  /** The peer's address, for messages. */
  readonly peer: string;
  /** Queries the chaincode without changing state. */
  ask(name: string, args: readonly string[]): Promise<Uint8Array>;
  /** 0 when the transaction took effect, the peer's reason (`protos.TxValidationCode`) when not, undefined when it is in no block. */
  outcomeOf(transaction: string): Promise<number | undefined>;
  blockOf(transaction: string): Promise<FabricBlock>;
  readBlock(number: number): Promise<FabricBlock>;
  /** Number of the newest block. */
  height(): Promise<number>;
  /** Has the call endorsed and submits it to the orderers. Resolves before it is in a block. */
  send(call: ProposedCall): Promise<void>;
  close(): void;
}

/** The time limit of a call, in milliseconds. A chaincode that has to start first takes a few seconds. */
const callTimeoutMs = 30_000;

/** Fabric's own chaincode that answers from the peer's blocks. */
const blockQueryChaincode = "qscc";

/**
 * The connection is opened at the first call.
 * @throws USAGE for an invalid address, MALFORMED_KEY, MALFORMED_CERTIFICATE
 */
export function openChannel(options: ChannelOptions): FabricChannel {
  const { channel, chaincode } = options;
  const { host, isPlaintext } = parseAddress(options.peer);
  const { gateway, close } = connect(options, host, isPlaintext);
  const callOptions = () => ({ deadline: Date.now() + callTimeoutMs });
  const evaluate = async (contract: string, name: string, args: readonly string[]): Promise<Uint8Array> =>
    gateway.getNetwork(channel).getContract(contract).newProposal(name, { arguments: args }).evaluate(callOptions());
  const queryBlocks = async (name: string, ...args: readonly string[]): Promise<Uint8Array> =>
    evaluate(blockQueryChaincode, name, [channel, ...args]).catch((error: unknown) => {
      throw translateGatewayError(error, "read its blocks", host);
    });
  const parse = (bytes: Uint8Array): FabricBlock => parseFabricBlock(bytes, "UNAVAILABLE_LEDGER");
  return {
    peer: host,
    ask: (name, args) =>
      evaluate(chaincode, name, args).catch((error: unknown) => {
        throw translateGatewayError(error, `ask the chaincode ${chaincode} on channel ${channel}`, host);
      }),
    async outcomeOf(transaction) {
      try {
        const processed = await evaluate(blockQueryChaincode, "GetTransactionByID", [channel, transaction]);
        return decodeMessage(transactions.ProcessedTransaction, processed).getValidationcode();
      } catch (error) {
        if (isChaincodeError(error)) return undefined;
        throw translateGatewayError(error, "look for a transaction", host);
      }
    },
    blockOf: async (transaction) => parse(await queryBlocks("GetBlockByTxID", transaction)),
    readBlock: async (number) => parse(await queryBlocks("GetBlockByNumber", String(number))),
    height: async () => decodeMessage(ledger.BlockchainInfo, await queryBlocks("GetChainInfo")).getHeight() - 1,
    async send(call) {
      let action = "have the anchor endorsed";
      try {
        const transaction = await gateway.newProposal(call.bytes).endorse(callOptions());
        action = "submit the anchor to the orderers";
        await transaction.submit(callOptions());
      } catch (error) {
        throw translateGatewayError(error, action, host);
      }
    },
    close,
  };
}

function connect(options: ChannelOptions, host: string, isPlaintext: boolean): { gateway: Gateway; close(): void } {
  const { libraries, organisation, certificate, tlsRoots, tlsKey, tlsCertificate } = options;
  const { credentials, Client } = libraries.grpc;
  const key = readKey(options.key, certificate, "the channel");
  if (key.asymmetricKeyType !== "ec") {
    const message = `The notary's key for the channel is ${key.asymmetricKeyType}. Issue it a certificate with an ECDSA key.`;
    throw new AttestryError("MALFORMED_KEY", message);
  }
  if (tlsKey !== undefined || tlsCertificate !== undefined) readKey(tlsKey, tlsCertificate, "TLS");
  const tls = [tlsRoots, tlsKey, tlsCertificate].map((text) => (text === undefined ? undefined : Buffer.from(text)));
  const client = new Client(host, isPlaintext ? credentials.createInsecure() : credentials.createSsl(...tls), {
    "grpc.max_receive_message_length": 32 * 1024 * 1024, // allows large blocks
  });
  const gateway = libraries.gateway.connect({
    client,
    identity: { mspId: organisation, credentials: Buffer.from(certificate) },
    signer: libraries.gateway.signers.newPrivateKeySigner(key),
  });
  return {
    gateway,
    close() {
      gateway.close();
      client.close();
    },
  };
}

function readKey(key: string | undefined, certificate: string | undefined, purpose: string): KeyObject {
  try {
    const privateKey = createPrivateKey(key ?? "");
    if (new X509Certificate(certificate ?? "").checkPrivateKey(privateKey)) return privateKey;
  } catch (cause) {
    throw new AttestryError("MALFORMED_KEY", `The key or the certificate for ${purpose} is not a valid PEM file.`, {
      cause,
    });
  }
  throw new AttestryError("MALFORMED_KEY", `The key for ${purpose} does not belong to the certificate beside it.`);
}

function parseAddress(text: string): { readonly host: string; readonly isPlaintext: boolean } {
  const url = URL.parse(text);
  if (url !== null && /^grpcs?:$/.test(url.protocol) && url.port !== "")
    return { host: url.host, isPlaintext: url.protocol === "grpc:" };
  throw new AttestryError("USAGE", `"${text.slice(0, 200)}" is not an address like grpcs://peer0.county.example:7051.`);
}

/**
 * The hash that identifies a channel, in hexadecimal: that of the configuration block that proofs begin with.
 * @throws as `FabricChannel`
 */
export async function readFirstHash(channel: FabricChannel, proofsFrom = 0): Promise<string> {
  const block = await channel.readBlock(proofsFrom).catch(async (error: unknown) => {
    if (!isAttestryError(error) || error.code !== "POLICY_LEDGER") throw error;
    throw ledgerRefusalError("refused", `${error.message} ${await readProofsFromHint(channel)}`, error);
  });
  if (proofsFrom === 0 || configurationNumberOf(block, "UNAVAILABLE_LEDGER") === proofsFrom)
    return encodeHex(fabricBlockHash(block));
  throw ledgerRefusalError(
    "refused",
    `Block ${proofsFrom} is not a configuration block. ${await readProofsFromHint(channel)}`,
  );
}

/**
 * Advice for the operator when the peer lacks the block `proofsFrom`, as after joining from a snapshot. If the peer
 * serves no block at all, its error is thrown.
 */
async function readProofsFromHint(channel: FabricChannel): Promise<string> {
  const newest = configurationNumberOf(await channel.readBlock(await channel.height()), "UNAVAILABLE_LEDGER");
  return `proofsFrom must name a configuration block that the peer has; the newest is ${newest}. See docs/reference/ledgers-reference.md#shorten-fabrics-proofs.`;
}

/** @throws POLICY_LEDGER when the peer has another channel of that name. Nothing was sent then. */
export async function checkChannel(channel: FabricChannel, expectedHash: string, proofsFrom: number): Promise<void> {
  const actualHash = await readFirstHash(channel, proofsFrom);
  if (actualHash === expectedHash) return;
  const message = `The peer at ${channel.peer} has another channel of that name: its block ${proofsFrom} is ${actualHash}, not ${expectedHash}. Nothing was sent.`;
  throw ledgerRefusalError("wrong-channel", message);
}
