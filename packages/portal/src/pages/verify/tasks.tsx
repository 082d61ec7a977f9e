/** The front page's links to the tasks other than verifying. */
import type { VNode } from "preact";
import { useRemote } from "../../remote.ts";
import { fetchSession } from "../../session.ts";
import type { VerifyWords } from "./context.ts";

export function Tasks({ words }: { readonly words: VerifyWords["tasks"] }): VNode {
  const { value: session } = useRemote(fetchSession, "session");
  const { lookUp, apply, staff } = words;
  const tasks = [
    { ...lookUp, links: { "/registers": lookUp.registers, "/search": lookUp.log } },
    {
      ...apply,
      links: {
        "/help#apply": apply.how,
        "/registers/passkey": apply.approve,
        "/registers/mine": apply.mine,
        "/registers/births/apply?step=declare": apply.declare,
      },
    },
    { ...staff, links: { "/notarize": session?.signedIn ? staff.files : staff.signIn, "/manual": staff.manual } },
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
