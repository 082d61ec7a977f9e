/**
 * The records that a court order freezes, and their status: a court of each record's own register may have to approve
 * first.
 */
import type { RecordLink } from "@attestry/core/client";
import { frozenBy } from "@attestry/core/register";
import type { VNode } from "preact";
import { Icon } from "../../parts/icons.tsx";
import { useTitles } from "../../use-profiles.ts";
import { applicationHref, recordHref } from "./hrefs.ts";
import type { Terms } from "./terms.ts";

export interface FreezesProps {
  readonly terms: Terms;
  /** The links of the order's record. */
  readonly links: readonly RecordLink[] | undefined;
}

export function Freezes({ terms, links = [] }: FreezesProps): VNode | null {
  const named = links.flatMap((link) => frozenBy([link]).map((record) => ({ ...link, ...record })));
  const titleOf = useTitles(named.map(({ register }) => register));
  if (named.length === 0) return null;
  const { freezes: said } = terms;
  return (
    <section aria-labelledby="freezes">
      <h2 id="freezes">{said.heading}</h2>
      <ul class="found">
        {named.map(({ register, number, frozen = true, application }) => (
          <li key={`${register}/${number}`} class="found__one">
            <a href={recordHref(register, number)}>{number}</a>, {titleOf(register)}:{" "}
            {application === undefined ? (
              <strong>{frozen ? said.frozen : said.free}</strong>
            ) : (
              <div class="stopped">
                <Icon name="warning" />
                <span>
                  <strong>{frozen ? said.still : said.notYet}</strong> {said.waits}{" "}
                  <a href={applicationHref(register, application)}>{said.application(application)}</a>
                </span>
              </div>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
