/** "Export" and "Disclose" for chosen exhibits: one form, since both make the same package. */
import { type AttestryError, encodeHex } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { CourtPackage, DisclosureResult, PackingProgress } from "@attestry/core/internal/disclosure";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { usePaperLanguage } from "../../../parts/paper-language.tsx";
import { Progress } from "../../../parts/progress.tsx";
import { ShareLink } from "../../../parts/share-link.tsx";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { useRemote } from "../../../use-remote.ts";
import { useWorkingCopyWords } from "../player/working-copy/use-media.ts";
import { type EventDecisions, PackagePreviewList } from "./package-preview.tsx";
import { loadSenderClient, useHandOverWords } from "./sender-client.ts";

export interface ExportButtonsProps {
  readonly exhibits: readonly VaultObject[];
  /** The case on whose page they were chosen. */
  readonly caseNumber?: string | undefined;
  /** The names of the custody's actions. */
  readonly actionWords: Readonly<Partial<Record<string, string>>>;
  /** Called when their custody may have changed. */
  onDone(): void;
}

type ExportMode = "export" | "disclose";

export function ExportButtons(props: ExportButtonsProps): VNode {
  const { exhibits, onDone } = props;
  const words = useHandOverWords();
  const [mode, setMode] = useState<ExportMode>();
  const close = (): void => {
    setMode(undefined);
    onDone();
  };
  return (
    <>
      {(["export", "disclose"] as const).map((option) => (
        <Button key={option} disabled={exhibits.length === 0} onClick={() => setMode(option)}>
          {words[option]}…
        </Button>
      ))}
      {mode && <ExportDialog {...props} mode={mode} onDone={close} />}
    </>
  );
}

const mustRepeat = ({ disclosure }: DisclosureResult): boolean => ["interrupted", "refused"].includes(disclosure.state);
const isPrintableText = (text: string): boolean => /^[^\p{C}\u2028\u2029]+$/u.test(text);
const createIdempotencyKey = (): string => encodeHex(crypto.getRandomValues(new Uint8Array(16)));

function ExportDialog({
  mode,
  exhibits,
  caseNumber,
  actionWords,
  onDone,
}: ExportButtonsProps & { readonly mode: ExportMode }): VNode {
  const words = useHandOverWords();
  const paper = usePaperLanguage();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const hasMail = useRemote(async () => (await (await loadSenderClient()).list({})).hasMail, mode).value;
  const draft = useDraft(`${mode} ${exhibits.map(({ id }) => id)}`);
  const [values, setValues] = useDraftState(draft, "values", { recipient: "", address: "", days: "30", purpose: "" });
  const [isSubmitted, setSubmitted] = useState(false);
  // With the same key, trying again after a lost answer does not send twice.
  const [idempotencyKey, setIdempotencyKey] = useDraftState(draft, "idempotencyKey", createIdempotencyKey, {
    isInput: false,
  });
  const [progress, setProgress] = useState<PackingProgress>();
  const [result, setResult] = useState<CourtPackage | DisclosureResult>();
  const { busy, error, run } = useAction();
  const [chosenCase, setChosenCase] = useDraftState(draft, "chosenCase", caseNumber ?? "");
  const [decisions, setDecisions] = useDraftState<EventDecisions>(draft, "decisions", new Map());
  const scope = {
    exhibits: exhibits.toSorted((a, b) => a.entryIndex - b.entryIndex).map(({ id }) => id),
    ...(chosenCase && { case: chosenCase }),
  };
  // An attempt that failed has added custody events, which the next recipient would get.
  const loadPreview = async () => (await loadSenderClient()).preview(scope);
  const { value: preview, problem } = useRemote(loadPreview, `${idempotencyKey} ${chosenCase}`);
  const caseChoices = useRef<readonly string[]>([]);
  caseChoices.current = preview?.cases ?? caseChoices.current;
  const needsCase = caseChoices.current.length > 1 && chosenCase === "";
  // The sender has been told that the first try arrived, so a further one is meant as a new request.
  useEffect(() => {
    if (error?.code === "CONFLICT_EXISTS") setIdempotencyKey(createIdempotencyKey());
  }, [error]);
  const recipient = values.recipient.trim();
  const address = values.address.trim();
  const purpose = values.purpose.trim();
  const errors = {
    recipient: !isPrintableText(recipient) && words.invalid.text,
    address: !/^([!-?A-~]+@[a-z\d.-]*[a-z\d])?$/i.test(address) && words.invalid.address,
    days: !(/^[1-9]\d*$/.test(values.days.trim()) && Number(values.days) <= 365) && words.invalid.days,
    purpose: !isPrintableText(purpose) && words.invalid.text,
  };
  const fieldNames = (["recipient", "address", "days", "purpose"] as const).filter((name) =>
    mode === "export" ? name === "purpose" : name !== "address" || hasMail !== false,
  );
  const hints: Partial<Record<string, string>> = { address: words.addressHint, purpose: words.purposeHint };

  async function createPackage(): Promise<void> {
    const client = await loadSenderClient();
    const entriesWith = (isShown: boolean): number[] =>
      [...decisions.keys()].filter((entry) => decisions.get(entry) === isShown);
    const request = {
      key: idempotencyKey,
      ...scope,
      purpose,
      language: paper.language,
      reveal: entriesWith(true),
      withhold: entriesWith(false),
    };
    if (mode === "export") return setResult(await client.export(request, setProgress));
    const recipientFields = { recipient, days: Number(values.days), ...(address && { address }) };
    const disclosureResult = await client.disclose({ ...request, ...recipientFields }, setProgress);
    if (mustRepeat(disclosureResult)) setIdempotencyKey(createIdempotencyKey());
    setResult(disclosureResult);
  }

  const submit = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    const firstInvalid = needsCase ? "case" : fieldNames.find((name) => errors[name]);
    if (firstInvalid === undefined) void run(createPackage);
    else document.getElementById(`hand-over-${firstInvalid}`)?.focus();
  };
  const originalIds = preview?.exhibits.filter(({ hasRedactedCopy }) => hasRedactedCopy).map(({ id }) => id) ?? [];
  const unredactedOriginals = exhibits.filter(({ id, partOf = id }) => originalIds.includes(partOf));
  const isDone = result !== undefined && !("disclosure" in result && mustRepeat(result));
  // The button that had the focus is gone then.
  const outcome = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isDone && !busy) outcome.current?.focus();
  }, [isDone, busy]);
  useEffect(() => {
    if (isDone) draft.discard();
  }, [isDone]);
  const close = (): void => {
    draft.discard();
    onDone();
  };
  return (
    <dialog class="confirm" aria-labelledby="hand-over-title" ref={dialog} onClose={close}>
      <h2 id="hand-over-title">{words[`${mode}Title`](exhibits.length)}</h2>
      <form onSubmit={submit}>
        {!isDone && <p>{words.contents}</p>}
        {!isDone && <ChoiceWarning text={words.unredacted} exhibits={unredactedOriginals} />}
        {!isDone && <ChoiceWarning text={words.outdated} exhibits={exhibits.filter(({ newerCopy }) => newerCopy)} />}
        {!isDone && mode === "disclose" && hasMail === false && <p>{words.noMail}</p>}
        {!isDone && caseChoices.current.length > 1 && (
          <ChoiceField
            id="hand-over-case"
            label={words.case}
            hint={words.caseHint}
            error={(isSubmitted && needsCase && words.invalid.case) || undefined}
            options={[["", words.chooseCase], ...caseChoices.current.map((number) => [number, number] as const)]}
            value={preview?.case ?? chosenCase}
            onChange={(number) => {
              setChosenCase(number);
              setDecisions(new Map());
            }}
          />
        )}
        {!isDone && preview && preview.cases.length < 2 && (
          <p>
            <bdi>{preview.case === undefined ? words.noCase : words.forCase(preview.case)}</bdi>
          </p>
        )}
        {!isDone &&
          fieldNames.map((name) => (
            <TextField
              key={name}
              id={`hand-over-${name}`}
              label={words[name]}
              hint={hints[name] ?? ""}
              error={(isSubmitted && errors[name]) || undefined}
              value={values[name]}
              onInput={(text) => setValues((previous) => ({ ...previous, [name]: text }))}
            />
          ))}
        {!isDone && paper.choice}
        {!isDone && preview && !needsCase && (
          <PackagePreviewList
            preview={preview}
            actionWords={actionWords}
            decisions={decisions}
            onChange={setDecisions}
          />
        )}
        {problem && <RefusalAlert error={problem} />}
        {busy && (
          <Progress label={words.checking} fraction={progress?.size ? progress.read / progress.size : undefined} />
        )}
        {error && <RefusalAlert error={error} />}
        {result && !busy && (
          <div ref={outcome} tabIndex={-1}>
            {result.unconfirmedBy && (
              <Alert tone="warning" isSlim text={words.unconfirmed(result.unconfirmedBy.join(", "))} />
            )}
            <ExportResult result={result} />
          </div>
        )}
        <div class="confirm__buttons">
          {!isDone && (
            <SubmitButton label={mode === "export" ? words.createPackage : words.send} disabled={busy || !preview} />
          )}
          <Button label={words.close} disabled={busy} onClick={() => dialog.current?.close()} />
        </div>
      </form>
    </dialog>
  );
}

/** Names the exhibits that were probably chosen by mistake. */
function ChoiceWarning({
  text,
  exhibits,
}: {
  readonly text: string;
  readonly exhibits: readonly VaultObject[];
}): VNode | null {
  if (exhibits.length === 0) return null;
  return (
    <p role="alert">
      <strong>{text}</strong> <bdi>{exhibits.map(({ subject, privateName }) => privateName ?? subject).join(", ")}</bdi>
    </p>
  );
}

function RefusalAlert({ error }: { readonly error: AttestryError }): VNode {
  const words = useHandOverWords();
  const names = Array.isArray(error.data["names"]) ? error.data["names"].join(", ") : "";
  const text = { case: words.notOneCase, unseen: useWorkingCopyWords().unseen(names) }[String(error.data["fault"])];
  const errors = text === undefined ? words.errors : { [error.code]: text };
  return <FailureAlert words={{ errors }} error={error} />;
}

function ExportResult({ result }: { readonly result: CourtPackage | DisclosureResult }): VNode {
  const words = useHandOverWords();
  if (!("disclosure" in result))
    return (
      <p role="status">
        <a href={`/v1/packages/${result.id}`} download={result.name}>
          {words.download(formatSize(result.size))}
        </a>
        . {words.ready}
      </p>
    );
  const { state, address = "" } = result.disclosure;
  if (mustRepeat(result)) return <Alert tone="error" isSlim text={words.list.states[state]} />;
  if (result.link === undefined)
    return <p role="status">{state === "delivered" ? words.sent(address) : words.list.states[state]}</p>;
  return (
    <>
      <p role="status">{words.linkInstructions}</p>
      <ShareLink words={words.share} href={result.link} />
    </>
  );
}
