/** Viewing and exporting a vault object. The user states a purpose, and the access is recorded first. */

import { checkCustodyText } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, SubmitButton } from "../../parts/button.tsx";
import { TextField } from "../../parts/field.tsx";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useRemote } from "../../use-remote.ts";
import { ExportCopy } from "./export-copy.tsx";
import { DisclosureList } from "./hand-over/disclosure-list.tsx";
import { ExportButtons } from "./hand-over/export-buttons.tsx";
import { findSegmentLists } from "./segment-list.ts";
import type { VaultContext } from "./vault-context.ts";
import { isPaper, mediaKindOf, Viewer } from "./viewer.tsx";

export interface AccessSectionProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  /** Called when an access has been recorded. */
  onAccessed(): void;
  /** Called when a disclosure, and so its hold, has ended. */
  onWithdrawn(): void;
}

interface AccessRequest {
  readonly mode: "view" | "download" | "export";
  readonly purpose: string;
  /** A new number for each request, so that each is handled separately. */
  readonly attempt: number;
}

export function AccessSection({ context, object, onAccessed, onWithdrawn }: AccessSectionProps): VNode | null {
  const words = context.words.access;
  const draft = useDraft("purpose");
  const [purpose, setPurpose] = useDraftState(draft, "purpose", "");
  const [isInvalid, setInvalid] = useState(false);
  const [request, setRequest] = useState<AccessRequest>();
  const [reloadCount, setReloadCount] = useState(0);
  const onChanged = (): void => {
    setReloadCount(reloadCount + 1);
    onAccessed();
  };
  const kind = mediaKindOf(object);
  const isRecording = useRemote(
    async () => kind === "file" && context.hasPermission("object:read") && (await isTelemetry(context, object)),
    object.id,
  ).value;
  const hasPages = isPaper(object) && context.hasPermission("object:read");
  const isViewable = kind !== "file" || isRecording === true || hasPages;
  if (!context.hasPermission("object:read", "object:export")) return null;
  const disclosureList = context.hasPermission("object:export") && (
    <DisclosureList
      filter={{ exhibit: object.id }}
      reloadKey={reloadCount}
      onWithdrawn={() => {
        onChanged();
        onWithdrawn();
      }}
    />
  );
  if (object.paper?.isWithheld)
    return (
      <>
        <p>{context.words.storedFile.withheld}</p>
        {disclosureList}
      </>
    );
  const requestAccess = (mode: AccessRequest["mode"]): void => {
    const text = purpose.trim();
    setInvalid(!isCustodyText(text));
    if (isCustodyText(text)) draft.discard();
    if (isCustodyText(text)) setRequest((previous) => ({ mode, purpose: text, attempt: (previous?.attempt ?? 0) + 1 }));
    else document.querySelector<HTMLElement>("#purpose")?.focus();
  };
  const view = (): void => requestAccess(isViewable ? "view" : "download");
  const viewLabel = kind === "video" || kind === "audio" ? words.play : words.show;
  return (
    <section aria-labelledby="use">
      <h2 id="use">{words.heading}</h2>
      <form
        class="use"
        onSubmit={(event) => {
          event.preventDefault();
          view();
        }}
      >
        <TextField
          id="purpose"
          label={words.purpose}
          hint={words.purposeHint}
          error={isInvalid ? words.purposeInvalid : undefined}
          value={purpose}
          onInput={setPurpose}
        />
        <div class="use__buttons">
          <SubmitButton label={isViewable ? viewLabel : words.download} />
          {(isRecording === true || hasPages) && (
            <Button label={words.download} onClick={() => requestAccess("download")} />
          )}
          {context.hasPermission("object:export") && (
            <Button label={words.export} onClick={() => requestAccess("export")} />
          )}
        </div>
        {!isViewable && <p class="use__note">{words.downloadNote}</p>}
        {context.hasPermission("object:export") && (
          <p class="use__note">
            {object.hasRedactedCopy && <strong>{context.words.storedFile.redactedCopy.ofOriginal} </strong>}
            {words.exportNote} {words.packageNote}
          </p>
        )}
      </form>
      {context.hasPermission("object:export") && object.partOf === undefined && (
        <div class="use__buttons">
          <ExportButtons exhibits={[object]} actionWords={context.words.custody.actions} onDone={onChanged} />
        </div>
      )}
      {request?.mode === "view" && (
        <Viewer
          key={request.attempt}
          context={context}
          object={object}
          purpose={request.purpose}
          onAccessed={onAccessed}
        />
      )}
      {request !== undefined && request.mode !== "view" && (
        <ExportCopy
          key={request.attempt}
          context={context}
          object={object}
          mode={request.mode}
          purpose={request.purpose}
          onAccessed={onAccessed}
        />
      )}
      {disclosureList}
    </section>
  );
}

const trackTypes: readonly string[] = ["application/gpx+xml", "application/geo+json"];

/** Whether the page has something to draw: the list of a recording's segments, or a track. */
async function isTelemetry({ vault }: VaultContext, object: VaultObject): Promise<boolean> {
  return trackTypes.includes(object.contentType ?? "") || (await findSegmentLists(vault, object)).length > 0;
}

/** Whether the notary accepts the text as a purpose or as the name of an order. */
export function isCustodyText(text: string): boolean {
  try {
    checkCustodyText(text, "text");
    return true;
  } catch {
    return false; // harmless: probe
  }
}
