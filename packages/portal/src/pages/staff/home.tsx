/** A member of staff's home. Each of their roles adds its main action, its queues and its totals of today. */
import type { VNode } from "preact";
import { type MenuRegisters, menuLabelOf } from "../../menu.ts";
import { AttentionList } from "../../parts/attention-list.tsx";
import { SearchBox } from "../../parts/search-box.tsx";
import { listStaffLinks, useExtensions } from "../../portal-extension.ts";
import { hasPermission, hasPermissionIn, type Session } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { hasNoRole, listOwnCounters, listQueueRegisters, listStaffMenu, listStaffPages } from "../../staff-menu.ts";
import { useRegisterTitles } from "../../use-profiles.ts";
import type { words as en } from "../../words/en/staff.ts";
import { CounterPart } from "../registers/counter/counter-part.tsx";
import { dayBookHref, workHref } from "../registers/register-hrefs.ts";
import { useExtensionQueues } from "./extension-queues.ts";
import { HeldOffices } from "./held-offices.tsx";
import {
  tallyDueFiles,
  tallyFilesOfToday,
  tallyOpenCases,
  tallyRegister,
  tallyRegisteredToday,
  today,
} from "./queues.ts";
import { QueueTable, type TallySource, TotalCards } from "./tallies.tsx";
import { WaysToBegin } from "./ways-to-begin.tsx";

type Words = typeof en;

interface HomeProps {
  readonly words: Words;
  readonly session: Session;
  readonly registers: MenuRegisters;
}

interface Link {
  readonly href: string;
  readonly text: string;
}

const when = <Item,>(condition: boolean, item: Item): Item[] => (condition ? [item] : []);

export function Home({ words, session, registers }: HomeProps): VNode {
  const shell = useShell();
  const { words: commonWords, language } = shell;
  const extensions = useExtensions();
  const titleOf = useRegisterTitles(registers.all);
  const may = (...permissions: readonly string[]): boolean => hasPermission(session, ...permissions);
  const ownCounters = listOwnCounters(session, registers);
  const queueRegisters = listQueueRegisters(session, registers);
  const actions: Link[] = [
    ...ownCounters.map((register) => ({
      href: `/registers/${register}/counter`,
      text: ownCounters.length === 1 ? commonWords.pages.counter : `${commonWords.pages.counter}: ${titleOf(register)}`,
    })),
    ...when(
      queueRegisters.some((register) => hasPermissionIn(session, register, "register:decide")),
      { href: "/staff/work", text: words.review },
    ),
    ...when(may("object:store"), { href: "/vault", text: words.addFiles }),
    ...when(may("object:read") && !may("object:store"), { href: "/vault/cases", text: words.openCase }),
    ...when(may("access:manage"), { href: "/admin/people", text: words.people }),
    ...when(may("audit:run") && !may("access:manage"), { href: "/admin/audit", text: words.audit }),
  ];
  const queues: TallySource[] = [
    ...useExtensionQueues(session).flatMap(({ sources }) => sources),
    ...queueRegisters.map((register) => ({
      title: titleOf(register),
      href: workHref(register),
      load: () => tallyRegister(register),
    })),
    ...when(may("object:read"), { title: words.openCases, href: "/vault/cases", load: tallyOpenCases }),
    ...when(may("object:erase"), { title: words.due, href: "/vault/disposal", load: tallyDueFiles }),
  ];
  const totals: TallySource[] = [
    ...registers.all
      .filter((register) => hasPermissionIn(session, register, "register:read"))
      .map((register) => ({
        title: titleOf(register),
        href: dayBookHref(register),
        load: () => tallyRegisteredToday(register),
      })),
    ...when(may("object:read"), { title: words.filesOfToday, href: `/vault?day=${today()}`, load: tallyFilesOfToday }),
  ];
  const shownHrefs = [...listStaffMenu(session, registers, extensions), ...actions, ...queues].map(({ href }) => href);
  const otherLinks: Link[] = [
    ...listStaffPages(session, registers, extensions).map((item) => ({
      href: item.href,
      text: menuLabelOf(item, shell),
    })),
    ...registers.counters
      .filter((register) => hasPermissionIn(session, register, "register:configure"))
      .map((register) => ({ href: `/registers/${register}/fees`, text: words.fees(titleOf(register)) })),
    ...(may("register:appoint") ? registers.counters : []).map((register) => ({
      href: `/admin/registers?register=${register}#papers`,
      text: words.sentences(titleOf(register)),
    })),
    ...when(may("action:read"), { href: "/admin/actions", text: words.actions }),
    ...listStaffLinks(extensions, "home", session).map(({ href, label }) => ({ href, text: label[language] })),
    { href: "/notarize", text: commonWords.pages.notarize }, // it takes an enrolled key, and no role
    { href: "/manual", text: commonWords.footer.manual },
  ].filter(
    ({ href }, index, links) => !shownHrefs.includes(href) && links.findIndex((link) => link.href === href) === index,
  );
  return (
    <div class="registers home">
      <h1>{words.welcome(session.name ?? "")}</h1>
      {may("access:manage") && <WaysToBegin session={session} />}
      <p class="buttons">
        {actions.map(({ href, text }, index) => (
          <a key={href} href={href} class={index === 0 ? "usa-button" : "usa-button usa-button--outline"}>
            {text}
          </a>
        ))}
      </p>
      <SearchBox session={session} />
      <HeldOffices
        words={words}
        party={session.party ?? ""}
        withoutOffice={
          hasNoRole(session) && (
            <>
              <p>{words.noRole}</p>
              <p>
                <a href="/notarize" class="usa-button">
                  {commonWords.pages.notarize}
                </a>
              </p>
            </>
          )
        }
      />
      {may("access:manage") && (
        <section aria-labelledby="attention">
          <h2 id="attention">{words.attention}</h2>
          <AttentionList />
        </section>
      )}
      <div class="home__columns">
        {queues.length > 0 && (
          <section aria-labelledby="queues">
            <h2 id="queues">{words.queues}</h2>
            <QueueTable words={words} sources={queues} />
          </section>
        )}
        {totals.length > 0 && (
          <section aria-labelledby="today">
            <h2 id="today">{words.today}</h2>
            <TotalCards words={words} sources={totals} />
          </section>
        )}
      </div>
      {ownCounters.length === 1 &&
        ownCounters.map((register) => (
          <CounterPart key={register} register={register} days={{ from: today(), to: today() }} />
        ))}
      <nav aria-labelledby="other-pages">
        <h2 id="other-pages">{words.otherPages}</h2>
        <ul class="home__links">
          {otherLinks.map(({ href, text }) => (
            <li key={href}>
              <a href={href}>{text}</a>
            </li>
          ))}
        </ul>
      </nav>
    </div>
  );
}
