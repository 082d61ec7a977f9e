/** What a feed has not taken: it stays here until it is taken, or an officer dismisses it. */
import type { FeedOpenRefusal, FeedRefusal, FeedSettings } from "@attestry/core/client";
import { parseFeedMapping } from "@attestry/intake/feed";
import { hasPermissionIn, useDraft, useDraftState } from "@attestry/portal/internal/app";
import { ActionForm, Button, ProblemAlert, TextField, Time } from "@attestry/portal/internal/parts";
import { describePlace } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { useId, useRef, useState } from "preact/hooks";
import { createFeedsClient } from "./feed-client.ts";
import type { FeedContext, SectionProps } from "./feed-frame.tsx";
import { usePages } from "./use-pages.ts";

interface RefusalsProps extends SectionProps {
  readonly settings: FeedSettings | undefined;
  /** How many are open. */
  readonly count: number;
  onDismissed(): void;
}

export const listTableNames = (settings: FeedSettings | undefined): string[] =>
  settings === undefined ? [] : parseFeedMapping(settings.mapping).tables.map(({ file }) => file);

export function Refusals({ settings, count, version, onDismissed, ...context }: RefusalsProps): VNode | null {
  const { session, target } = context;
  const words = context.words.refusal;
  const heading = useRef<HTMLHeadingElement>(null);
  const [hasDismissed, setHasDismissed] = useState(false);
  const {
    value: refusals,
    problem,
    showMore,
  } = usePages(
    async (before) => {
      const page = count === 0 ? undefined : await createFeedsClient().listRefusals(target.name, before);
      return page?.refusals.map((refusal) => ({ ...refusal, version: page.version })) ?? [];
    },
    10,
    `${version} ${count}`,
  );
  if (count === 0 && !hasDismissed) return null;
  const mayDismiss = hasPermissionIn(session, target.name, "feed:decide");
  const [first] = refusals ?? [];
  function onDone(): void {
    setHasDismissed(true);
    heading.current?.focus();
    onDismissed();
  }
  return (
    <section aria-labelledby="refusals">
      <h2 id="refusals" tabIndex={-1} ref={heading}>
        {words.heading}
      </h2>
      <p role="status">
        {hasDismissed && words.dismissed} {count === 0 ? words.none : words.open(count)}
      </p>
      {problem && <ProblemAlert error={problem} />}
      {first && (
        <ul class="feeds__list">
          {refusals?.map((entry) => (
            <li key={entry.id}>
              <Entry {...context} entry={entry} tableNames={listTableNames(settings)} />
              {mayDismiss && (
                <Dismissal {...context} label={words.dismissOne} which={{ id: entry.id }} onDone={onDone} />
              )}
            </li>
          ))}
        </ul>
      )}
      {showMore && <Button label={words.showMore} onClick={showMore} />}
      {mayDismiss && first && count > first.count && (
        <Dismissal {...context} label={words.dismissAll(count)} which={{ version: first.version }} onDone={onDone} />
      )}
    </section>
  );
}

interface RefusedRowProps extends Omit<FeedContext, "session"> {
  readonly number: string | undefined;
  readonly refusal: FeedRefusal;
  readonly tableNames: readonly string[];
}

export function RefusedRow({ words, target, number, refusal, tableNames }: RefusedRowProps): VNode {
  const place = [
    describePlace(words.mapping, refusal, tableNames),
    refusal.field && target.labelOf(`field ${refusal.field}`),
  ];
  return (
    <>
      {number !== undefined && <bdi>{number}: </bdi>}
      {words.mapping.refusals[refusal.code]} {refusal.detail && <span lang="en">{refusal.detail} </span>}(
      {place.filter(Boolean).join(", ")})
    </>
  );
}

function Entry({
  entry,
  ...props
}: Omit<RefusedRowProps, "number" | "refusal"> & { readonly entry: FeedOpenRefusal }): VNode {
  const words = props.words.refusal;
  const { name, since, count, number, refusal, problem, file, awaitsFile } = entry;
  return (
    <>
      {file !== undefined && <bdi>{file}: </bdi>}
      {refusal && <RefusedRow {...props} number={number} refusal={refusal} />}
      {problem && words.problems[problem]} {count > 1 && words.count(count)} {awaitsFile && words.awaitsFile}{" "}
      {words.origin(name)} <Time at={since} />.
    </>
  );
}

interface DismissalProps extends FeedContext {
  readonly label: string;
  readonly which: { readonly id: string } | { readonly version: string };
  onDone(): void;
}

function Dismissal({ words: { refusal: words }, session, target, label, which, onDone }: DismissalProps): VNode {
  const id = useId();
  const draft = useDraft(`refusal ${"id" in which ? which.id : "all"}`);
  const [reason, setReason] = useDraftState(draft, "reason", "");
  const [lacksReason, setLacksReason] = useState(false);
  function validate(): boolean {
    setLacksReason(reason.trim() === "");
    return reason.trim() !== "";
  }
  return (
    <details>
      <summary>{label}</summary>
      <ActionForm
        words={words}
        label={words.dismiss}
        variant="outline"
        draft={draft}
        validate={validate}
        action={() => createFeedsClient(session).dismiss(target.name, which, reason.trim())}
        onDone={onDone}
      >
        <TextField
          id={id}
          label={words.reason}
          hint={words.reasonHint}
          error={lacksReason ? words.needsReason : undefined}
          value={reason}
          onInput={setReason}
        />
      </ActionForm>
    </details>
  );
}
