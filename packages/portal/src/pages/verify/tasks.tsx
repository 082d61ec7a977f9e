/** The front page's links to the tasks other than verifying, as far as this office does them. */
import type { VNode } from "preact";
import { hasLand, hasRegisters, staffedRegisters } from "../../office.ts";
import { fetchSession } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { useOfferedSteps } from "../../use-profiles.ts";
import { useRemote } from "../../use-remote.ts";
import type { VerifyWords } from "./verify-words.ts";

export function Tasks({ words }: { readonly words: VerifyWords["tasks"] }): VNode {
  const { value: session } = useRemote(fetchSession, "session");
  const { words: commonWords } = useShell();
  const offeredSteps = useOfferedSteps(staffedRegisters);
  const { copy, lookUp, apply, staff } = words;
  const lookUpTask = {
    title: lookUp.title,
    text: hasLand ? lookUp.text : lookUp.textWithoutLand,
    links: {
      "/search": commonWords.pages.find,
      ...(hasRegisters() && { "/registers": hasLand ? lookUp.registers : lookUp.otherRegisters }),
    },
  };
  const applyTask = {
    title: apply.title,
    text: hasLand ? apply.text : apply.textWithoutLand,
    links: {
      "/help#apply": apply.howToApply,
      "/registers/passkey": apply.approve,
      ...Object.fromEntries(offeredSteps.map(({ href, label }) => [href, label])),
    },
  };
  const copyTask = { ...copy, links: { "/registers/get-copy": copy.choose, "/registers/mine": copy.mine } };
  const tasks = [
    ...(hasRegisters() ? [copyTask] : []),
    lookUpTask,
    ...(hasRegisters() ? [applyTask] : []),
    {
      ...staff,
      links: { "/staff": session?.signedIn ? commonWords.pages.home : staff.signIn, "/manual": staff.manual },
    },
  ];
  return (
    <section class="tasks" aria-labelledby="tasks">
      <h2 id="tasks">{words.heading}</h2>
      <ul>
        {tasks.map(({ title, text, links }) => (
          <li key={title}>
            <h3>{title}</h3>
            <p>{text}</p>
            {Object.entries(links).map(([href, label]) => (
              <a key={href} href={href}>
                {label}
              </a>
            ))}
          </li>
        ))}
      </ul>
    </section>
  );
}
