/** Shows a verdict as a sentence, a symbol and a color. Each of the three can be understood by itself. */
import type { ComponentChildren, Ref, VNode } from "preact";
import { isMirror } from "../mirror.ts";
import type { verdicts } from "../words/en/verdicts.ts";
import { Icon } from "./icons.tsx";
import { StandingDetails } from "./standing-details.tsx";
import { Time } from "./time.tsx";
import { useNamedSigners } from "./use-named-signers.ts";
import { type BoxPart, type BoxSubject, verdictBoxOf } from "./verdict-box.ts";
import { type Headline, verdictHeadlineOf } from "./verdict-headline.ts";

export type VerdictWords = typeof verdicts;

export interface VerdictBannerProps {
  readonly words: VerdictWords;
  readonly result: BoxSubject;
  /** Replaces the usual headline where that would overstate the result. */
  readonly headline?: Headline | undefined;
  /** Receives the focus when the verdict is new. */
  readonly headingRef?: Ref<HTMLHeadingElement>;
  /** What has happened to this paper, shown below the box. Explanations belong under Details. */
  readonly children?: ComponentChildren;
}

export function VerdictBanner({ words, result, headline, headingRef, children }: VerdictBannerProps): VNode {
  const { outcome, standing, report, behindSteps } = result;
  const named = useNamedSigners(result);
  const { tone, icon, title, lines } = verdictBoxOf(words, result, headline ?? verdictHeadlineOf(words, result), named);
  const register = behindSteps?.[0]?.register ?? /^register:([^/]+)\//.exec(report?.statement?.subject ?? "")?.[1];
  // A signer's own withdrawal is told by `LaterStatementNote`, with a link to it.
  const isToldElsewhere = standing.state === "ended" && standing.note !== undefined;
  return (
    <div class="verdict-with-notes">
      <section class={`verdict verdict--${tone}`} data-outcome={outcome} data-standing={standing.state}>
        <div class="verdict__symbol">
          <Icon name={icon} size={40} />
        </div>
        {/* Outside signatures and QR codes are read after the verdict, and may change its headline. */}
        <div class="verdict__words" aria-live="polite">
          <h2 tabIndex={-1} {...(headingRef && { ref: headingRef })}>
            {title}
          </h2>
          {lines.map(({ kind, parts }) => (
            <p key={kind} class={`verdict__${kind}`}>
              {parts.map(renderPart)}
            </p>
          ))}
        </div>
      </section>
      {!isToldElsewhere && (
        <StandingDetails words={words} standing={standing} register={isMirror ? undefined : register} />
      )}
      {children}
    </div>
  );
}

function renderPart(part: BoxPart): ComponentChildren {
  if (typeof part === "string") return part;
  if ("at" in part) return <Time {...part} />;
  const name = <bdi>{part.name}</bdi>;
  if (part.href === undefined) return <strong>{name}</strong>;
  // The office chose both the name and the address, so the visitor must see where the link leads.
  return (
    <a href={part.href} target="_blank" rel="noreferrer">
      {name} ({new URL(part.href).host})
    </a>
  );
}
