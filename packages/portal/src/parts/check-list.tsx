/** Every check of a verification, expandable: the result, its basis, and core's own text. */
import type { Check } from "@attestry/core";
import type { VNode } from "preact";
import type { TrustBasis } from "../verify/verify-messages.ts";
import { Icon, type IconName } from "./icons.tsx";
import type { VerdictWords } from "./verdict-banner.tsx";
import { isTooNew } from "./verdict-headline.ts";

/**
 * How a check is displayed. This is its status, except for a pass that required no witness (`unasked`), or that only
 * the notary itself confirms (`alone`).
 */
export type CheckDisplayStatus = Check["status"] | "unasked" | "alone";

export const checkIcons: Readonly<Record<CheckDisplayStatus, IconName>> = {
  pass: "check",
  fail: "cross",
  unknown: "question",
  unasked: "dash",
  alone: "info",
};

export interface CheckListProps {
  readonly words: VerdictWords["checks"];
  readonly checks: readonly Check[];
  /** The basis of the trust in the log. */
  readonly basis: TrustBasis;
}

export function CheckList({ words, checks, basis }: CheckListProps): VNode {
  return (
    <>
      <h3>{words.heading(checks.length)}</h3>
      <ul class="checks">
        {checks.map((check, index) => (
          <CheckItem key={`${index}-${check.name}`} words={words} check={check} basis={basis} />
        ))}
      </ul>
    </>
  );
}

type CheckItemProps = Omit<CheckListProps, "checks"> & { readonly check: Check };

function CheckItem({ words, check, basis }: CheckItemProps): VNode {
  const displayStatus = displayStatusOf(check);
  return (
    <li class={`checks__item checks__item--${displayStatus}`} data-check={check.name}>
      <details>
        <summary>
          <span class="checks__symbol">
            <Icon name={checkIcons[displayStatus]} size={20} />
          </span>
          <span class="checks__name">{words.names[check.name]}</span>
          <span class="checks__status">{words.status[displayStatus]}</span>
        </summary>
        <CheckExplanation words={words} check={check} basis={basis} />
      </details>
    </li>
  );
}

/** A check that only the notary itself confirms is not shown as passed; nor is a quorum of zero witnesses. */
function displayStatusOf(check: Check): CheckDisplayStatus {
  const { name, status, facts } = check;
  if (name === "witnesses" && status === "pass" && facts?.["quorum"] === 0) return "unasked";
  return reliesOnNotaryAlone(check) ? "alone" : status;
}

/** Whether a check of the issuer or of the time passed only because the notary itself says so. */
export function reliesOnNotaryAlone({ name, status, facts }: Check): boolean {
  if (status !== "pass") return false;
  if (name === "issuer") return facts?.["by"] === "enrolment" && facts["authority"] === undefined;
  return name === "time" && facts?.["source"] === "log";
}

function describeCheck(words: CheckListProps["words"], check: Check): string {
  const { name, status, facts } = check;
  if (isTooNew(check)) return words.tooNew;
  if (name === "register" && facts?.["ledger"]) return words.onLedger;
  if (reliesOnNotaryAlone(check)) return words.alone[name === "time" ? "time" : "issuer"];
  return displayStatusOf(check) === "unasked" ? words.unasked : words[status][name];
}

function CheckExplanation({ words, check, basis }: CheckItemProps): VNode {
  const { detail, trust, code } = check;
  return (
    <div class="checks__body">
      <p>{describeCheck(words, check)}</p>
      <p>
        <strong>{words.restsOn}:</strong> {words.trust[trustKindOf(check, basis)]}
      </p>
      {/* Core's texts are for experts, in English. */}
      <dl class="checks__finding">
        <dt>{words.finding}</dt>
        <dd lang="en">
          {detail} <span class="checks__trust">[{trust}]</span>
        </dd>
        {code !== undefined && (
          <>
            <dt>{words.code}</dt>
            <dd>
              <code>{code}</code>
            </dd>
          </>
        )}
      </dl>
    </div>
  );
}

/** Chooses the simplified text that tells users what a check's result relies on. Core's `check.trust` is more exact. */
function trustKindOf({ name, status, facts }: Check, basis: TrustBasis): keyof VerdictWords["checks"]["trust"] {
  const logBasis = basis === "nothing" ? "none" : basis;
  switch (name) {
    case "log":
      return status === "pass" ? logBasis : "none";
    case "witnesses":
      return facts?.["quorum"] === 0 ? "log" : "trust_file";
    case "issuer":
      if (status !== "pass") return "none";
      return facts?.["by"] === "enrolment" ? "log" : "trust_file";
    case "authority":
      if (status === "unknown") return "none";
      return facts?.["by"] === "trust_file" ? "trust_file" : "log";
    case "time":
      if (status !== "pass") return "none";
      return facts?.["source"] === "log" ? "log" : "trust_file";
    case "status":
    case "not_before":
      return status === "pass" ? "log" : "none";
    case "renewal":
    case "evidence":
      return status === "pass" ? "trust_file" : "none";
    case "anchors":
    case "time_stamps":
      return status === "pass" && facts !== undefined ? "trust_file" : "none";
    case "later":
      return status === "pass" ? "notary" : "nobody";
    default:
      if (status === "unknown") return "none";
      return facts?.["ledger"] ? "trust_file" : "mathematics";
  }
}
