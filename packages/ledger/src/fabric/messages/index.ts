/** `@attestry/ledger/fabric-messages`: the messages that Fabric's nodes exchange, by Fabric's own definitions. */
export { build, decode, encode, type Fields } from "./codec.ts";
export * from "./definitions.ts";
export { buildHeader, encodeIdentity, encodeProposal, type Sender, transactionId } from "./header.ts";
