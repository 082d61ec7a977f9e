/**
 * `@attestry/core/internal/media`: the parts of containers, for this project's recorder and player. Not a stable API.
 *
 * We read containers ourselves, because a verifier must refuse a file that players could read differently. The
 * libraries mp4box and mediabunny do the opposite: they play whatever they can.
 */

export {
  boxAt,
  boxesIn,
  encodeBox,
  maxBoxHeaderLength,
  readBoxBody,
  readBoxHeader,
  readTopLevelBoxes,
} from "./boxes.ts";
export { type HeifPicture, readHeifPicture } from "./heif.ts";
export { klvFormat, klvItemsOf } from "./klv.ts";
export {
  blockOf,
  childrenOf,
  decodeUint,
  elementIds,
  parseTrackEntries,
  readElementHeader,
} from "./matroska-elements.ts";
export { mavlinkFormat, mavlinkMessageOf } from "./mavlink.ts";
export { boundedReaderOf, encodeUintsBE, ifReadable, ifReadableAsync } from "./media.ts";
export {
  fragmentBoxTypes,
  type MovieTrack,
  parseTrackFragments,
  readFieldAfterDates,
  type TrackFragment,
  ticksOf,
  tracksIn,
} from "./mp4-fragments.ts";
export { createNalReader, splitByStartCode } from "./nal.ts";
export { isPictureBrand } from "./open-video.ts";
export { type PacketFormat, splitLoggedPackets } from "./packet-format.ts";
export { subripFormat } from "./subrip.ts";
export {
  findPacketOffset,
  packetAt,
  packetLength,
  packetsIn,
  parsePes,
  programmesIn,
  sectionIn,
  sectionLength,
  streamsIn,
  syncByte,
  type TransportPacket,
} from "./transport-packets.ts";
export { createTransportTrack, type TransportTrack, unwrapTimestamp } from "./transport-stream.ts";
