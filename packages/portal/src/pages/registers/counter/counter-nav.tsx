/** Links to the pages of a register's counter. */
import type { VNode } from "preact";
import { searchHref } from "../register-hrefs.ts";
import { type CounterWords, counterHref } from "./counter-context.ts";
import "../../../style/counter.scss";

interface CounterNavProps {
  readonly words: CounterWords;
  readonly register: string;
  readonly isClerk: boolean;
}

export function CounterNav({ words: { links }, register, isClerk }: CounterNavProps): VNode {
  const pages = isClerk
    ? (["counter", "day-book", "fees", "old-index", "name-alerts"] as const)
    : (["name-alerts", "day-book"] as const);
  const targets: [string, string][] = [
    [searchHref(register), links.search],
    ...pages.map((page): [string, string] => [counterHref(register, page), links[page]]),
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
