/**
 * Displays a vault object in the page. The browser's own player requests the ranges that it needs, with the session's
 * cookie and the purpose in the address; the notary decrypts only those ranges. Content that could contain scripts is
 * never displayed, only saved.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Alert } from "../../parts/alert.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { ScanViewer } from "../../parts/scan-viewer.tsx";
import { isScan, recordName } from "./describe-object.ts";
import { baseMediaTypeOf, contentUrlOf } from "./download-content.ts";
import { RecordingPlayer } from "./player/recording-player.tsx";
import { Redactable } from "./player/redactable.tsx";
import { TelemetryView } from "./player/telemetry.tsx";
import { useInstrument } from "./use-instrument.ts";
import type { VaultContext } from "./vault-context.ts";

export type MediaKind = "video" | "audio" | "image" | "file";

const imageTypes: readonly string[] = ["image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", "image/bmp"];

/**
 * The browser element that can display the object; `file` if there is none. Telemetry is `file` too, since the page
 * draws it itself.
 */
export function mediaKindOf(object: VaultObject): MediaKind {
  const type = baseMediaTypeOf(object);
  if (type.startsWith("video/")) return "video";
  if (type.startsWith("audio/")) return "audio";
  return imageTypes.includes(type) ? "image" : "file";
}

export interface ViewerProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly purpose: string;
  /** Called when the access is recorded. */
  onAccessed(): void;
}

export function Viewer({ context, object, purpose, onAccessed }: ViewerProps): VNode {
  const words = context.words.access;
  const [error, setError] = useState<AttestryError | "unplayable">();
  const fail = async (knownError?: AttestryError): Promise<void> => {
    const reason = knownError ?? (await fetchFailureReason(context, object.id));
    setError(reason);
    if (reason === "unplayable") onAccessed();
  };
  if (error !== undefined && error !== "unplayable") return <FailureAlert words={context.words} error={error} />;
  const kind = mediaKindOf(object);
  const isUnplayable = error === "unplayable";
  const viewerProps = { context, object, purpose, onAccessed } as const;
  return (
    <div class="viewer">
      {isUnplayable && <Alert tone="warning" isSlim text={words.playFailed} />}
      {(kind === "video" || kind === "audio") && (
        <Redactable {...viewerProps} kind={kind}>
          <RecordingPlayer {...viewerProps} kind={kind} isUnplayable={isUnplayable} onError={fail} />
        </Redactable>
      )}
      {kind === "file" && (isScan(object) ? <StoredScan {...viewerProps} /> : <TelemetryView {...viewerProps} />)}
      {kind === "image" && !isUnplayable && (
        <Redactable {...viewerProps} kind={kind}>
          <img
            src={contentUrlOf(object, purpose)}
            alt={words.picture(recordName(object, context.words))}
            onLoad={onAccessed}
            onError={() => fail()}
          />
        </Redactable>
      )}
    </div>
  );
}

function StoredScan({ context, object, purpose, onAccessed }: ViewerProps): VNode {
  return (
    <ScanViewer
      urlOf={(page) => `/v1/objects/${object.id}/pages/${page}?${new URLSearchParams({ purpose })}`}
      pageCount={useInstrument(context, object)?.pageCount}
      onShown={onAccessed}
    />
  );
}

/** Asks the notary why playback failed, since the browser's player reports only that it did. */
async function fetchFailureReason({ vault }: VaultContext, id: string): Promise<AttestryError | "unplayable"> {
  try {
    const { state } = await vault.object(id);
    return state === "erased" ? new AttestryError("POLICY_ERASED") : "unplayable";
  } catch (error) {
    return isAttestryError(error) ? error : "unplayable";
  }
}
