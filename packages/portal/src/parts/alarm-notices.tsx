/**
 * Warnings in the header, shown to staff and on the status page: stored data needs repair, an extension has an alarm, or
 * backups or mail fail.
 * The notary decides who sees the list of what is damaged.
 */
import type { Alarm } from "@attestry/core/client";
import type { VNode } from "preact";
import type { PortalExtension } from "../portal-extension.ts";
import { fetchStatus, type Session } from "../session.ts";
import { useShell } from "../shell.ts";
import { useRemote } from "../use-remote.ts";
import { Alert } from "./alert.tsx";

const maxShownAlarms = 20;

interface AlarmNoticesProps {
  readonly session: Session | undefined;
  readonly extensions: readonly PortalExtension[];
}

export function AlarmNotices({ session, extensions }: AlarmNoticesProps): VNode {
  const { words, pageName, language, url } = useShell();
  const { value: status } = useRemote(fetchStatus, pageName); // not on a timer, which would keep an idle session alive
  const alarmLinks = extensions
    .flatMap((extension) => (status && session && extension.findAlarm?.(status, session)) ?? [])
    .filter(({ href }) => href !== url.pathname);
  return (
    <>
      {status?.repairNeeded === true && <RepairNotice alarms={status.alarms} />}
      {alarmLinks.map(({ href, label }) => renderLinkAlert(href, label[language]))}
      {status?.backupAlarm === true && renderLinkAlert("/admin", words.backupAlarm)}
      {status?.noticeAlarm === true && <Alert tone="error" isSlim text={words.noticeAlarm} />}
    </>
  );
}

const renderLinkAlert = (href: string, text: string): VNode => (
  <Alert key={href} tone="error" isSlim text={<a href={href}>{text}</a>} />
);

function RepairNotice({ alarms }: { readonly alarms: readonly Alarm[] | undefined }): VNode {
  const { repair } = useShell().words;
  return (
    <Alert tone="error" isSlim>
      <p class="usa-alert__text">
        <strong>{repair.heading}</strong> {repair.text}
      </p>
      {alarms && (
        <details open={alarms.length <= 3}>
          <summary>{repair.affectedCount(alarms.length)}</summary>
          <ul>
            {alarms.slice(0, maxShownAlarms).map(({ kind, part, what, item, findings }) => (
              <li key={`${part} ${what}`}>
                {repair.kinds[kind]} {item ? repair.item(item, what) : findings || <span lang="en">{what}</span>}
              </li>
            ))}
            {alarms.length > maxShownAlarms && <li>…</li>}
          </ul>
          <p>
            <a href="/admin/audit">{repair.audit}</a> {repair.hint} <code>attestry repair</code>
          </p>
        </details>
      )}
    </Alert>
  );
}
