/**
 * The page behind an extract's QR code: whether the extract is still current, and what has been registered since. The
 * names that it shows come from the address's fragment, which no server gets.
 */

import { encodeHex, isAttestryError, type Verdict } from "@attestry/core";
import type { RegisterRecord, Standing, VersionStatus } from "@attestry/core/client";
import { freezesLinks } from "@attestry/core/internal/draft";
import { ifValid } from "@attestry/core/internal/fallback";
import { parsePaper } from "@attestry/core/internal/register";
import { standingOfVersion } from "@attestry/core/internal/standing";
import { isPublicRegister, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { encryptedFragmentPrefix } from "../../../addresses/typed-values.ts";
import { type AskTimes, type Finding, triedAtOf } from "../../../follow-answer.ts";
import type { PageProps } from "../../../page-props.ts";
import { AskedAt } from "../../../parts/asked-at.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { standingNow } from "../../../use-ask-again.ts";
import { unknownCodeFinding, useCurrentAnswer } from "../../../use-current-answer.ts";
import { useRemote } from "../../../use-remote.ts";
import { loadTrustInput } from "../../../verify/trust-store.ts";
import { requestStatusProof, requestVerification } from "../../../verify/verifier.ts";
import type { VerifyResult } from "../../../verify/verify-messages.ts";
import type { words as en } from "../../../words/en/register-extract.ts";
import { LostNumbersPart } from "../counter/counter-part.tsx";
import { Notice } from "../notice.tsx";
import { ParcelInstruments } from "../parcel-instruments.tsx";
import { fetchRules, isLostNumberError, registers } from "../register-client.ts";
import { readRoute, recordHref } from "../register-hrefs.ts";
import { StandingNotice } from "../standing-notice.tsx";
import { formatTerm, localizeText, registerTitleOf } from "../terms.ts";
import { UnreadableCode } from "../unreadable-code.tsx";
import { CheckExtractFile } from "./check-extract-file.tsx";
import { ExtractFacts } from "./extract-facts.tsx";
import "../../../style/registers.scss";
import "../../../style/answer.scss";

type Words = typeof en;

interface ExtractPageData {
  /** Undefined for a version that the notary does not know. */
  readonly status: VersionStatus | undefined;
  /** By the notary's word. It counts for an address without signed facts. */
  readonly standing?: Standing | undefined;
  /** The record, which is needed for the status proof. Only a public register has such proofs. */
  readonly record?: RegisterRecord | undefined;
  readonly rules: Rules;
}

async function loadExtractStatus(
  register: string,
  number: string,
  version: number,
  fragment: string,
  code: string | undefined,
): Promise<ExtractPageData> {
  const rules = await fetchRules(register);
  if (!Number.isSafeInteger(version) || version < 1) return { status: undefined, rules };
  try {
    const record = isPublicRegister(rules) ? await registers.record(register, number) : undefined;
    // The server knows a hidden record only by the hash of the paper's facts, or by the code that is printed on it.
    const factsHash = ifValid(() => encodeHex(parsePaper(fragment).digest));
    const status = await registers.versionStatus(register, number, version, factsHash ?? code);
    if (fragment !== "") return { status, record, rules };

    // A hidden record does not say that it is in force, but a current certificate of it does.
    const { isClosed, ...answer } = await registers.standing(register, number, status.entryIndex);
    const standing = standingOfVersion(status.standing, {
      ...answer,
      ...(isClosed && !status.isCertificate && { isClosed }),
      ...(rules.kind === "recorder" && { isInstrument: true }),
    });
    return { status, standing, record, rules };
  } catch (error) {
    if (isAttestryError(error) && error.code === "NOT_FOUND" && !isLostNumberError(error))
      return { status: undefined, rules };
    throw error;
  }
}

/** Undefined without signed facts: the address was typed, or the extract is an older one. */
async function loadFacts(
  register: string,
  record: string,
  version: number,
  fragment: string,
): Promise<VerifyResult | undefined> {
  if (fragment === "") return undefined;
  return requestVerification({
    notary: location.origin,
    trust: loadTrustInput(),
    paper: { register, record, version, fragment },
  });
}

/** The verdicts on a QR code's facts after which the page says nothing else about the extract. */
const doubtsByVerdict: { readonly [verdict in Verdict]?: keyof Words["doubts"] } = {
  invalid: "not_issued",
  altered: "not_issued",
  not_found: "not_issued",
  untrusted: "unknown",
  issuer_revoked: "unknown",
  incomplete: "unknown",
};

/**
 * The address's fragment, which holds the extract's facts. It is remembered, because the link that skips the page's
 * header replaces it with "#main".
 */
function useFragment(): string {
  const fragment = useRef("");
  const { hash } = useShell().url;
  if (hash !== "#main") fragment.current = hash;
  return fragment.current;
}

/**
 * A certificate's code has the same address as an extract's. In a register that issues certificates, the paper in
 * somebody's hand is nearly always one of those, so the page speaks of a certificate.
 */
function withPaperWords(words: Words): Words {
  const { profile } = words.terms;
  const titles = new Set(Object.values(profile?.certificates ?? {}).map(({ title }) => localizeText(title)));
  if (titles.size === 0) return words;
  const { heading, current, unknown } = words.certificate;
  const [title] = titles.size === 1 ? titles : [];
  return {
    ...words,
    heading: (number) => heading(title, number),
    current: { ...words.current, heading: current },
    unknown: { ...words.unknown, heading: unknown },
  };
}

export function Page({ words: extractWords, route }: PageProps<Words>): VNode {
  const words = withPaperWords(extractWords);
  const fragment = useFragment();
  if (fragment.startsWith(encryptedFragmentPrefix))
    return <UnreadableCode title={words.heading(readRoute(route).number)} />;
  return <ExtractAnswer words={words} route={route} fragment={fragment.slice(1)} />;
}

function ExtractAnswer({ words, route, fragment }: PageProps<Words> & { readonly fragment: string }): VNode {
  const { register, number } = readRoute(route);
  const version = Number(route.query.get("version"));
  // A code that was typed incompletely counts as none.
  const code = route.query
    .get("code")
    ?.toLowerCase()
    .match(/^[0-9a-f]{12}$/)?.[0];
  const { value, problem, times, isOld } = useCurrentAnswer(
    () =>
      Promise.all([
        loadExtractStatus(register, number, version, fragment, code),
        loadFacts(register, number, version, fragment),
      ]),
    `${route.path} ${version} ${code} ${fragment}`,
    ([{ standing }, paperResult]): Finding => paperResult ?? { ...unknownCodeFinding, ...(standing && { standing }) },
  );
  const [pageData, paperResult] = value ?? [];
  // If the QR code's facts are not confirmed, the page must not say "Still current", which would vouch for a forgery.
  // Damaged facts find no hidden record, and so have no status.
  const doubt =
    paperResult && (pageData?.status || paperResult.verdict === "invalid")
      ? doubtsByVerdict[paperResult.verdict]
      : undefined;
  const standing = paperResult?.standing ?? pageData?.standing;
  return (
    <div class="registers answer" data-verdict={paperResult?.verdict}>
      <h1>{words.heading(number)}</h1>
      <p class="intro">
        {registerTitleOf({ name: register, title: pageData?.rules.title ?? register })}, {words.version(version)}
      </p>
      {problem &&
        (isLostNumberError(problem) ? (
          <LostNumbersPart register={register} number={number} />
        ) : (
          <FailureAlert words={words} error={problem} />
        ))}
      {!pageData && !problem && <p role="status">{words.loading}</p>}
      {doubt !== undefined && (
        <Notice tone={doubt === "unknown" ? "caution" : "bad"} heading={words.doubts[doubt].heading}>
          <p>{words.doubts[doubt].text}</p>
          <AskedAt times={times} />
        </Notice>
      )}
      {pageData && doubt === undefined && (
        <ExtractValidity
          words={words}
          status={pageData.status}
          standing={standing && standingNow(standing, isOld)}
          register={register}
          record={pageData.record}
          times={times}
        />
      )}
      {pageData && freezesLinks(pageData.rules) && standing?.state === "ended" && standing.reason === "replaced" && (
        <p class="stopped">{words.changedOrder}</p>
      )}
      {paperResult?.paper && doubt === undefined && (
        <ExtractFacts
          words={words}
          facts={paperResult.paper}
          isUnderReview={standing?.state === "unknown" && standing.cause === "review"}
        />
      )}
      {pageData?.record && doubt === undefined && (
        <ParcelInstruments key={JSON.stringify(standing)} register={register} number={number} />
      )}
      {pageData && (
        <>
          <h2>{paperResult === undefined ? words.paper.heading : words.paper.fileHeading}</h2>
          {paperResult === undefined && <p>{words.paper.text}</p>}
          <CheckExtractFile words={words.paper} verdicts={words.verdicts} extract={{ register, number, version }} />
          <div class="buttons">
            {isPublicRegister(pageData.rules) && (
              <a class="usa-button" href={recordHref(register, number)}>
                {words.paper.record}
              </a>
            )}
            <a class="usa-button usa-button--outline" href="/">
              {words.paper.verify}
            </a>
          </div>
        </>
      )}
    </div>
  );
}

interface ExtractValidityProps extends Pick<ExtractPageData, "status" | "standing" | "record"> {
  readonly words: Words;
  readonly register: string;
  readonly times: AskTimes;
}

interface ProvedTimeProps extends Pick<ExtractValidityProps, "words" | "times"> {
  readonly record: RegisterRecord;
}

/**
 * Shows the time of the log's status proof, or else that of the notary's answer. Only the first answer is proved, since
 * a new status proof can add an entry to the log.
 */
function ProvedTime({ words, record, times }: ProvedTimeProps): VNode {
  const firstTriedAt = useRef(triedAtOf(times)).current;
  const { register, number, steps } = record;
  const lastEntry = steps.at(-1)?.entryIndex ?? 0;
  const fetchProvedTime = (): Promise<number | undefined> =>
    requestStatusProof({ notary: location.origin, trust: loadTrustInput(), register, record: number, lastEntry });
  const { value: time } = useRemote(fetchProvedTime, `${register} ${number} ${lastEntry}`);
  if (time === undefined || triedAtOf(times) !== firstTriedAt) return <AskedAt times={times} />;
  return (
    <p data-asked>
      {words.currentAsOf} <Time at={time} />. {words.proved}
    </p>
  );
}

function ExtractValidity({ words, status, standing, register, record, times }: ExtractValidityProps): VNode {
  if (status === undefined || standing === undefined)
    return (
      <Notice tone="caution" heading={words.unknown.heading}>
        <p>{words.unknown.text}</p>
        <AskedAt times={times} />
      </Notice>
    );
  const isInForce = standing.state === "in_force";
  const isOnRecord = isInForce && standing.isOnRecord;
  const laterSteps = standing.state === "ended" ? status.since : [];
  return (
    <>
      <StandingNotice
        words={words.verdicts}
        standing={standing}
        register={register}
        inForce={isOnRecord ? undefined : words.current}
      >
        {isInForce && record !== undefined ? (
          <ProvedTime words={words} record={record} times={times} />
        ) : (
          <AskedAt times={times} />
        )}
      </StandingNotice>
      {laterSteps.length > 0 && <h2>{words.registeredSince}</h2>}
      <ol class="history">
        {laterSteps.map((step) => (
          <li key={step.version} class="history__step">
            <h3>{formatTerm(words.terms.steps, step.name)}</h3>
            <p>
              <Time at={step.registeredAt} isDateOnly />
            </p>
          </li>
        ))}
      </ol>
    </>
  );
}
