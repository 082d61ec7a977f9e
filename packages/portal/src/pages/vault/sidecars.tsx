/**
 * Links a video from a camera's card to its sidecar files (subtitles and GPS track), and each of those to its video.
 */

import type { VaultObject } from "@attestry/core/client";
import { parseFileSubject } from "@attestry/core/file-subject";
import type { VNode } from "preact";
import { useRemote } from "../../remote.ts";
import type { VaultContext } from "./context.ts";

const videos = ["mp4", "mov"];
const sidecars = ["srt", "gpx"];

export function Sidecars({
  context,
  object,
}: {
  readonly context: VaultContext;
  readonly object: VaultObject;
}): VNode | null {
  const { value = [] } = useRemote(async () => {
    const pages = companionsOf(object.subject).map((subject) => context.vault.find({ subject, limit: 1 }));
    return (await Promise.all(pages)).flatMap(({ objects }) => objects);
  }, object.id);
  if (value.length === 0) return null;
  return (
    <>
      <p>{context.words.facts.sidecars}</p>
      <ul>
        {value.map(({ id, subject }) => (
          <li key={id}>
            <a href={`/vault/${id}`}>{subject}</a>
          </li>
        ))}
      </ul>
    </>
  );
}

/** The subjects that related files would have. A camera writes all its file extensions in the same letter case. */
function companionsOf(subject: string): string[] {
  const [, stem, extension = ""] = /^(.+\.)(\w+)$/s.exec(subject) ?? [];
  const own = extension.toLowerCase();
  const others = videos.includes(own) ? sidecars : sidecars.includes(own) ? videos : [];
  if (parseFileSubject(subject) === undefined) return [];
  return others.map((other) => stem + (own === extension ? other : other.toUpperCase()));
}
