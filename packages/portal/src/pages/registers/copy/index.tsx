/**
 * The page behind a certified copy's QR code, `…/copies/NUMBER?version=…`. A genuine code can be pasted onto forged
 * pages, so the page vouches for the record alone, and offers today's copy to compare.
 */

import type { RegisterRecord } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { choiceLabel, profileLabelOf } from "@attestry/core/internal/register";
import { isPublicRegister } from "@attestry/core/register";
import type { VNode } from "preact";
import { encryptedParameter } from "../../../addresses/typed-values.ts";
import { agency } from "../../../agency.ts";
import type { PageProps } from "../../../page-props.ts";
import { AgencyContact } from "../../../parts/agency-contact.tsx";
import { AskedAt } from "../../../parts/asked-at.tsx";
import { LabeledRows } from "../../../parts/labeled-rows.tsx";
import { formatIsoDate } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { standingNow } from "../../../use-ask-again.ts";
import { unknownCodeFinding, useCurrentAnswer } from "../../../use-current-answer.ts";
import { loadTrustInput } from "../../../verify/trust-store.ts";
import { requestVerification } from "../../../verify/verifier.ts";
import type { VerifyResult } from "../../../verify/verify-messages.ts";
import type { words as en } from "../../../words/en/register-copy.ts";
import { type CounterContext, loadCounterContext } from "../counter/counter-context.ts";
import { CounterError } from "../counter/counter-error.tsx";
import { LostNumbersPart } from "../counter/counter-part.tsx";
import { PaperButtons } from "../counter/paper-buttons.tsx";
import { Notice } from "../notice.tsx";
import { OrderAnswer } from "../order/order-answer.tsx";
import { isLostNumberError, registers } from "../register-client.ts";
import { readRoute, recordHref } from "../register-hrefs.ts";
import { StandingNotice } from "../standing-notice.tsx";
import { UnreadableCode } from "../unreadable-code.tsx";
import "../../../style/registers.scss";
import "../../../style/answer.scss";

type Words = typeof en;

const fieldOf = (record: RegisterRecord | undefined, field: string): string | undefined =>
  record?.fields.find(({ name }) => name === field)?.value;

const isUnknown = (error: unknown): boolean => hasCode("NOT_FOUND")(error) && !isLostNumberError(error);

export function Page(props: PageProps<Words>): VNode {
  if (props.route.query.has(encryptedParameter)) return <UnreadableCode title={props.words.title} />;
  const code = props.route.query.get("order");
  const { register, number } = readRoute(props.route);
  return code === null ? (
    <InstrumentAnswer {...props} />
  ) : (
    <OrderAnswer register={register} number={number} code={code} />
  );
}

function InstrumentAnswer({ words, route }: PageProps<Words>): VNode {
  const { register, number } = readRoute(route);
  const issued = route.query.get("issued");
  const copy = { register, record: number, issuedAt: issued === null ? undefined : Number(issued) };
  const version = route.query.get("version") ?? "";
  const { value, problem, times, isOld } = useCurrentAnswer(
    async () =>
      Promise.all([
        // First, so that no other error hides that this register has no such copies.
        await loadCounterContext(register, undefined),
        registers.record(register, number).catch(fallbackIf(isUnknown, undefined)),
        requestVerification({ notary: location.origin, trust: loadTrustInput(), copy }),
      ]),
    `${route.path} ${issued} ${version}`,
    ([context, record, result]) => (findCodeProblem(context, record, version, result) ? unknownCodeFinding : result),
  );
  if (problem?.data["fault"] === "no_counter") return <IncompleteLink words={words} />;

  const [context, record, result] = value ?? [];
  const problemOfCode = context && result && findCodeProblem(context, record, version, result);
  const agencyName = agency?.name ?? words.thisOffice;
  return (
    <div class="registers answer">
      <h1>
        <bdi>{words.heading(number)}</bdi>
      </h1>
      {isLostNumberError(problem) ? (
        <LostNumbersPart register={register} number={number} />
      ) : (
        <CounterError words={words.counter} error={problem} />
      )}
      {!value && !problem && <p role="status">{words.counter.loading}</p>}
      {problemOfCode !== undefined && (
        <Notice tone={problemOfCode === "closed" ? "open" : "bad"} heading={words[problemOfCode].heading(agencyName)}>
          <p>{words[problemOfCode].text}</p>
          <AskedAt times={times} />
        </Notice>
      )}
      {result && problemOfCode === undefined && (
        <StandingNotice
          words={words.verdicts}
          standing={standingNow(result.standing, isOld)}
          register={register}
          inForce={{ heading: words.current.heading(agencyName), text: words.current.text }}
        >
          {result.standing.state === "in_force" && Number(version) !== record?.version && <p>{words.changed}</p>}
          <AskedAt times={times} />
        </StandingNotice>
      )}
      {context && record && problemOfCode !== "unknown" && (
        <Comparison words={words} context={context} record={record} />
      )}
      <AgencyContact />
    </div>
  );
}

/** Without a recording desk, only a court issues copies, and their links end with a code. */
function IncompleteLink({ words }: { readonly words: Words }): VNode {
  return (
    <div class="registers answer">
      <h1>{words.title}</h1>
      <Notice tone="open" heading={words.incomplete.heading}>
        <p>{words.incomplete.text}</p>
      </Notice>
      <AgencyContact />
    </div>
  );
}

/**
 * `unknown`: the office cannot have issued a copy with that code. `closed`: the log does not say whose copies are whose.
 * @param version as the code has it
 */
function findCodeProblem(
  { rules }: CounterContext,
  record: RegisterRecord | undefined,
  version: string,
  { verdict }: VerifyResult,
): "unknown" | "closed" | undefined {
  if (verdict === "not_found") return isPublicRegister(rules) ? "unknown" : "closed";
  const isVersion = /^[1-9]\d*$/.test(version) && Number(version) <= (record?.version ?? Number.POSITIVE_INFINITY);
  return isVersion ? undefined : "unknown";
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
