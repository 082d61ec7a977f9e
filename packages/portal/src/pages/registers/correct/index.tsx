/** The page "Correct a mistake": first the record's history, to choose an entry from, and then that entry's form. */

import { correctionStepName } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import type { PageProps } from "../../../page-props.ts";
import { Alert } from "../../../parts/alert.tsx";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { StaffOnly } from "../../../parts/staff-only.tsx";
import type { Session } from "../../../session.ts";
import { useRemote } from "../../../use-remote.ts";
import { withDeclaredValues } from "../declaration.ts";
import type { CorrectionWords } from "../display-context.ts";
import { HistoryStep, RecordHistory } from "../record/record-history.tsx";
import { fetchRules, registers } from "../register-client.ts";
import { readRoute, recordHref, searchHref, workHref } from "../register-hrefs.ts";
import { registerTitleOf } from "../terms.ts";
import { CorrectionForm } from "./correction-form.tsx";
import "../../../style/registers.scss";

export function Page({ words, route }: PageProps<CorrectionWords>): VNode {
  return (
    <StaffOnly words={words} permissions={["register:decide"]} className="registers">
      {(session) => <CorrectionPage words={words} route={route} session={session} />}
    </StaffOnly>
  );
}

function CorrectionPage({ words, route, session }: PageProps<CorrectionWords> & { readonly session: Session }): VNode {
  const { register, number } = readRoute(route);
  const { value, problem } = useRemote(
    () => Promise.all([fetchRules(register), registers.record(register, number).then(withDeclaredValues)]),
    route.path,
  );
  const [rules, record] = value ?? [];
  const hasSteps = rules?.steps[correctionStepName] !== undefined;
  const step = record?.steps.find(({ application }) => String(application) === route.query.get("entry"));
  return (
    <div class="registers">
      <Breadcrumb
        parents={[
          { href: searchHref(register), label: registerTitleOf({ name: register, title: rules?.title ?? register }) },
          { href: recordHref(register, number), label: words.record.title(number) },
        ]}
      />
      <h1>{words.title}</h1>
      {problem && <FailureAlert words={{ errors: words.apply.missing }} error={problem} />}
      {!value && !problem && <p role="status">{words.loading}</p>}
      {rules && !hasSteps && (
        <Alert tone="info" isStatic text={words.faults.old_rules}>
          <a href={workHref(register)}>{words.seeUpdate}</a>
        </Alert>
      )}
      {hasSteps && record && !step && (
        <>
          <p>{words.chooseEntry}</p>
          <RecordHistory words={words} record={record} mayCorrect />
        </>
      )}
      {hasSteps && record && step && (
        <>
          <h2>{words.wrongEntry}</h2>
          <ol class="history">
            <HistoryStep words={words} record={record} step={step} />
          </ol>
          <CorrectionForm
            key={step.application}
            words={words}
            session={session}
            rules={rules}
            record={record}
            step={step}
          />
        </>
      )}
    </div>
  );
}
