/** Whether a file with a recording's name belongs to that recording (docs/format/vault.md, "Exhibits"). */
import { equalBytes } from "@attestry/core";
import type { ObjectFacts } from "./catalogue/catalogue.ts";

/** What is known of a file before its first event. */
export type NewFile = Pick<ObjectFacts, "id" | "subject" | "contentHash" | "contentType" | "entryIndex" | "storedAt">;

/** Times are seconds of Unix time. */
export interface TimedFile extends NewFile {
  readonly signedAt: number;
  /** The file's own date, if its label has one. */
  readonly modifiedAt?: number | undefined;
}

/** A card's dates have no time zone, and a recording may last for hours. */
const maxDateGapSeconds = 86_400;
/** A sidecar is small, so it is signed soon after the recording that it came with. */
const maxLagSeconds = 300;
/** A recording may take this long to follow its sidecar. */
const maxLeadSeconds = 3600;

const photoPattern =
  /\.(jpe?g|jfif|jxl|mpo|png|gif|bmp|webp|avif|hei[cf]|hif|tiff?|insp|dng|raw|arw|cr[23w]|gpr|nef|nrw|orf|pef|raf|rw2|srw)$/i;

/** A `THM` file is a picture too, but only the camera's thumbnail of its video. */
export function isPhoto({ subject, contentType = "" }: Pick<ObjectFacts, "subject" | "contentType">): boolean {
  return photoPattern.test(subject) || (contentType.startsWith("image/") && !/\.thm$/i.test(subject));
}

function dateGapOf(a: TimedFile, b: TimedFile): number | undefined {
  return a.modifiedAt === undefined || b.modifiedAt === undefined ? undefined : Math.abs(a.modifiedAt - b.modifiedAt);
}

/** Whether the two came together, or their dates agree. */
export function belongTogether(sidecar: TimedFile, recording: TimedFile): boolean {
  if (isPhoto(sidecar)) return false;
  const dateGap = dateGapOf(sidecar, recording);
  const lagSeconds = sidecar.signedAt - recording.signedAt;
  if (dateGap === undefined) return -maxLeadSeconds <= lagSeconds && lagSeconds <= maxLagSeconds;
  // A dock signs a sidecar after the recording that lies beside it. So one that came first was there alone.
  const hasFollowed = lagSeconds === 0 ? sidecar.entryIndex > recording.entryIndex : lagSeconds > 0;
  return dateGap <= maxDateGapSeconds || (hasFollowed && lagSeconds <= maxLagSeconds);
}

/** Of different recordings with one subject, as from two cards, keeps the one that is nearest to the sidecar in time. */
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
