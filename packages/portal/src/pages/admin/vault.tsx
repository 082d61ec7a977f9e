/** Retention periods, the vault's keys and their rotation, and the clean-up. Nothing here concerns a single record. */

import type { RecordClass, VaultKeys } from "@attestry/core/client";
import { formatUnit } from "@attestry/core/internal/format";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Checkbox } from "../../parts/checkbox.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { KeyText, LabeledRows } from "../../parts/labeled-rows.tsx";
import { PreviewLabel } from "../../parts/preview-label.tsx";
import { Progress } from "../../parts/progress.tsx";
import { Table } from "../../parts/table.tsx";
import { useNumberFormat, useShell } from "../../shell.ts";
import { useReloadable } from "../../use-remote.ts";
import { CollapsibleForm, ConfirmButton, IsolatedName, SuccessNotice } from "./admin-components.tsx";
import type { AdminContext, AdminWords } from "./admin-context.ts";
import { ClassForm } from "./class-form.tsx";

export function VaultSection({ context }: { readonly context: AdminContext }): VNode {
  const [reloads, setReloads] = useState(0);
  const onChanged = (): void => setReloads(reloads + 1);
  return (
    <>
      <SuccessNotice context={context} successCount={reloads} />
      {context.hasPermission("class:read") && <Classes context={context} onChange={onChanged} />}
      {context.hasPermission("vault:manage") && <Keys context={context} onChange={onChanged} />}
      {context.hasPermission("vault:manage") && <Sweep context={context} onChange={onChanged} />}
    </>
  );
}

function Classes({ context, onChange }: SubsectionProps): VNode {
  const words = context.words.vault;
  const { value: classes, problem, reloads, reload } = useReloadable(() => context.vault.recordClasses());
  const formatRetention = useRetentionFormat(words);
  return (
    <>
      <h3>{words.classes}</h3>
      <p>{words.classesIntro}</p>
      <PreviewLabel feature="recordClasses" />
      {problem && <FailureAlert words={context.words} error={problem} />}
      {classes && (
        <Table class="classes" columns={[words.name, words.retentionColumn]}>
          {classes.map(({ name, retention: period }) => (
            <tr key={name}>
              <th scope="row">
                <IsolatedName text={name} />
              </th>
              <td>{formatRetention(period)}</td>
            </tr>
          ))}
        </Table>
      )}
      {classes && context.hasPermission("vault:manage") && (
        <CollapsibleForm key={reloads} title={words.change}>
          <ClassForm
            context={context}
            classes={classes}
            onDone={() => {
              reload();
              onChange();
            }}
          />
        </CollapsibleForm>
      )}
    </>
  );
}

/** Formats a retention period: in years if possible, otherwise in days. */
function useRetentionFormat(words: AdminWords["vault"]): (retention: RecordClass["retention"]) => string {
  const { language } = useShell();
  const format = (value: number, unit: "year" | "day"): string =>
    formatUnit(value, unit, language, { maximumFractionDigits: 2 });
  return (retention) => {
    if (retention === "forever") return words.forever;
    if (retention === 0) return words.noRetention;
    return retention % (365 * secondsPerDay) === 0
      ? format(retention / (365 * secondsPerDay), "year")
      : format(retention / secondsPerDay, "day");
  };
}

interface SubsectionProps {
  readonly context: AdminContext;
  onChange(): void;
}

function Keys({ context, onChange }: SubsectionProps): VNode {
  const words = context.words.vault;
  const { value, problem, reload } = useReloadable(
    () => context.vault.keys(),
    ({ rotation }) => (rotation.state === "running" ? 500 : undefined),
  );
  const [dropOldKeys, setDropOldKeys] = useState(false);
  return (
    <>
      <h3>{words.keys}</h3>
      <p>{words.keysIntro}</p>
      {problem && <FailureAlert words={context.words} error={problem} />}
      {value && <KeyState words={words} keys={value} />}
      {value && value.rotation.state !== "running" && (
        <ConfirmButton
          words={context.words}
          id="rotate"
          label={words.rotate}
          title={words.rotateTitle}
          text={words.rotateText}
          isDangerous={dropOldKeys}
          onConfirm={() => context.vault.rotate({ forget: dropOldKeys })}
          onDone={() => {
            setDropOldKeys(false);
            onChange();
            reload();
          }}
        >
          <Checkbox class="tick" isChecked={dropOldKeys} onChange={setDropOldKeys}>
            <span>
              <strong>{words.dropOldKeys}</strong> {words.dropOldKeysHint}
            </span>
          </Checkbox>
        </ConfirmButton>
      )}
    </>
  );
}

function KeyState({ words, keys }: { readonly words: AdminWords["vault"]; readonly keys: VaultKeys }): VNode {
  const formatNumber = useNumberFormat();
  const { key, pending, rotation } = keys;
  const { state, done, total, problem } = rotation;
  return (
    <>
      <LabeledRows
        rows={[
          { label: words.key, value: <KeyText text={key} /> },
          { label: words.pending, value: formatNumber(pending) },
          {
            label: words.rotation,
            value: words.states[state],
            note: problem === undefined ? undefined : words.failed(problem),
          },
        ]}
      />
      {state === "running" && (
        <Progress
          label={words.progress}
          fraction={total === 0 ? undefined : done / total}
          detail={words.progressDetail(formatNumber(done), formatNumber(total))}
        />
      )}
    </>
  );
}

function Sweep({ context, onChange }: SubsectionProps): VNode {
  const words = context.words.vault;
  const formatNumber = useNumberFormat();
  const [sweepResult, setSweepResult] = useState<{ readonly uploads: number; readonly orphans: number }>();
  return (
    <>
      <h3>{words.sweep}</h3>
      <p>{words.sweepIntro}</p>
      {sweepResult !== undefined && (
        <p>{words.sweepResult(formatNumber(sweepResult.uploads), formatNumber(sweepResult.orphans))}</p>
      )}
      <ConfirmButton
        words={context.words}
        id="sweep"
        label={words.sweepNow}
        title={words.sweepTitle}
        text={words.sweepText}
        isDangerous={false}
        onConfirm={async () => setSweepResult(await context.vault.sweep())}
        onDone={onChange}
      />
    </>
  );
}
