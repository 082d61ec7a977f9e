/** Shows a verdict for each document in a folder, or in a mail or ZIP archive that has no proof of its own. */

import { isManifestPath } from "@attestry/core";
import { isClipReport } from "@attestry/core/internal/clip-report";
import type { ManifestReport } from "@attestry/core/manifest";
import type { Ref, VNode } from "preact";
import type { Language } from "../../language.ts";
import { AskedText } from "../../parts/asked-at.tsx";
import { Button } from "../../parts/button.tsx";
import { Icon, type IconName } from "../../parts/icons.tsx";
import { isOnlyStored } from "../../parts/verdict-headline.ts";
import { useShell } from "../../shell.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { words as en } from "../../words/en/container.ts";
import { words as es } from "../../words/es/container.ts";
import { describeContainer } from "./container-notes.tsx";
import { headlineOf } from "./headline.ts";
import type { DocumentResult } from "./verify-documents.ts";
import type { VerifyWords } from "./verify-words.ts";

export interface ContainerResultsProps {
  readonly words: VerifyWords;
  /** Undefined for a folder. */
  readonly name: string | undefined;
  readonly documents: readonly DocumentResult[];
  /** Undefined for a folder. */
  readonly result: VerifyResult | undefined;
  /** Receives the focus. */
  readonly headingRef: Ref<HTMLHeadingElement>;
  /** Shows one document's whole result. */
  onOpen(files: readonly File[]): void;
}

/** @param own the container's own result; undefined for a folder */
export function containerTitle(
  documents: readonly DocumentResult[],
  own: VerifyResult | undefined,
  language: Language,
): string {
  const { documents: labels } = { en, es }[language];
  const fault = own && describeContainer(own, language).title;
  if (fault !== undefined) return fault;
  if (documents.some(({ result }) => result?.folder && result.verdict === "altered")) return labels.folder.altered;
  if (documents.some(isMissingManifest)) return labels.folder.missing;
  const reports = findClipReports(documents);
  const counted = documents.filter((document) => !reports.includes(document));
  const unansweredCount = counted.filter(isUnanswered).length;
  // A package vouches only that its exhibits are whole.
  const isPackage = documents.some(
    ({ result }) => result?.folder && result.verdict === "verified" && !isOnlyStored(result.standing),
  );
  const exhibitCount = isPackage ? counted.filter(({ result }) => result && isOnlyStored(result.standing)).length : 0;
  const title = labels.title(counted.filter(isGood).length + exhibitCount + unansweredCount, counted.length);
  return unansweredCount === 0 ? title : `${title}. ${labels.notKnownInForce(unansweredCount)}`;
}

function findClipReports(documents: readonly DocumentResult[]): DocumentResult[] {
  const listed = documents.map((document) => ({
    document,
    name: document.name,
    hasClaim: document.files.length !== 1 || Boolean(document.result?.report),
    isVerified: outcomeOf(document) === "verified",
  }));
  return listed.filter((candidate) => isClipReport(candidate, listed)).map(({ document }) => document);
}

function isMissingManifest({ name, result }: DocumentResult): boolean {
  return result === undefined && isManifestPath(name);
}

function outcomeOf({ result }: DocumentResult): string | undefined {
  return result?.outcome;
}

/** A file that was only stored is reliable as a stored file, but is no verified document. */
function isGood({ result }: DocumentResult): boolean {
  return result?.isReliable === true && !isOnlyStored(result.standing);
}

/** Nothing is wrong with a file that was only stored, but nobody vouches for it. */
function iconOf(document: DocumentResult): IconName {
  if (document.result !== undefined && isOnlyStored(document.result.standing)) return "info";
  return isGood(document) ? "check" : "warning";
}

/** Whether a document is verified, but nobody could say whether it holds today. */
function isUnanswered({ result }: DocumentResult): boolean {
  if (result?.outcome !== "verified" || result.isReliable || result.standing.state !== "unknown") return false;
  return ["unanswered", "stale", "register", "later_instruments", "source"].includes(result.standing.cause);
}

function describeTrackView({ result }: DocumentResult, words: typeof en.trackView): string {
  if (result?.verdict === "verified") return words.follows;
  if (result?.obstacle === "needs_source") return words.lacksSource;
  return result?.verdict === "altered" ? words.differs : words.asSource;
}

/** The names of its attachments that are known, and not good. */
function doubtfulAttachmentsOf({ result }: DocumentResult): string[] {
  const attachments = result?.attachments ?? [];
  return "refusal" in attachments
    ? []
    : attachments.flatMap(({ name, answer: { report, verdict, standing } }) =>
        report && (!["verified", "incomplete"].includes(verdict) || ["ended", "disputed"].includes(standing.state))
          ? name
          : [],
      );
}

export function ContainerResults({
  words,
  name,
  documents,
  result: own,
  headingRef,
  onOpen,
}: ContainerResultsProps): VNode {
  const { language } = useShell();
  const notes = own && describeContainer(own, language);
  if (documents.length === 0 && notes !== undefined)
    return (
      <>
        {notes.findings}
        {notes.skipped}
      </>
    );
  const { documents: labels, differences, clipReport } = { en, es }[language];
  const titleOf = (document: DocumentResult): string => {
    const { result } = document;
    if (result === undefined) return isMissingManifest(document) ? labels.missingList : labels.missing;
    const { folder, verdict } = result;
    if (folder === undefined || isOnlyStored(result.standing)) return headlineOf(words, result, language).title;
    return labels.folder[verdict === "verified" || verdict === "altered" ? verdict : "incomplete"];
  };
  // One headline serves several reasons, so a row that is not good also gives its own.
  const reasonOf = (document: DocumentResult): string | undefined => {
    const { result } = document;
    if (result === undefined || result.folder !== undefined || result.isTrackView) return undefined;
    if (isGood(document)) return result.report?.lateConfirmation && `${words.verdicts.late.title}.`;
    return result.outcome === "not_found" && !result.copyOf ? undefined : headlineOf(words, result, language).sentence;
  };
  const hasManifest = documents.some(({ result }) => result?.folder);
  const reports = findClipReports(documents);
  const checked = documents.filter((document) => !reports.includes(document));
  return (
    <>
      <section class="contents">
        <h2 ref={headingRef} tabIndex={-1}>
          {containerTitle(documents, own, language)}
        </h2>
        {notes?.findings}
        <p>
          {name === undefined ? labels.inFolder : labels.text(name)}{" "}
          {hasManifest ? labels.comparedWithManifest : labels.noManifest}
        </p>
        <ul>
          {checked.map((document, index) => (
            <li
              key={`${index} ${document.name}`}
              data-outcome={outcomeOf(document)}
              data-standing={document.result?.standing.state}
            >
              <Icon name={iconOf(document)} />
              <p>
                <strong>{titleOf(document)}</strong>
                <bdi>{document.name}</bdi>
                {reasonOf(document)}
                {document.answeredAt !== undefined && document.failedAt !== undefined && (
                  <span class="contents__difference">
                    <AskedText times={document} />
                  </span>
                )}
                {document.result?.isTrackView && (
                  <span class="contents__difference">
                    {describeTrackView(document, { en, es }[language].trackView)}
                  </span>
                )}
                <ManifestDifferences words={differences} report={document.result?.folder} />
                {doubtfulAttachmentsOf(document).map((attachmentName) => (
                  <span key={attachmentName} class="contents__difference">
                    {words.attachments.doubtful} <bdi>{attachmentName}</bdi>
                  </span>
                ))}
              </p>
              {/* A table or map cannot be verified apart from its source. */}
              {document.result !== undefined && !document.result.isTrackView && (
                <Button variant="unstyled" onClick={() => onOpen(document.files)}>
                  {document.result.folder === undefined ? labels.open : labels.signer}{" "}
                  <span class="usa-sr-only">({document.name})</span>
                </Button>
              )}
            </li>
          ))}
          {reports.map((report) => (
            <li key={report.name} class="contents__summary">
              <Icon name="info" />
              <p>
                <strong>{clipReport.title}</strong>
                <bdi>{report.name}</bdi>
                {clipReport.text}
              </p>
            </li>
          ))}
        </ul>
      </section>
      {notes?.skipped}
    </>
  );
}

interface ManifestDifferencesProps {
  readonly report: ManifestReport | null | undefined;
  readonly words: typeof en.differences;
}

function ManifestDifferences({ words, report }: ManifestDifferencesProps): VNode {
  return (
    <>
      {(["missing", "added", "changed"] as const).flatMap((kind) =>
        report?.[kind].map((path) => (
          <span key={`${kind} ${path}`} class="contents__difference">
            {words[kind]} <bdi>{path}</bdi>
          </span>
        )),
      )}
    </>
  );
}
