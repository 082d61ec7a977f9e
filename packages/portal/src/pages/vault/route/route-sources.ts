/** Finds and reads the files that may hold a video's positions: its subtitles, or a flight log. */
import type { Content } from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { parseRecordingName } from "@attestry/core/file-subject";
import { findTracks, readCreationTime, readVideoTracks, type Track } from "@attestry/core/internal/track";
import { contentOf } from "../../../verify/file-content.ts";
import { contentUrlOf } from "../download-content.ts";
import { readSegmentList, type SegmentList } from "../segment-list.ts";

export interface RouteSource {
  readonly object: VaultObject;
  /** Whether it is a part of the video's exhibit. Any other is read, and goes into a clip, only once it is chosen. */
  readonly isSidecar: boolean;
}

/** Positions in another file than the video. */
export interface RouteFile {
  readonly object: VaultObject;
  readonly tracks: readonly Track[];
  /** Undefined unless the file was signed in segments. It can then be handed over only as a whole. */
  readonly segmentList: SegmentList | undefined;
  /** For positions with times of day: seconds from the first to the video's start, if the clocks show that. */
  readonly clockOffsetSeconds: number | undefined;
}

const logExtensions = ["tlog", "TLOG", "klv", "KLV"];
/** The sidecars that may have positions. Reading one is recorded, so thumbnails and the like are not tried. */
const sidecarPattern = /\.(srt|ass|ssa|gpx|geojson|csv|tsv|txt|tlog|klv)$/i;
const caseLogExtensions = [".tlog", ".csv", ".gpx"];
const maxLogsOfCase = 50;
/** A video may begin this long before its flight log, while the drone has no position yet. */
const maxLeadSeconds = 300;

const storedContentOf = (object: VaultObject, purpose: string): Content =>
  contentOf({ url: contentUrlOf(object, purpose), size: object.size });

export function readEmbeddedTracks(video: VaultObject, purpose: string): Promise<Track[]> {
  return readVideoTracks(storedContentOf(video, purpose));
}

/** The video's sidecars, the logs of its name, and the flight logs in its cases. The search is not recorded as an access. */
export async function findRouteSources(vault: VaultClient, video: VaultObject): Promise<RouteSource[]> {
  const { subject, parts = [], cases = [] } = video;
  const stem = subject.replace(/\.\w+$/, "");
  const [sidecars, namedPages, casePages] = await Promise.all([
    Promise.all(parts.filter((part) => sidecarPattern.test(part.subject)).map(({ id }) => vault.object(id))),
    Promise.all(logExtensions.map((extension) => vault.find({ subject: `${stem}.${extension}`, state: "whole" }))),
    Promise.all(
      cases.flatMap(({ number }) =>
        caseLogExtensions.map((text) => vault.find({ case: number, text, limit: maxLogsOfCase })),
      ),
    ),
  ]);
  const namedLogs = namedPages.flatMap(({ objects }) => objects);
  const caseLogs = casePages
    .flatMap(({ objects }) => objects)
    .filter((log) => caseLogExtensions.some((extension) => log.subject.toLowerCase().endsWith(extension)));
  return [...sidecars, ...namedLogs, ...caseLogs]
    .filter((object, index, all) => object.state === "whole" && all.findIndex(({ id }) => id === object.id) === index)
    .map((object) => ({ object, isSidecar: sidecars.includes(object) }));
}

export async function readRouteFile(
  vault: VaultClient,
  video: VaultObject,
  object: VaultObject,
  purpose: string,
): Promise<RouteFile> {
  const tracks = await findTracks(storedContentOf(object, purpose));
  const list = tracks.length === 0 ? undefined : await readSegmentList(vault, object, purpose);
  return {
    object,
    tracks,
    segmentList: list?.matchesContent ? list : undefined,
    clockOffsetSeconds: await findClockOffset(video, tracks, purpose),
  };
}

async function findClockOffset(
  video: VaultObject,
  [track]: readonly Track[],
  purpose: string,
): Promise<number | undefined> {
  const [firstMs, lastMs] = [track?.positions[0]?.time, track?.positions.at(-1)?.time];
  if (firstMs === undefined || lastMs === undefined) return undefined;
  const startMs = parseRecordingName(video.subject)?.began ?? (await readCreationTime(storedContentOf(video, purpose)));
  const isDuringFlight = startMs !== undefined && startMs >= firstMs - 1000 * maxLeadSeconds && startMs <= lastMs;
  return isDuringFlight ? (startMs - firstMs) / 1000 : undefined;
}
