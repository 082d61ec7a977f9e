/** Shows a verdict as a sentence, a symbol and a colour. Each of the three can be understood by itself. */
import type { Check, IssuedBy, Report } from "@attestry/core";
import type { Standing } from "@attestry/core/client";
import type { ComponentChildren, Ref, VNode } from "preact";
import { isMirror } from "../mirror.ts";
import type { JudgeOutcome, VerifyResult } from "../verify/verify-messages.ts";
import type { verdicts } from "../words/en/verdicts.ts";
import { Icon } from "./icons.tsx";
import { signerLabelOf } from "./signer-label.ts";
import { StandingDetails } from "./standing-details.tsx";
import { useOutsideConfirmations } from "./use-outside-confirmations.ts";
import { describeBasis } from "./verdict-basis.ts";
import { appearanceOf, verdictHeadlineOf } from "./verdict-headline.ts";
import { describeSigner } from "./verification-facts.tsx";

export type VerdictWords = typeof verdicts;

export interface VerdictBannerProps {
  readonly words: VerdictWords;
  readonly outcome: JudgeOutcome;
  readonly standing: Standing;
  /** The register whose step has the file. */
  readonly register?: string | undefined;
  /** Replaces the usual sentence where that would overstate the result. */
  readonly sentence?: string | undefined;
  readonly title?: string | undefined;
  /** If nothing is wrong, it says who stands behind the document, and who vouches for that. */
  readonly report?: Report | undefined;
  /** With it, a visitor without a trust file also sees the outside signatures that the office names. */
  readonly result?: VerifyResult | undefined;
  /** The agency that registered the document, from `keeperNameOf`. */
  readonly keeperName?: string | undefined;
  /** The first check that prevents a better verdict. */
  readonly reason?: Check | undefined;
  /** Receives the focus when the verdict is new. */
  readonly headingRef?: Ref<HTMLHeadingElement>;
  /** Further important information. */
  readonly children?: ComponentChildren;
}

export function VerdictBanner({
  words,
  outcome,
  standing,
  register,
  title,
  sentence,
  report,
  result,
  keeperName,
  reason,
  headingRef,
  children,
}: VerdictBannerProps): VNode {
  const { tone: defaultTone, icon } = appearanceOf({ outcome, standing });
  const vouchedBy = outcome === "verified" || outcome === "registered" ? report?.vouchedBy : undefined;
  const keeper = keeperName ?? words.vouched.unnamedKeeper;
  const outside = useOutsideConfirmations(vouchedBy && report && { report, result, keeper });
  // A fair paper holds as far as the user trusts the notary.
  const tone = defaultTone === "good" && vouchedBy?.independent === false ? "fair" : defaultTone;
  const { title: defaultTitle, sentence: defaultSentence } = verdictHeadlineOf(words, {
    outcome,
    standing,
    report,
    reason,
  });
  const paperRegister = register ?? /^register:([^/]+)\//.exec(report?.statement?.subject ?? "")?.[1];
  // A signer's own withdrawal is told by `LaterStatementNote`, with a link to it.
  const isToldElsewhere = standing.state === "ended" && standing.note !== undefined;
  return (
    <section class={`verdict verdict--${tone}`} data-outcome={outcome} data-standing={standing.state}>
      <div class="verdict__symbol">
        <Icon name={icon} size={40} />
      </div>
      <div class="verdict__words">
        <h2 tabIndex={-1} {...(headingRef && { ref: headingRef })}>
          {title ?? defaultTitle}
        </h2>
        {vouchedBy !== undefined && report?.issuedBy !== undefined && (
          <IssuerLine words={words} issuedBy={report.issuedBy} name={describeSigner(words.facts, report)} />
        )}
        <p>{sentence ?? defaultSentence}</p>
        {!isToldElsewhere && (
          <StandingDetails words={words} standing={standing} register={isMirror ? undefined : paperRegister} />
        )}
        {vouchedBy !== undefined && (
          <p class="verdict__basis" data-signer={vouchedBy.signer} data-time={vouchedBy.time}>
            {outside?.hasFurtherTimes
              ? `${words.vouched.signer(keeper)[vouchedBy.signer]}.`
              : describeBasis(words.vouched, vouchedBy, report?.notAfter, keeperName)}
          </p>
        )}
        {outside?.view}
        {children}
      </div>
    </section>
  );
}

/** Who signed, and in which capacity. */
function IssuerLine({ words, issuedBy, name }: { words: VerdictWords; issuedBy: IssuedBy; name: string }): VNode {
  const signer = (
    <strong>
      <bdi>{name}</bdi>
    </strong>
  );
  if (issuedBy.capacity === "copy") {
    const { before, after } = words.facts.copyOf(issuedBy.instrument);
    return (
      <p class="verdict__issuer">
        {before}
        {signer}
        {after}
      </p>
    );
  }
  return (
    <p class="verdict__issuer">
      {signerLabelOf(words, issuedBy)}: {signer}
      {issuedBy.capacity === "unknown" && `. ${words.facts.unknownCapacity}`}
    </p>
  );
}
