/**
 * `@attestry/core/fabric`: Fabric's blocks, messages and anchor proofs, for code that collects them from a channel's
 * peers.
 */

export { type ChannelConfiguration, parseConfiguration } from "./channel-configuration.ts";
export { encodeFabricAnchor, parseFabricAnchor } from "./fabric-anchor.ts";
export {
  configurationNumberOf,
  type FabricBlock,
  fabricBlockHash,
  parseFabricBlock,
  readChannelHeader,
} from "./fabric-block.ts";
export { signedByQuorum } from "./orderers.ts";
export { encodeProto, type ProtoMessage, parseProto } from "./protobuf.ts";
