/** Describes the segments of a recording that a file contains. */

import { hasNoOriginalPicture } from "../../recording/original-pictures.ts";
import type { RecipeEdit } from "../../recording/redaction-edits.ts";
import type { Recipe } from "../../recording/redaction-recipe.ts";
import { unchangedChannelsOf, withoutIdleRanges } from "../../recording/released-time.ts";
import type { RecordingSpan, SegmentsReport } from "../../recording/segment-differences.ts";

const remuxedMessage =
  "It has the same pictures and sound, frame for frame, in another container or with other metadata. A container can change how they are played, such as their colours or loudness, so prefer the signed file.";

const playbackChanges: Readonly<Record<PlaybackChange, (track: string) => string>> = {
  turned: (track) => `The ${track} is turned or mirrored.`,
  stretched: (track) => `The ${track} is stretched.`,
  cropped: (track) => `The ${track} is cropped differently.`,
  off: (track) => `The ${track} is switched off.`,
  speed: (track) => `The ${track} plays at another speed, over its whole length.`,
  length: (track) => `The ${track} is given another length, so players may end it early or hold its last frame.`,
  subtitles: () => "Subtitles were added, which were not recorded.",
  added: (track) => `A track or attachment was added, which was not recorded: ${track}.`,
};
type PlaybackChange = NonNullable<SegmentsReport["playback"]>[number]["change"];

/** Describes how and where the file differs from the recording; undefined if it does not. */
export function describeSegments(report: SegmentsReport): string | undefined {
  const { missing, altered, moved, repeated, playback = [] } = report;
  const newTracks = playback.filter(({ change }) => change === "subtitles" || change === "added");
  const added = report.added.filter((span) => !newTracks.some(({ channel }) => channel === span.channel));
  const formatSpans = (spans: readonly RecordingSpan[]): string => {
    const shownSpans = spans.slice(0, 5);
    const omittedCount = spans.length - 5;
    const spanTexts = shownSpans.map((span) => formatSpan(span, report));
    return [...spanTexts, ...(omittedCount > 0 ? [`${omittedCount} more`] : [])].join(", ");
  };
  const parts = [
    [missing, "Missing"],
    [altered, "Altered"],
    [moved, "Out of order"],
    [repeated, "Repeated"],
    [added, "Data was inserted at"],
  ] as const;
  const sentences = parts.flatMap(([spans, label]) => (spans.length === 0 ? [] : [`${label}: ${formatSpans(spans)}.`]));
  if (report.isRemux)
    return [remuxedMessage, ...(sentences.length === 0 ? [] : ["Data tracks were left out."])].join(" ");
  sentences.push(
    ...new Set(playback.map(({ channel, change }) => playbackChanges[change](formatTrack(channel, report)))),
  );
  return sentences.length === 0 ? undefined : sentences.join(" ");
}

const gapReasons: Readonly<Record<string, string>> = {
  silence: "no input",
  interrupted: "the device was not recording",
  "disk-full": "the disk was full",
};

const signedAsBytesMessage =
  "All that was signed is here. The video was signed as bytes, not by frames, so it may have been damaged or cut short before.";

/** Describes what a passing verdict covers: the span, the recording, and the gaps that the device signed. */
export function describeCoverage(report: SegmentsReport, name: string, contentType = ""): string {
  const { isIntact, parts = [], gaps, pictureOutages = [], unit } = report;
  if (isIntact && parts.length === 0 && gaps.length === 0 && pictureOutages.length === 0)
    return unit === "bytes" && contentType.startsWith("video/")
      ? signedAsBytesMessage
      : "All that was recorded is here.";
  const spans = parts.map((part) => formatSpan(part, report)).join(", ");
  const spanSentences = spans === "" ? [] : [`It is ${spans} of ${name}.`];
  const shownGaps = gaps.slice(0, 3);
  const omittedCount = gaps.length - 3;
  const gapTexts = shownGaps.map(({ at, lasted, reason, isBeforeStart }) => {
    const position = formatSpan({ from: at, to: at }, report);
    // "Up to": content that was recorded but not yet signed at the interruption is placed after the gap, so the real
    // gap may be shorter.
    const time = reason === "interrupted" ? `up to ${lasted}` : lasted;
    return `${isBeforeStart ? "before" : "at"} ${position} for ${time} s (${gapReasons[reason] ?? reason})`;
  });
  const omittedText = omittedCount > 0 ? ` and at ${omittedCount} more` : "";
  const outageTexts = pictureOutages
    .slice(0, 3)
    .map(({ at, lasted }) => `at ${formatSpan({ from: at, to: at }, report)} for ${lasted} s`);
  const moreOutages = pictureOutages.length > 3 ? ` and at ${pictureOutages.length - 3} more` : "";
  return [
    ...spanSentences,
    ...(outageTexts.length === 0
      ? []
      : [`Only sound or data, and no picture, was recorded ${outageTexts.join(", ")}${moreOutages}.`]),
    ...(gaps.length === 0 ? [] : [`Nothing was recorded ${gapTexts.join(", ")}${omittedText}.`]),
  ].join(" ");
}

/** Describes which channels and seconds of a redacted file are original, and which its signer changed. */
export function describeRedacted(report: SegmentsReport, name: string, signer: string, reason?: string): string {
  const { parts = [], altered, added } = report;
  const formatSpans = (spans: readonly RecordingSpan[]): string =>
    spans.map((span) => formatSpan(span, report)).join(", ");
  return [
    `Original, from ${name}: ${formatSpans(parts) || "nothing"}.`,
    ...(altered.length === 0 ? [] : [`Changed by ${signer}: ${formatSpans(altered)}.`]),
    ...(added.length === 0 ? [] : [`Added by ${signer}: ${formatSpans(added)}.`]),
    ...(reason === undefined ? [] : [`Reason: ${reason}${/[.!?]$/.test(reason) ? "" : "."}`]),
  ].join(" ");
}

/** Describes what a recipe covers, mutes and cuts, and what the file still has as it was signed. */
export function describeRecipe(signedRecipe: Recipe, report: SegmentsReport | undefined): string {
  const recipe = withoutIdleRanges(signedRecipe);
  const formatRange = ({ from, to }: Pick<Recipe, "from" | "to">): string =>
    (from ?? to) === undefined
      ? "throughout"
      : `${formatTimecode(from ?? 0)} to ${to === undefined ? "the end" : formatTimecode(to)}`;
  const boxes = recipe.boxes.map((box) => {
    const coversWholePicture = box.moments.every(({ width, height }) => width * height === 1);
    const label = `${coversWholePicture ? "the whole picture" : "a box"}, ${box.fill === "blur" ? "blurred" : "solid"}`;
    return `${label}, ${formatRange(box)} (${JSON.stringify(box.reason)})`;
  });
  const original = report?.parts?.map((span) => formatSpan(span, report)) ?? [];
  const reencoded = recipe.reencoded?.map((channel) => formatTrack(channel, report ?? {})) ?? [];
  const leftOut = [
    ...(recipe.omittedTracks ?? []).map(({ channel, kind }) => `all the ${kind} of channel ${channel}`),
    ...(recipe.droppedSeconds ? [`${recipe.droppedSeconds} seconds of sound before the first picture`] : []),
  ];
  const editsOf = (kind: RecipeEdit["kind"]): string[] =>
    (recipe.edits ?? [])
      .filter((edit) => edit.kind === kind)
      .map(({ reason, pages }) =>
        pages.length === 0
          ? JSON.stringify(reason)
          : `${pages.length === 1 ? "page" : "pages"} ${pages.join(", ")} (${JSON.stringify(reason)})`,
      );
  const lists = [
    [
      "It is said to be redacted with another program, and only its maker's word ties it to the original. Reason",
      editsOf("elsewhere"),
    ],
    ["Blacked out in parts of the original", editsOf("covered")],
    ["Removed from the original", editsOf("removed")],
    ["Released", (recipe.from ?? recipe.to) === undefined ? [] : [formatRange(recipe)]],
    ["Left out", leftOut],
    ["Cut out", recipe.without?.map(formatRange) ?? []],
    ["Covered", boxes],
    ["Muted", recipe.mutes.map((mute) => `${formatRange(mute)} (${JSON.stringify(mute.reason)})`)],
    ["Neither covered nor muted", unchangedChannelsOf(recipe).map((channel) => formatTrack(channel, report ?? {}))],
    ["Fully re-encoded", recipe.isConverted ? ["the file"] : reencoded],
    ["Proven to be original", original],
  ] as const;
  const sentences = lists.flatMap(([label, items]) => (items.length === 0 ? [] : [`${label}: ${items.join("; ")}.`]));
  if (original.length === 0) sentences.push("No part of it is proven to be original.");
  else if (report && hasNoOriginalPicture(report)) sentences.push("None of its pictures is proven to be original.");
  return sentences.join(" ");
}

/** Formats a span as times ("sound 0:10 to 0:12.5") or as byte offsets, depending on the unit. */
export function formatSpan(
  { from, to, channel }: RecordingSpan,
  { unit, channels }: Pick<SegmentsReport, "unit" | "channels">,
): string {
  const formatPosition = (value: number): string => (unit === "bytes" ? `byte ${value}` : formatTimecode(value));
  const range = from === to ? formatPosition(from) : `${formatPosition(from)} to ${formatPosition(to)}`;
  return channel === undefined ? range : `${formatTrack(channel, { channels })} ${range}`;
}

function formatTrack(channel: number, { channels }: Pick<SegmentsReport, "channels">): string {
  const kind = channels?.[channel - 1];
  if (kind === undefined) return `channel ${channel}`;
  return channels?.indexOf(kind) === channels?.lastIndexOf(kind) ? kind : `${kind} of channel ${channel}`;
}

/** Formats seconds as a time such as "1:02:03.5". */
function formatTimecode(seconds: number): string {
  const milliseconds = Math.round(seconds * 1000);
  const secondsInMinute = (milliseconds % 60_000) / 1000;
  const hours = Math.floor(milliseconds / 3_600_000);
  const minutes = Math.floor(milliseconds / 60_000) % 60;
  const pad = (value: number): string => `${value < 10 ? "0" : ""}${value}`;
  return hours > 0 ? `${hours}:${pad(minutes)}:${pad(secondsInMinute)}` : `${minutes}:${pad(secondsInMinute)}`;
}
