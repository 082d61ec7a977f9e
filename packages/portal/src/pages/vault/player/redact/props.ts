/** What the parts of the editor share. */
import type { redact } from "../../../../words/en/redact.ts";
import type { PlayedProps } from "../played.tsx";

export type RedactWords = typeof redact;

export interface EditorProps extends Pick<PlayedProps, "context" | "object" | "purpose" | "onUsed"> {
  readonly kind: "video" | "audio" | "image";
}
