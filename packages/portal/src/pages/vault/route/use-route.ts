/** A video's route: where its positions come from, and when the video shows each. */
import type { AttestryError } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { GeoPosition, Track } from "@attestry/core/internal/track";
import { useMemo, useState } from "preact/hooks";
import { useRemote } from "../../../use-remote.ts";
import type { VaultContext } from "../vault-context.ts";
import {
  findRouteSources,
  type RouteFile,
  type RouteSource,
  readEmbeddedTracks,
  readRouteFile,
} from "./route-sources.ts";

export interface Route {
  /** The tracks inside the video. */
  readonly embeddedTracks: readonly Track[];
  readonly sources: readonly RouteSource[];
  /** The id of the chosen source; empty for none, or for the video itself. */
  readonly sourceId: string;
  /** The chosen source, once it is read. Its positions have `shownAtMs`. */
  readonly file: RouteFile | undefined;
  /** For a file whose positions have times of day: the text of the second at which the video begins in it. */
  readonly offsetText: string | undefined;
  readonly problem: AttestryError | undefined;
  chooseSource(id: string): void;
  setOffsetText(text: string): void;
}

/** Undefined unless the text is a number. */
export function parseOffsetSeconds(text: string): number | undefined {
  return /^\s*-?\d{1,6}([.,]\d+)?\s*$/.test(text) ? Number(text.replace(",", ".")) : undefined;
}

export function useRoute({ vault }: VaultContext, video: VaultObject, purpose: string): Route {
  const found = useRemote(
    () => Promise.all([readEmbeddedTracks(video, purpose), findRouteSources(vault, video)]),
    video.id,
  );
  const [embeddedTracks = [], sources = []] = found.value ?? [];
  const [choice, setChoice] = useState<{ readonly sourceId?: string; readonly offsetText?: string }>({});
  const defaultSource = embeddedTracks.length > 0 ? undefined : sources.find(({ isSidecar }) => isSidecar);
  const { sourceId = defaultSource?.object.id ?? "" } = choice;
  const source = sources.find(({ object }) => object.id === sourceId);
  const read = useRemote(async () => source && readRouteFile(vault, video, source.object, purpose), sourceId);
  const firstTimeMs = read.value?.tracks[0]?.positions.map(clockMsOf).find((ms) => ms !== undefined);
  const offsetText =
    firstTimeMs === undefined ? undefined : (choice.offsetText ?? String(read.value?.clockOffsetSeconds ?? 0));
  const offsetSeconds = parseOffsetSeconds(offsetText ?? "") ?? 0;
  const file = useMemo(
    () =>
      read.value && firstTimeMs !== undefined ? alignFile(read.value, firstTimeMs + 1000 * offsetSeconds) : read.value,
    [read.value, offsetSeconds],
  );
  return {
    embeddedTracks,
    sources,
    sourceId,
    file,
    offsetText,
    problem: found.problem ?? read.problem,
    chooseSource: (id) => setChoice({ sourceId: id }),
    setOffsetText: (text) => setChoice({ sourceId, offsetText: text }),
  };
}

const clockMsOf = ({ time, clock }: GeoPosition): number | undefined => time ?? clock?.ms;

function alignFile(file: RouteFile, videoStartMs: number): RouteFile {
  const tracks = file.tracks.map((track) => ({
    ...track,
    positions: track.positions.map((position) => {
      const clockMs = clockMsOf(position);
      return clockMs === undefined ? position : { ...position, shownAtMs: clockMs - videoStartMs };
    }),
  }));
  return { ...file, tracks };
}
