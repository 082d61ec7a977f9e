/** Runs a preview or an import in a worker of its own, and tracks it. */
import { AttestryError } from "@attestry/core";
import { useEffect, useState } from "preact/hooks";
import { createWorker } from "../../../polyfills/load-polyfills.ts";
import type { ImportMessage, ImportReport, ImportRequest, SheetAndLayerChoices } from "./worker.ts";
import workerUrl from "./worker.ts?worker&url";

export type ImportReadResult = Extract<ImportMessage, { type: "read" }>;

export interface ImportState {
  /**
   * The result of reading the files. It is retained while they are read again, so that their columns stay in the page.
   */
  readonly readResult?: ImportReadResult | undefined;
  /** Retained too, so that another sheet can be chosen if one cannot be read. */
  readonly choices?: SheetAndLayerChoices | undefined;
  /** Whether reading has stopped until a sheet or a layer is chosen. */
  readonly mustChoose?: boolean;
  /** Whether reading has stopped until the choices that `readResult` lists as open are made. */
  readonly isUndecided?: boolean;
  readonly sendProgress?: { readonly done: number; readonly total: number };
  readonly report?: ImportReport;
  readonly error?: AttestryError;
}

/** A new `request` cancels the one that is running. */
export function useImport(request: ImportRequest | undefined): ImportState {
  const [state, setState] = useState<ImportState & { readonly forRequest?: ImportRequest }>({});
  const hasSameFiles = state.forRequest?.table === request?.table && state.forRequest?.parcels === request?.parcels;
  const retainedState = hasSameFiles ? { readResult: state.readResult, choices: state.choices } : {};
  useEffect(() => {
    if (request === undefined) return;
    setState({ forRequest: request, ...retainedState });
    const worker = createWorker(workerUrl);
    const warnBeforeUnload = (event: Event): void => event.preventDefault();
    const stop = (): void => {
      worker.terminate();
      removeEventListener("beforeunload", warnBeforeUnload);
    };
    const mergeState = (patch: ImportState): void => {
      setState((previous) => ({ ...previous, ...patch, choices: { ...previous.choices, ...patch.choices } }));
      if (patch.report || patch.error || patch.mustChoose || patch.isUndecided) stop();
    };
    worker.onmessage = ({ data }: MessageEvent<ImportMessage>) => {
      if (data.type === "read") mergeState({ readResult: data });
      else if (data.type === "choices") mergeState({ choices: data.choices, mustChoose: data.mustChoose });
      else if (data.type === "undecided") mergeState({ isUndecided: true });
      else if (data.type === "sent") mergeState({ sendProgress: data });
      else if (data.type === "report") mergeState({ report: data.report });
      else mergeState({ error: new AttestryError(data.code, data.message, { data: { reason: data.reason } }) });
    };
    worker.onerror = (event) => {
      event.preventDefault();
      mergeState({ error: new AttestryError("UNAVAILABLE_SERVER") });
    };
    if (!request.dryRun) addEventListener("beforeunload", warnBeforeUnload);
    worker.postMessage(request);
    return stop;
  }, [request]);
  return state.forRequest === request ? state : retainedState;
}
