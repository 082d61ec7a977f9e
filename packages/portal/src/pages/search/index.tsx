/** The page `search`: one box for all that this person may see. The address contains the whole search. */
import type { VNode } from "preact";
import { hasRegisters, officeRegisters } from "../../office.ts";
import type { PageProps } from "../../page-props.ts";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useShell } from "../../shell.ts";
import { useRegisterTitles } from "../../use-profiles.ts";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/search.ts";
import { OfferList } from "../registers/get-copy/offer-list.tsx";
import { usePaperOffers } from "../registers/get-copy/use-paper-offers.ts";
import { searchHref as registerSearchHref } from "../registers/register-hrefs.ts";
import { loadResultGroups, type ResultGroup } from "./result-groups.tsx";
import { SearchForm } from "./search-form.tsx";
import { readFields, type SearchFields, searchHref } from "./search-query.ts";
import "../../style/search.scss";

type Words = typeof en;

export function Page({ words, route }: PageProps<Words>): VNode {
  const { language } = useShell();
  const fields = readFields(route.query);
  const cursor = route.query.get("cursor");
  const { value: groups, problem } = useRemote(
    () => loadResultGroups(words, fields, cursor),
    `${searchHref({ ...fields, in: "" }, cursor ?? undefined)} ${language}`,
  );
  const found = groups?.filter(({ count, isUnsettled }) => count > 0 || isUnsettled) ?? [];
  const offers = usePaperOffers(words.offers, fields.q) ?? [];
  const chosen = found.find(({ id }) => id === fields.in);
  return (
    <div>
      <h1>{words.title}</h1>
      <SearchForm key={searchHref(fields)} words={words} fields={fields} />
      {problem && <ProblemAlert error={problem} />}
      <div class="search__layout">
        <div>
          <p role="status">
            {!groups && !problem && words.searching}
            {groups && found.length + offers.length === 0 && `${words.none} ${hasRegisters() ? words.noneHint : ""}`}
          </p>
          {offers.length > 0 && chosen === undefined && (
            <section aria-labelledby="paper-offers">
              <h2 id="paper-offers">{words.offers.title}</h2>
              <OfferList offers={offers} />
            </section>
          )}
          {(chosen ? [chosen] : found).map(({ id, title, problem: groupProblem, content }) => (
            <section key={id} aria-labelledby={id}>
              <h2 id={id}>{title}</h2>
              {groupProblem && <ProblemAlert error={groupProblem} />}
              {content}
            </section>
          ))}
        </div>
        {found.length > 1 ? (
          <GroupFilter words={words} fields={fields} groups={found} chosen={chosen} />
        ) : (
          hasRegisters() && <RegisterLinks words={words} />
        )}
      </div>
    </div>
  );
}

interface GroupFilterProps {
  readonly words: Words;
  readonly fields: SearchFields;
  readonly groups: readonly ResultGroup[];
  readonly chosen: ResultGroup | undefined;
}

function GroupFilter({ words, fields, groups, chosen }: GroupFilterProps): VNode {
  const links = groups.map(({ id, title, count, hasMore, problem }) => ({
    href: searchHref({ ...fields, in: id }),
    text: problem ? title : `${title} (${count}${hasMore ? "+" : ""})`,
    isCurrent: id === chosen?.id,
  }));
  const all = { href: searchHref({ ...fields, in: "" }), text: words.everything, isCurrent: chosen === undefined };
  return <SideNav heading={words.showOnly} links={[all, ...links]} />;
}

function RegisterLinks({ words }: { readonly words: Words }): VNode {
  const titleOf = useRegisterTitles(officeRegisters);
  const links = officeRegisters.map((register) => ({ href: registerSearchHref(register), text: titleOf(register) }));
  return <SideNav heading={words.browse} links={links} />;
}

interface SideNavProps {
  readonly heading: string;
  readonly links: readonly { readonly href: string; readonly text: string; readonly isCurrent?: boolean }[];
}

function SideNav({ heading, links }: SideNavProps): VNode {
  return (
    <nav aria-labelledby="side">
      <h2 id="side">{heading}</h2>
      <ul class="usa-sidenav">
        {links.map(({ href, text, isCurrent }) => (
          <li key={href} class="usa-sidenav__item">
            <a href={href} class={isCurrent ? "usa-current" : undefined} aria-current={isCurrent ? "true" : undefined}>
              {text}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}
