/** The page `entry`: one entry with all its evidence, verified in the browser. A certificate's QR code leads here. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { agency } from "../../agency.ts";
import { triedAtOf } from "../../follow-answer.ts";
import type { PageProps } from "../../page-props.ts";
import { AgencyContact } from "../../parts/agency-contact.tsx";
import { Alert } from "../../parts/alert.tsx";
import { AskedAt } from "../../parts/asked-at.tsx";
import { CheckList } from "../../parts/check-list.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { LaterStatementNote } from "../../parts/later-statement.tsx";
import { Panel } from "../../parts/panel.tsx";
import { Progress } from "../../parts/progress.tsx";
import { VerdictBanner } from "../../parts/verdict-banner.tsx";
import { VerdictExplanation } from "../../parts/verdict-explanation.tsx";
import { VerdictSummary } from "../../parts/verdict-summary.tsx";
import { VerificationFacts } from "../../parts/verification-facts.tsx";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { AmendPanel } from "./amend-panel.tsx";
import type { EntryWords } from "./entry-words.ts";
import { EvidenceChain } from "./evidence-chain.tsx";
import type { UnfinishedStoring } from "./stored-version.ts";
import { UnfinishedAlert } from "./unfinished-alert.tsx";
import { type EntryState, useEntry } from "./use-entry.ts";
import "../../style/entry.scss";
import "../../style/answer.scss";

/** Core's `scanContentType`, copied because importing it would add the code for row proofs to the page. */
const guardScanContentType = "application/vnd.attestry.guard-scan+json";

export function Page({ words, route }: PageProps<EntryWords>): VNode {
  return <EntryAnswer words={words} index={Number(route.params["index"])} />;
}

export function EntryAnswer({ words, index }: { readonly words: EntryWords; readonly index: number }): VNode {
  const { state, compare, refresh } = useEntry(index);
  const provenResult = state.result && isProven(state.result) ? state.result : undefined;
  const title = provenResult?.record ?? words.heading(index);
  const origin = provenResult?.report?.entry?.origin;

  const [amended, setAmended] = useState<{ index: number; unfinished: UnfinishedStoring | undefined }>();
  const unfinished = amended?.index === index ? amended.unfinished : undefined;
  const showAmendment = (storing: UnfinishedStoring | undefined): Promise<void> => {
    setAmended({ index, unfinished: storing });
    return refresh();
  };
  return (
    <div class="entry answer">
      <h1>{title}</h1>
      {origin !== undefined && <p class="intro">{words.agencyLine(index, agency?.name ?? origin)}</p>}
      {unfinished && <UnfinishedAlert words={words.amend} storing={unfinished} />}
      <EntryProgress words={words} state={state} />
      {state.result && (
        <EntryResult words={words} index={index} state={state} result={state.result} onFiles={compare} />
      )}
      {state.problem === "unreadable" && (
        <FileDrop label={words.compare} action={words.choose} compact onFiles={compare} />
      )}
      {provenResult?.report?.later.length === 0 && state.contents !== undefined && (
        <AmendPanel key={index} words={words.amend} statement={state.contents.statement} onDone={showAmendment} />
      )}
    </div>
  );
}

/** Whether the proof was verified. An unverified claim must not become the page's title. */
function isProven({ report, outcome }: VerifyResult): boolean {
  return report?.statement !== undefined && outcome !== "invalid" && outcome !== "untrusted";
}

/** The progress, or an error. */
function EntryProgress({ words, state }: { readonly words: EntryWords; readonly state: EntryState }): VNode | null {
  const { result, hashing, problem } = state;
  if (hashing !== undefined) return <Progress label={words.hashing(hashing.name)} fraction={hashing.fraction} />;
  if (problem !== undefined) return <Alert tone="warning" heading={words[problem]} />;
  if (result === undefined) return <Progress label={words.checking} fraction={undefined} />;
  if (result.report === undefined && result.outcome === "not_found")
    return <Alert tone="warning" heading={words.missing.title} text={words.missing.text} />;
  return null;
}

interface EntryResultProps {
  readonly words: EntryWords;
  readonly index: number;
  readonly state: EntryState;
  readonly result: VerifyResult;
  onFiles(files: readonly File[]): void;
}

function EntryResult({ words, index, state, result, onFiles }: EntryResultProps): VNode | null {
  const { outcome, report, basis, record, ended } = result;
  const { contents, file, isUserInitiated } = state;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (isUserInitiated) heading.current?.focus(); // the focus moves only after the user has done something
  }, [isUserInitiated, triedAtOf(state)]);
  if (report === undefined && result.outcome === "not_found") return null;
  const { verdicts } = words;
  const relation = isProven(result) ? report?.statement?.relation : undefined;
  // For a guard's scan, the page offers no file comparison. Users would drop a row's proof, which is not the registered
  // document, and so would show as altered.
  const isScan = outcome === "registered" && report?.statement?.contentType === guardScanContentType;
  const isInForce = result.standing.state === "in_force" && !result.standing.isOnRecord;
  const ownHeadline = isScan ? words.scan : outcome === "registered" && isInForce && words.inForce;
  return (
    <>
      <VerdictBanner words={verdicts} result={result} headline={ownHeadline || undefined} headingRef={heading}>
        {isScan && (
          <p>
            <a href="/">{words.scan.verify}</a>
          </p>
        )}
        {ended !== undefined && outcome === "issuer_revoked" && (
          <p class="verdict__reason">
            {verdicts.facts.reason}: {ended.reason}
          </p>
        )}
        {relation && (
          <p class="verdict__reason">
            {words.relation[relation.kind]} {verdicts.facts.reason}: {relation.reason}
          </p>
        )}
        {report?.later.map((later) => (
          <LaterStatementNote key={later.index} words={verdicts} later={later} signer={report.statement?.issuer} />
        ))}
        <AskedAt times={state} />
      </VerdictBanner>
      <VerdictSummary words={verdicts} result={result} file={file} proofName={`entry-${index}.proof`} />
      {report?.statement !== undefined && !isScan && (
        <FileDrop
          label={file ? words.compareAnother : words.compare}
          action={words.choose}
          hint={file ? undefined : words.compareHint}
          compact
          onFiles={onFiles}
        />
      )}
      {(outcome === "registered" || outcome === "altered") && !isScan && <PaperInstructions words={words.paper} />}
      {report !== undefined && (
        <Panel title={verdicts.summary.details} className="details">
          <VerdictExplanation result={result} />
          {report.statement !== undefined && (
            <VerificationFacts words={verdicts.facts} report={report} record={record} />
          )}
          {contents !== undefined && <EvidenceChain words={words} result={result} contents={contents} />}
          <CheckList words={verdicts.checks} checks={report.checks} basis={basis} />
        </Panel>
      )}
    </>
  );
}

function PaperInstructions({ words }: { readonly words: EntryWords["paper"] }): VNode {
  return (
    <section class="paper" aria-labelledby="paper">
      <h2 id="paper">{words.heading}</h2>
      <p>{words.text}</p>
      <ol>
        {words.steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <AgencyContact />
    </section>
  );
}
