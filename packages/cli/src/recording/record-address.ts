/** Recording from an address: a broker's topics, a polled feed, or a stream that ffmpeg reads. */

import { extname } from "node:path";
import {
  canPassTimeStamps,
  detectContentKind,
  fetchFeed,
  isRtspAddress,
  type MqttSubscription,
  maxUnacknowledged,
  openCamera,
  parseMqttAddress,
  readLastLines,
  readMqttMessages,
} from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import { repeatUntilDone } from "@attestry/core/internal/every";
import { backOff } from "@attestry/core/retry";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import { fileError } from "../file-errors.ts";
import { sanitize } from "../terminal/output.ts";
import { type SourceContext, splitIntoUnits } from "./source-context.ts";

export async function recordAddress(address: string, context: SourceContext): Promise<void> {
  const subscription = parseMqttAddress(address);
  if (subscription !== undefined) return recordMqtt(subscription, context);
  return context.pollIntervalMs === undefined ? recordStream(address, context) : recordFeed(address, context);
}

async function recordMqtt(subscription: MqttSubscription, context: SourceContext): Promise<void> {
  const { device, name, segmentSize, maxDurationMs, memoryPath, stop, onOutage, mqtt } = context;
  if (mqtt === undefined) throw new AttestryError("FATAL_INTERNAL", "The library for MQTT was not loaded.");
  const readStored = (path: string): Promise<string[]> =>
    readLastLines(path, maxUnacknowledged).catch((error: unknown) => {
      context.note(`${sanitize(fileError(error, path, "read").message)} Its last messages may be recorded twice.`);
      return [];
    });
  const storedLines = (await Promise.all(context.resumedPaths.map(readStored))).flat();

  let hasWarned = false;
  const onOtherTopic = (topic: string): void => {
    if (!hasWarned)
      context.note(
        `An earlier subscription still delivers other topics, such as ${sanitize(topic)}. They are not recorded.`,
      );
    hasWarned = true;
  };
  const chunks = readMqttMessages(mqtt, subscription, name, stop, onOutage, storedLines, { memoryPath, onOtherTopic });
  await device.record(
    { chunks, segment: segmentSize, maxDurationMs, extension: ".jsonl", contentType: "application/jsonl" },
    stop,
  );
}

async function recordFeed(url: string, context: SourceContext): Promise<void> {
  const { device, segmentSize, pollIntervalMs = 0, headers, maxDurationMs, stop, onOutage, onErrorPage } = context;
  const path = new URL(url).pathname;
  const extension = /^\.\w{1,8}$/.exec(extname(path))?.[0];
  const { allowsRepeats, memoryPath } = context;
  const chunks = fetchFeed(
    { url, every: pollIntervalMs, headers, allowsRepeats, memoryPath },
    stop,
    onOutage,
    onErrorPage,
  );
  await device.record({ chunks, segment: segmentSize, maxDurationMs, extension, contentType: mediaTypeOf(path) }, stop);
}

/** Milliseconds between attempts to reconnect to a camera. */
const initialRetryDelayMs = 1000;
const maxRetryDelayMs = 30_000;
/** Live protocols: when such a stream ends, the camera has disconnected. */
const liveProtocols = /^(rtsps?|rtmps?|rtp|srt|udp):/i;

const oldFfmpegNote =
  "This ffmpeg is too old to check the camera's clock. If the camera sets its clock, the video will play at the wrong speed. Install ffmpeg 4.4 or later.";

/** Each connection is a separate recording, because each begins with a new header. */
async function recordStream(address: string, context: SourceContext): Promise<void> {
  const { device, segmentSize, maxDurationMs, separateTracks, stop, onOutage } = context;
  const layout = { fragmentMs: segmentSize.unit === "seconds" ? segmentSize.size : 2000, separateTracks };
  if (isRtspAddress(address) && !(await canPassTimeStamps())) context.note(oldFfmpegNote);

  let failures = 0;
  await repeatUntilDone(async () => {
    const { head, pieces: chunks, hasCheckedTimes, ended, hasDuration } = await openCamera(address, layout, stop);
    if (head.length > 0) {
      onOutage(undefined);
      const fragments = splitIntoUnits(chunks, context, { editHeader: withHvc1, hasCheckedTimes });
      await device.record(
        { chunks: fragments, segment: segmentSize, maxDurationMs, hasCheckedTimes, ...detectContentKind(head) },
        stop,
      );
      failures = 0;
    }
    const failure = await ended;
    // ffmpeg takes the lost connection to a camera on HTTP for the input's normal end.
    const isLive = liveProtocols.test(address) || (context.isService && !hasDuration());
    if (stop.aborted || (failure === undefined && !isLive)) return undefined;
    onOutage(`the stream was interrupted: ${sanitize(failure ?? "the camera ended it")}`);
    return backOff(++failures, initialRetryDelayMs, maxRetryDelayMs);
  }, stop);
}

/**
 * ffmpeg tags H.265 as `hev1`, which Apple's players refuse. If it is asked for `hvc1`, it refuses H.264 and removes
 * the parameter sets from the frames. So the tag is changed here instead, if the header has all three kinds of
 * parameter set (ISO 14496-15 §8.4.1).
 */
function withHvc1(bytes: Uint8Array): Uint8Array {
  const header = Buffer.from(bytes);
  for (const { index, 1: parameterSetCount = "" } of header.toString("latin1").matchAll(/hev1.{82}hvcC.{22}(.)/gs))
    if (parameterSetCount.charCodeAt(0) >= 3) header.write("hvc1", index, "latin1");
  return header;
}
