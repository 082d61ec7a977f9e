/** A recorder's metrics in Prometheus' text format (https://prometheus.io/docs/instrumenting/exposition_formats/). */
import type { RecorderHealth, SourceHealth } from "./recorder-health.ts";

type Metric<T> = readonly [name: string, help: string, value: (subject: T) => number | undefined];

const sourceMetrics: readonly Metric<SourceHealth>[] = [
  [
    "recording",
    "1 while the source has no error, and is not silent for too long.",
    ({ trouble }) => (trouble === undefined ? 1 : 0),
  ],
  [
    "silent_seconds",
    "Time since a live source's last new picture or message that was signed.",
    ({ input }) => input?.silentFor,
  ],
  ["segments_total", "Segments that were recorded.", ({ segments }) => segments],
  ["bytes_total", "Bytes that were recorded.", ({ bytes }) => bytes],
  ["gaps_total", "Gaps that were signed.", ({ gaps }) => gaps],
  ["error_pages_total", "Answers of a feed that were error pages.", ({ errorPages = 0 }) => errorPages],
  [
    "last_segment_timestamp_seconds",
    "End of the last segment.",
    ({ lastSegment }) => (lastSegment === undefined ? undefined : Date.parse(lastSegment) / 1000),
  ],
  ["waiting_segments", "Segments that are not registered yet.", ({ waiting }) => waiting],
  ["waiting_seconds", "Age of the oldest unregistered segment.", ({ waitedFor }) => waitedFor],
  [
    "files_waiting",
    "Files of a watched folder that are not complete or not checked yet.",
    ({ files }) => files?.waiting,
  ],
  [
    "files_passed_over",
    "Files of a watched folder that are hidden, empty or temporary.",
    ({ files }) => files?.passedOver,
  ],
  [
    "files_refused",
    "Files of a watched folder that were edited, are incomplete or cannot be signed.",
    ({ files }) => files?.alarms.length,
  ],
  [
    "receipt_seconds",
    "99th percentile of the time from a segment's end to its receipt.",
    ({ receiptAfter }) => receiptAfter,
  ],
];

const recorderMetrics: readonly Metric<RecorderHealth>[] = [
  ["problems", "Problems that need attention.", ({ problems }) => problems.length],
  ["uploads_waiting", "Recordings that are not in the vault yet.", ({ uploads }) => uploads.recordings],
  ["uploads_waiting_bytes", "Bytes that are not in the vault yet.", ({ uploads }) => uploads.bytes],
  [
    "uploads_waiting_seconds",
    "Age of the oldest waiting upload.",
    ({ uploads }) => (uploads.recordings === 0 ? 0 : uploads.waitedFor),
  ],
  ["disk_free_bytes", "Free space on the disk for recordings.", ({ disk }) => disk?.free],
  ["clock_ahead_seconds", "How far the device's clock is ahead of the log's.", ({ clockAhead }) => clockAhead],
];

export function formatMetrics(health: RecorderHealth): string {
  const formatMetric = ([name, help]: readonly [string, string, unknown], lines: readonly string[]): string => {
    const type = name.endsWith("_total") ? "counter" : "gauge";
    const fullName = `attestry_recorder_${name}`;
    return `# HELP ${fullName} ${help}\n# TYPE ${fullName} ${type}\n${lines.map((line) => `${fullName}${line}\n`).join("")}`;
  };
  const sourceBlocks = sourceMetrics.map((metric) => {
    const [, , readValue] = metric;
    const lines = health.sources.flatMap((source) => {
      const value = readValue(source);
      return value === undefined ? [] : [`{source="${source.name}"} ${value}`];
    });
    return formatMetric(metric, lines);
  });
  const recorderBlocks = recorderMetrics.map((metric) => {
    const [, , readValue] = metric;
    const value = readValue(health);
    return formatMetric(metric, value === undefined ? [] : [` ${value}`]);
  });
  return [...sourceBlocks, ...recorderBlocks].join("");
}
