/** The audit of everything that the notary stores: starts it, and shows the last result, grouped by record. */
import type { AuditReport, AuditState } from "@attestry/core/client";
import { describeLimits } from "@attestry/core/internal/audit";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { HashText } from "../../parts/hash-text.tsx";
import { LabeledRows } from "../../parts/labeled-rows.tsx";
import { Progress } from "../../parts/progress.tsx";
import { Time } from "../../parts/time.tsx";
import { useNumberFormat, useShell } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import { useReloadable } from "../../use-remote.ts";
import { IsolatedName } from "./admin-components.tsx";
import type { AdminContext, AdminWords } from "./admin-context.ts";
import { AuditFindings } from "./audit-findings.tsx";
import { SaveAuditReport } from "./save-audit-report.tsx";

type AuditWords = AdminWords["audit"];

export function AuditSection({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.audit;
  const {
    value: fetchedState,
    problem,
    fetchedAt,
    reload,
  } = useReloadable(
    () => context.access.audit(),
    ({ running }) => (running === undefined ? 15_000 : 500),
  );
  const { busy, error, run } = useAction();
  const [stateAtStart, setStateAtStart] = useState<AuditState>();
  const startAudit = async (): Promise<void> => {
    if (await run(async () => setStateAtStart(await context.access.startAudit()))) reload();
  };
  // The next answer can take seconds while the audit runs. Until then the page shows the answer to the start.
  const value = fetchedAt === undefined ? stateAtStart : fetchedState;
  const isRunning = value?.running !== undefined;
  // Nobody should take the previous "No inconsistencies" for the answer that they are waiting for, and save that report.
  const showsLast = value !== undefined && (!isRunning || Boolean(value.last?.findings));
  return (
    <>
      <p>{words.intro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      {error && <FailureAlert words={context.words} error={error} />}
      {value && (
        <Button
          variant={value.last?.findings ? "outline" : "primary"}
          label={words.run}
          aria-disabled={busy || isRunning}
          onClick={isRunning ? undefined : startAudit}
        />
      )}
      {value && value.running === undefined && <NextAudit words={words} next={value.next} />}
      {value?.running && <AuditProgress words={words} running={value.running} />}
      {showsLast && <h3>{words.last}</h3>}
      {showsLast && value.last === undefined && <p>{words.none}</p>}
      {showsLast && value.last && <AuditReportView key={value.last.endedAt} context={context} report={value.last} />}
    </>
  );
}

function NextAudit({ words, next }: { readonly words: AuditWords; readonly next: string | undefined }): VNode {
  if (next === undefined) return <p>{words.noNext}</p>;
  return (
    <p>
      {words.next} <Time at={next} />.
    </p>
  );
}

interface AuditProgressProps {
  readonly words: AuditWords;
  readonly running: NonNullable<AuditState["running"]>;
}

function AuditProgress({ words, running }: AuditProgressProps): VNode {
  const formatCount = useNumberFormat();
  const { startedAt, by: startedBy, part = "log", entries, total, objects, records = 0, findings } = running;
  const parts = Object.keys(words.parts);
  const counts: Partial<Record<typeof part, string>> = {
    log: words.entries(formatCount(entries), formatCount(total)),
    vault: words.recordsSoFar(formatCount(objects)),
    registers: words.recordsSoFar(formatCount(records)),
  };
  const partText = words.part(parts.indexOf(part) + 1, parts.length, words.parts[part]);
  const countText = counts[part];
  const progressTexts = countText === undefined ? [partText] : [partText, countText];
  return (
    <div class="running">
      <Progress
        label={words.running}
        fraction={part !== "log" || total === 0 ? undefined : entries / total}
        detail={progressTexts.join(" ")}
      />
      <p>
        {words.began} <Time at={startedAt} />, <IsolatedName text={startedBy} />
      </p>
      {findings > 0 && <p class="mark mark--bad">{words.sofar(findings)}</p>}
    </div>
  );
}

function AuditReportView({ context, report }: { readonly context: AdminContext; readonly report: AuditReport }): VNode {
  const words = context.words.audit;
  const limits = describeLimits(report, useShell().language);
  const formatCount = useNumberFormat();
  const { scope, findings, named: listedFindings, by: startedBy, endedAt } = report;
  return (
    <>
      <AuditVerdict words={words} report={report} />
      <SaveAuditReport context={context} report={report} />
      <LabeledRows
        rows={[
          { label: words.when, value: <Time at={endedAt} /> },
          { label: words.by, value: <IsolatedName text={startedBy} /> },
          scope && {
            label: words.scope,
            value: words.scopeEntries(formatCount(scope.treeSize)),
            note:
              scope.vault &&
              words.scopeVault(
                formatCount(scope.vault.objects),
                formatCount(scope.vault.events),
                formatSize(scope.vault.bytes),
              ),
          },
          scope?.checkpointTime === undefined
            ? undefined
            : {
                label: words.checkpoint,
                value: <Time at={scope.checkpointTime} />,
                note: scope.rootHash && <HashText hex={scope.rootHash} />,
              },
        ]}
      />
      {listedFindings.length > 0 && <AuditFindings context={context} report={report} />}
      {findings > listedFindings.length && <p>{words.more(formatCount(findings - listedFindings.length))}</p>}
      {limits.length > 0 && (
        <>
          <h3>{words.limits}</h3>
          <ul>
            {limits.map(({ text, language }) => (
              <li key={text} lang={language}>
                {text}
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}

function AuditVerdict({ words, report }: { readonly words: AuditWords; readonly report: AuditReport }): VNode {
  const formatCount = useNumberFormat();
  const { findings, problem, unknown: uncheckedParts = [] } = report;
  let kind: "error" | "success" | "warning" = problem === undefined ? "success" : "warning";
  if (findings > 0) kind = "error";
  return (
    <div class={`usa-alert usa-alert--${kind}`} role="status">
      <div class="usa-alert__body">
        {findings > 0 && <h4 class="usa-alert__heading">{words.fails(formatCount(findings))}</h4>}
        {findings > 0 && <p class="usa-alert__text">{words.saveFirst}</p>}
        {problem !== undefined && (
          <>
            <h4 class="usa-alert__heading">{words.stopped}</h4>
            <p class="usa-alert__text">
              {words.stoppedText} <code>{problem.code}</code>
            </p>
          </>
        )}
        {kind === "success" && (
          <h4 class="usa-alert__heading">{uncheckedParts.length === 0 ? words.holds : words.partly}</h4>
        )}
        {kind === "success" && uncheckedParts.length > 0 && <p class="usa-alert__text">{words.partlyText}</p>}
      </div>
    </div>
  );
}
