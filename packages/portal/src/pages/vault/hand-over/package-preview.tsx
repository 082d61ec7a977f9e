/** What a package will reveal of each exhibit's names and custody, and the sender's decisions on it. */
import type { PackagePreview, PreviewedEvent } from "@attestry/core/internal/disclosure";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { Time } from "../../../parts/time.tsx";
import { useHandOverWords } from "./sender-client.ts";

/** Whether to show an event, by its entry, where the sender has said so. */
export type EventDecisions = ReadonlyMap<number, boolean>;

interface PreviewProps {
  readonly preview: PackagePreview;
  /** The names of the custody's actions. */
  readonly actionWords: Readonly<Partial<Record<string, string>>>;
  readonly decisions: EventDecisions;
  onChange(decisions: EventDecisions): void;
}

/** A longer list begins closed, so that the form's buttons stay in view. */
const maxOpenEvents = 12;
const maxOpenExhibits = 3;

export function PackagePreviewList({ preview, actionWords, decisions, onChange }: PreviewProps): VNode {
  const words = useHandOverWords().preview;
  const allEvents = preview.exhibits.flatMap(({ events }) => events);
  const [isOpen, setOpen] = useState(allEvents.length <= maxOpenEvents);
  const isShown = ({ entryIndex, state }: PreviewedEvent): boolean => decisions.get(entryIndex) ?? state === "shown";
  const shownEvents = allEvents.filter(isShown);
  const recipients = [...new Set(shownEvents.flatMap(({ recipient }) => recipient ?? []))];
  const renderEvent = (event: PreviewedEvent): VNode => {
    const { entryIndex, state, action = "", who, purpose, recipient, order, time } = event;
    return (
      <Checkbox
        key={entryIndex}
        class="confirm__event"
        isChecked={isShown(event)}
        isDisabled={state === "withheld"}
        onChange={(isOn) => onChange(new Map([...decisions, [entryIndex, isOn]]))}
      >
        <span>
          {state !== "shown" && <strong>{words[state]} </strong>}
          <bdi>
            {[actionWords[action], who, purpose, recipient, order].flatMap((text) => (text ? `${text} · ` : []))}
          </bdi>{" "}
          <Time at={time} />
        </span>
      </Checkbox>
    );
  };
  return (
    <>
      <LeavingFiles preview={preview} />
      <RevealedNames preview={preview} />
      <p>
        {words.counts(shownEvents.length, allEvents.length - shownEvents.length)}{" "}
        {recipients.length > 0 && <bdi>{words.recipients(recipients.join("; "))}</bdi>}
      </p>
      <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{words.heading}</summary>
        <p>{words.hint}</p>
        {isOpen &&
          preview.exhibits.map(({ id, title, officer, events, files }) => (
            <fieldset key={id} class="confirm__events">
              <legend class="field__label">
                <bdi>{[...new Set([files?.[0]?.name, title, officer])].filter(Boolean).join(" · ")}</bdi>
              </legend>
              {events.map(renderEvent)}
            </fieldset>
          ))}
      </details>
    </>
  );
}

/** Every file is listed, however many there are, since a sidecar leaves without being selected. */
function LeavingFiles({ preview: { exhibits } }: Pick<PreviewProps, "preview">): VNode {
  const words = useHandOverWords().preview.files;
  return (
    <details open>
      <summary>{words.heading}</summary>
      <ol class="confirm__names">
        {exhibits.map(({ id, files = [] }) => (
          <li key={id}>
            {files.map(({ name, packageName }) => (
              <div key={packageName}>
                <strong>
                  <bdi>{name}</bdi>
                </strong>{" "}
                <bdi>{words.renamed(packageName)}</bdi>
              </div>
            ))}
          </li>
        ))}
      </ol>
    </details>
  );
}

/** The sender cannot withhold these names, but can change a title or leave the exhibit out. */
function RevealedNames({ preview: { exhibits } }: Pick<PreviewProps, "preview">): VNode {
  const words = useHandOverWords().preview.names;
  const [isOpen, setOpen] = useState(exhibits.length <= maxOpenExhibits);
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{words.heading}</summary>
      <ol class="confirm__names">
        {isOpen &&
          exhibits.map(({ id, title, officer, names = [] }) => (
            <li key={id}>
              {[{ kind: "title", text: title } as const, { kind: "officer", text: officer } as const, ...names].map(
                ({ kind, text }) =>
                  text !== undefined &&
                  kind !== "file" && (
                    <div key={`${kind} ${text}`}>
                      <strong>{words.kinds[kind]}:</strong> <bdi>{text}</bdi>
                    </div>
                  ),
              )}
            </li>
          ))}
      </ol>
    </details>
  );
}
