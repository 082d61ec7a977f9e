/** Links to the pages of a register's counter. */
import { publicationOf } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { fetchCounterState } from "../../../counter-state.ts";
import { useRemote } from "../../../use-remote.ts";
import { fetchRules } from "../register-client.ts";
import { searchHref } from "../register-hrefs.ts";
import { type CounterWords, counterHref } from "./counter-context.ts";
import "../../../style/counter.scss";

interface CounterNavProps {
  readonly words: CounterWords;
  readonly register: string;
  readonly isClerk: boolean;
}

export function CounterNav({ words: { links }, register, isClerk }: CounterNavProps): VNode | null {
  const { value: state } = useRemote(async () => isClerk && fetchCounterState(register), `${register} ${isClerk}`);
  const { value: rules } = useRemote(() => fetchRules(register), register);
  const isUnpublished = rules !== undefined && publicationOf(rules) === "proofs";
  if (isUnpublished && !isClerk) return null;
  const isOffered = (page: string): boolean =>
    page === "counter" ? state === "open" : page !== "name-alerts" || !isUnpublished;
  const pages = isClerk
    ? (["counter", "day-book", "fees", "old-index", "name-alerts"] as const)
    : (["name-alerts", "day-book"] as const);
  const targets: [string, string][] = [
    [searchHref(register), links.search],
    ...pages.filter(isOffered).map((page): [string, string] => [counterHref(register, page), links[page]]),
  ];
  return (
    <p class="buttons counter__links">
      {targets.map(
        ([href, label]) =>
          href !== location.pathname &&
          !(href.includes("?") && location.pathname === "/registers") && (
            <a key={href} href={href}>
              {label}
            </a>
          ),
      )}
    </p>
  );
}
