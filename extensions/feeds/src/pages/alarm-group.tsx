/** One alarm for many records: what accepting it does, and a sample of its records. */
import type { FeedAlarm } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { AlarmDifferences, RecordLink } from "./alarm-differences.tsx";
import type { FeedContext, FeedWords } from "./feed-frame.tsx";
import { describeGroup } from "./feed-sentences.ts";

type GroupProps = FeedContext & { readonly alarm: FeedAlarm };

/** What the group means for the public, now and after a decision. */
function describeReview(words: FeedWords["alarm"], alarm: FeedAlarm): string | undefined {
  const { kind, state, reviewCount, isLoss, isRestored } = alarm;
  if (reviewCount === undefined || isRestored) return undefined;
  if (reviewCount > 0) return words.manyUnderReview(reviewCount);
  return isLoss && kind !== "changed" && state !== "accepted" ? words.manyNotUnderReview : undefined;
}

export function AlarmGroup(props: GroupProps): VNode {
  const { target, alarm } = props;
  const words = props.words.alarm;
  const { count = 0, sample = [] } = alarm;
  return (
    <>
      <p>
        {words.many(count)} {describeGroup(words, alarm)} {target.kind === "register" && describeReview(words, alarm)}
      </p>
      {sample.length > 0 && <h4>{words.sample}</h4>}
      {sample.map((record, index) => (
        <SampleRecord key={record.number} {...props} alarm={{ ...alarm, ...record }} isFirst={index === 0} />
      ))}
    </>
  );
}

/** Its images are loaded only once it is opened. */
function SampleRecord({ isFirst, ...props }: GroupProps & { readonly isFirst: boolean }): VNode {
  const { target, alarm } = props;
  const { kind, number = "" } = alarm;
  const [isOpen, setIsOpen] = useState(isFirst);
  const link = (
    <p>
      <RecordLink target={target} number={number} />
    </p>
  );
  if (kind === "vanished") return link;
  return (
    <details open={isOpen} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>
        <bdi>{number}</bdi>
      </summary>
      {isOpen && <AlarmDifferences {...props} />}
    </details>
  );
}
