/** An audit's findings in an auditor's words, grouped by what they are about, with the values that differ. */
import type { AuditFinding, AuditReport } from "@attestry/core/client";
import { type DescribedValue, describeFinding, listRegistersOf } from "@attestry/core/internal/audit";
import type { Profile } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Icon } from "../../parts/icons.tsx";
import { loadProfiles } from "../../profiles.ts";
import { useShell } from "../../shell.ts";
import { useReloadable, useRemote } from "../../use-remote.ts";
import { IsolatedName } from "./admin-components.tsx";
import type { AdminContext, AdminWords } from "./admin-context.ts";

type AuditWords = AdminWords["audit"];

/** Give this component a new `key` for each report, since it asks for the values only once. */
export function AuditFindings({
  context,
  report,
}: {
  readonly context: AdminContext;
  readonly report: AuditReport;
}): VNode {
  const words = context.words.audit;
  const { language } = useShell();
  const { value, problem } = useReloadable(() => context.access.audit({ withValues: true }));
  const findings = value?.last?.endedAt === report.endedAt ? value.last.named : report.named;
  const hasValues = findings !== report.named;
  const registers = listRegistersOf(report.named);
  const { value: profiles } = useRemote(() => loadProfiles(registers), registers.join());
  const groups = Map.groupBy(findings, (finding) => describeFinding(finding, language, profiles).title);
  return (
    <>
      <h3>{words.findings}</h3>
      {problem && <FailureAlert words={context.words} error={problem} />}
      <ul class="listed findings" aria-busy={value === undefined && problem === undefined}>
        {[...groups].map(([title, items]) => (
          <li key={title} class="listed__one">
            <div class="listed__words">
              <h4>
                <Icon name="cross" size={20} /> <IsolatedName text={title} />
              </h4>
              {items.map((finding, index) => (
                <FindingDetails
                  key={`${index}-${finding.message}`}
                  words={words}
                  finding={finding}
                  profiles={profiles}
                  hasValues={hasValues}
                />
              ))}
            </div>
          </li>
        ))}
      </ul>
    </>
  );
}

interface FindingDetailsProps {
  readonly words: AuditWords;
  readonly finding: AuditFinding;
  readonly profiles: readonly Profile[] | undefined;
  /** Whether the values have been looked up. */
  readonly hasValues: boolean;
}

function FindingDetails({ words, finding, profiles, hasValues }: FindingDetailsProps): VNode {
  const { text, differences, remark, entry } = describeFinding(finding, useShell().language, profiles);
  const { code, message, expected, found } = finding;
  return (
    <div class="finding">
      <p>
        <strong>{text}</strong>
      </p>
      {differences.map(({ field, values }, index) => (
        <div key={`${index}-${field}`} class="finding__difference">
          <p>
            {words.differs} <IsolatedName text={field} />
          </p>
          {hasValues && <dl>{values.map(renderValue)}</dl>}
        </div>
      ))}
      {remark && <p>{remark}</p>}
      {entry !== undefined && <a href={`/entry/${entry}`}>{words.entry(String(entry))}</a>}
      <details open={code === undefined}>
        <summary>{words.technical}</summary>
        <p lang="en">{message}</p>
        {(expected ?? found) !== undefined && (
          <dl>
            {expected !== undefined && renderValue({ label: words.expected, text: expected, isValue: true })}
            {found !== undefined && renderValue({ label: words.found, text: found, isValue: true })}
          </dl>
        )}
      </details>
    </div>
  );
}

function renderValue({ label, text, isValue }: DescribedValue): VNode {
  return (
    <div key={label}>
      <dt>{label}</dt>
      <dd>{isValue ? <bdi class="finding__value">{text}</bdi> : text}</dd>
    </div>
  );
}
