/** An administrator starts a register from a template, or changes one that the office keeps. */

import { AttestryError } from "@attestry/core";
import { parseProfile } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import type { VNode } from "preact";
import type { PageProps } from "../../../page-props.ts";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { StaffOnly } from "../../../parts/staff-only.tsx";
import { useRemote } from "../../../use-remote.ts";
import { registers } from "../register-client.ts";
import { localizeText, registerTitleOf } from "../terms.ts";
import type { DesignWords } from "./design-controls.tsx";
import { DesignEditor, type DesignEditorInput } from "./design-editor.tsx";
import "../../../style/registers.scss";

const hrefOf = (query: Readonly<Record<string, string>>): string => `/admin/registers?${new URLSearchParams(query)}`;

export function Page({ words, route }: PageProps<DesignWords>): VNode {
  const template = route.query.get("template");
  const register = route.query.get("register");
  const name = template ?? register;
  return (
    <StaffOnly words={words} permissions={["register:appoint"]} className="registers">
      {(session) => (
        <div class="registers">
          <Breadcrumb
            parents={[
              name === null
                ? { href: "/admin", label: words.backToAdmin }
                : { href: "/admin/registers", label: words.title },
            ]}
          />
          {name === null ? (
            <TemplateChooser words={words} />
          ) : (
            <EditorLoader
              key={`${template} ${register}`}
              words={words}
              session={session}
              name={name}
              isNew={template !== null}
            />
          )}
        </div>
      )}
    </StaffOnly>
  );
}

async function loadDesignFiles(name: string, isNew: boolean): Promise<DesignEditorInput["texts"]> {
  if (!isNew) {
    const [rules, profile, proposals] = await Promise.all([
      registers.rules(name),
      registers.profile(name),
      registers.proposals(name),
    ]);
    const { terms } = parseRules(rules.text);
    const pendingRules = proposals.findLast(({ text }) => parseRules(text).terms !== terms)?.text;
    return { rules: rules.text, profile: profile.text, pendingRules };
  }
  const template = (await registers.templates()).find((candidate) => candidate.name === name);
  if (template === undefined) throw new AttestryError("NOT_FOUND");
  return template;
}

function EditorLoader({ name, ...editorProps }: Omit<DesignEditorInput, "texts"> & { readonly name: string }): VNode {
  const { value: texts, problem } = useRemote(() => loadDesignFiles(name, editorProps.isNew), name);
  if (texts !== undefined) return <DesignEditor {...editorProps} texts={texts} />;
  return problem ? (
    <FailureAlert words={editorProps.words} error={problem} />
  ) : (
    <p role="status">{editorProps.words.loading}</p>
  );
}

function TemplateChooser({ words }: { readonly words: DesignWords }): VNode {
  const { value, problem } = useRemote(() => Promise.all([registers.registers(), registers.templates()]), "registers");
  const [existingRegisters = [], templates = []] = value ?? [];
  return (
    <>
      <h1>{words.title}</h1>
      <p class="intro">
        {words.intro} <a href="/manual/make-a-register">{words.manual}</a>
      </p>
      {problem && <FailureAlert words={words} error={problem} />}
      <h2>{words.templates}</h2>
      <ul class="found">
        {templates
          .filter(({ renamedTo }) => renamedTo === undefined)
          .map(({ name, rules, profile: profileText }) => {
            const { title, steps } = parseProfile(profileText);
            return (
              <li key={name} class="found__one">
                <h3>
                  <a href={hrefOf({ template: name })}>
                    {words.startFrom(localizeText(title) ?? parseRules(rules).title)}
                  </a>
                </h3>
                <p>
                  {Object.values(steps)
                    .flatMap(({ label }) => localizeText(label) ?? [])
                    .slice(0, 6)
                    .join(" · ")}
                </p>
              </li>
            );
          })}
      </ul>
      {existingRegisters.length > 0 && <h2>{words.existingRegisters}</h2>}
      {existingRegisters.map((register) => (
        <p key={register.name}>
          <a href={hrefOf({ register: register.name })}>{words.changeWords(registerTitleOf(register))}</a>
        </p>
      ))}
    </>
  );
}
