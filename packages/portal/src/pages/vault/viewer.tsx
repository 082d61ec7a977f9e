/**
 * Displays a vault object in the page. The browser's own player requests the ranges that it needs, with the session's
 * cookie and the purpose in the address; the notary decrypts only those ranges. Content that could contain scripts is
 * never displayed, only saved.
 */
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { isScan } from "./describe-object.ts";
import { baseMediaTypeOf } from "./download-content.ts";
import { PaperView } from "./paper/paper-view.tsx";
import { MediaView } from "./player/media-view.tsx";
import { Redactable } from "./player/redactable.tsx";
import { TelemetryView } from "./player/telemetry.tsx";
import type { AccessProps } from "./vault-context.ts";

export type MediaKind = "video" | "audio" | "image" | "file";

const imageTypePattern = /^image\/(png|jpeg|gif|webp|avif|bmp|hei[cf]|jp2|jxl)$/;

/** Recorders and dictation machines write files for which no type is registered, or none that the storing program knew. */
const namePatterns = {
  video: /\.(avi|dav|ifv|asf|wmv|flv|mpe?g|vob|mod|tod|dv|mxf|3gp|m4v|h?26[45]|hevc)$/i,
  audio: /\.(dss|amr|wma|aiff?|caf|au|aac|e?ac3|ogg|opus|wv|ape|gsm)$/i,
  image: /\.(hei[cf]|avif)$/i,
};

/**
 * The browser element that can display the object; `file` if there is none. Telemetry is `file` too, since the page
 * draws it itself.
 */
export function mediaKindOf(object: VaultObject): MediaKind {
  const type = baseMediaTypeOf(object);
  if (type.startsWith("video/")) return "video";
  if (type.startsWith("audio/")) return "audio";
  if (imageTypePattern.test(type)) return "image";
  const isUntyped = type === "" || type === "application/octet-stream";
  return (
    (["video", "audio", "image"] as const).find((kind) => isUntyped && namePatterns[kind].test(object.subject)) ??
    "file"
  );
}

/** Whether it is a PDF or a scan, whose pages the notary can draw. */
export function isPaper(object: VaultObject): boolean {
  return isScan(object) || ["application/pdf", "image/tiff"].includes(baseMediaTypeOf(object));
}

export function Viewer(props: AccessProps): VNode {
  const kind = mediaKindOf(props.object);
  return (
    <div class="viewer">
      {kind === "file" && !isPaper(props.object) && <TelemetryView {...props} />}
      {kind === "file" && isPaper(props.object) && (
        <Redactable
          {...props}
          loadEditor={() => import("./paper/paper-editor.tsx")}
          renderEditor={({ PaperEditor }) => <PaperEditor {...props} />}
        >
          <PaperView {...props} />
        </Redactable>
      )}
      {kind !== "file" && (
        <Redactable
          {...props}
          loadEditor={() => import("./player/redact/redaction-editor.tsx")}
          renderEditor={({ RedactionEditor }) => <RedactionEditor {...props} kind={kind} />}
        >
          <MediaView {...props} kind={kind} />
        </Redactable>
      )}
    </div>
  );
}
