/** The page of a person's passkey: their code, which others need to name them, and what awaits their approval. */

import type { ApplicationSummary } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../page.ts";
import { Hash } from "../../../parts/hash.tsx";
import { Problem } from "../../../parts/problem.tsx";
import { Time } from "../../../parts/time.tsx";
import { useRemote } from "../../../remote.ts";
import { fetchRules, registers } from "../api.ts";
import type { ApplicationWords } from "../context.ts";
import { applicationHref, recordHref } from "../hrefs.ts";
import { Identify } from "../identify.tsx";
import { NewPasskey } from "../own-passkey.tsx";
import { type OwnPasskey, ownPasskeys } from "../passkeys.ts";
import { Sending } from "../sending.tsx";
import { say } from "../terms.ts";
import "../../../style/registers.scss";

interface Awaiting extends ApplicationSummary {
  readonly register: string;
}

/** What awaits these people, in every register. */
async function findAwaiting(passkeys: readonly OwnPasskey[]): Promise<Awaiting[]> {
  const asked = (await registers.registers()).flatMap(({ name: register }) =>
    passkeys.map(async ({ party }) =>
      (await registers.applications(register, { party })).applications.map((one) => ({ ...one, register })),
    ),
  );
  return (await Promise.all(asked)).flat();
}

/** All registers of a notary have one page for passkeys. */
async function findSigningPage(): Promise<{ readonly register?: string; readonly page?: string | undefined }> {
  const [first] = await registers.registers();
  return first === undefined ? {} : { register: first.name, page: (await fetchRules(first.name)).page };
}

export function Page({ words }: PageProps<ApplicationWords>): VNode {
  const { terms, own } = words;
  const [passkeys, setPasskeys] = useState(ownPasskeys);
  const { value: signing, problem } = useRemote(findSigningPage, "signing");
  return (
    <div class="registers">
      <h1>{own.title}</h1>
      <p class="intro">{own.intro}</p>
      {problem && <Problem error={problem} />}
      {passkeys.map(({ party, name }) => (
        <section key={party} class="own-passkey">
          <h2>{name === "" ? terms.passkey.unnamed : name}</h2>
          <p>{own.code}</p>
          <p class="own-passkey__code">
            <Hash hex={party} />
          </p>
          <Sending words={terms.handOver} copy={own.copy} text={party} />
        </section>
      ))}
      {passkeys.length > 0 && <Awaits words={words} passkeys={passkeys} />}
      {passkeys.length > 0 && signing?.register !== undefined && (
        <Identify terms={terms} register={signing.register} always />
      )}
      {signing && (
        <section aria-labelledby="new">
          <h2 id="new">{passkeys.length === 0 ? own.first : own.another}</h2>
          <NewPasskey terms={terms} page={signing.page} onPasskey={() => setPasskeys(ownPasskeys())} />
        </section>
      )}
    </div>
  );
}

function Awaits({
  words,
  passkeys,
}: {
  readonly words: ApplicationWords;
  readonly passkeys: readonly OwnPasskey[];
}): VNode {
  const { terms, own } = words;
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
              <a href={applicationHref(register, application)}>{say(terms.steps, name)}</a>
            </h3>
            <p>
              <a href={recordHref(register, record)}>{words.record(record)}</a>, {words.lodged}{" "}
              <Time at={lodgedAt} day />
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}
