/** A record of a register that has a counter: its lines of the index, also the wrong ones, and its copies. */

import type { RegisterRecord } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import {
  accessOf,
  accessOfRecord,
  choiceLabel,
  counterDataFields,
  type FeeSchedule,
  feeCorrectionStepName,
  findVoidingOrder,
  hasPublicCopies,
  isTypedField,
  listProfileFields,
  parseStepMeaning,
  parseWrongReferences,
  profileLabelOf,
  removedState,
  removedValue,
  rescanStepName,
  voidLinkKind,
} from "@attestry/core/internal/register";
import { parseMoney } from "@attestry/core/register";
import { type ComponentChildren, Fragment, type VNode } from "preact";
import { useState } from "preact/hooks";
import { LabeledRows } from "../../../parts/labeled-rows.tsx";
import { SharedPaperLanguage } from "../../../parts/paper-language.tsx";
import { RecordBody } from "../../../parts/record-layout.tsx";
import { ScanViewer } from "../../../parts/scan-viewer.tsx";
import { formatIsoDate, Time } from "../../../parts/time.tsx";
import { hasPermission, type Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { findRecord, pollUntilIndexed, registers } from "../register-client.ts";
import { recordHref } from "../register-hrefs.ts";
import { CorrectionForm } from "./amend-instrument.tsx";
import { type CounterContext, type CounterWords, loadCounterContext } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";
import { CounterNav } from "./counter-nav.tsx";
import { EarlierVersions } from "./earlier-versions.tsx";
import { describeFeeChange } from "./fee-change.tsx";
import { FeeCorrectionForm } from "./fee-correction-form.tsx";
import { RecordedAgainNotice } from "./lost-notices.tsx";
import { OnRecordNotice } from "./on-record-notice.tsx";
import { pageUrlOf, recordedPagesOf } from "./page-arrangement.ts";
import { type Paper, PaperButtons } from "./paper-buttons.tsx";
import { RescanForm } from "./rescan-form.tsx";
import { ShieldForm } from "./shield-form.tsx";
import { VoidForm, VoidNotice } from "./void-form.tsx";
import "../../../style/counter.scss";

export interface InstrumentProps {
  readonly words: CounterWords;
  readonly record: RegisterRecord;
  readonly session: Session;
  /** Further actions, if the paper was recorded. They start anew after a change, which outdates what they have issued. */
  readonly children?: ComponentChildren;
}

const isRecordedInError = ({ steps }: RegisterRecord): boolean => steps[0]?.canceledBy !== undefined;

export function Instrument({ words, record: initialRecord, session, children }: InstrumentProps): VNode {
  const { register, number } = initialRecord;
  const [record, setRecord] = useState(initialRecord);
  const [previousRecord, setPreviousRecord] = useState(initialRecord);
  const [showsVersions, setShowsVersions] = useState(false);
  const { value: context, problem } = useRemote(() => loadCounterContext(register, session), register);
  const { language } = useShell();
  const isClerk = hasPermission(session, "register:decide");
  const hasBill = isClerk && context !== undefined && record.fields.some(({ name }) => name === "counter-bill");
  const { value: billing, problem: billingProblem } = useRemote(
    async () => (hasBill ? context.client.versions(number) : undefined),
    `${number} ${hasBill}`,
  );
  if (context === undefined)
    return problem ? <CounterError words={words} error={problem} /> : <p role="status">{words.loading}</p>;
  // A dash in one of the counter's own fields is what a canceled entry has left.
  const fields = record.fields.filter(({ name, value }) => value !== removedValue || isTypedField(name));
  const fieldValues = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  const isCanceled = isRecordedInError(record);
  const isRecorded = record.state !== "rejected" && !isCanceled;
  const steps = record.steps.filter(({ canceledBy }) => canceledBy === undefined);
  // Only to a clerk does a missing value mean that it was erased.
  const access = isClerk
    ? accessOfRecord(context.profile, fieldValues)
    : accessOf(context.profile, fieldValues["kind"] ?? "", fieldValues["old-kind"]);
  const voidedBy = isCanceled ? undefined : findVoidingOrder(record.links ?? [], fieldValues["counter-wrong"]);
  const isImageOpen = isRecorded && (fieldValues["copy"] === "whole" || fieldValues["copy"] === "redacted");
  // Staff get the stored value of `copy`, which their forms need.
  const mayPublicGetImage =
    isRecorded &&
    access === "public" &&
    hasPublicCopies(context.rules) &&
    !record.isUnderReview &&
    record.state !== removedState;
  const availablePapers: Record<Paper, unknown> = {
    "certified-copy":
      access === "public"
        ? isImageOpen
        : isClerk && fieldValues["counter-scan"] && (isImageOpen || !fieldValues["protected"]),
    "stamped-copy": isClerk && fieldValues["counter-scan"],
    receipt: isClerk && fieldValues["counter-bill"],
    notice: isClerk && !isRecorded,
  };
  const papers = (Object.keys(availablePapers) as Paper[]).filter(
    (kind) => !isCanceled && availablePapers[kind] && (kind !== "certified-copy" || record.state !== removedState),
  );
  const scanId = isClerk && isRecorded ? fieldValues["counter-scan"] : undefined;
  const keptPages = recordedPagesOf(fieldValues);
  // A clerk sees all of a page, and everybody else what a certified copy would show.
  const pictureUrlOf = (page: number): string =>
    scanId === undefined
      ? `/v1/registers/${encodeURIComponent(register)}/records/${encodeURIComponent(number)}/pages/${page}`
      : pageUrlOf(register, scanId, keptPages[page - 1] ?? { page, turns: 0 });
  const bringsScan = (step: RegisterRecord["steps"][number]): boolean =>
    ["record", rescanStepName].includes(step.name) || parseStepMeaning(step).documents.length > 0;
  const lastRescan = steps.findLast(({ name }) => name === rescanStepName);
  const hasVersions = lastRescan !== undefined || steps.some(({ name }) => name === feeCorrectionStepName);
  const amendProps = {
    words,
    context,
    record,
    fieldValues,
    billingProfile: billing?.fees && { ...context.profile, fees: billing.fees as unknown as FeeSchedule },
    feeChange: describeFeeChange(words.versions, previousRecord, record, language),
    async onChanged() {
      setRecord(await registers.record(register, number));
      setPreviousRecord(record);
    },
  };
  return (
    <div class="counter">
      {!isRecorded && <p class="stopped">{isCanceled ? words.wasCanceled : words.wasRejected}</p>}
      {voidedBy !== undefined && <VoidNotice words={words} register={register} order={voidedBy} />}
      {isRecorded && voidedBy === undefined && (
        <OnRecordNotice key={record.version} words={words} register={register} number={number} />
      )}
      {lastRescan && steps.find(bringsScan) !== lastRescan && (
        <p>
          {words.versions.rescannedOn} <Time at={lastRescan.registeredAt} isDateOnly />.
        </p>
      )}
      <RecordedAgainNotice words={words.lost} record={record} />
      {access !== "public" && <p>{words.access.notices[access]}</p>}
      <RecordBody
        picture={
          (scanId !== undefined || (access === "public" && isImageOpen)) && (
            <ScanViewer
              key={lastRescan?.version}
              urlOf={pictureUrlOf}
              pageCount={Number(fieldValues["pages"]) || undefined}
            />
          )
        }
        actions={
          <SharedPaperLanguage isOffered={papers.length > 0 || (isRecorded && Boolean(children))}>
            {isRecorded && access === "public" && !availablePapers["certified-copy"] && <p>{words.noCopy}</p>}
            {isClerk && access === "public" && scanId && !isImageOpen && <p>{words.awaitsRelease}</p>}
            <PaperButtons words={words} context={context} number={number} kinds={papers} />
            {isRecorded && <Fragment key={record.version}>{children}</Fragment>}
          </SharedPaperLanguage>
        }
      >
        <Particulars
          context={context}
          fieldValues={mayPublicGetImage ? fieldValues : { ...fieldValues, copy: "withheld" }}
        />
        {(isRecorded || record.entries.length > 0) && <IndexLines words={words} context={context} record={record} />}
        <RelatedInstruments key={record.version} words={words} context={context} record={record} />
      </RecordBody>
      {isClerk && isRecorded && <CorrectionForm {...amendProps} />}
      {isClerk && isRecorded && <RescanForm {...amendProps} />}
      {isClerk && isRecorded && <FeeCorrectionForm {...amendProps} />}
      <CounterError words={words} error={billingProblem} />
      {/* The black areas of an earlier scan must not stay in the form. */}
      {isClerk && <ShieldForm key={`shield ${lastRescan?.version}`} {...amendProps} />}
      {isClerk && isRecorded && voidedBy === undefined && <VoidForm {...amendProps} />}
      {isClerk && hasVersions && (
        <details class="counter__more" onToggle={(event) => setShowsVersions(event.currentTarget.open)}>
          <summary>{words.versions.earlier}</summary>
          {showsVersions && <EarlierVersions key={record.version} words={words} context={context} number={number} />}
        </details>
      )}
      <CounterNav words={words} register={register} isClerk={isClerk} />
    </div>
  );
}

function Particulars({
  context: { rules, profile },
  fieldValues,
}: {
  readonly context: CounterContext;
  readonly fieldValues: Partial<Record<string, string>>;
}): VNode {
  const { language } = useShell();
  // A feed brings fields that no form asks for, such as the price.
  const fields = new Set([...listProfileFields(rules, profile), ...Object.keys(fieldValues).filter(isTypedField)]);
  const rows = [...fields].flatMap((field) => {
    const value = fieldValues[field];
    if (value === undefined || counterDataFields.includes(field)) return [];
    const fee = field === "fee" ? parseMoney(value, undefined) : undefined;
    const displayValue =
      (typeof fee === "object" && formatAmount(fee, language)) ||
      (value.length >= 10 && formatIsoDate(value, language)) ||
      choiceLabel(profile, field, value, language);
    return { label: profileLabelOf(profile, "fields", field, language), value: displayValue };
  });
  return <LabeledRows rows={rows} />;
}

interface InstrumentPartProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly record: RegisterRecord;
}

/** Staff see a corrected line, and the public only when it was corrected. A line that was added later has its own time. */
function IndexLines({ words, context: { profile, roles }, record: { entries, steps } }: InstrumentPartProps): VNode {
  const { language } = useShell();
  const currentLines = entries.map(({ id, kind, name }) => {
    const step = steps.slice(1).find(({ application }) => id.startsWith(`${application}.`));
    return { role: kind, name, at: step?.registeredAt, isWrong: false };
  });
  const correctedLines = steps.flatMap(({ changes = [], registeredAt: at }) =>
    changes.flatMap(({ verb, role, from: name }) =>
      verb === "end" && name !== undefined ? { role, name, at, isWrong: true } : [],
    ),
  );
  const rows = [...currentLines, ...correctedLines]
    .sort((a, b) => roles.indexOf(a.role) - roles.indexOf(b.role))
    .map(({ role, name = words.withheld, at, isWrong }) => ({
      label: profileLabelOf(profile, "entries", role, language),
      value: isWrong ? <del>{name}</del> : name,
      note: at && (
        <>
          {isWrong ? words.correctedOn : words.addedAt} <Time at={at} />
        </>
      ),
    }));
  const typedValues = steps.flatMap(({ changes = [], registeredAt: at }) =>
    changes.flatMap(({ verb, role: field, text = "" }) =>
      verb === "set" && (field === "kind" || isTypedField(field)) ? { field, text, at } : [],
    ),
  );
  const wrongValues = typedValues.flatMap(({ field, text }, index) => {
    const next = typedValues.slice(index + 1).find((later) => later.field === field);
    if (next === undefined || next.text === text) return [];
    return {
      label: profileLabelOf(profile, "fields", field, language),
      value: <del>{choiceLabel(profile, field, text, language)}</del>,
      note: (
        <>
          {words.correctedOn} <Time at={next.at} />
        </>
      ),
    };
  });
  return (
    <section aria-labelledby="lines">
      <h2 id="lines">{profileLabelOf(profile, "parts", "entries", language)}</h2>
      <LabeledRows rows={[...rows, ...wrongValues]} />
      {steps
        .filter(({ name }) => name === "correct-index")
        .map(({ version, registeredAt }) => (
          <p key={version} class="registers__small">
            {words.indexCorrectedOn} <Time at={registeredAt} />.
          </p>
        ))}
    </section>
  );
}

/** The instruments that this one names, and those that name it: a mortgage and its release show each other. */
function RelatedInstruments({
  words,
  context: { register, profile },
  record: currentRecord,
}: InstrumentPartProps): VNode {
  const { number, links = [] } = currentRecord;
  const { language } = useShell();
  const { value: rows = [], problem } = useRemote(async () => {
    const { linkedFrom } = await pollUntilIndexed(() => registers.linkedFrom(register, number));
    const incomingLinks = linkedFrom.filter((link) => link.register === register);
    const references = [
      ...links.map(({ record, kind }) => ({ otherNumber: record ?? "", isIncoming: false, linkKind: kind })),
      ...incomingLinks.map(({ record, kind }) => ({ otherNumber: record, isIncoming: true, linkKind: kind })),
    ];
    return Promise.all(
      references.map(async ({ otherNumber, isIncoming, linkKind }) => {
        const [outgoingLabel, incomingLabel] =
          linkKind === voidLinkKind
            ? [words.voiding.voidedBy, words.voiding.voids]
            : [words.refersTo, words.referredBy];
        const label = isIncoming ? incomingLabel : outgoingLabel;
        const otherRecord = await findRecord(register, otherNumber);
        const kind = otherRecord?.fields.find(({ name }) => name === "kind")?.value;
        const link = (
          <a href={recordHref(register, otherNumber)}>
            {`${kind ? choiceLabel(profile, "kind", kind, language) : ""} ${otherNumber}`.trim()}
          </a>
        );
        const wrongList = (isIncoming ? otherRecord : currentRecord)?.fields.find(
          ({ name }) => name === "counter-wrong",
        )?.value;
        if (otherRecord && isRecordedInError(otherRecord))
          return { label, value: <del>{link}</del>, note: words.balance.canceled(otherNumber) };
        if (parseWrongReferences(wrongList).includes(isIncoming ? number : otherNumber))
          return {
            label,
            value: <del>{otherRecord === undefined ? otherNumber : link}</del>,
            note: words.wrongReference,
          };
        return otherRecord === undefined
          ? { label, value: otherNumber, note: words.notIndexed }
          : { label, value: link };
      }),
    );
  }, number);
  if (rows.length === 0) return <CounterError words={words} error={problem} />;
  return (
    <section aria-labelledby="related">
      <h2 id="related">{words.related}</h2>
      <LabeledRows rows={rows} />
    </section>
  );
}
