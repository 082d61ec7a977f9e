/** A person's records in one register, each with their right in it and the documents that they can get. */
import { type FoundRecord, type RegisterRecord, type RegisterSummary, recordStateOf } from "@attestry/core/client";
import { certificateKindsOf, isOwnRequestKind } from "@attestry/core/internal/register";
import { isPublicRegister, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { Time } from "../../../parts/time.tsx";
import { readOwnPasskeys } from "../../../passkeys.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { findForms } from "../apply/step-forms.ts";
import { hasOpenRequest } from "../approvers.ts";
import { CertificateButtons, DocumentDownload, listReadyCertificates } from "../certificate-buttons.tsx";
import { withDeclaredValues } from "../declaration.ts";
import type { ApplicationWords } from "../display-context.ts";
import { NextAction } from "../next-action.tsx";
import { createPeople } from "../people.ts";
import { EntryList, formatParcels, HolderList, type RecordStateProps } from "../record-state.tsx";
import { recordTitleOf } from "../record-title.ts";
import { fetchRules, registers } from "../register-client.ts";
import { applicationHref, applyHref, recordHref } from "../register-hrefs.ts";
import { formatRecordState, formatTerm, localizeText, registerTitleOf, withRegisterTerms } from "../terms.ts";

export interface OwnRecordsProps {
  readonly words: ApplicationWords;
  readonly register: RegisterSummary;
  readonly records: readonly FoundRecord[];
}

/** Records are shown ten at a time, since each needs its own request and a bank has many. */
const pageSize = 10;

export function OwnRecords({ words, register, records }: OwnRecordsProps): VNode {
  return (
    <section aria-labelledby={`own-${register.name}`}>
      <h2 id={`own-${register.name}`}>{registerTitleOf(register)}</h2>
      <OwnRecordList words={words} register={register.name} records={records} />
    </section>
  );
}

export function OwnRecordList({
  words: baseWords,
  register,
  records,
}: Omit<OwnRecordsProps, "register"> & { readonly register: string }): VNode {
  const words = withRegisterTerms(baseWords, register);
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const { value: rules, problem } = useRemote(() => fetchRules(register), register);
  return (
    <>
      {problem && <ProblemAlert error={problem} />}
      <ul class="found">
        {rules &&
          records
            .slice(0, visibleCount)
            .map((summary) => <OwnRecord key={summary.number} words={words} rules={rules} summary={summary} />)}
      </ul>
      {records.length > visibleCount && (
        <Button
          label={words.myRecords.more(records.length - visibleCount)}
          onClick={() => setVisibleCount(visibleCount + pageSize)}
        />
      )}
    </>
  );
}

interface OwnRecordProps {
  readonly words: ApplicationWords;
  readonly rules: Rules;
  readonly summary: FoundRecord;
}

function OwnRecord({ words, rules, summary }: OwnRecordProps): VNode {
  const { number, state, parcels, about = [], isUnderReview } = summary;
  const { terms } = words;
  const { register } = rules;
  const { language } = useShell();
  const { value: record, problem } = useRemote(
    () => registers.record(register, number).then(withDeclaredValues),
    number,
  );
  const people = createPeople({ record, ownParties: readOwnPasskeys().map(({ party }) => party) });
  const title = recordTitleOf(terms.profile, record, language) ?? (about.join(" · ") || undefined);
  const summaryParts = [
    title !== undefined && words.record(number),
    formatRecordState(terms, summary),
    parcels.length > 0 && terms.change.parcels(formatParcels(parcels, language)),
  ];
  const { profile } = terms;
  const hint = isUnderReview ? undefined : localizeText(profile?.states[state]?.hint);
  const certificateForms = (record === undefined ? [] : findForms(rules, record, profile)).filter(
    ({ name, isForParties }) =>
      isForParties &&
      certificateKindsOf(rules, name).some((kind) => record && !listReadyCertificates(rules, record).includes(kind)),
  );
  return (
    <li class="found__one own-record">
      <h3>
        <a href={recordHref(register, number)}>
          <bdi>{title ?? words.record(number)}</bdi>
        </a>
      </h3>
      <p>{summaryParts.filter(Boolean).join(" · ")}</p>
      {problem && <ProblemAlert error={problem} />}
      {record && (
        <>
          {title === undefined && certificateForms.length > 0 && <p>{words.myRecords.unnamed}</p>}
          <VisibleRights terms={terms} people={people} state={recordStateOf(record)} />
          <RequestOutcome words={words} rules={rules} record={record} />
          {record.applications.map((application) => (
            <div key={application.application}>
              <p>
                {words.progress.waiting}:{" "}
                <a href={applicationHref(register, application.application)}>
                  {formatTerm(terms.steps, application.name)}
                </a>
              </p>
              <NextAction terms={terms} application={application} rules={rules} people={people} />
            </div>
          ))}
          {hint !== undefined && !record.applications.some(hasOpenRequest) && <p>{hint}</p>}
          {isPublicRegister(rules) && (
            <DocumentDownload
              terms={terms}
              record={record}
              hasWallet={listReadyCertificates(rules, record).length === 0}
            />
          )}
          <CertificateButtons terms={terms} record={record} />
          {certificateForms.map(({ name: step }) => (
            <div key={step} class="buttons">
              <a class="usa-button" href={applyHref(register, number, { step })}>
                {localizeText(profile?.steps[step]?.action) ?? formatTerm(terms.steps, step)}
              </a>
            </div>
          ))}
        </>
      )}
    </li>
  );
}

/** What has become of the person's latest request, such as for a correction. */
function RequestOutcome({
  words: { myRecords, terms },
  rules,
  record,
}: Omit<OwnRecordProps, "summary"> & { readonly record: RegisterRecord }): VNode | null {
  const events = record.steps.flatMap(({ changes = [], ...step }) =>
    changes.flatMap(({ verb, role }) => (verb !== "set" && isOwnRequestKind(rules, role) ? { ...step, verb } : [])),
  );
  const latest = events.at(-1);
  if (latest === undefined) return null;
  if (latest.verb === "add") return <p>{myRecords.requestOpen}</p>;
  return (
    <p>
      {myRecords.requestAnswered} <Time at={latest.registeredAt} isDateOnly />:{" "}
      <strong>{formatTerm(terms.steps, latest.name)}</strong>
    </p>
  );
}

/** Other people appear only where the reader may see their names; the record's page has them all. */
function VisibleRights({ terms, people, state }: RecordStateProps): VNode {
  const isKnown = (party = ""): boolean => people.isYou(party) || people.nameOf(party) !== undefined;
  const holders = state.holders.filter(({ party }) => isKnown(party));
  const entries = state.entries.map(({ party, ...entry }) => (isKnown(party) ? { ...entry, party } : entry));
  return (
    <>
      {holders.length > 0 && <HolderList terms={terms} people={people} state={{ holders }} />}
      <EntryList terms={terms} people={people} state={{ ...state, entries }} />
    </>
  );
}
