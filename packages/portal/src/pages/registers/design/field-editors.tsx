/** A register's fields: their words and order, and for new fields also their kinds and who sees them. */

import { profileLabelOf } from "@attestry/core/internal/register";
import { isGranted } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { formatTerm, localizeText } from "../terms.ts";
import * as change from "./design.ts";
import { AddItemForm, type DesignEditorProps, Panel, WordingField } from "./design-controls.tsx";

export function FieldEditors(props: DesignEditorProps): VNode {
  const { words, design, isNew, editDesign } = props;
  const { language } = useShell();
  const [addedField, setAddedField] = useState<string>();
  return (
    <section aria-labelledby="fields">
      <h2 id="fields">{words.fields.heading}</h2>
      {Object.keys(design.profile.fields).map((field, index) => (
        <Panel
          key={field}
          heading={profileLabelOf(design.profile, "fields", field, language)}
          isOpen={field === addedField}
        >
          <FieldEditor {...props} field={field} isFirst={index === 0} />
        </Panel>
      ))}
      <AddItemForm
        {...words.fields.add}
        onAdd={(label) => editDesign((next) => setAddedField(change.addField(next, label, !isNew)))}
      />
    </section>
  );
}

type FieldEditorProps = DesignEditorProps & { readonly field: string };

function FieldEditor({ isFirst, ...props }: FieldEditorProps & { readonly isFirst: boolean }): VNode {
  const { words, design, isNew, rulesInForce, editDesign, field } = props;
  const { rules, profile } = design;
  const { fields: labels } = words;
  const term = profile.fields[field];
  const rule = rules.fields[field];
  const updateTerm = (patch: object): void =>
    editDesign((next) => Object.assign(next.profile.fields[field] ?? {}, patch));
  const { public: grants, confidentialBy } = rules.visibility;
  const isPublic = isGranted(grants, "field", field);
  const isNewField = isNew || (term?.proposed === true && rulesInForce?.fields[field] === undefined);
  const isLocked = !isNewField || change.isCounterField(design, field);
  const isDefinitionLocked = isLocked || field === rules.expires || field === confidentialBy;
  return (
    <>
      <WordingField {...props} label={words.label} text={term?.label} onChange={(label) => updateTerm({ label })} />
      <WordingField {...props} label={words.hint} text={term?.hint} onChange={(hint) => updateTerm({ hint })} />
      {!isDefinitionLocked && (
        <ChoiceField
          id={`type-${field}`}
          label={labels.type}
          options={Object.entries(labels.types)}
          value={term?.long ? "long" : (rule?.type ?? "text")}
          onChange={(type) => editDesign((next) => change.setFieldType(next, field, type))}
        />
      )}
      {rule?.type === "choice" && <ChoiceEditors {...props} />}
      <div class="choices">
        <Checkbox
          label={labels.required}
          isChecked={(rule?.required?.length ?? 0) > 0}
          isDisabled={isDefinitionLocked || !isNew} // the records that exist lack it
          onChange={(isOn) => editDesign((next) => change.setRequired(next, field, isOn))}
        />
        {isGranted(grants, "record") && (
          <Checkbox
            label={labels.public}
            isChecked={isPublic}
            isDisabled={isLocked}
            onChange={(isOn) => editDesign((next) => change.setPublic(next, field, isOn))}
          />
        )}
        {Object.entries(rules.certificates).map(([kind, certificate]) => (
          <Checkbox
            key={kind}
            label={labels.certified(
              localizeText(profile.certificates[kind]?.title) ?? formatTerm({}, kind),
              certificate.for === "anybody",
            )}
            isChecked={certificate.fields.includes(field)}
            isDisabled={!isNewField || (certificate.for === "anybody" && !isPublic)}
            onChange={(isOn) => editDesign((next) => change.setCertified(next, kind, field, isOn))}
          />
        ))}
        <Checkbox
          label={labels.search}
          isChecked={term?.search === true}
          onChange={(search) => updateTerm({ search })}
        />
      </div>
      <div class="buttons">
        {!isFirst && (
          <Button label={labels.moveUp} onClick={() => editDesign((next) => change.moveFieldUp(next, field))} />
        )}
        {!isDefinitionLocked && (
          <Button label={labels.remove} onClick={() => editDesign((next) => change.removeField(next, field))} />
        )}
      </div>
    </>
  );
}

function ChoiceEditors(props: FieldEditorProps): VNode {
  const { words, design, rulesInForce, editDesign, field } = props;
  const { fields: labels } = words;
  const isEditable = !change.isCounterField(design, field);
  return (
    <>
      {design.rules.fields[field]?.of?.map((choice, index) => (
        <div key={choice}>
          <WordingField
            {...props}
            label={labels.choice(index + 1)}
            text={design.profile.fields[field]?.choices[choice] ?? { en: formatTerm({}, choice) }}
            onChange={(text = { en: "" }) =>
              editDesign((next) => Object.assign(next.profile.fields[field]?.choices ?? {}, { [choice]: text }))
            }
          />
          {isEditable && !rulesInForce?.fields[field]?.of.includes(choice) && (
            <Button
              variant="unstyled"
              label={labels.removeChoice(index + 1)}
              onClick={() => editDesign((next) => change.removeChoice(next, field, choice))}
            />
          )}
        </div>
      ))}
      {isEditable && (
        <AddItemForm
          {...labels.addChoice}
          onAdd={(label) => editDesign((next) => change.addChoice(next, field, label))}
        />
      )}
    </>
  );
}
