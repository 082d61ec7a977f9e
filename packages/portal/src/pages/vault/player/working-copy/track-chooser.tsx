/** Chooses the camera and the sound of a recording that has several, and names what is left out. */
import type { MediaDescription, TrackChoice } from "@attestry/core/internal/redaction";
import type { VNode } from "preact";
import { ChoiceField } from "../../../../parts/field.tsx";
import { useWorkingCopyWords } from "./use-media.ts";

export interface TrackChooserProps {
  /** Unique in the page. */
  readonly id: string;
  readonly media: MediaDescription;
  readonly choice: TrackChoice;
  /** Undefined while the choice must stay. */
  readonly onChange: ((choice: TrackChoice) => void) | undefined;
}

export function TrackChooser({ id, media, choice, onChange }: TrackChooserProps): VNode {
  const words = useWorkingCopyWords();
  return (
    <div>
      {(["picture", "sound"] as const).map((kind) => {
        const tracks = media.tracks
          .filter((track) => track.kind === kind)
          .map((track, index) => ({ ...track, name: words.trackNames[kind](index + 1) }));
        const decodableTracks = tracks.filter(({ isDecodable }) => isDecodable);
        const chosenName = tracks.find(({ channel }) => channel === choice[kind])?.name ?? "";
        const hint = words.oneOf[kind](decodableTracks.length);
        return (
          <div key={kind}>
            {decodableTracks.length > 1 && onChange !== undefined && (
              <ChoiceField
                id={`${id}-${kind}`}
                label={words.trackLabels[kind]}
                hint={hint}
                options={decodableTracks.map(({ channel, name }) => [String(channel), name] as const)}
                value={String(choice[kind])}
                onChange={(channel) => onChange({ ...choice, [kind]: Number(channel) })}
              />
            )}
            {decodableTracks.length > 1 && onChange === undefined && (
              <p>
                <strong>{chosenName}.</strong> {hint} {words.locked}
              </p>
            )}
            {tracks.map(({ isDecodable, name }) => !isDecodable && <p key={name}>{words.undecodable(name)}</p>)}
          </div>
        );
      })}
    </div>
  );
}
