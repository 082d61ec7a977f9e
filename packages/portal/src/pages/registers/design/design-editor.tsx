/** Adapts one register. Nothing is sent before its form and certificates have been shown. */

import { AttestryError } from "@attestry/core";
import { hasCounter, parseStepName } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useExtensions } from "../../../portal-extension.ts";
import { setProfile } from "../../../profiles.ts";
import type { Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { AddedFields } from "../added-fields.tsx";
import { createRegistersClient, registers } from "../register-client.ts";
import { applyHref } from "../register-hrefs.ts";
import { toUniqueName } from "../unique-name.ts";
import { type CheckedDesign, checkDesign, createDesign, type Design } from "./design.ts";
import { type DesignEditorProps, type DesignWords, WordingField } from "./design-controls.tsx";
import { DesignPreview } from "./design-preview.tsx";
import { FieldEditors } from "./field-editors.tsx";
import { CertificateEditors, WordingEditors } from "./wording-editors.tsx";

export interface DesignEditorInput extends Pick<DesignEditorProps, "words" | "isNew"> {
  readonly session: Session;
  /** The design builds on `pendingRules`, since of two proposals only one could take effect. */
  readonly texts: CheckedDesign["texts"] & { readonly pendingRules?: string | undefined };
}

/** Pages below /registers/ have these addresses. */
const reservedPageNames = ["passkey", "card", "invitation", "alerts", "mine"];

export function DesignEditor({ words, session, texts, isNew }: DesignEditorInput): VNode {
  // A design replaces both files whole, so its draft fits only the files that it began with.
  const draft = useDraft(`design of ${texts.pendingRules} ${texts.rules} ${texts.profile}`);
  const [design, setDesign] = useDraftState(draft, "design", () =>
    createDesign(texts.pendingRules ?? texts.rules, texts.profile),
  );
  const [rulesInForce] = useState(() => (isNew ? undefined : parseRules(texts.rules)));
  const [isProposed, setProposed] = useState(false);
  const [checkedDesign, setCheckedDesign] = useState<CheckedDesign>();
  const [isDone, setDone] = useState(false);
  const { busy, error, run } = useAction();
  const [lastCheckedDesign, setLastCheckedDesign] = useState<Design>();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // On arrival, a panel that the address names has the focus.
    if (lastCheckedDesign !== undefined || location.hash === "") heading.current?.focus();
  }, [checkedDesign, isDone]);
  const editDesign = (change: (design: Design) => unknown): void => {
    const next = structuredClone(design);
    change(next);
    setDesign(next);
  };
  /** A rule file with a register's name would be proposed as that register's next version. */
  const checkName = async (): Promise<void> => {
    const takenNames = isNew ? [...reservedPageNames, ...(await registers.registers()).map(({ name }) => name)] : [];
    if (takenNames.includes(design.rules.register)) throw new AttestryError("CONFLICT_EXISTS");
  };
  /** Both files are sent whole, which would undo an appointment or a fee from since they were loaded. */
  const checkUnchanged = async (register: string): Promise<void> => {
    const [rules, profile] = await Promise.all([registers.rules(register), registers.profile(register)]);
    if (rules.text !== texts.rules || profile.text !== texts.profile) throw new AttestryError("CONFLICT_EXISTS");
  };
  const knownTexts = isNew ? [] : [texts.rules, texts.pendingRules ?? texts.rules];
  const changesRules = !isNew && checkedDesign !== undefined && checkedDesign.texts.rules !== texts.rules;
  const check = (): Promise<boolean> => {
    setLastCheckedDesign(design);
    return run(() => checkName().then(() => setCheckedDesign(checkDesign(design, knownTexts))));
  };
  const send = ({ rules: { register }, profile, texts: files }: CheckedDesign): Promise<boolean> =>
    run(async () => {
      await (isNew ? checkName() : checkUnchanged(register));
      const client = createRegistersClient(session);
      if (isNew || changesRules) {
        const { proposal } = await client.proposeRules(register, files.rules, files.profile);
        setProposed(proposal !== undefined);
      } else await client.proposeProfile(register, files.profile);
      setProfile(profile);
      draft.discard();
      setDone(true);
    });
  const labels = {
    ...words[isNew ? "making" : "changing"],
    ...(changesRules && words.proposing),
    ...(isProposed && words.proposed),
  };
  const { steps, states, officials, entries } = parseRules(texts.rules);
  const names = {
    steps: Object.keys(steps).filter((step) => parseStepName(step).origin === "application"),
    states,
    offices: Object.keys(officials).filter((office) => office !== "keeper"),
    entries: Object.keys(entries),
  };
  const { language } = useShell();
  const extensionLinks = useExtensions().flatMap(
    (extension) => extension.linkForNewRegister?.(design.rules.register) ?? [],
  );
  const isCounter = hasCounter(design.profile);
  const nextSteps = isNew && isCounter ? words.counter.next : labels.next;
  const props = { words, design, isNew, rulesInForce, editDesign };
  const editingHeading = checkedDesign ? words.preview.heading : labels.heading;
  const editingIntro = checkedDesign ? labels.permanenceNote : labels.intro;
  return (
    <>
      <h1 tabIndex={-1} ref={heading}>
        {isDone ? labels.done : editingHeading}
      </h1>
      <p class="intro">{isDone ? nextSteps : editingIntro}</p>
      {changesRules && !isDone && rulesInForce && (
        <AddedFields
          words={words.additions}
          currentRules={rulesInForce}
          proposedRules={checkedDesign.rules}
          profile={checkedDesign.profile}
        />
      )}
      {changesRules && isDone && isCounter && <p>{words.counter.checkNewKinds}</p>}
      <div hidden={checkedDesign !== undefined}>
        {texts.pendingRules !== undefined && <Alert tone="info" isSlim text={words.includesPending} />}
        <NameFields {...props} />
        <FieldEditors {...props} />
        <CertificateEditors {...props} />
        <WordingEditors {...props} names={names} />
      </div>
      {checkedDesign && !isDone && <DesignPreview words={words} checkedDesign={checkedDesign} session={session} />}
      {error && lastCheckedDesign === design && <DesignError words={words} error={error} />}
      <div class="buttons">
        {isDone ? (
          <>
            {isNew && (
              <a class="usa-button" href="/admin/people">
                {isCounter ? words.counter.invite : words.appoint}
              </a>
            )}
            {isNew &&
              extensionLinks.map(({ href, label }) => (
                <a key={href} class="usa-button usa-button--outline" href={href}>
                  {label[language]}
                </a>
              ))}
            {isProposed && (
              <a class="usa-button" href="/staff/approvals">
                {words.openApprovals}
              </a>
            )}
            {isCounter && (
              <a
                class="usa-button usa-button--outline"
                href={`/registers/${encodeURIComponent(design.rules.register)}/fees`}
              >
                {words.openFees}
              </a>
            )}
            {!isCounter && (
              <a class="usa-button usa-button--outline" href={applyHref(design.rules.register, undefined)}>
                {words.open}
              </a>
            )}
          </>
        ) : (
          <Button
            variant="big"
            label={checkedDesign ? labels.submit : words.preview.submit}
            disabled={busy}
            onClick={() => (checkedDesign ? send(checkedDesign) : check())}
          />
        )}
        {checkedDesign && !isDone && <Button label={words.preview.back} onClick={() => setCheckedDesign(undefined)} />}
      </div>
    </>
  );
}

function NameFields(props: DesignEditorProps): VNode {
  const { words, design, isNew, editDesign } = props;
  const { rules, profile } = design;
  const rename = (next: Design, register: string): void => {
    next.rules.register = register;
    next.profile.register = register;
  };
  const [, prefix = "", pattern = "{year}-{application}"] =
    /^([^{]*)(.*)$/.exec(rules.numbers ?? "{year}-{application}") ?? [];
  return (
    <>
      <WordingField
        {...props}
        label={words.names.title}
        text={profile.title}
        onChange={(title) =>
          editDesign((next) => {
            next.profile.title = title;
            if (!isNew || title === undefined || title.en === profile.title?.en) return;
            next.rules.title = title.en.trim();
            rename(next, toUniqueName(title.en));
          })
        }
      />
      {isNew && (
        <div class="import__fields">
          <TextField
            id="name"
            {...words.names.name}
            value={rules.register}
            onInput={(name) => editDesign((next) => rename(next, name))}
          />
          <TextField
            id="prefix"
            {...words.names.prefix}
            value={prefix}
            onInput={(text) =>
              editDesign((next) => Object.assign(next.rules, { numbers: text.replace(/[^\w/.-]/g, "") + pattern }))
            }
          />
        </div>
      )}
    </>
  );
}

/** The checks name a place in the files. The page names it in its own words. */
function DesignError({ words, error }: { readonly words: DesignWords; readonly error: AttestryError }): VNode {
  const [part = "", name = ""] = String(error.data["place"] ?? "").split(/[.[\]]/);
  const formatMessage = Object.entries(words.checkErrors).find(([partName]) => partName === part)?.[1];
  const text = (formatMessage ?? words.checkErrors.title)(name.replaceAll("-", " "));
  return (
    <FailureAlert
      words={{ errors: { ...words.errors, ...(part !== "" && { MALFORMED_RULES: text }) } }}
      error={error}
    />
  );
}
