/**
 * The page behind a certified copy's QR code, `…/copies/NUMBER?version=…`. A genuine code can be pasted onto forged
 * pages, so the page vouches for the record alone, and offers today's copy to compare.
 */
import type { RegisterRecord } from "@attestry/core/client";
import { choiceLabel, findVoidingOrder, profileLabelOf } from "@attestry/core/internal/register";
import { isPublicRegister } from "@attestry/core/register";
import type { VNode } from "preact";
import { agency } from "../../../agency.ts";
import type { PageProps } from "../../../page-props.ts";
import { AgencyContact } from "../../../parts/agency-contact.tsx";
import { LabeledRows } from "../../../parts/labeled-rows.tsx";
import { formatIsoDate } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/register-copy.ts";
import { type CounterContext, loadCounterContext } from "../counter/counter-context.ts";
import { CounterError } from "../counter/counter-error.tsx";
import { PaperButtons } from "../counter/paper-buttons.tsx";
import { VoidNotice } from "../counter/void-form.tsx";
import { Notice } from "../notice.tsx";
import { findRecord } from "../register-client.ts";
import { readRoute, recordHref } from "../register-hrefs.ts";
import { copyStandingOf } from "./copy-standing.ts";
import "../../../style/registers.scss";
import "../../../style/answer.scss";

type Words = typeof en;

const tones = { current: "good", changed: "caution", unknown: "bad", closed: "open" } as const;

const fieldOf = (record: RegisterRecord | undefined, field: string): string | undefined =>
  record?.fields.find(({ name }) => name === field)?.value;

export function Page({ words, route }: PageProps<Words>): VNode {
  const { register, number } = readRoute(route);
  const { value, problem } = useRemote(
    () => Promise.all([loadCounterContext(register, undefined), findRecord(register, number)]),
    route.path,
  );
  const [context, record] = value ?? [];
  const isPublic = context !== undefined && isPublicRegister(context.rules);
  const standing = copyStandingOf(record, route.query.get("version") ?? "", isPublic);
  const voidedBy = findVoidingOrder(record?.links ?? [], fieldOf(record, "counter-wrong"));
  return (
    <div class="registers answer">
      <h1>
        <bdi>{words.heading(number)}</bdi>
      </h1>
      <CounterError words={words.counter} error={problem} />
      {!value && !problem && <p role="status">{words.counter.loading}</p>}
      {voidedBy !== undefined && <VoidNotice words={words.counter} register={register} order={voidedBy} />}
      {value && (
        <Notice
          tone={voidedBy !== undefined && standing === "current" ? "caution" : tones[standing]}
          heading={words[standing].heading(agency?.name ?? words.thisOffice)}
        >
          <p>{words[standing].text}</p>
        </Notice>
      )}
      {context && record && standing !== "unknown" && <Comparison words={words} context={context} record={record} />}
      <AgencyContact />
    </div>
  );
}

interface ComparisonProps {
  readonly words: Words;
  readonly context: CounterContext;
  readonly record: RegisterRecord;
}

function Comparison({ words, context, record }: ComparisonProps): VNode {
  const { language } = useShell();
  const { profile, roles, register } = context;
  const fieldRows = ["kind", "recorded", "pages"].map((field) => {
    const value = fieldOf(record, field);
    if (value === undefined) return undefined;
    const text = formatIsoDate(value, language) ?? choiceLabel(profile, field, value, language);
    return { label: profileLabelOf(profile, "fields", field, language), value: text };
  });
  const nameRows = roles.map((role) => {
    const names = record.entries.flatMap(({ kind, name = words.counter.withheld }) => (kind === role ? name : []));
    if (names.length === 0) return undefined;
    return { label: profileLabelOf(profile, "entries", role, language), value: <bdi>{names.join("; ")}</bdi> };
  });
  const hasPublicCopy = ["whole", "redacted"].includes(fieldOf(record, "copy") ?? "");
  return (
    <>
      <h2>{words.compare}</h2>
      <LabeledRows rows={[...fieldRows, ...nameRows]} />
      <p>{hasPublicCopy ? words.comparePages : words.counter.noCopy}</p>
      {hasPublicCopy && (
        <PaperButtons words={words.counter} context={context} number={record.number} kinds={["certified-copy"]} />
      )}
      <p>
        <a href={recordHref(register, record.number)}>{words.openRecord}</a>
      </p>
    </>
  );
}
