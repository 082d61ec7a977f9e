/** The page on which a change is applied for: first which one, then a form made from the rule file in force. */

import type { RegisterRecord } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { useRemote } from "../../../use-remote.ts";
import type { ApplicationWords } from "../display-context.ts";
import { PassPrompt } from "../pass-prompt.tsx";
import { fetchRules, registers } from "../register-client.ts";
import { applyHref, readRoute, recordHref, searchHref } from "../register-hrefs.ts";
import { formatTerm, registerTitleOf } from "../terms.ts";
import { ApplyForm } from "./apply-form.tsx";
import { findForms, type StepForm } from "./step-forms.ts";
import "../../../style/registers.scss";
import { withDeclaredValues } from "../declaration.ts";
import { RecordSummary } from "../record-summary.tsx";

interface ApplyPageData {
  readonly rules: Rules;
  readonly record: RegisterRecord | undefined;
}

async function loadPageData(register: string, number: string | undefined): Promise<ApplyPageData> {
  const recordPromise = number === undefined ? undefined : registers.record(register, number).then(withDeclaredValues);
  const [rules, loadedRecord] = await Promise.all([fetchRules(register), recordPromise]);
  return { rules, record: loadedRecord };
}

export function Page({ words, route }: PageProps<ApplicationWords>): VNode {
  const { register } = readRoute(route);
  const number = route.query.get("record") ?? undefined;
  const key = `${register} ${number}`;
  const { value, problem } = useRemote(() => loadPageData(register, number), key);
  const [reloaded, setReloaded] = useState<ApplyPageData & { readonly key: string }>();
  const pageData = reloaded?.key === key ? reloaded : value;
  const { terms, apply } = words;
  const forms = pageData && findForms(pageData.rules, pageData.record, terms.profile);
  const selectedForm = forms?.find(({ name }) => name === route.query.get("step"));
  return (
    <div class="registers">
      <Breadcrumb
        parents={[
          {
            href: searchHref(register),
            label: registerTitleOf({ name: register, title: pageData?.rules.title ?? register }),
          },
          ...(number === undefined ? [] : [{ href: recordHref(register, number), label: words.record(number) }]),
        ]}
      />
      <h1>{selectedForm === undefined ? apply.title : formatTerm(terms.steps, selectedForm.name)}</h1>
      <RecordSummary record={pageData?.record} />
      {problem && <FailureAlert words={{ errors: apply.missing }} error={problem} />}
      {!pageData && !problem && <p role="status">{words.loading}</p>}
      {pageData && forms && selectedForm === undefined && (
        <StepChooser words={words} forms={forms} hrefOf={(step) => applyHref(register, number, { step })} />
      )}
      {pageData && selectedForm !== undefined && (
        <ApplyForm
          key={`${key} ${selectedForm.name}`}
          words={words}
          form={selectedForm}
          rules={pageData.rules}
          record={pageData.record}
          giverParty={route.query.get("from")}
          reload={async () => {
            const latest = await loadPageData(register, number);
            const form = findForms(latest.rules, latest.record, terms.profile).find(
              ({ name }) => name === selectedForm.name,
            );
            // If the step is no longer possible, the old form keeps the user's input and shows the refusal.
            if (form !== undefined) setReloaded({ ...latest, key });
            return form ?? selectedForm;
          }}
        />
      )}
      {number !== undefined && <PassPrompt terms={terms} register={register} />}
    </div>
  );
}

interface StepChooserProps {
  readonly words: ApplicationWords;
  readonly forms: readonly StepForm[];
  hrefOf(step: string): string;
}

function StepChooser({ words, forms, hrefOf }: StepChooserProps): VNode {
  const { apply } = words;
  const renderList = (stepForms: readonly StepForm[]): VNode => (
    <ul class="found">
      {stepForms.map(({ name }) => (
        <li key={name} class="found__one">
          <h3>
            <a href={hrefOf(name)}>{formatTerm(words.terms.steps, name)}</a>
          </h3>
          {Object.hasOwn(words.terms.stepDescriptions, name) && <p>{formatTerm(words.terms.stepDescriptions, name)}</p>}
        </li>
      ))}
    </ul>
  );
  // Rare steps come last.
  const partyForms = forms
    .filter((form) => form.isForParties)
    .sort((a, b) => Number(a.rule.replaces) - Number(b.rule.replaces));
  const officialForms = forms.filter((form) => !form.isForParties);
  return (
    <>
      {forms.length === 0 && <p>{apply.closed}</p>}
      {partyForms.length > 0 && (
        <>
          <h2>{apply.parties}</h2>
          {renderList(partyForms)}
        </>
      )}
      {officialForms.length > 0 && (
        <>
          <h2>{apply.officials}</h2>
          {renderList(officialForms)}
        </>
      )}
    </>
  );
}
