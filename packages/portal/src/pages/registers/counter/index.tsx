/** The counter: a clerk drops a scan, indexes it, and gets its number, its stamped copy and its receipt. */

import type { CounterAnswer, ScanAnswer } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { maxScanBytes } from "@attestry/core/internal/counter-client";
import { accessOf } from "@attestry/core/internal/register";
import { parseMoney } from "@attestry/core/register";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { fetchCounterState } from "../../../counter-state.ts";
import { deleteDraft } from "../../../drafts/draft-store.ts";
import type { PageProps } from "../../../page-props.ts";
import { Alert } from "../../../parts/alert.tsx";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftName, useDraftState } from "../../../use-draft.ts";
import { useRemote } from "../../../use-remote.ts";
import { registers } from "../register-client.ts";
import { recordHref } from "../register-hrefs.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";
import { CounterFrame } from "./counter-frame.tsx";
import { StillNamedNotice, splitProtectedNames } from "./other-instruments.tsx";
import { PaperButtons } from "./paper-buttons.tsx";
import { LostInstrumentNotice, StampedCopyDrop } from "./record-again.tsx";
import { deleteIndexDraftOf, indexFormNameOf, RecordForm } from "./record-form.tsx";

interface CounterViewProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
}

export function Page({ words, route }: PageProps<CounterWords>): VNode {
  return (
    <CounterFrame words={words} route={route} title={words.title}>
      {(context) => <Counter words={words} context={context} />}
    </CounterFrame>
  );
}

function Counter({ words, context: loadedContext }: CounterViewProps): VNode {
  const [profile, setProfile] = useState(loadedContext.profile);
  const context = { ...loadedContext, profile };
  const [result, setResult] = useState<CounterAnswer & { readonly resultCount: number }>();
  const draft = useDraft("scan");
  const [scan, setScan] = useDraftState<(ScanAnswer & { readonly name: string }) | undefined>(draft, "scan", undefined);
  const { busy, error, run } = useAction();
  // A closed counter still records a lost instrument again, which has its number.
  const isClosed = useRemote(() => fetchCounterState(context.register), context.register).value === "closed";
  const latestFile = useRef<File | undefined>(undefined);
  const finish = (response: CounterAnswer): void => {
    setResult((previous) => ({ ...response, resultCount: (previous?.resultCount ?? 0) + 1 }));
    setScan(undefined);
    draft.discard();
  };
  const indexDraftName = useDraftName(indexFormNameOf(scan));
  const newPaperDraftName = useDraftName(indexFormNameOf(undefined));
  const finishRejection = (response: CounterAnswer): void => {
    deleteDraft(indexDraftName);
    finish(response);
  };
  async function uploadScan(file: File, isLost = false): Promise<void> {
    latestFile.current = file;
    setScan(undefined);
    const bytes = new Uint8Array(await file.slice(0, maxScanBytes + 1).arrayBuffer());
    const upload = context.client.storeScan(bytes, { isLost });
    await Promise.allSettled([upload]); // harmless: awaited elsewhere
    // Neither the answer nor the refusal of an earlier file is about the one that the clerk has now.
    if (latestFile.current !== file) return;
    const storedScan = await upload;
    if (storedScan.number === undefined) setScan({ ...storedScan, name: file.name });
    else {
      // If the answer to its recording was lost, the next paper would get its index.
      deleteIndexDraftOf(storedScan, newPaperDraftName);
      finish({ number: storedScan.number, isRepeated: true });
    }
  }
  return (
    <>
      {result && !scan && <CounterResult key={result.resultCount} words={words} context={context} response={result} />}
      {isClosed ? (
        <p>{words.faults.followed}</p>
      ) : (
        <FileDrop
          {...words.drop}
          accept=".pdf,.tif,.tiff"
          compact={scan !== undefined || result !== undefined}
          onFiles={([file]) => void run(() => uploadScan(file as File))}
        />
      )}
      <p role="status">{busy ? words.reading : scan && words.scanSummary(scan.name, scan.pages)}</p>
      <CounterError words={words} error={error} />
      {scan?.hasUnseenContent && <Alert tone="info" isSlim text={words.unseenContent} />}
      {scan?.lost && <LostInstrumentNotice words={words.lost.counter} lost={scan.lost} />}
      {scan && (
        <RecordForm
          key={`${scan.scan} ${scan.lost?.number}`}
          words={words}
          context={context}
          scan={scan}
          onProfileChange={setProfile}
          onDone={finish}
        />
      )}
      {!isClosed && (
        <RejectionForm key={result?.resultCount} words={words} context={context} onDone={finishRejection} />
      )}
      <StampedCopyDrop
        words={words.lost.counter}
        register={context.register}
        onFile={(file) => void run(() => uploadScan(file, true))}
      />
    </>
  );
}

interface FormProps extends CounterViewProps {
  onDone(response: CounterAnswer): void;
}

const createIdempotencyKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");

function RejectionForm({ words, context, onDone }: FormProps): VNode {
  const draft = useDraft("rejection");
  const { busy, error, run } = useAction(draft);
  const [reason, setReason] = useDraftState(draft, "reason", "");
  const [idempotencyKey, setIdempotencyKey] = useDraftState(draft, "idempotencyKey", createIdempotencyKey, {
    isInput: false,
  });
  // The clerk has been told of the earlier rejection, so the next one is of another paper.
  useEffect(() => {
    if (error?.code === "CONFLICT_EXISTS") setIdempotencyKey(createIdempotencyKey());
  }, [error]);
  const submit = (event: Event): void => {
    event.preventDefault();
    if (!busy) void run(() => context.client.reject({ reason: reason || " ", request: idempotencyKey }).then(onDone));
  };
  const lacksReason = error?.data["fault"] === "reason";
  return (
    <details class="counter__more">
      <summary>{words.reject}</summary>
      <form onSubmit={submit}>
        <TextField
          id="reason"
          label={words.reason}
          hint={words.reasonHint}
          error={lacksReason ? words.faults.reason : undefined}
          value={reason}
          onInput={setReason}
        />
        {!lacksReason && <CounterError words={words} error={error} />}
        <SubmitButton variant="secondary" label={words.submitRejection} />
      </form>
    </details>
  );
}

function CounterResult({
  words,
  context,
  response: { number, isRepeated },
}: CounterViewProps & { readonly response: CounterAnswer }): VNode {
  const { language } = useShell();
  const { value: record, problem } = useRemote(() => registers.record(context.register, number), number);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [record]);
  if (record === undefined && problem === undefined) return <p role="status">{words.loading}</p>;
  const fieldValue = (field: string): string | undefined => record?.fields.find(({ name }) => name === field)?.value;
  const isRejected = record?.state === "rejected";
  const fee = parseMoney(fieldValue("fee") ?? "");
  const access = accessOf(context.profile, fieldValue("kind") ?? "");
  const formatRecorded = isRepeated ? words.alreadyRecorded : words.recordedAs;
  return (
    <section class="counter__done">
      <h2 ref={heading} tabIndex={-1}>
        {(isRejected ? words.rejectedAs : formatRecorded)(number)}
      </h2>
      <p>
        {record && <Time at={fieldValue("recorded") ?? ""} />}{" "}
        {typeof fee === "object" && `· ${words.fee(formatAmount(fee, language))}`}
      </p>
      <PaperButtons
        words={words}
        context={context}
        number={number}
        kinds={isRejected ? ["notice"] : ["stamped-copy", "receipt"]}
      />
      {fieldValue("copy") === "withheld" && (
        <p>{access === "public" ? words.awaitsRelease : words.access.notices[access]}</p>
      )}
      {fieldValue("protected") !== undefined && (
        <StillNamedNotice words={words} context={context} names={splitProtectedNames(fieldValue("protected"))} />
      )}
      <p>
        <a href={recordHref(context.register, number)}>{words.openInIndex(number)}</a>
      </p>
    </section>
  );
}
