/** A registrar's work list: pending applications, their warnings, and links to them. */

import type { ApplicationSummary } from "@attestry/core/client";
import { identifyingStep, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { TextField } from "../../../parts/field.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { StaffOnly } from "../../../parts/staff-only.tsx";
import { Table } from "../../../parts/table.tsx";
import { Time } from "../../../parts/time.tsx";
import { readOwnPasskeys } from "../../../passkeys.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/register-work.ts";
import { ApplicationWarnings } from "../application-warnings.tsx";
import { DeclaredRecords } from "../declared-records.tsx";
import { NextAction } from "../next-action.tsx";
import { SummaryLine } from "../record-summary.tsx";
import { fetchRules, registers } from "../register-client.ts";
import {
  applicationHref,
  applyHref,
  dayBookHref,
  identificationHref,
  importHref,
  passkeyHref,
  readRoute,
  recordHref,
  searchHref,
  workHref,
} from "../register-hrefs.ts";
import { formatTerm, registerTitleOf, withRegisterTerms } from "../terms.ts";
import { Proposals } from "./proposals.tsx";
import "../../../style/registers.scss";
import { Button, SubmitButton } from "../../../parts/button.tsx";

type Words = typeof en;

export function Page({ words, route }: PageProps<Words>): VNode {
  return (
    <StaffOnly words={words} permissions={["register:read", "register:decide"]} className="registers">
      {() => <WorkList key={route.path} words={words} route={route} />}
    </StaffOnly>
  );
}

function WorkList({ words: baseWords, route }: PageProps<Words>): VNode {
  const { register } = readRoute(route);
  const words = withRegisterTerms(baseWords, register);
  const [ownPasskey] = readOwnPasskeys();
  const showsOnlyOwn = route.query.has("mine") && ownPasskey !== undefined;
  const before = Number(route.query.get("before") ?? Number.NaN);
  const query = {
    ...(showsOnlyOwn ? { party: ownPasskey.party } : { state: "waiting" as const }),
    ...(Number.isSafeInteger(before) && { before }),
  };
  const { value: page, problem } = useRemote(
    () => registers.applications(register, query),
    `${register} ${JSON.stringify(query)}`,
    30_000,
  );
  const { value: rules } = useRemote(() => fetchRules(register), register);
  const isInOffice = Object.values(rules?.officials ?? {}).some(
    (officials) => ownPasskey !== undefined && officials.includes(ownPasskey.party),
  );
  const listHref = workHref(register);
  return (
    <div class="registers">
      <Breadcrumb
        parents={[{ href: searchHref(register), label: registerTitleOf({ name: register, title: register }) }]}
      />
      <h1>{words.title}</h1>
      {ownPasskey !== undefined && (
        <nav class="choice" aria-label={words.show}>
          <a class="choice__item" href={listHref} aria-current={showsOnlyOwn ? undefined : "page"}>
            {words.all}
          </a>
          <a class="choice__item" href={`${listHref}?mine`} aria-current={showsOnlyOwn ? "page" : undefined}>
            {words.awaitingYourApproval}
          </a>
        </nav>
      )}
      <h2 class={ownPasskey === undefined ? undefined : "usa-sr-only"}>
        {showsOnlyOwn ? words.awaitingYourApproval : words.all}
      </h2>
      {rules && !isInOffice && (
        <p>
          {ownPasskey === undefined ? words.noPasskey : words.noOffice}{" "}
          <a href={passkeyHref}>{ownPasskey === undefined ? words.createPasskey : words.yourPasskey}</a>
        </p>
      )}
      {problem && <ProblemAlert error={problem} />}
      <p role="status">
        {!page && !problem && words.loading}
        {page?.applications.length === 0 && words.nothing}
      </p>
      <ApplicationList words={words} register={register} rules={rules} applications={page?.applications} />
      {page?.next !== undefined && (
        <p>
          <a
            class="usa-button usa-button--outline"
            href={`${listHref}?${new URLSearchParams({ ...(showsOnlyOwn && { mine: "" }), before: String(page.next) })}`}
          >
            {words.older}
          </a>
        </p>
      )}
      <DeclaredRecords terms={words.terms} register={register} />
      <p>
        <a href={dayBookHref(register)}>{words.dayBook}</a>
      </p>
      <UnlistedApplications words={words} register={register} rules={rules} />
      <Proposals words={words} register={register} />
      <StartApplication words={words} register={register} rules={rules} />
    </div>
  );
}

function ApplicationList({
  applications,
  ...props
}: Omit<ApplicationItemProps, "application"> & {
  applications: readonly ApplicationSummary[] | undefined;
}): VNode | null {
  if (!applications?.length) return null;
  const { columns } = props.words;
  return (
    <Table isStacked columns={[columns.application, columns.record, columns.received, columns.next]}>
      {applications.map((application) => (
        <ApplicationItem key={application.application} {...props} application={application} />
      ))}
    </Table>
  );
}

/** Applications that are not in the public list, because their signers have no right in the record. */
function UnlistedApplications({ words, register, rules }: Omit<ApplicationItemProps, "application">): VNode | null {
  const [before, setBefore] = useState<number>();
  const { value: page } = useRemote(
    () => registers.applications(register, { state: "received", ...(before !== undefined && { before }) }),
    `${register} ${before}`,
    30_000,
  );
  if (page === undefined || page.applications.length === 0) return null;
  return (
    <section aria-labelledby="unlisted">
      <h2 id="unlisted">{words.unlisted.heading}</h2>
      <p>{words.unlisted.text}</p>
      <ApplicationList words={words} register={register} rules={rules} applications={page.applications} />
      {page.next !== undefined && <Button label={words.older} onClick={() => setBefore(page.next)} />}
    </section>
  );
}

interface ApplicationItemProps {
  readonly words: Words;
  readonly register: string;
  readonly rules: Rules | undefined;
  readonly application: ApplicationSummary;
}

function ApplicationItem({ words, register, rules, application }: ApplicationItemProps): VNode {
  const { terms } = words;
  const { application: number, name, record, about, lodgedAt, until, warnings = [] } = application;
  return (
    <tr>
      <th scope="row">
        <a href={applicationHref(register, number)}>{formatTerm(terms.steps, name)}</a>
        <p class="registers__small">{words.application(number)}</p>
      </th>
      <td>
        <SummaryLine texts={about} />
        <a href={recordHref(register, record)}>{words.record(record)}</a>
        {application.set !== undefined && <p>{terms.correction.partOfImport}</p>}
      </td>
      <td data-label={words.columns.received}>
        <Time at={lodgedAt} isDateOnly />
      </td>
      <td>
        <NextAction terms={terms} application={application} rules={rules} />
        <ApplicationWarnings terms={terms} register={register} warnings={warnings} deadline={until} />
      </td>
    </tr>
  );
}

/** Applications that a registrar starts: a court order on a record, or a new record. */
function StartApplication({ words, register, rules }: Omit<ApplicationItemProps, "application">): VNode {
  const { navigate } = useShell();
  const [number, setNumber] = useState("");
  const [isMissing, setMissing] = useState(false);
  const submit = (event: Event): void => {
    event.preventDefault();
    setMissing(number.trim() === "");
    if (number.trim() !== "") navigate(applyHref(register, number.trim()));
  };
  return (
    <section aria-labelledby="begin-heading">
      <h2 id="begin-heading">{words.startApplication.heading}</h2>
      <form class="begin" onSubmit={submit}>
        <TextField
          id="begin"
          label={words.startApplication.number}
          hint={words.startApplication.hint}
          error={isMissing ? words.startApplication.missing : undefined}
          value={number}
          onInput={setNumber}
        />
        <div class="buttons">
          <SubmitButton variant="outline" label={words.startApplication.submit} />
          <a class="usa-button usa-button--outline" href={applyHref(register, undefined)}>
            {words.startApplication.openNewRecord}
          </a>
          <a class="usa-button usa-button--outline" href={importHref(register)}>
            {words.startApplication.import}
          </a>
          {rules && identifyingStep(rules) !== undefined && (
            <a class="usa-button usa-button--outline" href={identificationHref(register)}>
              {words.startApplication.identify}
            </a>
          )}
        </div>
      </form>
    </section>
  );
}
