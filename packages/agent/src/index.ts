/** `@attestry/agent`: records on a device. Everything that is needed to check a recording is in `@attestry/core`. */

export { type AttesterKind, attesterKinds } from "./attest/drivers.ts";
export { type AttesterOptions, openAttester } from "./attest/open.ts";
export { tryAttester } from "./attest/trial.ts";
export type { Koffi } from "./attest/windows/native.ts";
export { openVbsKey, type VbsKey } from "./attest/windows/vbs-key.ts";
export { type Attester, noAttester } from "./attester.ts";
export { type ConnectionOptions, openConnection, type RecorderConnection } from "./connection.ts";
export type { Piece, SegmentSize } from "./cutter.ts";
export { type Device, type DeviceOptions, openDevice, proofPathOf, type Recorded, type Source } from "./device.ts";
export { type FolderHealth, type RecorderHealth, readHealth } from "./health/health.ts";
export { reportHealth } from "./health/report.ts";
export { type HealthAddress, type HealthServer, serveHealth } from "./health/serve.ts";
export { type Clock, systemClock } from "./recorder.ts";
export type { NotaryConnection } from "./registrar.ts";
export type { Identity } from "./signing.ts";
export { endsEarly, isAppendOnly } from "./sources/containers.ts";
export { type Feed, fetchFeed } from "./sources/feed.ts";
export { hasFfmpeg, noFfmpeg, openStream, type Stream } from "./sources/ffmpeg.ts";
export { headerLength, splitFragments } from "./sources/fragments.ts";
export { readGrowing } from "./sources/growing.ts";
export { packetFormatOf, splitPackets } from "./sources/packets.ts";
export { type ContentKind, kindOf, type Peeked, peek } from "./sources/pieces.ts";
export { type MqttLibrary, parseTopics, readTopics, type Topics } from "./sources/topics.ts";
export type { Upload } from "./spool.ts";
export type { DeviceStatus } from "./status.ts";
export { withinBandwidth } from "./upload/bandwidth.ts";
export { openUploads, type Uploads, type UploadTarget } from "./upload/queue.ts";
