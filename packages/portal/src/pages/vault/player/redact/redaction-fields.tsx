/** The fields of a draft's boxes and muted ranges. */
import type { VNode } from "preact";
import { Button } from "../../../../parts/button.tsx";
import { ChoiceField, TextField } from "../../../../parts/field.tsx";
import { isSameMoment } from "./box-path.ts";
import type { DraftActions } from "./draft-actions.ts";
import { type DraftBox, type DraftMute, isValidReason, type RangeInput, rangeProblemOf } from "./redaction-draft.ts";
import type { RedactWords } from "./redaction-props.ts";
import type { PlaybackClock } from "./use-playback-clock.ts";

interface RedactionItemContext extends Pick<DraftActions, "timeTextOf"> {
  readonly words: RedactWords;
  /** Undefined for a photo. */
  readonly clock: PlaybackClock | undefined;
  /** The part to release. */
  readonly released: RangeInput;
  /** Whether problems are shown. */
  readonly showsErrors: boolean;
}

interface FieldsProps<T> extends RedactionItemContext {
  readonly id: string;
  readonly value: T;
  onChange(change: Partial<T>): void;
}

export function RangeFields(props: FieldsProps<RangeInput>): VNode | null {
  const { words, clock, released, showsErrors, id, value, timeTextOf, onChange } = props;
  if (clock === undefined) return null;
  return (
    <div class="clip__ends">
      {(["from", "to"] as const).map((end) => {
        const problem = showsErrors
          ? rangeProblemOf(value, end, { durationSeconds: clock.length, released })
          : undefined;
        return (
          <div key={end}>
            <TextField
              id={`${id}-${end}`}
              label={words[end]}
              hint={words.emptyHints[end]}
              error={problem && words.errors[problem]}
              value={value[end]}
              onInput={(text) => onChange({ [end]: text })}
            />
            <LinkButton
              text={words.atCurrentPosition[end]}
              onClick={() => onChange({ [end]: timeTextOf(end, "moments" in value) })}
            />
          </div>
        );
      })}
    </div>
  );
}

interface ItemProps<T> extends FieldsProps<T> {
  readonly name: string;
  readonly children?: VNode;
  onRemove(): void;
}

export function RedactionItem(props: ItemProps<DraftMute>): VNode {
  const { words, showsErrors, id, name, value, onChange } = props;
  return (
    <fieldset class="redact__item">
      <legend>{name}</legend>
      <TextField
        id={`${id}-reason`}
        label={words.reason}
        error={showsErrors && !isValidReason(value.reason) ? words.errors.reason : undefined}
        value={value.reason}
        onInput={(reason) => onChange({ reason })}
      />
      <RangeFields {...props} />
      {props.children}
      <p>
        <LinkButton text={words.remove(name)} onClick={props.onRemove} />
      </p>
    </fieldset>
  );
}

export function BoxItem(props: ItemProps<DraftBox> & { onRemoveMoment(): void }): VNode {
  const { words, clock, id, value, onChange } = props;
  const { moments } = value;
  const time = clock?.time ?? 0;
  const otherMoments = moments.filter(({ at }) => !isSameMoment(at, time));
  const earlier = otherMoments.findLast(({ at }) => at < time);
  const later = otherMoments.find(({ at }) => at > time);
  const isRemovable = otherMoments.length > 0 && otherMoments.length < moments.length;
  return (
    <RedactionItem {...props}>
      <div>
        <ChoiceField
          id={`${id}-fill`}
          label={words.fill}
          hint={value.fill === "blur" ? words.blurHint : undefined}
          options={Object.entries(words.fills)}
          value={value.fill}
          onChange={(fill) => onChange({ fill: fill === "blur" ? fill : "solid" })}
        />
        {clock && (
          <p class="redact__moments">
            <span>{words.moments(moments.length)}</span>
            <LinkButton text={words.earlierMoment} onClick={earlier && (() => clock.seek(earlier.at))} />
            <LinkButton text={words.laterMoment} onClick={later && (() => clock.seek(later.at))} />
            <LinkButton text={words.removeMoment} onClick={isRemovable ? props.onRemoveMoment : undefined} />
          </p>
        )}
      </div>
    </RedactionItem>
  );
}

/** Without an action it is dimmed, but keeps the focus. */
function LinkButton({ text, onClick }: { readonly text: string; readonly onClick: (() => void) | undefined }): VNode {
  return <Button variant="unstyled" label={text} aria-disabled={onClick === undefined} onClick={onClick} />;
}
