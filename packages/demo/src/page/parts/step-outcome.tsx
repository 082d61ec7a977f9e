/** A step's result: a symbol, a colour and a sentence. Verdicts come from `attestry verify`, by their codes. */
import type { Check, SegmentsReport } from "@attestry/core";
import type { ComponentChildren, VNode } from "preact";
import type { CommandLineResult } from "../../stage/tour-protocol.ts";
import { Icon } from "./icon.tsx";
import { useTexts } from "./language.ts";

/** The members of `attestry verify --json` that the tour shows. */
export interface VerifyOutput {
  readonly verdict: string;
  readonly checks: readonly Check[];
  readonly segments?: SegmentsReport;
  readonly statement?: { readonly hash: string; readonly issuer: string; readonly issuedAt: string };
  readonly entry?: { readonly index: number; readonly treeSize: number };
}

/**
 * The result of a step whose last command is a verification. Undefined if the step was not taken yet, or ended with an
 * error.
 */
export function verifyOutputOf(lines: readonly CommandLineResult[] | undefined): VerifyOutput | undefined {
  const value = lines?.at(-1)?.value as Partial<VerifyOutput> | undefined;
  return value?.verdict === undefined ? undefined : (value as VerifyOutput);
}

const icons = { good: "check", bad: "cross", caution: "warning", open: "info" } as const;

export interface OutcomeProps {
  readonly tone: "good" | "bad" | "caution" | "open";
  readonly title: string;
  /** The step did not do what it promised, and so gets no tick. */
  readonly isFailure?: boolean;
  readonly text?: string;
  readonly children?: ComponentChildren;
}

export function Outcome({ tone, title, isFailure, text, children }: OutcomeProps): VNode {
  return (
    <div class={`outcome outcome--${tone}`} data-failure={isFailure}>
      <span class="outcome__symbol">
        <Icon name={icons[tone]} />
      </span>
      <div>
        <p class="outcome__title">{title}</p>
        {text !== undefined && <p>{text}</p>}
        {children}
      </div>
    </div>
  );
}

const en = { verified: "Verified", altered: "Altered", unexpected: "Unexpected result" };
const es: typeof en = { verified: "Verificado", altered: "Alterado", unexpected: "Resultado inesperado" };

/** Shows a result that the chapter has no text for, such as one caused by the visitor's own experiments. */
export function UnexpectedOutcome({
  commandResults,
}: {
  readonly commandResults: readonly CommandLineResult[];
}): VNode {
  const firstOutputLine = (commandResults.findLast(({ code }) => code !== 0) ?? commandResults.at(-1))?.printed.split(
    "\n",
  )[0];
  return (
    <Outcome tone="caution" title={useTexts({ en, es }).unexpected} isFailure>
      <p lang="en">{firstOutputLine}</p>
    </Outcome>
  );
}

export interface VerdictProps {
  readonly commandResults: readonly CommandLineResult[];
  /** The chapter's sentences for the two verdicts that it expects. */
  readonly verified: string;
  readonly altered: string;
}

export function VerdictOutcome({ commandResults, ...sentences }: VerdictProps): VNode {
  const texts = useTexts({ en, es });
  const verdict = verifyOutputOf(commandResults)?.verdict;
  if (verdict !== "verified" && verdict !== "altered") return <UnexpectedOutcome commandResults={commandResults} />;
  return <Outcome tone={verdict === "verified" ? "good" : "bad"} title={texts[verdict]} text={sentences[verdict]} />;
}
