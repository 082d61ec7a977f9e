/** Shows a verdict as a sentence, a symbol and a colour. Each of the three can be understood by itself. */
import type { Check, IssuedBy, Report } from "@attestry/core";
import type { ComponentChildren, Ref, VNode } from "preact";
import type { JudgeOutcome } from "../verify/verify-messages.ts";
import type { verdicts } from "../words/en/verdicts.ts";
import { Icon, type IconName } from "./icons.tsx";
import { signerLabelOf } from "./signer-label.ts";
import { Time } from "./time.tsx";
import { describeBasis } from "./verdict-basis.ts";
import { verdictHeadlineOf, voidingOrderOf } from "./verdict-headline.ts";
import { describeSigner } from "./verification-facts.tsx";

export type VerdictWords = typeof verdicts;

/**
 * How far the user can rely on the file. `good`: fully. `fair`: as far as they trust the notary. `bad`: not at all.
 * `caution`: they should ask first. `open`: there is no result yet.
 */
type Tone = "good" | "fair" | "bad" | "caution" | "open";

const appearances: Readonly<Record<JudgeOutcome, { readonly tone: Tone; readonly icon: IconName }>> = {
  verified: { tone: "good", icon: "check" },
  registered: { tone: "open", icon: "info" },
  altered: { tone: "bad", icon: "cross" },
  other_file: { tone: "caution", icon: "warning" },
  not_found: { tone: "caution", icon: "warning" },
  incomplete: { tone: "open", icon: "question" },
  unreachable: { tone: "open", icon: "question" },
  superseded: { tone: "caution", icon: "replaced" },
  revoked: { tone: "bad", icon: "cross" },
  issuer_revoked: { tone: "caution", icon: "warning" },
  untrusted: { tone: "caution", icon: "warning" },
  invalid: { tone: "bad", icon: "cross" },
};

const voidAppearance = { tone: "caution", icon: "warning" } as const;

export interface VerdictBannerProps {
  readonly words: VerdictWords;
  readonly outcome: JudgeOutcome;
  /** Replaces the usual sentence where that would overstate the result. */
  readonly sentence?: string | undefined;
  readonly title?: string | undefined;
  /** If nothing is wrong, it says who stands behind the document, and who vouches for that. */
  readonly report?: Report | undefined;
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
  title,
  sentence,
  report,
  keeperName,
  reason,
  headingRef,
  children,
}: VerdictBannerProps): VNode {
  const { tone: defaultTone, icon } =
    voidingOrderOf({ outcome, report }) === undefined ? appearances[outcome] : voidAppearance;
  const vouchedBy = outcome === "verified" || outcome === "registered" ? report?.vouchedBy : undefined;
  const tone = defaultTone === "good" && vouchedBy?.independent === false ? "fair" : defaultTone;
  const { title: defaultTitle, sentence: defaultSentence } = verdictHeadlineOf(words, { outcome, report, reason });
  return (
    <section class={`verdict verdict--${tone}`} data-outcome={outcome}>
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
        {vouchedBy !== undefined && (
          <p class="verdict__basis" data-signer={vouchedBy.signer} data-time={vouchedBy.time}>
            {describeBasis(words.vouched, vouchedBy, report?.notAfter, keeperName)}
          </p>
        )}
        {vouchedBy !== undefined &&
          report?.confirmedBy?.map(({ organizations, since }) => (
            <p key={organizations[0]} class="verdict__basis">
              {words.vouched.others(organizations.join(", "))} <Time at={since} />
            </p>
          ))}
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
