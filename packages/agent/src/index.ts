/** `@attestry/agent`: records on a device. Everything that is needed to check a recording is in `@attestry/core`. */

export { createAttester } from "./attest/create-attester.ts";
export { diagnoseAttester } from "./attest/diagnose-attester.ts";
export { type AttesterKind, attesterKinds } from "./attest/drivers.ts";
export type { Koffi } from "./attest/windows/native.ts";
export { openVbsKey, type VbsKey } from "./attest/windows/vbs-key.ts";
export { type Attester, noAttester } from "./attester.ts";
export { openCamera } from "./camera/open-camera.ts";
export { canPassTimeStamps } from "./camera/read-frames.ts";
export { type Device, type DeviceOptions, type FinishedRecording, openDevice } from "./device.ts";
export { createFileNamer } from "./file-names.ts";
export { type HealthAddress, type HealthServer, serveHealth } from "./health/health-server.ts";
export { createInputWatch, type InputWatch } from "./health/input-watch.ts";
export { type FolderHealth, type RecorderHealth, readHealth } from "./health/recorder-health.ts";
export { type HealthReports, reportHealth } from "./health/report-health.ts";
export { type LiveStreamOptions, splitLiveStream } from "./live/split-live-stream.ts";
export { readLastServer } from "./name-cache.ts";
export { type Clock, systemClock } from "./recorder.ts";
export { openConnection, type RecorderConnection } from "./recorder-connection.ts";
export { proofPathOf } from "./recording-paths.ts";
export type { SegmentSize, SourceChunk } from "./segmenter.ts";
export { endsWithBlankSamples, isAppendOnly, isTruncated } from "./sources/containers.ts";
export { fetchFeed } from "./sources/fetch-feed.ts";
export { hasFfmpeg, isRtspAddress, missingFfmpegError } from "./sources/ffmpeg.ts";
export { headerLength, splitFragments } from "./sources/fragments.ts";
export { readGrowingFile } from "./sources/growing-file.ts";
export { readLastLines } from "./sources/last-lines.ts";
export {
  type MqttLibrary,
  type MqttSubscription,
  maxUnacknowledged,
  parseMqttAddress,
  readMqttMessages,
} from "./sources/mqtt.ts";
export { packetFormatOf, splitPackets } from "./sources/packets.ts";
export { detectContentKind, peekStream } from "./sources/peek-stream.ts";
export { readSourceMemory, writeSourceMemory } from "./sources/source-memory.ts";
export type { Upload } from "./spool.ts";
export { limitBandwidth } from "./upload/bandwidth.ts";
export {
  createUploadQueue,
  isRecordingOf,
  type StoredState,
  type UploadQueue,
  type UploadTarget,
} from "./upload/upload-queue.ts";
export { readVideoFile } from "./video/video-file.ts";
