/** `@attestry/ledger/fabric-messages`: the messages that Fabric's nodes exchange, by Fabric's own definitions. */
export { buildMessage, decodeMessage, encodeMessage, type Fields } from "./codec.ts";
export * from "./definitions.ts";
export { buildHeader, encodeIdentity, encodeProposal, type Sender, transactionId } from "./transaction-header.ts";
