/** The recorders and their status, those with a problem first; enrolling one, and revoking a lost one. */
import type { DeviceState } from "@attestry/core/client";
import { formatUnit, localeOf } from "@attestry/core/internal/format";
import { formatSize, secondsPerDay } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { StatusBadge } from "../../parts/icons.tsx";
import { Table } from "../../parts/table.tsx";
import { Time } from "../../parts/time.tsx";
import { useNumberFormat, useShell } from "../../shell.ts";
import { useReloadable } from "../../use-remote.ts";
import { CollapsibleForm, IsolatedName, SuccessNotice } from "./admin-components.tsx";
import type { AdminContext, AdminWords } from "./admin-context.ts";
import { DeviceClassForm } from "./device-class.tsx";
import { assessDevice, countExplainedMessages, type DeviceHealth } from "./device-health.ts";
import { DeviceSilenceForm } from "./device-silence.tsx";
import { NewDevice } from "./new-device.tsx";
import { RevokeDevice } from "./revoke-device.tsx";

type Words = AdminWords["devices"];

const pollIntervalMs = 10_000;
/** Segments are registered about once a minute, so a shorter wait is no backlog. */
const usualWaitSeconds = 120;

export function Devices({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.devices;
  const { value: devices, problem, reloads, reload } = useReloadable(context.devices.list, () => pollIntervalMs);
  const active = devices?.filter(({ revokedAt }) => revokedAt === undefined) ?? [];
  const enrolled = active.filter(({ isUnenrolled }) => !isUnenrolled);
  const revoked = devices?.filter(({ revokedAt }) => revokedAt !== undefined) ?? [];
  const mayRevoke = context.hasPermission("access:manage") && context.hasPermission("issuer:manage");
  return (
    <>
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      <SuccessNotice context={context} successCount={reloads} />
      {devices && active.length === 0 && <p>{words.none}</p>}
      {active.length > 0 && <DeviceTable words={words} devices={active} />}
      {context.hasPermission("access:manage") && <NewDevice context={context} />}
      {context.hasPermission("vault:manage") && enrolled.length > 0 && (
        <CollapsibleForm key={`class ${reloads}`} title={words.setClass}>
          <DeviceClassForm context={context} devices={enrolled} onDone={reload} />
        </CollapsibleForm>
      )}
      {context.hasPermission("access:manage") && active.length > 0 && (
        <CollapsibleForm key={`silence ${reloads}`} title={words.silence.title}>
          <DeviceSilenceForm context={context} devices={active} onDone={reload} />
        </CollapsibleForm>
      )}
      {mayRevoke && enrolled.length > 0 && (
        <CollapsibleForm key={reloads} title={words.revoke}>
          <RevokeDevice context={context} names={enrolled.map(({ name }) => name)} onDone={reload} />
        </CollapsibleForm>
      )}
      {revoked.length > 0 && (
        <details class="ended">
          <summary>{words.revoked(revoked.length)}</summary>
          <ul>
            {revoked.toReversed().map(({ name, enrolledAt, revokedAt = "" }) => (
              <li key={`${name} ${enrolledAt}`}>
                <IsolatedName text={name} />, {words.revokedOn} <Time at={revokedAt} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

const tones = { trouble: "warn", recording: "good", stopped: "none", away: "none", new: "none" } as const;

function DeviceTable({ words, devices }: { readonly words: Words; readonly devices: readonly DeviceState[] }): VNode {
  const formatNumber = useNumberFormat();
  const formatDuration = useDurationFormat();
  const now = Date.now();
  const assessedDevices = devices.map((device) => ({ device, ...assessDevice(device, now) }));
  const troubled = assessedDevices.filter(({ problems }) => problems.length > 0);
  const awayCount = assessedDevices.filter(({ state }) => state === "away").length;
  const healthy = assessedDevices.filter(({ problems }) => problems.length === 0);
  return (
    <>
      <p>{words.summary(formatNumber(devices.length), formatNumber(troubled.length), formatNumber(awayCount))}</p>
      <Table class="fleet" isStacked columns={[words.name, words.lastSeen, words.backlog, words.problem]}>
        {[...troubled, ...healthy].map(({ device, state, problems }) => (
          <tr key={device.name}>
            <th scope="row">
              <IsolatedName text={device.name} />
              <StatusBadge tone={tones[state]}>{words.states[state]}</StatusBadge>
              {device.recordClass && (
                <p>
                  {words.recordClass}: {device.recordClass}
                </p>
              )}
            </th>
            <td data-label={words.lastSeen}>
              {device.lastSeen === undefined ? words.never : <RelativeTime at={device.lastSeen} now={now} />}
              <p>
                {device.maxSilence === undefined
                  ? words.silence.any
                  : words.silence.limit(formatDuration(device.maxSilence))}
              </p>
            </td>
            <td data-label={words.backlog}>
              <Backlog words={words} device={device} />
            </td>
            <td data-label={words.problem}>
              <Problems words={words} state={state} problems={problems} messages={device.report?.problems ?? []} />
            </td>
          </tr>
        ))}
      </Table>
    </>
  );
}

function Backlog({ words, device }: { readonly words: Words; readonly device: DeviceState }): VNode {
  const { report, health } = device;
  const formatNumber = useNumberFormat();
  const formatDuration = useDurationFormat();
  if (report === undefined) return <p>{words.unknown}</p>;
  const { waiting, waitedFor, uploads, uploadBytes } = report;
  const isRegistered = waiting === 0 || waitedFor < usualWaitSeconds;
  // No report has the file that was open when the power was cut, or what is recorded out of reach.
  const isOutdated = health === "away" || health === "silent";
  if (isRegistered && uploads === 0) return <p>{isOutdated ? words.unknown : words.noBacklog}</p>;
  return (
    <>
      {!isRegistered && <p>{words.unregistered(formatNumber(waiting), formatDuration(waitedFor))}</p>}
      {uploads > 0 && <p>{words.unstored(formatNumber(uploads), formatSize(uploadBytes))}</p>}
    </>
  );
}

interface ProblemsProps {
  readonly words: Words;
  readonly state: DeviceHealth["state"];
  readonly problems: DeviceHealth["problems"];
  /** The recorder's own sentences, in English. */
  readonly messages: readonly string[];
}

function Problems({ words, state, problems, messages }: ProblemsProps): VNode {
  const formatNumber = useNumberFormat();
  const formatDuration = useDurationFormat();
  if (problems.length === 0 && messages.length === 0)
    return <p>{state === "away" ? words.unknown : words.noProblem}</p>;
  return (
    <>
      {problems.map(({ kind, amount }) => (
        <p key={kind}>
          <strong>
            {words.problems[kind].summary(kind === "sources" ? formatNumber(amount) : formatDuration(amount))}
          </strong>{" "}
          {words.problems[kind].hint}
        </p>
      ))}
      {messages.length > 0 && (
        <details class="ended" open={messages.length > countExplainedMessages(problems)}>
          <summary>{words.recorderMessages}</summary>
          {messages.map((sentence) => (
            <p key={sentence} lang="en">
              <IsolatedName text={sentence} />
            </p>
          ))}
        </details>
      )}
    </>
  );
}

const units = [
  ["day", secondsPerDay],
  ["hour", 3600],
  ["minute", 60],
  ["second", 1],
] as const;

/** Converts seconds to the largest unit in which the value is at least 2, to the nearest. */
function toLargestUnit(seconds: number): readonly [value: number, unit: (typeof units)[number][0]] {
  const [unit, secondsPerUnit] = units.find(([, unitSeconds]) => seconds >= 2 * unitSeconds) ?? units[3];
  return [Math.round(Math.max(0, seconds) / secondsPerUnit), unit];
}

function useDurationFormat(): (seconds: number) => string {
  const { language } = useShell();
  return (seconds) => {
    const [value, unit] = toLargestUnit(seconds);
    return formatUnit(value, unit, language);
  };
}

function RelativeTime({ at, now }: { readonly at: string; readonly now: number }): VNode {
  const { language } = useShell();
  const [value, unit] = toLargestUnit((now - Date.parse(at)) / 1000);
  return <time dateTime={at}>{new Intl.RelativeTimeFormat(localeOf(language)).format(-value, unit)}</time>;
}
