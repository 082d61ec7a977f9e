/** Says that a record came from the office's own system, and when that system last changed it. */

import type { RegisterRecord } from "@attestry/core/client";
import {
  feedStepNameOf,
  parseStepMeaning,
  parseStepName,
  profileLabelOf,
  removedState,
} from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";

export const isFromFeed = ({ steps }: RegisterRecord): boolean =>
  steps.some(({ name }) => parseStepName(name).origin === "feed");

/** A feed's correction brings a file only if that is an imported record's first, which corrects nothing. */
export const shownNameOf = (step: RegisterRecord["steps"][number]): string => {
  const { feedKind, documents } = parseStepMeaning(step);
  return feedKind === "correction" && documents.length > 0 ? feedStepNameOf("entry") : step.name;
};

export function FeedOrigin({ record }: { readonly record: RegisterRecord }): VNode {
  const { language } = useShell();
  const [first, ...later] = record.steps.filter(({ name }) => parseStepName(name).origin === "feed");
  return (
    <>
      {record.state === removedState && first && (
        <Alert tone="warning" isSlim isStatic text={profileLabelOf(undefined, "states", removedState, language)} />
      )}
      {[first, later.at(-1)].map(
        (step) =>
          step && (
            <p key={step.version} class="registers__small">
              {profileLabelOf(undefined, "steps", shownNameOf(step), language)}: <Time at={step.registeredAt} />
            </p>
          ),
      )}
    </>
  );
}
