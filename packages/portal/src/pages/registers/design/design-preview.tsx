/** What people will get: the form of each step that opens a record, each certificate, and a counter's stamp. */
import { hasCounter, stampSpecimenKind } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { usePaperLanguage } from "../../../parts/paper-language.tsx";
import { Preview } from "../../../parts/preview.tsx";
import { saveFile } from "../../../parts/save-file.ts";
import type { Session } from "../../../session.ts";
import { useRemote } from "../../../use-remote.ts";
import { ApplyForm } from "../apply/apply-form.tsx";
import { findForms } from "../apply/step-forms.ts";
import { CounterPart } from "../counter/counter-part.tsx";
import { createRegistersClient } from "../register-client.ts";
import { formatTerm, localizeText, withProfile } from "../terms.ts";
import type { CheckedDesign } from "./design.ts";
import type { DesignWords } from "./design-controls.tsx";

interface DesignPreviewProps {
  readonly words: DesignWords;
  readonly checkedDesign: CheckedDesign;
  readonly session: Session;
}

export function DesignPreview(props: DesignPreviewProps): VNode {
  const { words, checkedDesign } = props;
  const { rules, profile } = checkedDesign;
  const applicationWords = withProfile(words.application, profile);
  const forms = findForms(rules, undefined, profile);
  const [step, setStep] = useState(forms.find(({ name }) => profile.steps[name]?.offered)?.name);
  const form = forms.find(({ name }) => name === step) ?? forms[0];
  return (
    <>
      {form && (
        <section class="specimen" aria-labelledby="specimen">
          <h2 id="specimen">{words.preview.form}</h2>
          <ChoiceField
            id="step"
            label={words.preview.step}
            options={forms.map(({ name }) => [name, formatTerm(applicationWords.terms.steps, name)])}
            value={form.name}
            onChange={setStep}
          />
          <ApplyForm
            key={form.name}
            words={applicationWords}
            form={form}
            rules={rules}
            record={undefined}
            giverParty={null}
            isSample
            reload={async () => form}
          />
        </section>
      )}
      {hasCounter(profile) && (
        <>
          <section class="specimen" aria-labelledby="counter">
            <h2 id="counter">{words.preview.form}</h2>
            <CounterPart register={rules.register} sample={checkedDesign} />
          </section>
          <CertificatePreview {...props} kind={stampSpecimenKind} title={words.preview.stamp} />
        </>
      )}
      {Object.keys(rules.certificates).map((kind) => (
        <CertificatePreview
          key={kind}
          {...props}
          kind={kind}
          title={localizeText(profile.certificates[kind]?.title) ?? formatTerm({}, kind)}
        />
      ))}
    </>
  );
}

type CertificatePreviewProps = DesignPreviewProps & Readonly<Record<"kind" | "title", string>>;

function CertificatePreview({ words, checkedDesign: { texts }, session, kind, title }: CertificatePreviewProps): VNode {
  const { language, choice } = usePaperLanguage();
  const { value: file, problem } = useRemote(async () => {
    const pdf = await createRegistersClient(session).previewCertificate({ ...texts, kind, language });
    return new File([pdf as BlobPart], `${title}.pdf`);
  }, `${kind} ${language}`);
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      {choice}
      {problem && <FailureAlert words={words} error={problem} />}
      {file ? (
        <>
          <Preview words={words.application.documents} file={file} />
          <div class="buttons">
            <Button label={words.application.documents.save} onClick={() => saveFile(file, file.name)} />
          </div>
        </>
      ) : (
        !problem && <p role="status">{words.loading}</p>
      )}
    </section>
  );
}
