/** The page behind a QR code whose address can no longer be decrypted. It gives no verdict, since the code may be forged. */
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import { words as en } from "../../words/en/unreadable-code.ts";
import { words as es } from "../../words/es/unreadable-code.ts";
import { Notice } from "./notice.tsx";

export function UnreadableCode({ title }: { readonly title: string }): VNode {
  const words = { en, es }[useShell().language];
  return (
    <div class="registers answer">
      <h1>{title}</h1>
      <Notice tone="open" heading={words.heading}>
        <p>{words.text}</p>
      </Notice>
    </div>
  );
}
