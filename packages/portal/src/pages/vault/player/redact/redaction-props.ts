/** What the parts of the editor share. */
import type { redact } from "../../../../words/en/redact.ts";
import type { MediaViewProps } from "../media-view.tsx";

export type RedactWords = typeof redact;

export type RedactionEditorProps = MediaViewProps;

/** A box or a muted range of the draft. */
export interface ItemRef {
  readonly list: "boxes" | "mutes";
  readonly index: number;
}
