/** The applications that await the approval of this device's passkeys, in every register. */
import type { ApplicationSummary } from "@attestry/core/client";
import type { VNode } from "preact";
import { Problem } from "../../parts/problem.tsx";
import { Time } from "../../parts/time.tsx";
import { useRemote } from "../../remote.ts";
import { registers } from "./api.ts";
import type { ApplicationWords } from "./context.ts";
import { Declared } from "./declared.tsx";
import { applicationHref, recordHref } from "./hrefs.ts";
import { currentPass } from "./pass.ts";
import type { OwnPasskey } from "./passkeys.ts";
import { inRegister, say } from "./terms.ts";

interface Awaiting extends ApplicationSummary {
  readonly register: string;
}

/** The applications that await these people's approval, in every register. */
async function findAwaiting(passkeys: readonly OwnPasskey[]): Promise<Awaiting[]> {
  const asked = (await registers.registers()).flatMap(({ name: register }) =>
    passkeys.map(async ({ party }) =>
      (await registers.applications(register, { party })).applications.map((one) => ({ ...one, register })),
    ),
  );
  return (await Promise.all(asked)).flat();
}

export function Awaits({
  words,
  passkeys,
}: {
  readonly words: ApplicationWords;
  readonly passkeys: readonly OwnPasskey[];
}): VNode {
  const { own } = words;
  const { value: awaiting, problem } = useRemote(
    () => findAwaiting(passkeys),
    passkeys.map(({ party }) => party).join(),
    30_000,
  );
  return (
    <section aria-labelledby="awaits">
      <h2 id="awaits">{own.awaits}</h2>
      {problem && <Problem error={problem} />}
      <p role="status">{awaiting?.length === 0 && own.nothing}</p>
      <ul class="found">
        {awaiting?.map(({ register, application, record, name, lodgedAt }) => (
          <li key={`${register} ${application}`} class="found__one">
            <h3>
              <a href={applicationHref(register, application)}>{say(inRegister(words, register).terms.steps, name)}</a>
            </h3>
            <p>
              <a href={recordHref(register, record)}>{words.record(record)}</a>, {words.lodged}{" "}
              <Time at={lodgedAt} day />
            </p>
          </li>
        ))}
      </ul>
      {currentPass() !== undefined && <Declared terms={words.terms} />}
    </section>
  );
}
