/** A feed's alarms. An officer accepts or rejects each, with a reason. */
import type { FeedAlarm } from "@attestry/core/client";
import { hasPermissionIn, useAction, useDraft, useDraftState } from "@attestry/portal/internal/app";
import { Button, FailureAlert, ProblemAlert, TextField, Time } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import { useId, useRef, useState } from "preact/hooks";
import { AlarmDifferences, RecordLink } from "./alarm-differences.tsx";
import { AlarmGroup } from "./alarm-group.tsx";
import { createFeedsClient } from "./feed-client.ts";
import type { FeedWords, SectionProps } from "./feed-frame.tsx";
import { usePages } from "./use-pages.ts";

type Decision = "accepted" | "rejected";

interface AlarmsProps extends SectionProps {
  /** How many are open. */
  readonly count: number;
  onDecided(): void;
}

interface AlarmListProps extends SectionProps {
  readonly state: FeedAlarm["state"];
  onDecided(decision: Decision): void;
}

export function Alarms({ count, version, onDecided, ...context }: AlarmsProps): VNode {
  const words = context.words.alarm;
  const heading = useRef<HTMLHeadingElement>(null);
  const [decisions, setDecisions] = useState<readonly Decision[]>([]);
  const [shownStates, setShownStates] = useState<Partial<Record<Decision, boolean>>>({});
  const lastDecision = decisions.at(-1);
  const listProps = {
    ...context,
    version: `${version} ${count} ${decisions.length}`,
    onDecided(decision: Decision): void {
      setDecisions([...decisions, decision]);
      heading.current?.focus();
      onDecided();
    },
  };
  return (
    <section aria-labelledby="alarms">
      <h2 id="alarms" tabIndex={-1} ref={heading}>
        {words.heading}
      </h2>
      <p role="status">
        {lastDecision && words.done[lastDecision]} {count === 0 ? words.none : words.open(count)}
      </p>
      <AlarmList {...listProps} state="open" />
      {(["rejected", "accepted"] as const).map((state) => (
        <details
          key={state}
          onToggle={(event) => setShownStates({ ...shownStates, [state]: event.currentTarget.open })}
        >
          <summary>{words.earlier[state]}</summary>
          {shownStates[state] && <AlarmList {...listProps} state={state} />}
        </details>
      ))}
    </section>
  );
}

function AlarmList(props: AlarmListProps): VNode {
  const { words, target, state, version } = props;
  const {
    value: alarms,
    problem,
    showMore,
  } = usePages(
    (before) => createFeedsClient().listAlarms(target.name, { state, ...(before && { before }) }),
    10,
    version,
  );
  return (
    <>
      {problem && <ProblemAlert error={problem} />}
      {alarms?.length === 0 && state !== "open" && <p>{words.alarm.noneDecided}</p>}
      {alarms?.map((alarm) => (
        <Alarm key={alarm.id} {...props} alarm={alarm} />
      ))}
      {showMore && <Button label={words.older} onClick={showMore} />}
    </>
  );
}

function labelAcceptance(words: FeedWords["alarm"], alarm: FeedAlarm): string {
  const { count, remainingCount = count, isUniform, adoption } = alarm;
  if (remainingCount !== undefined) return isUniform ? words.acceptAll(remainingCount) : words.decideEach;
  return adoption ? words.adoption.acceptCorrection : words.accept;
}

function Alarm(props: AlarmListProps & { readonly alarm: FeedAlarm }): VNode {
  const { words: allWords, session, target, alarm, onDecided } = props;
  const words = allWords.alarm;
  const { kind, state, number, count, raisedAt, obstacle, decided, adoption, isLoss, isRestored } = alarm;
  const id = useId();
  const draft = useDraft(`alarm ${props.alarm.id}`);
  const [reason, setReason] = useDraftState(draft, "reason", "");
  const [lacksReason, setLacksReason] = useState(false);
  const { busy, error, run } = useAction(draft);
  async function decide(decision: Decision, isAdoption = false): Promise<void> {
    setLacksReason(reason.trim() === "");
    if (reason.trim() === "") return document.getElementById(`${id}-reason`)?.focus();
    if (
      await run(() => createFeedsClient(session).decide(target.name, alarm.id, decision, reason.trim(), { isAdoption }))
    )
      onDecided(decision);
  }
  const isImageWithheld = alarm.differences.some(({ part, name }) => part === "file" && name === "withheld");
  const lossEffect = target.hasScans ? words.imageWithheld : words.fileLost;
  const effect = isImageWithheld ? lossEffect : words.effects[kind];
  const mayAccept = state !== "accepted" && obstacle === undefined && !isRestored && alarm.remainingCount !== 0;
  const mayReject = state === "open" || (state === "accepted" && Boolean(alarm.remainingCount));
  const withholdsImage =
    obstacle && !isRestored && (kind === "file" || !["pending", "outdated"].includes(obstacle.code));
  const rejectionHint = withholdsImage && target.hasScans ? words.imageAwaitsClerk : undefined;
  const acceptanceHint = adoption ? words.adoption.reasonHint : effect;
  const mayDecide = hasPermissionIn(session, target.name, "feed:decide");
  const fileHeading = isImageWithheld ? words.imageGone : words.filesMissing;
  return (
    <article class={`feeds__alarm feeds__alarm--${state}`} aria-labelledby={id}>
      <h3 id={id}>
        {number !== undefined && (
          <>
            <RecordLink target={target} number={number} />:{" "}
          </>
        )}
        {isImageWithheld || (kind === "file" && isLoss) ? fileHeading : words.kinds[kind]}
      </h3>
      <p>
        <Time at={raisedAt} />. {number === undefined && count === undefined && words.hidden}
      </p>
      {count === undefined ? <AlarmDifferences {...props} /> : <AlarmGroup {...props} />}
      {decided && (
        <p>
          {words.decidedBy(decided.who)}, <Time at={decided.time} />: <q>{decided.reason}</q>
        </p>
      )}
      {isRestored && (
        <p>
          {count === undefined ? words.restored : words.manyRestored} {state === "open" && words.rejectToClose}
        </p>
      )}
      {obstacle && mayDecide && state !== "accepted" && !isRestored && (
        <p>
          {kind === "vanished" && obstacle.code === "rules" ? words.oldRemovalRules : words.obstacles[obstacle.code]}
        </p>
      )}
      {mayDecide && (mayAccept || mayReject) && (
        <>
          {adoption && <p>{words.adoption[adoption]}</p>}
          <TextField
            id={`${id}-reason`}
            label={words.reason}
            hint={mayAccept && count === undefined ? acceptanceHint : rejectionHint}
            error={lacksReason ? words.needsReason : undefined}
            value={reason}
            onInput={setReason}
          />
          {error && <FailureAlert words={words} error={error} />}
          <p class="buttons">
            {mayAccept && (
              <Button label={labelAcceptance(words, alarm)} disabled={busy} onClick={() => decide("accepted")} />
            )}
            {adoption === "possible" && (
              <Button label={words.adoption.accept} disabled={busy} onClick={() => decide("accepted", true)} />
            )}
            {mayReject && <Button label={words.reject} disabled={busy} onClick={() => decide("rejected")} />}
          </p>
        </>
      )}
    </article>
  );
}
