/** Whether subtitles or positions with a recording's name belong to that recording (docs/format/vault.md, "Exhibits"). */
import { equalBytes } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import { hasPhotoExtension } from "@attestry/core/internal/sidecars";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { ObjectFacts } from "./catalogue/catalogue.ts";

/** What is known of a file before its first event. */
export type NewFile = Pick<
  ObjectFacts,
  "id" | "subject" | "contentHash" | "contentType" | "size" | "entryIndex" | "storedAt"
>;

/** Times are seconds of Unix time. */
export interface TimedFile extends NewFile {
  readonly signedAt: number;
  /** The file's own date, if its label has one. */
  readonly modifiedAt?: number | undefined;
  readonly label?: ObjectLabel["file"];
}

/** A card's dates have no time zone, and a recording may last for hours. */
const maxDateGapSeconds = secondsPerDay;
/** A sidecar is small, so it is signed soon after the recording that it came with. */
const maxLagSeconds = 300;
/** A recording may take this long to follow its sidecar. */
const maxLeadSeconds = 3600;
/** A flight log is dated when it is exported, which may be days after the flight, but never before it. */
const maxExportDelaySeconds = 7 * secondsPerDay;
/** A camera closes the files of one take, such as its picture and its sound, at about the same time. */
const maxTakeGapSeconds = 60;

/** A `THM` file is a picture too, but only the camera's thumbnail of its video. */
export function isPhoto({ subject, contentType = "" }: Pick<ObjectFacts, "subject" | "contentType">): boolean {
  return hasPhotoExtension(subject) || (contentType.startsWith("image/") && !/\.thm$/i.test(subject));
}

function dateGapOf(a: TimedFile, b: TimedFile): number | undefined {
  return a.modifiedAt === undefined || b.modifiedAt === undefined ? undefined : Math.abs(a.modifiedAt - b.modifiedAt);
}

/** What a dock saw when it uploaded the two. `paired otherwise`: another file lay in the place of one of them. */
function placementOf(sidecar: TimedFile, recording: TimedFile): "beside" | "paired otherwise" | "apart" | "unknown" {
  const recordings = sidecar.label?.beside;
  const sidecars = recording.label?.beside?.filter(({ name }) => name === sidecar.label?.name);
  // Two cards' subtitles may well have one size. A date may be rounded.
  const hasSidecarDate = (date?: string): boolean =>
    date === undefined || Math.abs(Date.parse(date) / 1000 - (sidecar.modifiedAt ?? 0)) < 1;
  if (
    recordings?.some(({ name, size }) => name === recording.label?.name && size === recording.size) ||
    sidecars?.some(({ size, modifiedAt }) => size === sidecar.size && hasSidecarDate(modifiedAt))
  )
    return "beside";
  if (recordings?.length || sidecars?.length) return "paired otherwise";
  return recordings === undefined || sidecars === undefined ? "unknown" : "apart";
}

/** Whether the two came together, or their dates agree. */
export function belongTogether(sidecar: TimedFile, recording: TimedFile): boolean {
  const placement = placementOf(sidecar, recording);
  if (placement === "paired otherwise") return false;
  const lagSeconds = sidecar.signedAt - recording.signedAt;
  // Lying beside each other is not enough, since a dock may never be emptied.
  const areSignedTogether = -maxLeadSeconds <= lagSeconds && lagSeconds <= maxLagSeconds;
  if (sidecar.modifiedAt === undefined || recording.modifiedAt === undefined) return areSignedTogether;
  const delaySeconds = sidecar.modifiedAt - recording.modifiedAt;
  if (Math.abs(delaySeconds) <= maxDateGapSeconds) return true;
  if (!areSignedTogether) return false;
  if (placement === "beside") return true;
  // A dock that does not say what it saw still signs a sidecar after the recording that lies beside it.
  const hasFollowed = lagSeconds === 0 ? sidecar.entryIndex > recording.entryIndex : lagSeconds > 0;
  return hasFollowed ? placement === "unknown" : 0 < delaySeconds && delaySeconds <= maxExportDelaySeconds;
}

/** Whether two recordings of one stem may share a sidecar: they are copies, or two formats of one moment. */
export function isSameTake(a: TimedFile, b: TimedFile): boolean {
  if (equalBytes(a.contentHash, b.contentHash)) return true;
  return a.subject !== b.subject && (dateGapOf(a, b) ?? Math.abs(a.signedAt - b.signedAt)) <= maxTakeGapSeconds;
}

/** The recordings that a new sidecar joins: the nearest that it belongs with, and the others of that take. */
export function chooseRecordings(sidecar: TimedFile, recordings: readonly TimedFile[]): TimedFile[] {
  const [nearest, ...others] = keepNearest(
    sidecar,
    recordings.filter((recording) => belongTogether(sidecar, recording)),
  );
  return nearest === undefined ? [] : [nearest, ...others.filter((other) => isSameTake(nearest, other))];
}

/** Sorts by nearness to the sidecar in time. Of different recordings with one subject, it keeps only the first. */
export function keepNearest<File extends TimedFile>(sidecar: TimedFile, recordings: readonly File[]): File[] {
  const ranked = recordings
    .map((recording) => ({
      recording,
      dateGap: dateGapOf(sidecar, recording) ?? maxDateGapSeconds,
      isLate: Number(recording.signedAt - sidecar.signedAt > maxLeadSeconds),
      timeGap: Math.abs(recording.signedAt - sidecar.signedAt),
      distance:
        Math.abs(recording.entryIndex - sidecar.entryIndex) + Number(recording.entryIndex > sidecar.entryIndex) / 2,
    }))
    .sort((a, b) => a.dateGap - b.dateGap || a.isLate - b.isLate || a.timeGap - b.timeGap || a.distance - b.distance)
    .map(({ recording }) => recording);
  const nearestOfSubject = (recording: File): File =>
    ranked.find(({ subject }) => subject === recording.subject) ?? recording;
  return ranked.filter((recording) => equalBytes(recording.contentHash, nearestOfSubject(recording).contentHash));
}
