/** A clerk replaces the scan of a recorded instrument. */
import type { ScanAnswer } from "@attestry/core/client";
import { maxScanBytes } from "@attestry/core/internal/counter-client";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { AmendInstrumentProps } from "./amend-instrument.tsx";
import { CounterError } from "./counter-error.tsx";
import { type Arrangement, allPagesOf, pageUrlOf } from "./page-arrangement.ts";
import { ScanPages } from "./scan-pages.tsx";

export function RescanForm({ words, context, record, fieldValues, feeChange, onChanged }: AmendInstrumentProps): VNode {
  const { versions } = words;
  const { busy, error, run } = useAction();
  const draft = useDraft("rescan");
  const [scan, setScan] = useDraftState<(ScanAnswer & { readonly name: string }) | undefined>(draft, "scan", undefined);
  const [arrangement, setArrangement] = useDraftState<Arrangement>(draft, "arrangement", { pages: [], areas: [] });
  const [note, setNote] = useDraftState(draft, "note", "");
  const [isSaved, setSaved] = useState(false);
  const [isOpen, setOpen] = useState(draft.restored !== undefined);
  const latestFile = useRef<File | undefined>(undefined);
  async function upload(file: File): Promise<void> {
    latestFile.current = file;
    setSaved(false);
    setScan(undefined);
    const stored = await context.client.storeScan(new Uint8Array(await file.slice(0, maxScanBytes + 1).arrayBuffer()));
    if (latestFile.current !== file) return;
    setArrangement({ pages: allPagesOf(stored.pages), areas: [] });
    setScan({ ...stored, name: file.name });
  }
  async function replace(scanId: string): Promise<void> {
    const { pages, areas: hidden } = arrangement;
    await context.client.rescan(record.number, {
      version: record.version,
      note: note || " ",
      scan: scanId,
      pages,
      hidden,
    });
    setScan(undefined);
    setNote("");
    await onChanged();
  }
  const submit = (event: Event): void => {
    event.preventDefault();
    if (!busy && scan !== undefined) void run(() => replace(scan.scan).then(draft.discard)).then(setSaved);
  };
  const lacksNote = error?.data["fault"] === "reason";
  const isWithheld = fieldValues["copy"] === "withheld";
  const hasHiddenParts = fieldValues["counter-scan"] !== undefined && fieldValues["copy"] !== "whole";
  return (
    <details class="counter__more" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{versions.rescan}</summary>
      <p>{versions.rescanHint}</p>
      {isOpen && (
        <FileDrop
          {...words.drop}
          accept=".pdf,.tif,.tiff"
          compact
          onFiles={([file]) => void run(() => upload(file as File))}
        />
      )}
      {scan?.hasUnseenContent && <Alert tone="info" isSlim text={words.unseenContent} />}
      {scan && (
        <form onSubmit={submit}>
          <ScanPages
            key={scan.scan}
            words={words}
            urlOf={(page) => pageUrlOf(context.register, scan.scan, page)}
            arrangement={arrangement}
            isArrangeable
            onChange={setArrangement}
          />
          <TextField
            id="rescan-note"
            label={versions.rescanReason}
            error={lacksNote ? words.faults.reason : undefined}
            value={note}
            onInput={setNote}
          />
          {hasHiddenParts && <p>{words.willWithhold}</p>}
          <SubmitButton label={versions.submitRescan} />
        </form>
      )}
      {!lacksNote && <CounterError words={words} error={error} />}
      {isOpen && (
        <p role="status">
          {scan ? words.scanSummary(scan.name, scan.pages) : busy && words.reading}
          {isSaved && `${versions.rescanned} ${isWithheld ? words.willWithhold : ""}`}
          {isSaved && feeChange}
        </p>
      )}
    </details>
  );
}
