/**
 * Shows a file that is a recording, or a part of one: segment by segment, and on a map if it has positions. Both views
 * are rarely needed, so they are loaded on demand.
 */
import type { Recipe } from "@attestry/core";
import type { VNode } from "preact";
import { LoadError } from "../../parts/load-error.tsx";
import type { SameNameNoticeProps } from "../../parts/recording/same-name-notice.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { RecordingReport } from "../../verify/describe-recording.ts";

export interface FileRecordingProps {
  readonly recording: RecordingReport;
  readonly content: Blob;
}

const dictionaries = {
  en: () => import("../../words/en/recording.ts"),
  es: () => import("../../words/es/recording.ts"),
};

/** Lists, in the verdict, the other recordings that the device signed under the same file name. */
export function SameNameRecordings({ statement }: Pick<SameNameNoticeProps, "statement">): VNode | null {
  const { language } = useShell();
  const { value } = useRemote(
    () => Promise.all([import("../../parts/recording/same-name-notice.tsx"), dictionaries[language]()]),
    language,
  );
  if (value === undefined) return null;
  const [{ SameNameNotice }, { recording: words }] = value;
  return <SameNameNotice words={words.sameName} statement={statement} />;
}

export function FileRecipe({ recipe }: { readonly recipe: Recipe }): VNode | null {
  const { language } = useShell();
  const { value, problem } = useRemote(
    () => Promise.all([import("../../parts/recording/recipe.tsx"), dictionaries[language]()]),
    language,
  );
  if (value === undefined) return problem === undefined ? null : <LoadError />;
  const [{ RecipeList }, { recording: words }] = value;
  return <RecipeList words={words} recipe={recipe} />;
}

export function FileRecording({ recording, content }: FileRecordingProps): VNode | null {
  const { language } = useShell();
  const segmentsModule = useRemote(
    () => Promise.all([import("../../parts/recording/recording-segments.tsx"), dictionaries[language]()]),
    language,
  );
  const { value } = useRemote(async () => {
    const { findFileTracks } = await import("../../track/find-file-tracks.ts");
    const tracks = await findFileTracks(content);
    if (tracks.length === 0) return undefined;
    const { TrackedRecording } = await import("../../parts/recording/tracked-recording.tsx");
    return { tracks, TrackedRecording };
  }, recording.name);
  if (segmentsModule.value === undefined) return segmentsModule.problem === undefined ? null : <LoadError />;
  const [{ RecordingSegments }, { recording: words }] = segmentsModule.value;
  if (value === undefined) return <RecordingSegments words={words} recording={recording} />;
  return <value.TrackedRecording words={words} recording={recording} tracks={value.tracks} />;
}
