/** Redacts a stored PDF or scan in the counter's page editor, with a reason for each black area and removed page. */
import { AttestryError } from "@attestry/core";
import type { RedactionClient } from "@attestry/core/internal/redaction";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { redact as en } from "../../../words/en/redact.ts";
import { words as enCounter } from "../../../words/en/register-counter.ts";
import { redact as es } from "../../../words/es/redact.ts";
import { words as esCounter } from "../../../words/es/register-counter.ts";
import { ScanPages } from "../../registers/counter/scan-pages.tsx";
import { isValidReason } from "../player/redact/redaction-draft.ts";
import { RedactionResult, useRedactionJob } from "../player/redact/redaction-result.tsx";
import { useSaving } from "../player/redact/use-redaction-draft.ts";
import { useRedactionClient } from "../player/working-copy/use-media.ts";
import type { AccessProps } from "../vault-context.ts";
import { createEmptyDraft, type PaperDraft, parsePaperDraft, toPageChanges, withArrangement } from "./paper-draft.ts";
import { PaperProblem, PaperView, paperPageUrlOf } from "./paper-view.tsx";
import "../../../style/counter.scss";
import "../../../style/redact.scss";

interface LoadedPaper {
  readonly pageCount: number;
  readonly revision: number;
  readonly draft: PaperDraft;
  readonly emptyDraft: PaperDraft;
}

async function loadPaper(client: RedactionClient, purpose: string): Promise<LoadedPaper> {
  const [pageCount, { revision, text }] = await Promise.all([client.countPages(purpose), client.readDraft()]);
  const emptyDraft = createEmptyDraft(pageCount);
  const draft = text === undefined ? emptyDraft : parsePaperDraft(text);
  if (draft === undefined) throw new AttestryError("USAGE", "The draft cannot be read.");
  return { pageCount, revision, draft, emptyDraft };
}

export function PaperEditor(props: AccessProps): VNode {
  const { context, object, purpose } = props;
  const words = { en, es }[useShell().language];
  const client = useRedactionClient(object.id);
  const [loadCount, setLoadCount] = useState(0);
  const { value, problem } = useRemote(() => loadPaper(client, purpose), `${loadCount}`);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <section class="redact" aria-labelledby="redact">
      <h3 id="redact" ref={heading} tabIndex={-1}>
        {words.paper.heading}
      </h3>
      {problem && <PaperProblem context={context} error={problem} />}
      {!problem && !value && <p role="status">{context.words.loading}</p>}
      {value && <LoadedEditor {...props} client={client} loaded={value} onReload={() => setLoadCount(loadCount + 1)} />}
    </section>
  );
}

interface LoadedEditorProps extends AccessProps {
  readonly client: RedactionClient;
  readonly loaded: LoadedPaper;
  onReload(): void;
}

function LoadedEditor({ client, loaded, onReload, ...props }: LoadedEditorProps): VNode {
  const { language } = useShell();
  const words = { en, es }[language];
  const { scan, pages } = { en: enCounter, es: esCounter }[language];
  const { object, purpose } = props;
  const [draft, setDraft] = useState(loaded.draft);
  const [isSubmitted, setSubmitted] = useState(false);
  const [discardCount, setDiscardCount] = useState(0);
  const saving = useSaving(client, loaded, draft, loaded.emptyDraft);
  const job = useRedactionJob(client, purpose);
  const changes = toPageChanges(draft, loaded.pageCount);
  const fields = [
    ...changes.areas.map(({ page, reason }, index) => ({
      id: `area-${index}`,
      label: words.paper.areaReason(index + 1, page),
      value: reason,
      onInput: (text: string) =>
        setDraft((old) => ({
          ...old,
          areas: old.areas.map((area, position) => (position === index ? { ...area, reason: text } : area)),
        })),
    })),
    ...changes.removed.map(({ page, reason }) => ({
      id: `removed-${page}`,
      label: words.paper.removalReason(page),
      value: reason,
      onInput: (text: string) =>
        setDraft((old) => ({ ...old, removalReasons: { ...old.removalReasons, [page]: text } })),
    })),
  ];
  const submit = (): void => {
    setSubmitted(true);
    const invalidField = fields.find(({ value }) => !isValidReason(value));
    if (invalidField !== undefined) document.getElementById(invalidField.id)?.focus();
    else if (fields.length > 0 && !job.isBusy) job.start({ pages: changes });
  };
  const discard = (): void => {
    setDraft(loaded.emptyDraft);
    setDiscardCount(discardCount + 1);
    setSubmitted(false);
  };
  return (
    <>
      <div class="redact__paper">
        <ScanPages
          key={discardCount}
          words={{ scan: { ...scan, ...words.paper.scan }, pages: { ...pages, restore: words.paper.restore } }}
          urlOf={({ page, turns }) => paperPageUrlOf(object, purpose, page, turns)}
          arrangement={draft}
          isArrangeable
          onChange={(change) => setDraft((old) => withArrangement(old, change(old)))}
        />
        <div>
          {fields.map((field) => (
            <TextField
              key={field.id}
              {...field}
              error={isSubmitted && !isValidReason(field.value) ? words.paper.noReason : undefined}
            />
          ))}
          {isSubmitted && fields.length === 0 && <Alert tone="warning" isSlim text={words.paper.empty} />}
          <p>{words.paper.publicNotice}</p>
          <p class="buttons">
            <Button variant="primary" label={words.createCopy} onClick={submit} />
            {draft !== loaded.emptyDraft && <Button label={words.paper.discard} onClick={discard} />}
          </p>
          {(draft !== loaded.emptyDraft || saving !== "saved") && <p role="status">{words.saving[saving]}</p>}
          {saving === "conflict" && <Button label={words.loadOther} onClick={onReload} />}
        </div>
      </div>
      <RedactionResult
        {...props}
        words={{ ...words, unchanged: words.paper.unchanged }}
        job={job}
        renderCopy={(copy) => (
          <PaperView {...props} object={copy} purpose={words.reviewPurpose} onAccessed={() => {}} />
        )}
      />
    </>
  );
}
