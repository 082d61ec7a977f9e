/** A guard's open alarms, the form that acknowledges them, and those that were acknowledged. */
import type { GuardAlarm, GuardClient, GuardFinding, GuardState } from "@attestry/core/client";
import { type FindingTopic, findingTopics, groupTierOf, topicOf } from "@attestry/core/internal/findings";
import { useDraft, useDraftState, useNumberFormat } from "@attestry/portal/internal/app";
import { ActionForm, ChoiceField, TextField, Time } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import type { GuardProps, GuardWords } from "./guard-words.ts";

interface AlarmsProps extends GuardProps {
  /** Undefined for a user who may not acknowledge alarms. */
  readonly acknowledge: GuardClient["acknowledge"] | undefined;
}

const maxShownAlarms = 20;

export function Alarms({ words, guard, acknowledge }: AlarmsProps): VNode {
  const pendingAlarms = guard.alarms.filter(({ acknowledged }) => acknowledged === undefined).slice(0, maxShownAlarms);
  const acknowledgedAlarms = guard.alarms.filter(({ acknowledged }) => acknowledged !== undefined);
  const [isDone, setDone] = useState(false);
  const notice = useRef<HTMLParagraphElement>(null);
  const onDone = (): void => {
    setDone(true);
    notice.current?.focus(); // the form may be gone
  };
  return (
    <>
      {pendingAlarms.map((alarm) => (
        <Alarm key={alarm.id} words={words} name={guard.name} alarm={alarm} />
      ))}
      {guard.openAlarms > pendingAlarms.length && <p>{words.alarm.more(guard.openAlarms - pendingAlarms.length)}</p>}
      {pendingAlarms.length > 0 &&
        (acknowledge === undefined ? (
          <p>{words.acknowledge.notPermitted}</p>
        ) : (
          <AcknowledgeForm
            key={pendingAlarms.map(({ id }) => id).join()}
            words={words}
            alarms={pendingAlarms}
            acknowledge={acknowledge}
            onDone={onDone}
          />
        ))}
      <p class="mark mark--good guard__done" role="status" tabIndex={-1} ref={notice}>
        {isDone && words.acknowledge.done}
      </p>
      {acknowledgedAlarms.length > 0 && (
        <details>
          <summary>{words.alarm.acknowledged(acknowledgedAlarms.length)}</summary>
          {acknowledgedAlarms.map((alarm) => (
            <Alarm key={alarm.id} words={words} name={guard.name} alarm={alarm} />
          ))}
        </details>
      )}
    </>
  );
}

/** A stored alarm may have several topics. The most urgent one counts. */
function topicOfAlarm({ findings }: GuardAlarm): FindingTopic {
  return findingTopics.find((topic) => findings.some((finding) => topicOf(finding) === topic)) ?? "guard";
}

/** The alarm's title, which says what it is about, and whether it is a batch or an outlier within one. */
function titleOf({ alarm: labels }: GuardWords, alarm: GuardAlarm, formatCount: (value: number) => string): string {
  const { id, findings } = alarm;
  const [firstFinding] = findings;
  const topic = topicOfAlarm(alarm);
  if (topic === "guard") return labels.title(id);
  if (topic !== "rule" || firstFinding?.kind === undefined || groupTierOf(firstFinding) === 1)
    return `${labels.title(id)}: ${labels.topics[topic]}`;
  const isOneGroup = findings.every(({ table, rows }) => table === firstFinding.table && rows === firstFinding.rows);
  if (firstFinding.isOdd) return `${labels.title(id)}: ${labels.outlier}`;
  return `${labels.title(id)}: ${isOneGroup ? labels.similarChanges(formatCount(firstFinding.rows)) : labels.batches}`;
}

function Alarm({ words, name: guardName, alarm }: { words: GuardWords; name: string; alarm: GuardAlarm }): VNode {
  const { time, entry, scan, findings, acknowledged } = alarm;
  return (
    <div class="alarm" data-open={acknowledged === undefined}>
      <h3>{titleOf(words, alarm, useNumberFormat())}</h3>
      <p>
        <a href={`/entry/${entry}`}>{scan === undefined ? words.alarm.logged : words.scan(String(scan))}</a>,{" "}
        <Time at={time} />
      </p>
      <Findings words={words} findings={findings} />
      {findings.some(({ reason, rows }) => rows > 0 && !reason.endsWith("-accepted")) && (
        <p>
          {words.alarm.listRowsHint}{" "}
          <code>{`attestry guard changes ${guardName} --from ${scan} --to ${scan} --alarms --groups`}</code>
        </p>
      )}
      {acknowledged === undefined && topicOfAlarm(alarm) === "not-checked" && (
        <p>
          {words.alarm.acceptHint} <code>{`attestry guard accept ${guardName}`}</code>
        </p>
      )}
      {acknowledged && <Decision label={words.alarm.acknowledgedBy} decision={acknowledged} />}
    </div>
  );
}

/** Who acknowledged an alarm or retired a guard, when, and why. */
export function Decision({ label, decision }: { label: string; decision: NonNullable<GuardState["retired"]> }): VNode {
  return (
    <p>
      <a href={`/entry/${decision.entry}`}>
        {label} <bdi>{decision.who}</bdi>
      </a>
      , <Time at={decision.time} />:{" "}
      <strong>
        <bdi>{decision.reason}</bdi>
      </strong>
    </p>
  );
}

export function Findings({ words, findings }: { words: GuardWords; findings: readonly GuardFinding[] }): VNode {
  const formatCount = useNumberFormat();
  const reasons = new Map(Object.entries(words.reasons));
  return (
    <>
      {findings.map(({ reason, table, columns, rows, kind, more, detail }, index) => (
        <p key={String(index)}>
          <strong>{reasons.get(reason) ?? reason}</strong>{" "}
          {more !== undefined && words.alarm.moreFindings(formatCount(more), words.rows(formatCount(rows)))}
          {table !== undefined && (
            <>
              {words.alarm.table} <bdi>{table}</bdi>
              {rows > 0 && `, ${words.rows(formatCount(rows))}`}
              {(kind === "added" || kind === "removed") && ` (${words.changes.kinds[kind].toLowerCase()})`}.{" "}
            </>
          )}
          {columns.length > 0 && (
            <>
              {words.alarm.columns} <bdi>{columns.join(", ")}</bdi>.{" "}
            </>
          )}
          {detail !== undefined && <bdi>({detail})</bdi>}
        </p>
      ))}
    </>
  );
}

interface AcknowledgeFormProps {
  readonly words: GuardWords;
  /** The open alarms that the page shows. No other can be acknowledged here. */
  readonly alarms: readonly GuardAlarm[];
  readonly acknowledge: GuardClient["acknowledge"];
  onDone(): void;
}

function AcknowledgeForm({ words, alarms, acknowledge, onDone }: AcknowledgeFormProps): VNode {
  const formatCount = useNumberFormat();
  const ids = alarms.map(({ id }) => id);
  const labels = words.acknowledge;
  // Planned work is preselected, or else a batch of updates, so that a hasty click acknowledges no forgery.
  const preselected =
    alarms.find((alarm) => topicOfAlarm(alarm) === "migration") ??
    alarms.find(({ findings: [first] }) => first?.kind === "changed" && groupTierOf(first) === 2);
  const draft = useDraft(`alarms ${ids}`);
  const [selectedId, setSelectedId] = useDraftState(draft, "selectedId", String(preselected?.id ?? ids[0]));
  const [reason, setReason] = useDraftState(draft, "reason", "");
  const [isReasonMissing, setReasonMissing] = useState(false);
  const validate = (): boolean => {
    setReasonMissing(reason.trim() === "");
    return reason.trim() !== "";
  };
  const options = [
    ...alarms.map((alarm) => [String(alarm.id), titleOf(words, alarm, formatCount)] as const),
    ["all", labels.all(ids.length)] as const,
  ];
  return (
    <ActionForm
      class="guard__form"
      words={words}
      label={labels.button}
      draft={draft}
      validate={validate}
      action={() => acknowledge(selectedId === "all" ? ids : [Number(selectedId)], reason)}
      onDone={onDone}
    >
      {ids.length > 1 && (
        <ChoiceField
          id={`which-${ids[0]}`}
          label={labels.alarmsToAcknowledge}
          options={options}
          value={selectedId}
          onChange={setSelectedId}
        />
      )}
      <TextField
        id={`reason-${ids[0]}`}
        label={labels.reason}
        hint={labels.hint}
        error={isReasonMissing ? labels.reasonMissing : undefined}
        value={reason}
        onInput={setReason}
      />
    </ActionForm>
  );
}
