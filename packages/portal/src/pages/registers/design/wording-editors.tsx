/** The rest of a profile: certificates, the words for steps, states, offices and entries, and the stamp. */

import {
  defaultCertifications,
  hasCounter,
  type LocalizedText,
  parseProfile,
  profileLabelOf,
} from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { formatTerm, localizeText } from "../terms.ts";
import type { Design } from "./design.ts";
import { type DesignEditorProps, Panel, WordingField } from "./design-controls.tsx";

/** The default terms of each group of a profile. */
const defaultProfile = parseProfile('{"register":"x","steps":{"x":{}},"certificates":{"x":{}}}');

export function CertificateEditors(props: DesignEditorProps): VNode {
  const { words, design, editDesign } = props;
  const { language } = useShell();
  const { certificate: labels } = words;
  return (
    <>
      {Object.entries(design.rules.certificates).map(([kind, { fields }]) => {
        const layout = design.profile.certificates[kind];
        const updateLayout = (patch: object): void =>
          editDesign(({ profile }) =>
            Object.assign(profile.certificates, {
              [kind]: { ...defaultProfile.certificates["x"], ...layout, ...patch },
            }),
          );
        return (
          <section key={kind} aria-label={labels.heading(localizeText(layout?.title) ?? formatTerm({}, kind))}>
            <h2>{labels.heading(localizeText(layout?.title) ?? formatTerm({}, kind))}</h2>
            <WordingField
              {...props}
              label={labels.title}
              text={layout?.title}
              onChange={(title) => updateLayout({ title })}
            />
            <WordingField
              {...props}
              label={labels.intro}
              text={layout?.intro}
              onChange={(intro) => updateLayout({ intro })}
            />
            <ChoiceField
              id={`headline-${kind}`}
              label={labels.headline}
              options={[
                ["", labels.none],
                ...fields.map(
                  (fieldName) => [fieldName, profileLabelOf(design.profile, "fields", fieldName, language)] as const,
                ),
              ]}
              value={layout?.headline[0] ?? ""}
              onChange={(field) => updateLayout({ headline: field === "" ? [] : [field] })}
            />
          </section>
        );
      })}
    </>
  );
}

type TermGroup = "steps" | "states" | "offices" | "entries";

export function WordingEditors(
  props: DesignEditorProps & { readonly names: Readonly<Record<TermGroup, readonly string[]>> },
): VNode {
  const { words, design, names, editDesign } = props;
  const { language } = useShell();
  const { profile, rules } = design;
  const isPaperIssued = {
    extract: true,
    certificate: Object.keys(rules.certificates).length > 0,
    copy: hasCounter(profile),
  };
  const renderTerm = (group: TermGroup, name: string): VNode => {
    const term = profile[group][name];
    const updateTerm = (patch: object): void =>
      editDesign((next) => Object.assign(next.profile[group], { [name]: { ...term, ...patch } }));
    const step = group === "steps" ? (profile.steps[name] ?? defaultProfile.steps["x"]) : undefined;
    return (
      <fieldset key={name} class="person">
        <legend>{profileLabelOf(profile, group, name, language)}</legend>
        <WordingField {...props} label={words.label} text={term?.label} onChange={(label) => updateTerm({ label })} />
        {step && (
          <WordingField {...props} label={words.hint} text={step.hint} onChange={(hint) => updateTerm({ hint })} />
        )}
        {step && rules.steps[name]?.from.includes("none") && (
          <div class="choices">
            <Checkbox label={words.offered} isChecked={step.offered} onChange={(offered) => updateTerm({ offered })} />
          </div>
        )}
        {step && (step.offered || step.action) && (
          <WordingField
            {...props}
            label={words.action}
            text={step.action}
            onChange={(action) => updateTerm({ action })}
          />
        )}
      </fieldset>
    );
  };
  const renderWording = (
    label: string,
    wording: LocalizedText | undefined,
    apply: (profile: Design["profile"], text?: LocalizedText) => unknown,
    { isSentence = false, isEnglishOnly = false } = {},
  ): VNode => (
    <WordingField
      key={label}
      isSentence={isSentence}
      isEnglishOnly={isEnglishOnly}
      {...props}
      label={label}
      text={wording}
      onChange={(next) => editDesign((draft) => apply(draft.profile, next))}
    />
  );
  return (
    <section aria-labelledby="wordings">
      <h2 id="wordings">{words.wordings}</h2>
      {(Object.keys(names) as TermGroup[])
        .filter((group) => names[group].length > 0)
        .map((group) => (
          <Panel key={group} heading={words.groups[group]}>
            {names[group].map((name) => renderTerm(group, name))}
          </Panel>
        ))}
      <Panel heading={words.groups.headings}>
        {renderWording(words.headings.record, profile.record, (target, record) => Object.assign(target, { record }))}
        {renderWording(words.headings.extract, profile.extract, (target, extract) =>
          Object.assign(target, { extract }),
        )}
        {Object.entries(profile.parts).map(([part, partTerm]) =>
          renderWording(formatTerm(words.headings, part), partTerm.label, ({ parts }, label) =>
            Object.assign(parts, { [part]: { ...partTerm, label } }),
          ),
        )}
        {Object.entries(words.texts).map(([name, label]) =>
          renderWording(label, profile.texts[name], ({ texts }, next) =>
            next ? Object.assign(texts, { [name]: next }) : delete texts[name],
          ),
        )}
      </Panel>
      <Panel id="papers" heading={words.papers.heading}>
        <p>{words.papers.hint}</p>
        {renderWording(words.papers.custodian, profile.papers?.custodian, (target, custodian) =>
          Object.assign(target, { papers: { ...target.papers, custodian } }),
        )}
        {(["extract", "certificate", "copy"] as const)
          .filter((kind) => isPaperIssued[kind])
          .map((kind) =>
            // An emptied field shows no default, which would come back under the typist's hands.
            renderWording(
              words.papers[kind],
              profile.papers && kind in profile.papers ? profile.papers[kind] : defaultCertifications[kind],
              (target, sentence) => Object.assign(target, { papers: { ...target.papers, [kind]: sentence } }),
              { isSentence: true },
            ),
          )}
      </Panel>
      {profile.stamp && (
        <Panel heading={words.groups.stamp}>
          <p>{words.stampHint}</p>
          {profile.stamp.lines.map((line, index) =>
            renderWording(
              words.line(index + 1),
              line,
              ({ stamp }, next = { en: "" }) => stamp?.lines.splice(index, 1, next),
              { isEnglishOnly: true },
            ),
          )}
        </Panel>
      )}
      {hasCounter(profile) && (
        <Panel heading={words.groups.fees}>
          <p>
            {props.isNew ? (
              words.feesLater
            ) : (
              <a href={`/registers/${encodeURIComponent(rules.register)}/fees`}>{words.openFees}</a>
            )}
          </p>
        </Panel>
      )}
    </section>
  );
}
