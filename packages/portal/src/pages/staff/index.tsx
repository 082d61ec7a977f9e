/** The page `staff`: signs a member of staff in, and shows their work and the changes that await their approval. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../page.ts";
import { Problem } from "../../parts/problem.tsx";
import { SignIn } from "../../parts/sign-in.tsx";
import { useRemote } from "../../remote.ts";
import { fetchSession, may, mayIn, type Session } from "../../session.ts";
import { useShell } from "../../shell.ts";
import type { words as en } from "../../words/en/staff.ts";
import { say } from "../registers/terms.ts";
import { ProposalList } from "../registers/work/proposals.tsx";
import { fetchOffices, type RegisterOffices } from "./registers.ts";
import "../../style/registers.scss";

type Words = typeof en;

export function Page({ words }: PageProps<Words>): VNode {
  const { value: session, problem } = useRemote(fetchSession, "session");
  if (session?.signedIn) return <Own words={words} session={session} />;
  return (
    <div class="registers">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      {problem && <Problem error={problem} />}
      {session ? <SignIn text={words.signIn} session={session} /> : !problem && <p role="status">{words.loading}</p>}
    </div>
  );
}

function Own({ words, session }: { readonly words: Words; readonly session: Session }): VNode {
  const { language, words: common } = useShell();
  const [reloads, setReloads] = useState(0);
  const { terms } = words.work;
  const { value: all, problem } = useRemote(() => fetchOffices(terms), `${language} ${reloads}`);
  const { party = "", name = "" } = session;
  const heldIn = ({ rules }: RegisterOffices): string[] =>
    Object.keys(rules.officials).filter((office) => rules.officials[office]?.includes(party));
  const inOffice = all?.filter((one) => heldIn(one).length > 0) ?? [];
  const links = [
    ...(all ?? []).map(({ title, rules: { register } }) => ({
      text: words.workList(title),
      href: `/registers/${register}/work`,
      isFor: mayIn(session, register, "register:read"),
    })),
    { text: words.approvals, href: "/registers/passkey", isFor: inOffice.length > 0 },
    {
      text: words.work.proposed.heading,
      href: "/staff/approvals",
      isFor: all?.some((one) => one.proposals.length > 0),
    },
    { text: common.pages.notarize, href: "/notarize", isFor: true },
    { text: common.pages.vault, href: "/vault", isFor: may(session, "object:read", "custody:read") },
    { text: common.pages.admin, href: "/admin", isFor: may(session, "access:manage", "audit:run") },
    { text: words.people, href: "/admin/people", isFor: may(session, "access:manage") },
  ].filter(({ isFor }) => isFor);
  const isAsked = (one: RegisterOffices): boolean =>
    one.proposals.length > 0 && heldIn(one).some((office) => one.rules.amend.flat().includes(office));
  return (
    <div class="registers">
      <h1>{words.welcome(name)}</h1>
      {problem && <Problem error={problem} />}
      {inOffice.map((one) => (
        <p key={one.title}>
          {words.offices(
            one.title,
            heldIn(one)
              .map((office) => `“${say(one.terms.needs, office)}”`)
              .join(", "),
          )}
        </p>
      ))}
      {inOffice.filter(isAsked).map((one) => (
        <section key={one.title} aria-label={words.waiting(one.title)}>
          <h2>{words.waiting(one.title)}</h2>
          <ProposalList words={words.work} {...one} party={party} onChange={() => setReloads(reloads + 1)} />
        </section>
      ))}
      <h2>{words.begin}</h2>
      {all && links.length === 1 && <p>{words.noRole}</p>}
      {links.map(({ text, href }) => (
        <p key={href}>
          <a href={href}>{text}</a>
        </p>
      ))}
    </div>
  );
}
