/** The reasons and times of a draft's boxes and muted ranges, and the button that has it rendered. */
import { recipeLimits } from "@attestry/core/internal/rendering";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button, SubmitButton } from "../../../../parts/button.tsx";
import type { DraftActions } from "./draft-actions.ts";
import { emptyDraft, isEmptyDraft, isValidReason, type RedactionDraft, rangeProblemOf } from "./redaction-draft.ts";
import { BoxItem, RangeFields, RedactionItem } from "./redaction-fields.tsx";
import type { ItemRef, RedactWords } from "./redaction-props.ts";
import type { PlaybackClock } from "./use-playback-clock.ts";
import type { DraftState } from "./use-redaction-draft.ts";

export interface RedactionFormProps {
  readonly words: RedactWords;
  /** Undefined for a photo. */
  readonly clock: PlaybackClock | undefined;
  readonly draftState: DraftState;
  readonly actions: DraftActions;
  readonly isBusy: boolean;
  onSubmit(): void;
}

export function RedactionForm({
  words,
  clock,
  draftState: { draft, update },
  actions,
  isBusy,
  onSubmit,
}: RedactionFormProps): VNode {
  const [refusalCount, setRefusalCount] = useState(0);
  const showsErrors = refusalCount > 0;
  useEffect(() => document.querySelector<HTMLElement>('.redact [aria-invalid="true"]')?.focus(), [refusalCount]);
  const shared = { words, clock, released: draft, showsErrors, timeTextOf: actions.timeTextOf };
  const itemProps = (item: ItemRef) => ({
    ...shared,
    id: `${item.list}-${item.index}`,
    onChange: (patch: object) => actions.change(item, patch),
    onRemove() {
      actions.remove(item);
      document.querySelector<HTMLElement>(".redact__workspace")?.focus();
    },
  });
  const isTooLong =
    draft.boxes.reduce((sum, { moments }) => sum + moments.length, 0) > recipeLimits.maxKeyframes ||
    Math.max(draft.boxes.length, draft.mutes.length) > recipeLimits.maxItems;
  const submit = (event: Event): void => {
    event.preventDefault();
    const isRefused = isTooLong || isEmptyDraft(draft) || hasProblem(draft, clock?.length ?? 0);
    setRefusalCount(isRefused ? refusalCount + 1 : 0);
    if (!isRefused) onSubmit();
  };
  return (
    <form onSubmit={submit}>
      {isTooLong && <p role="alert">{words.errors.tooLong}</p>}
      <div class="redact__items">
        {draft.boxes.map((box, index) => (
          <BoxItem
            key={`box ${index}`}
            {...itemProps({ list: "boxes", index })}
            name={words.box(index + 1)}
            value={box}
            onRemoveMoment={() => actions.removeMoment(index)}
          />
        ))}
        {draft.mutes.map((mute, index) => (
          <RedactionItem
            key={`mute ${index}`}
            {...itemProps({ list: "mutes", index })}
            name={words.mute(index + 1)}
            value={mute}
          />
        ))}
        {clock && (
          <fieldset class="redact__item">
            <legend>{words.releasedRange}</legend>
            <RangeFields
              {...shared}
              id="part"
              value={draft}
              onChange={(patch) => update((previous) => ({ ...previous, ...patch }), `part ${Object.keys(patch)}`)}
            />
          </fieldset>
        )}
      </div>
      <p class="use__note">{words.publicNotice}</p>
      {showsErrors && isEmptyDraft(draft) && <p role="alert">{words.errors.empty}</p>}
      <div class="use__buttons">
        <SubmitButton label={words.createCopy} disabled={isBusy} />
        {!isEmptyDraft(draft) && <Button label={words.discard} onClick={() => update(() => emptyDraft)} />}
      </div>
    </form>
  );
}

function hasProblem(draft: RedactionDraft, durationSeconds: number): boolean {
  const items = [...draft.boxes, ...draft.mutes];
  const limits = { durationSeconds, released: draft };
  const hasInvalidRange = [draft, ...items].some(
    (range) => rangeProblemOf(range, "from", limits) ?? rangeProblemOf(range, "to", limits),
  );
  return hasInvalidRange || items.some(({ reason }) => !isValidReason(reason));
}
