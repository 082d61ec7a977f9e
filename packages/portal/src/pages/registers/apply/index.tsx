/** The page on which a change is applied for: first which one, then a form made from the rule file in force. */

import type { RegisterRecord } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../page.ts";
import { Failure } from "../../../parts/failure.tsx";
import { useRemote } from "../../../remote.ts";
import { fetchRules, registers } from "../api.ts";
import type { ApplicationWords } from "../context.ts";
import { applyHref, readRoute, recordHref, searchHref } from "../hrefs.ts";
import { Identify } from "../identify.tsx";
import { say, titleOf } from "../terms.ts";
import { ApplyForm } from "./form.tsx";
import { findForms, type StepForm } from "./options.ts";
import "../../../style/registers.scss";
import { Subject } from "../about.tsx";
import { withDeclaredValues } from "../declaration.ts";

interface Loaded {
  readonly rules: Rules;
  readonly record: RegisterRecord | undefined;
}

async function load(register: string, number: string | undefined): Promise<Loaded> {
  const record = number === undefined ? undefined : registers.record(register, number).then(withDeclaredValues);
  const [rules, found] = await Promise.all([fetchRules(register), record]);
  return { rules, record: found };
}

export function Page({ words, route }: PageProps<ApplicationWords>): VNode {
  const { register } = readRoute(route);
  const number = route.query.get("record") ?? undefined;
  const key = `${register} ${number}`;
  const { value, problem } = useRemote(() => load(register, number), key);
  const [newer, setNewer] = useState<Loaded & { readonly key: string }>();
  const loaded = newer?.key === key ? newer : value;
  const { terms, apply } = words;
  const forms = loaded && findForms(loaded.rules, loaded.record, terms.profile);
  const chosen = forms?.find(({ name }) => name === route.query.get("step"));
  return (
    <div class="registers">
      <p class="registers__up">
        {number === undefined ? (
          <a href={searchHref(register)}>{titleOf({ name: register, title: loaded?.rules.title ?? register })}</a>
        ) : (
          <a href={recordHref(register, number)}>{words.record(number)}</a>
        )}
      </p>
      <h1>{chosen === undefined ? apply.title : say(terms.steps, chosen.name)}</h1>
      <Subject record={loaded?.record} />
      {problem && <Failure words={{ errors: apply.missing }} error={problem} />}
      {!loaded && !problem && <p role="status">{words.loading}</p>}
      {loaded && forms && chosen === undefined && (
        <Choose words={words} forms={forms} hrefOf={(step) => applyHref(register, number, { step })} />
      )}
      {loaded && chosen !== undefined && (
        <ApplyForm
          key={`${key} ${chosen.name}`}
          words={words}
          form={chosen}
          rules={loaded.rules}
          record={loaded.record}
          from={route.query.get("from")}
          renew={async () => {
            const now = await load(register, number);
            const form = findForms(now.rules, now.record, terms.profile).find(({ name }) => name === chosen.name);
            // If the step is no longer possible, the old form keeps the user's input and shows the refusal.
            if (form !== undefined) setNewer({ ...now, key });
            return form ?? chosen;
          }}
        />
      )}
      {number !== undefined && <Identify terms={terms} register={register} />}
    </div>
  );
}

interface ChooseProps {
  readonly words: ApplicationWords;
  readonly forms: readonly StepForm[];
  hrefOf(step: string): string;
}

function Choose({ words, forms, hrefOf }: ChooseProps): VNode {
  const { apply } = words;
  const list = (some: readonly StepForm[]): VNode => (
    <ul class="found">
      {some.map(({ name }) => (
        <li key={name} class="found__one">
          <h3>
            <a href={hrefOf(name)}>{say(words.terms.steps, name)}</a>
          </h3>
          {Object.hasOwn(words.terms.uses, name) && <p>{say(words.terms.uses, name)}</p>}
        </li>
      ))}
    </ul>
  );
  // Rare steps come last.
  const own = forms.filter((one) => one.isForParties).sort((a, b) => Number(a.rule.replaces) - Number(b.rule.replaces));
  const officials = forms.filter((one) => !one.isForParties);
  return (
    <>
      {forms.length === 0 && <p>{apply.closed}</p>}
      {own.length > 0 && (
        <>
          <h2>{apply.parties}</h2>
          {list(own)}
        </>
      )}
      {officials.length > 0 && (
        <>
          <h2>{apply.officials}</h2>
          {list(officials)}
        </>
      )}
    </>
  );
}
