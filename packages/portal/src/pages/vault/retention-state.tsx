/** The state of an object: stored, held, in its retention period, erased. */
import type { CheckedEvent } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { Icon, type IconName } from "../../parts/icons.tsx";
import { Time } from "../../parts/time.tsx";
import type { VaultWords } from "./vault-context.ts";

type Words = VaultWords["state"];
export type RetentionState = "whole" | "held" | "inCase" | "retained" | "approved" | "erased";

const icons: Readonly<Record<RetentionState, IconName>> = {
  whole: "check",
  held: "lock",
  inCase: "lock",
  retained: "lock",
  approved: "warning",
  erased: "dash",
};

export function retentionStateOf({ state, holds, cases, disposalAt, retainUntil }: VaultObject): RetentionState {
  if (state === "erased") return "erased";
  if (holds.length > 0) return "held";
  if (cases?.some(({ isOpen }) => isOpen)) return "inCase";
  if (disposalAt !== undefined) return "approved";
  return retainUntil !== undefined && Date.parse(retainUntil) > Date.now() ? "retained" : "whole";
}

/** "Forever" is stored as the end of the year 9999, the latest time that the notary can encode. @param time ISO 8601 */
export function isForever(time: string | undefined): boolean {
  return time !== undefined && Date.parse(time) >= Date.UTC(9999, 11, 31);
}

export function StateTag({ words, object }: { readonly words: Words; readonly object: VaultObject }): VNode {
  const retention = retentionStateOf(object);
  return (
    <p class={`state-tag state-tag--${retention}`}>
      <Icon name={icons[retention]} size={20} />
      {words[retention]}
    </p>
  );
}

interface RetentionBannerProps {
  readonly words: Words;
  readonly object: VaultObject;
  /** The event that erased the object, if the user may see custody events. */
  readonly erasure: CheckedEvent["given"] | undefined;
}

export function RetentionBanner({ words, object, erasure }: RetentionBannerProps): VNode {
  const { holds, retainUntil, entryIndex } = object;
  const retention = retentionStateOf(object);
  return (
    <section class={`banner banner--${retention}`} data-retention={retention} aria-labelledby="retention">
      <Icon name={icons[retention]} size={32} />
      <div>
        <h2 id="retention">{words[retention]}</h2>
        {retention === "whole" && <p>{describeStored(object, words)}</p>}
        {retention === "inCase" && <p>{words.inCaseText}</p>}
        {retention === "approved" && (
          <p>
            {words.disposalAt} <Time at={object.disposalAt ?? ""} />. {words.approvedText}
          </p>
        )}
        {retention === "held" && (
          <>
            <p>{words.heldText}</p>
            <p>
              {words.heldBy} <strong>{holds.join(", ")}</strong>
            </p>
            {object.caseHolds && <p>{words.heldInCase(object.caseHolds.join(", "))}</p>}
          </>
        )}
        {retention !== "erased" && <RetentionDeadline words={words} until={retainUntil} />}
        {retention !== "erased" && object.releases && <p>{words.keptByRedactedCopy}</p>}
        {retention === "erased" && (
          <>
            <p>
              {words.erasedAt} <Time at={object.erasedAt ?? ""} />.{" "}
              {erasure?.order !== undefined && words.erasedBy(erasure.order)}
            </p>
            <p>{words.proofRemains}</p>
            <ul>
              <li>
                <a href={`/entry/${entryIndex}`}>{words.statementLink(entryIndex)}</a>
              </li>
              {erasure !== undefined && (
                <li>
                  <a href={`/entry/${erasure.entryIndex}`}>{words.erasure(erasure.entryIndex)}</a>
                </li>
              )}
            </ul>
          </>
        )}
      </div>
    </section>
  );
}

function describeStored({ paper }: VaultObject, words: Words): string {
  if (paper === undefined) return words.wholeText;
  if (paper.isWithheld) return words.withheldPaperText;
  return paper.records.length > 0 ? words.paperText : words.unrecordedText;
}

function RetentionDeadline({
  words,
  until,
}: {
  readonly words: Words;
  readonly until: string | undefined;
}): VNode | null {
  if (isForever(until)) return <p>{words.forever}</p>;
  if (until === undefined || Date.parse(until) <= Date.now()) return null;
  return (
    <p>
      {words.retainedUntil} <Time at={until} />.
    </p>
  );
}
