/** The page of one record: its current state, pending applications, and history. */

import { type RegisterRecord, recordStateOf } from "@attestry/core/client";
import { formatAreaWithEstimate } from "@attestry/core/internal/area";
import { freezesLinks } from "@attestry/core/internal/draft";
import { expungementKind, isExpunged, ordinaryStepsOf, removedState, sealKind } from "@attestry/core/internal/register";
import { isPublicRegister, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import type { PageProps } from "../../../page-props.ts";
import { Alert } from "../../../parts/alert.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { Icon } from "../../../parts/icons.tsx";
import { LabeledRows } from "../../../parts/labeled-rows.tsx";
import { RecordBody, RecordHeading } from "../../../parts/record-layout.tsx";
import { Time } from "../../../parts/time.tsx";
import { readOwnPasskeys } from "../../../passkeys.ts";
import { fetchSession, hasPermission, hasPermissionIn, type Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { CertificateButtons, DocumentDownload } from "../certificate-buttons.tsx";
import { CounterPart, LostNumbersPart, useHasCounter } from "../counter/counter-part.tsx";
import { withDeclaredValues } from "../declaration.ts";
import type { RegisterWords } from "../display-context.ts";
import { FrozenRecords } from "../frozen-records.tsx";
import { OrderCopyButtons, OrderCopyHint } from "../order/order-copy-buttons.tsx";
import { PassPrompt } from "../pass-prompt.tsx";
import { createPeople } from "../people.ts";
import { recordTitleOf } from "../record-title.ts";
import { RecoveryNotice } from "../recovery-notice.tsx";
import { fetchRules, isLostNumberError, registers } from "../register-client.ts";
import { applyHref, correctionHref, getCopyHref, readRoute, searchHref } from "../register-hrefs.ts";
import { formatFieldValue, formatRecordState, formatTerm, registerTitleOf, withRegisterTerms } from "../terms.ts";
import { FeedOrigin, isFromFeed } from "./feed-origin.tsx";
import { FollowRecord } from "./follow-record.tsx";
import { IndexMap } from "./index-map.tsx";
import { IssueExtract } from "./issue-extract.tsx";
import { LinkedFrom } from "./linked-from.tsx";
import { OrderExtract } from "./order-extract.tsx";
import { RecordApplications } from "./record-applications.tsx";
import { RecordHistory } from "./record-history.tsx";
import { RecordLinks } from "./record-links.tsx";
import { RecordRights } from "./record-rights.tsx";
import "../../../style/registers.scss";

export function Page({ words: baseWords, route }: PageProps<RegisterWords>): VNode {
  const { register, number } = readRoute(route);
  const words = withRegisterTerms(baseWords, register);
  const { value: record, problem } = useRemote(
    () => registers.record(register, number).then(withDeclaredValues),
    route.path,
  );
  const { value: rules } = useRemote(() => fetchRules(register), register);
  const { value: session } = useRemote(fetchSession, "session");
  const isStaff = session !== undefined && hasPermission(session, "register:read");
  const mayCorrect = session !== undefined && hasPermissionIn(session, register, "register:decide");
  const hasCounter = useHasCounter(register);
  const isRemoved = record?.state === removedState;
  const isNumberOnly = isRemoved && record.fields.length + record.holders.length === 0;
  const title = recordTitleOf(words.terms.profile, record, useShell().language);
  return (
    <div class="registers">
      <RecordHeading
        parents={[
          { href: searchHref(register), label: registerTitleOf({ name: register, title: rules?.title ?? register }) },
        ]}
        title={title ?? words.record.title(number)}
        tabTitle={(hasCounter && title) || words.record.title(number)}
      >
        {record && hasCounter === false && <RecordAbout words={words} record={record} hasTitle={title !== undefined} />}
      </RecordHeading>
      <RecoveryNotice register={register} />
      {problem && (
        <>
          {isLostNumberError(problem) ? (
            <LostNumbersPart register={register} number={number} />
          ) : (
            <FailureAlert words={words} error={problem} />
          )}
          <p>
            <a href={searchHref(register)}>{words.record.searchAgain}</a>
          </p>
        </>
      )}
      {!record && !problem && <p role="status">{words.loading}</p>}
      {record?.isUnderReview && <Alert tone="warning" isStatic {...words.history.review} />}
      {record && <FeedOrigin record={record} />}
      {record && hasCounter && !isNumberOnly && (
        <CounterPart register={register} record={record}>
          {isStaff && !isRemoved && <IssueExtract words={words} record={record} session={session} />}
          {mayCorrect && (
            <p>
              <a href={correctionHref(register, number)}>{words.terms.correction.action}</a>
            </p>
          )}
        </CounterPart>
      )}
      {record && hasCounter && (isFromFeed(record) || record.steps.some(({ corrects }) => corrects)) && (
        <RecordHistory words={words} record={record} mayCorrect={mayCorrect} />
      )}
      {record && hasCounter === false && !isNumberOnly && (
        <RecordDetails words={words} record={record} rules={rules} staffSession={isStaff ? session : undefined} />
      )}
      {(problem || record) && !isStaff && hasCounter === false && (
        <PassPrompt
          terms={words.terms}
          register={register}
          showsIfPublic
          hidesIfUnavailable={rules && isPublicRegister(rules)}
        />
      )}
    </div>
  );
}

/** The kind of entry that hides the record from the public, if it has one. */
function findSealing({ entries }: RegisterRecord): string | undefined {
  return [expungementKind, sealKind].find((kind) => entries.some((entry) => entry.kind === kind));
}

interface RecordAboutProps {
  readonly words: RegisterWords;
  readonly record: RegisterRecord;
  /** Whether the heading lacks the number. */
  readonly hasTitle: boolean;
}

/** "In force · Record 1089 · Version 5, since December 30, 2026" */
function RecordAbout({ words, record, hasTitle }: RecordAboutProps): VNode {
  const sealing = findSealing(record);
  const lastStep = record.steps.at(-1);
  return (
    <>
      <span class="usa-tag">{formatRecordState(words.terms, record)}</span>{" "}
      {sealing && (
        <>
          <span class="usa-tag">{formatTerm(words.terms.entries, sealing)}</span>{" "}
        </>
      )}
      {hasTitle && `${words.record.title(record.number)} · `}
      {words.record.version(record.version)}
      {lastStep && (
        <>
          , {words.record.since} <Time at={lastStep.registeredAt} isDateOnly />
        </>
      )}
    </>
  );
}

interface RecordDetailsProps {
  readonly words: RegisterWords;
  readonly record: RegisterRecord;
  /** Undefined until the register's rules are loaded. */
  readonly rules: Rules | undefined;
  /** Undefined unless the reader is on the staff. */
  readonly staffSession: Session | undefined;
}

function RecordDetails({ words, record, rules, staffSession }: RecordDetailsProps): VNode {
  const isStaff = staffSession !== undefined;
  const { terms } = words;
  const state = recordStateOf(record);
  const people = createPeople({ record, ownParties: readOwnPasskeys().map(({ party }) => party) });
  const { register, number, outline, steps } = record;
  const { version = 0, opened: successors = [] } = steps.at(-1) ?? {};
  // Predecessors ("from") are left out here, because the history section links to them.
  const relatedNumbers = (record.links ?? []).flatMap(({ kind, record: linkedNumber }) =>
    kind === "from" || kind === "freeze" ? [] : [linkedNumber],
  );
  const isRemoved = record.state === removedState;
  const hasSuccessors = version > 1 && successors.length > 0;
  const isErased = rules !== undefined && isExpunged(rules, state);
  const isOrder = rules !== undefined && rules.kind === "court";
  // The log would name a sealed order if it got an extract.
  const isSealedOrder = isOrder && findSealing(record) !== undefined;
  // A court that still has rules without certified copies needs the note on what an extract publishes too.
  const Extract = isOrder || (rules !== undefined && freezesLinks(rules)) ? OrderExtract : IssueExtract;
  const acceptsSteps =
    rules === undefined ||
    (!isErased && ordinaryStepsOf(rules).some(([, { from }]) => from.includes(record.expiredFrom ?? record.state)));
  const isPublic = rules !== undefined && isPublicRegister(rules);
  const isOwn = [...record.holders, ...record.entries].some(({ party = "" }) => people.isYou(party));
  // In a register that is not public, a list may be empty only because its items are hidden, so the page must not say
  // "none".
  const seesEverything = isPublic || isStaff;
  const isRegistrar = isStaff && hasPermissionIn(staffSession, register, "register:decide");
  return (
    <>
      {rules && !seesEverything && <p>{words.record.partial}</p>}
      {record.ledger && !["in force", "absent"].includes(record.ledger.state) && (
        <div class="stopped" role="alert">
          <Icon name="replaced" /> {words.record.inDoubt}
        </div>
      )}
      <BlockedNotice words={words.record.blocked} record={record} rules={rules} />
      {hasSuccessors && (
        <div class="stopped">
          <Icon name="replaced" />{" "}
          <RecordLinks label={words.record.continuesIn} register={register} numbers={successors} />
        </div>
      )}
      <FrozenRecords terms={terms} links={record.links} />
      {relatedNumbers.length > 0 && (
        <RecordLinks label={`${terms.change.linked}:`} register={register} numbers={relatedNumbers} />
      )}
      <RecordBody
        picture={outline !== undefined && <IndexMap words={terms.map} record={record} />}
        actions={
          <>
            <CertificateButtons terms={terms} record={record} />
            {isPublic && isOwn && !isStaff && <DocumentDownload terms={terms} record={record} hasWallet={false} />}
            {isOrder &&
              !isRemoved &&
              !isErased &&
              (isRegistrar ? (
                <OrderCopyButtons record={record} rules={rules} session={staffSession} />
              ) : (
                <OrderCopyHint />
              ))}
            {acceptsSteps && (
              <p class="buttons">
                <a class="usa-button" href={applyHref(register, number)}>
                  {words.record.apply}
                </a>
              </p>
            )}
            {isPublic && !isOwn && !isStaff && (
              <p>
                <a href={getCopyHref(register)}>{words.record.getExtract}</a>
              </p>
            )}
            {staffSession && rules && !isSealedOrder && !isRemoved && (
              <Extract words={words} record={record} session={staffSession} />
            )}
          </>
        }
      >
        {!isErased && <Particulars words={words} record={record} />}
        {(seesEverything || record.holders.length + record.entries.length > 0) && (
          <RecordRights
            words={words}
            terms={terms}
            people={people}
            record={record}
            rules={rules}
            state={state}
            isStaff={isStaff}
          />
        )}
      </RecordBody>
      {record.applications.length > 0 && (
        <RecordApplications words={words} record={record} people={people} rules={rules} />
      )}
      <LinkedFrom words={words} record={record} />
      {steps.length > 0 && <RecordHistory words={words} record={record} mayCorrect={isRegistrar && !isErased} />}
      {isPublic && <FollowRecord words={words} register={register} number={number} />}
    </>
  );
}

/** A notice that a court or a holder has blocked the record, which everybody must see first. */
function BlockedNotice({
  words,
  record,
  rules,
}: {
  readonly words: RegisterWords["record"]["blocked"];
  readonly record: RegisterRecord;
  readonly rules: Rules | undefined;
}): VNode | null {
  const blockingEntries = record.entries.filter(({ kind }) => rules?.entries[kind]?.stops === "all");
  if (blockingEntries.length === 0) return null;
  const isCourt = blockingEntries.some(({ kind }) => rules?.entries[kind]?.unless === "order");
  const orders = [...new Set(blockingEntries.flatMap(({ order }) => order ?? []))];
  return (
    <p class="stopped">
      <Icon name="lock" />
      <span>
        {isCourt ? words.court : words.holder} {orders.length > 0 && words.orders(orders.join(", "))}
      </span>
    </p>
  );
}

/** The land, and the record's other fields. */
function Particulars({
  words,
  record,
}: {
  readonly words: RegisterWords;
  readonly record: RegisterRecord;
}): VNode | null {
  const { language } = useShell();
  const { parcels, fields } = record;
  const { record: labels, terms } = words;
  // Outlines are shown on the map, not in this list.
  const listedFields = fields.filter(({ name }) => name !== "outline" && name !== "geometry");
  if (parcels.length + listedFields.length === 0) return null;
  return (
    <LabeledRows
      rows={[
        ...parcels.map((parcel) => ({
          label: labels.parcel,
          value: parcel.number,
          note: formatAreaWithEstimate(parcel, language),
        })),
        ...listedFields.map(({ name, value }) => ({
          label: formatTerm(terms.fields, name),
          value: formatFieldValue(terms, value) ?? <span class="rows__note">{labels.notPublic}</span>,
        })),
      ]}
    />
  );
}
