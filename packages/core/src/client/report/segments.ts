/** Describes the segments of a recording that a file contains. */
import type { SegmentsReport, Span } from "../../recording/differences.ts";
import type { Recipe } from "../../recording/recipe.ts";
import { hasNoOriginalPicture } from "../../recording/redaction.ts";

const remuxed =
  "It has the same pictures and sound, frame for frame, in another container or with other metadata. A container can change how they are played, such as their colours or loudness, so prefer the signed file.";

const playbackChanges: Readonly<Record<Change, (track: string) => string>> = {
  turned: (track) => `The ${track} is turned or mirrored.`,
  stretched: (track) => `The ${track} is stretched.`,
  cropped: (track) => `The ${track} is cropped differently.`,
  off: (track) => `The ${track} is switched off.`,
  speed: (track) => `The ${track} plays at another speed, over its whole length.`,
  length: (track) => `The ${track} is given another length, so players may end it early or hold its last frame.`,
  subtitles: () => "Subtitles were added, which were not recorded.",
  added: (track) => `A track or attachment was added, which was not recorded: ${track}.`,
};
type Change = NonNullable<SegmentsReport["playback"]>[number]["change"];

/** Describes how and where the file differs from the recording; undefined if it does not. */
export function describeSegments(report: SegmentsReport): string | undefined {
  const { missing, altered, moved, repeated, playback = [] } = report;
  const newTracks = playback.filter(({ change }) => change === "subtitles" || change === "added");
  const added = report.added.filter((span) => !newTracks.some(({ channel }) => channel === span.channel));
  const list = (spans: readonly Span[]): string => {
    const [first = [], rest] = [spans.slice(0, 5), spans.length - 5];
    const named = first.map((span) => spanText(span, report));
    return [...named, ...(rest > 0 ? [`${rest} more`] : [])].join(", ");
  };
  const parts = [
    [missing, "Missing"],
    [altered, "Altered"],
    [moved, "Out of order"],
    [repeated, "Repeated"],
    [added, "Data was inserted at"],
  ] as const;
  const said = parts.flatMap(([spans, what]) => (spans.length === 0 ? [] : [`${what}: ${list(spans)}.`]));
  if (report.isRemux) return [remuxed, ...(said.length === 0 ? [] : ["Data tracks were left out."])].join(" ");
  said.push(...new Set(playback.map(({ channel, change }) => playbackChanges[change](trackText(channel, report)))));
  return said.length === 0 ? undefined : said.join(" ");
}

const gapReasons: Readonly<Record<string, string>> = {
  silence: "no input",
  interrupted: "the recorder did not run",
  "disk-full": "the disk was full",
};

const asBytes =
  "All that was signed is here. The video was signed as bytes, not by frames, so it may have been damaged or cut short before.";

/** Describes what a passing verdict covers: the span, the recording, and the gaps that the device signed. */
export function describeExtent(report: SegmentsReport, name: string, contentType = ""): string {
  const { isIntact, parts = [], gaps, unit } = report;
  if (isIntact && parts.length === 0 && gaps.length === 0)
    return unit === "bytes" && contentType.startsWith("video/") ? asBytes : "All that was recorded is here.";
  const spans = parts.map((part) => spanText(part, report)).join(", ");
  const from = spans === "" ? [] : [`It is ${spans} of ${name}.`];
  const [named, more] = [gaps.slice(0, 3), gaps.length - 3];
  const silent = named.map(({ at, lasted, reason }) => {
    const where = spanText({ from: at, to: at }, report);
    // "Up to": content that was recorded but not yet signed at the interruption is placed after the gap, so the real
    // gap may be shorter.
    const time = reason === "interrupted" ? `up to ${lasted}` : lasted;
    return `at ${where} for ${time} s (${gapReasons[reason] ?? reason})`;
  });
  const rest = more > 0 ? ` and at ${more} more` : "";
  return [...from, ...(gaps.length === 0 ? [] : [`Nothing was recorded ${silent.join(", ")}${rest}.`])].join(" ");
}

/** Describes which channels and seconds of a redacted file are original, and which its signer changed. */
export function describeRedacted(report: SegmentsReport, name: string, signer: string, reason?: string): string {
  const { parts = [], altered, added } = report;
  const list = (spans: readonly Span[]): string => spans.map((span) => spanText(span, report)).join(", ");
  return [
    `Original, from ${name}: ${list(parts) || "nothing"}.`,
    ...(altered.length === 0 ? [] : [`Changed by ${signer}: ${list(altered)}.`]),
    ...(added.length === 0 ? [] : [`Added by ${signer}: ${list(added)}.`]),
    ...(reason === undefined ? [] : [`Reason: ${reason}${/[.!?]$/.test(reason) ? "" : "."}`]),
  ].join(" ");
}

/** Describes what a recipe covers, mutes and cuts, and what the file still has as it was signed. */
export function describeRecipe(recipe: Recipe, report: SegmentsReport | undefined): string {
  const when = ({ from, to }: Pick<Recipe, "from" | "to">): string =>
    (from ?? to) === undefined
      ? "throughout"
      : `${timeText(from ?? 0)} to ${to === undefined ? "the end" : timeText(to)}`;
  const boxes = recipe.boxes.map((box) => {
    const isWhole = box.moments.every(({ width, height }) => width * height === 1);
    const what = `${isWhole ? "the whole picture" : "a box"}, ${box.fill === "blur" ? "blurred" : "solid"}`;
    return `${what}, ${when(box)} (${JSON.stringify(box.reason)})`;
  });
  const original = report?.parts?.map((span) => spanText(span, report)) ?? [];
  const lists = [
    ["Released", (recipe.from ?? recipe.to) === undefined ? [] : [when(recipe)]],
    ["Cut out", recipe.without?.map(when) ?? []],
    ["Covered", boxes],
    ["Muted", recipe.mutes.map((mute) => `${when(mute)} (${JSON.stringify(mute.reason)})`)],
    ["Proven to be original", original],
  ] as const;
  const said = lists.flatMap(([what, list]) => (list.length === 0 ? [] : [`${what}: ${list.join("; ")}.`]));
  if (original.length === 0) said.push("No part of it is proven to be original.");
  else if (report && hasNoOriginalPicture(report)) said.push("None of its pictures is proven to be original.");
  return said.join(" ");
}

/** Formats a span as times ("sound 0:10 to 0:12.5") or as byte offsets, depending on the unit. */
export function spanText(
  { from, to, channel }: Span,
  { unit, channels }: Pick<SegmentsReport, "unit" | "channels">,
): string {
  const text = (value: number): string => (unit === "bytes" ? `byte ${value}` : timeText(value));
  const where = from === to ? text(from) : `${text(from)} to ${text(to)}`;
  return channel === undefined ? where : `${trackText(channel, { channels })} ${where}`;
}

function trackText(channel: number, { channels }: Pick<SegmentsReport, "channels">): string {
  const kind = channels?.[channel - 1];
  if (kind === undefined) return `channel ${channel}`;
  return channels?.indexOf(kind) === channels?.lastIndexOf(kind) ? kind : `${kind} of channel ${channel}`;
}

/** Formats seconds as a time such as "1:02:03.5". */
function timeText(seconds: number): string {
  const milliseconds = Math.round(seconds * 1000);
  const rest = (milliseconds % 60_000) / 1000;
  const [hours, minutes] = [Math.floor(milliseconds / 3_600_000), Math.floor(milliseconds / 60_000) % 60];
  const two = (value: number): string => `${value < 10 ? "0" : ""}${value}`;
  return hours > 0 ? `${hours}:${two(minutes)}:${two(rest)}` : `${minutes}:${two(rest)}`;
}
