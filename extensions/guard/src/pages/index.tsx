/** The page `guards`: each guard's last scan, its alarms, and its changes over time. Those with an alarm come first. */

import { createGuardClient, type GuardClient, type GuardState } from "@attestry/core/client";
import { formatUnit } from "@attestry/core/internal/format";
import {
  fetchAs,
  hasPermission,
  type PageProps,
  type Session,
  useNumberFormat,
  useReloadable,
  useShell,
} from "@attestry/portal/internal/app";
import { FailureAlert, PreviewLabel, StaffOnly, StatusBadge, Time } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { Alarms, Findings } from "./alarms.tsx";
import { ChangePlots } from "./change-plots.tsx";
import type { GuardProps, GuardWords } from "./guard-words.ts";
import { GuardProblems, RetireForm } from "./retirement.tsx";
import "@attestry/portal/internal/marks.scss";
import "../style/guards.scss";
import { secondsPerDay } from "@attestry/core/internal/units";

export function Page({ words }: PageProps<GuardWords>): VNode {
  return (
    <StaffOnly words={words} permissions={["guard:read"]} className="guards">
      {(session) => <Guards words={words} session={session} />}
    </StaffOnly>
  );
}

function Guards({ words, session }: { readonly words: GuardWords; readonly session: Session }): VNode {
  const client = useMemo(() => createGuardClient({ url: location.origin, fetch: fetchAs(session) }), [session]);
  // The list is not reloaded on a timer, since that would keep an idle session alive.
  const { value, problem, reload } = useReloadable(client.list);
  const guards = value?.toSorted((a, b) => Math.sign(b.openAlarms) - Math.sign(a.openAlarms));
  function reloadAfter<T>(result: T): T {
    reload();
    return result;
  }
  const acknowledge: GuardClient["acknowledge"] = (...args) => client.acknowledge(...args).then(reloadAfter);
  const retire: GuardClient["retire"] = (...args) => client.retire(...args).then(reloadAfter);
  const mayDecide = hasPermission(session, "guard:acknowledge");
  return (
    <div class="guards">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      <PreviewLabel feature="guard" />
      {problem && <FailureAlert words={words} error={problem} />}
      {guards?.length === 0 && (
        <p>
          {words.none} <a href="/manual/guard">{words.manual}</a>
        </p>
      )}
      {guards?.map((guard) => (
        <section class="guard" key={`${guard.name} ${guard.issuer}`} data-guard={guard.name}>
          <header>
            <h2>{guard.name}</h2>
            <GuardStatus words={words} guard={guard} />
          </header>
          <GuardProblems words={words} guard={guard} />
          <GuardFacts words={words} guard={guard} />
          <Findings words={words} findings={guard.notices} />
          <Alarms words={words} guard={guard} acknowledge={mayDecide ? acknowledge : undefined} />
          <ChangePlots words={words} guard={guard} />
          {mayDecide && !guard.retired && <RetireForm words={words} guard={guard} retire={retire} />}
        </section>
      ))}
    </div>
  );
}

function GuardStatus({ words: { states }, guard }: GuardProps): VNode {
  const { openAlarms, unreported, problems = [], retired } = guard;
  const problem = problems.at(-1);
  if (openAlarms > 0) return <StatusBadge tone="bad">{states.alarms(openAlarms)}</StatusBadge>;
  if (retired) return <StatusBadge tone="none">{states.retired}</StatusBadge>;
  if (unreported > 0) return <StatusBadge tone="warn">{states.unreported}</StatusBadge>;
  if (problem) return <StatusBadge tone="warn">{states[problem]}</StatusBadge>;
  return <StatusBadge tone="good">{states.noAlarms}</StatusBadge>;
}

const units = [
  ["day", secondsPerDay],
  ["hour", 3600],
  ["minute", 60],
  ["second", 1],
] as const;

function formatInterval(seconds: number, language: string): string {
  const [unit, secondsPerUnit] = units.find(([, unitSeconds]) => seconds % unitSeconds === 0) ?? units[3];
  return formatUnit(seconds / secondsPerUnit, unit, language);
}

const maxInlineTables = 5;

function GuardFacts({ words, guard: { scans, every: intervalSeconds, tables, issuer } }: GuardProps): VNode {
  const { language } = useShell();
  const formatCount = useNumberFormat();
  const lastScan = scans.at(-1);
  const renderTableLine = ({ name, rows }: GuardState["tables"][number]): VNode => (
    <>
      <bdi>{name}</bdi>: {words.rows(formatCount(rows))}
    </>
  );
  return (
    <dl class="guard__facts">
      <div>
        <dt>{words.facts.lastScan}</dt>
        <dd>
          {lastScan === undefined ? (
            words.facts.noScan
          ) : (
            <>
              <a href={`/entry/${lastScan.entry}`}>{words.scan(String(lastScan.number))}</a>,{" "}
              <Time at={lastScan.time} />
            </>
          )}
        </dd>
        {lastScan?.age !== undefined && lastScan.age >= 60 && (
          <dd>
            {words.facts.asOf} <Time at={new Date(Date.parse(lastScan.time) - lastScan.age * 1000).toISOString()} />
          </dd>
        )}
      </div>
      <div>
        <dt>{words.facts.interval}</dt>
        <dd>{intervalSeconds === undefined ? words.facts.noInterval : formatInterval(intervalSeconds, language)}</dd>
      </div>
      <div>
        <dt>{words.facts.tables}</dt>
        {tables.length === 0 && <dd>{words.facts.noScan}</dd>}
        {tables.length > maxInlineTables ? (
          <dd>
            <details>
              <summary>
                {words.facts.manyTables(formatCount(tables.length), words.rows(formatCount(lastScan?.rows ?? 0)))}
              </summary>
              {tables.map((table) => (
                <div key={table.name}>{renderTableLine(table)}</div>
              ))}
            </details>
          </dd>
        ) : (
          tables.map((table) => <dd key={table.name}>{renderTableLine(table)}</dd>)
        )}
      </div>
      <div>
        <dt>{words.facts.signer}</dt>
        <dd>
          <bdi>{issuer}</bdi>
        </dd>
      </div>
    </dl>
  );
}
