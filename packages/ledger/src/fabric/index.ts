/** `@attestry/ledger/fabric`: the driver for Hyperledger Fabric. Its chaincode is in `packages/ledger/chaincode`. */

export { addressPlaceholder, writeChaincode } from "./chaincode-package.ts";
export { type ChannelOptions, openChannel, readFirstHash } from "./channel.ts";
export { createFabricLedger } from "./fabric-ledger.ts";
export type { FabricLibraries } from "./fabric-libraries.ts";
export { signAnchorCall } from "./submit-fabric-anchor.ts";
