/**
 * The front page: anybody drops a file and learns who signed it, when, and whether it is unchanged. The file itself
 * never leaves the browser. Below that are links to the portal's other tasks.
 */

import type { VNode } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { prepareHashing } from "../../hash/hash-file.ts";
import { isMirror } from "../../mirror.ts";
import type { PageProps } from "../../page-props.ts";
import { FileDrop } from "../../parts/file-drop.tsx";
import { MirrorNotice } from "../../parts/mirror-notice.tsx";
import { Panel } from "../../parts/panel.tsx";
import { Progress } from "../../parts/progress.tsx";
import { useShell } from "../../shell.ts";
import { pinNotaryKeys } from "../../verify/first-contact.ts";
import { prepareVerifier } from "../../verify/verifier.ts";
import type { EntryLink } from "../../verify/verify-messages.ts";
import { headlineOf } from "./headline.ts";
import { Tasks } from "./tasks.tsx";
import { TrustPanel } from "./trust-panel.tsx";
import { type Container, useVerification, type VerificationStage } from "./use-verification.ts";
import { NextSteps, VerificationDetails, VerificationResult } from "./verification-result.tsx";
import type { VerifyWords } from "./verify-words.ts";
import "../../style/verify.scss";
import { formatSize } from "@attestry/core/internal/units";
import { Alert } from "../../parts/alert.tsx";
import { AskedAt } from "../../parts/asked-at.tsx";
import { Button } from "../../parts/button.tsx";
import { LazyOutdatedTrust } from "../../parts/lazy-outdated-trust.tsx";

export function Page({ words, route }: PageProps<VerifyWords>): VNode {
  const query = route.query.toString();
  const link = useMemo(() => linkOf(new URLSearchParams(query)), [query]);
  const verification = useVerification(typeof link === "object" ? link : undefined);
  const { stage, pendingLink, acceptFiles, cancel, reset, repeat } = verification;
  const { navigate } = useShell();
  const heading = useRef<HTMLHeadingElement>(null);
  const result = stage.kind === "done" ? stage.result : undefined;
  const container = containerOf(stage);

  useEffect(preload, []);
  useEffect(() => heading.current?.focus(), [stage.kind]); // asking again leaves the stage, and so the focus, as it is

  const startOver = (): void => {
    reset();
    if (link !== undefined) navigate(location.pathname);
  };

  const hasTrustProblem = stage.kind === "idle" && ["trust", "tooNewTrust", "pins"].includes(stage.problem ?? "");
  const trustPanel = (
    <TrustPanel words={words.trust} isNeeded={hasTrustProblem} {...(result && { result })} onChange={repeat} />
  );
  const containerResults = container && (
    <container.view.ContainerResults
      words={words}
      name={stage.kind === "done" ? stage.subject.file?.name : undefined}
      documents={container.documents}
      result={result}
      headingRef={heading}
      onOpen={acceptFiles}
    />
  );
  return (
    <div class="verify">
      <h1>{words.title}</h1>
      {isMirror && result === undefined && <MirrorNotice />}
      {stage.kind === "idle" && <p class="intro">{words.intro}</p>}
      {link === "bad" && <Alert isSlim tone="error" text={words.problems.link} />}
      {pendingLink !== undefined && stage.kind !== "done" && (
        <Alert tone="info" isStatic heading={words.link.title} text={words.link.text} />
      )}
      <LiveAnnouncement words={words} stage={stage} />
      {stage.kind === "idle" && <IdleView words={words} stage={stage} onFiles={acceptFiles} />}
      {(stage.kind === "hashing" || stage.kind === "comparing") && (
        <ReadProgress words={words} stage={stage} onCancel={cancel} />
      )}
      {stage.kind === "checking" && <Progress label={words.checking} fraction={undefined} />}
      {stage.kind === "done" && !container?.documents.length ? (
        <VerificationResult words={words} subject={stage.subject} result={stage.result} headingRef={heading}>
          <AskedAt times={stage} />
          <LazyOutdatedTrust result={stage.result} onReplaced={repeat} />
          {containerResults}
        </VerificationResult>
      ) : (
        containerResults
      )}
      {stage.kind === "idle" ? (
        <>
          {!isMirror && !hasTrustProblem && <Tasks words={words.tasks} />}
          {!hasTrustProblem && <KeyPoints words={words} />}
          {trustPanel}
        </>
      ) : (
        // Hidden rather than removed, so that the panel stays open when a change of trust settings repeats the check.
        <Panel
          title={words.verdicts.summary.details}
          className="details"
          hidden={stage.kind !== "done" && stage.kind !== "folder"}
        >
          {stage.kind === "done" && <VerificationDetails words={words} subject={stage.subject} result={stage.result} />}
          {trustPanel}
        </Panel>
      )}
      {stage.kind === "done" && (
        <NextSteps
          words={words}
          subject={stage.subject}
          result={stage.result}
          onFiles={acceptFiles}
          onStartOver={startOver}
        />
      )}
      {stage.kind === "folder" && <Button label={words.startOver} onClick={startOver} />}
    </div>
  );
}

function containerOf(stage: VerificationStage): Container | undefined {
  return "container" in stage ? stage.container : undefined;
}

/** Parses the link on a PDF certificate, which names a log entry by `?hash=…` or `?entry=…`. "bad" if it is invalid. */
function linkOf(query: URLSearchParams): EntryLink | "bad" | undefined {
  const hash = query.get("hash");
  const entry = query.get("entry");
  if (hash !== null) return /^[0-9a-fA-F]{64}$/.test(hash) ? { hash: hash.toLowerCase() } : "bad";
  if (entry !== null) return /^(0|[1-9]\d{0,15})$/.test(entry) ? { index: Number(entry) } : "bad";
  return undefined;
}

/** Pins the notary's keys and loads the workers in advance for offline use, without delaying the page itself. */
function preload(): void {
  void pinNotaryKeys();
  const scheduleIdle = globalThis.requestIdleCallback ?? setTimeout;
  scheduleIdle(() => {
    prepareHashing();
    prepareVerifier();
  });
}

interface IdleViewProps {
  readonly words: VerifyWords;
  readonly stage: VerificationStage & { kind: "idle" };
  onFiles(files: readonly File[]): void;
}

function IdleView({ words, stage, onFiles }: IdleViewProps): VNode {
  return (
    <>
      {stage.problem !== undefined && <Alert isSlim tone="error" text={words.problems[stage.problem]} />}
      {stage.cancelled === true && <Alert isSlim tone="info" text={words.cancelled} />}
      <FileDrop label={words.drop} action={words.choose} hint={words.dropHint} multiple onFiles={onFiles} />
    </>
  );
}

function KeyPoints({ words }: { readonly words: VerifyWords }): VNode {
  return (
    <ul class="points">
      {Object.values(words.points).map(({ title, text }) => (
        <li key={title}>
          <h2>{title}</h2>
          <p>{text}</p>
        </li>
      ))}
    </ul>
  );
}

interface ReadProgressProps {
  readonly words: VerifyWords;
  readonly stage: VerificationStage & { kind: "hashing" | "comparing" };
  onCancel(): void;
}

/** Shows the progress of reading the file: for its hash, or again to see which parts of a recording it contains. */
function ReadProgress({ words, stage, onCancel }: ReadProgressProps): VNode {
  const { kind, name, bytesRead, size } = stage;
  return (
    <div class="working">
      <Progress
        label={kind === "hashing" ? words.hashing(name) : words.comparing(name)}
        fraction={size === 0 ? 1 : bytesRead / size}
        detail={words.progressDetail(formatSize(bytesRead), formatSize(size))}
      />
      <Button label={words.cancel} onClick={onCancel} />
    </div>
  );
}

/** Announces the verdict to screen readers. Always present, since a live region must exist before its text. */
function LiveAnnouncement({ words, stage }: { readonly words: VerifyWords; readonly stage: VerificationStage }): VNode {
  const { language } = useShell();
  const container = containerOf(stage);
  const result = stage.kind === "done" ? stage.result : undefined;
  const getAnnouncement = (): string => {
    if (container?.documents.length) return container.view.containerTitle(container.documents, result, language);
    return result === undefined ? "" : headlineOf(words, result, language).title;
  };
  return (
    <p class="usa-sr-only" role="status">
      {getAnnouncement()}
    </p>
  );
}
