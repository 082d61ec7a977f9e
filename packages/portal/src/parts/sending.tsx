/** Buttons that copy a text, or share it through the device's share sheet. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { words as en } from "../words/en/share.ts";

export type ShareWords = typeof en;

export interface SendingProps {
  readonly words: ShareWords;
  /** The button's label. */
  readonly copy: string;
  readonly text: string;
}

export function Sending({ words, copy, text }: SendingProps): VNode {
  const [told, setTold] = useState("");
  const copyText = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setTold(words.copied);
    } catch {
      setTold(words.copyByHand); // harmless: reported
    }
  };
  const send = (): void => {
    const data = URL.canParse(text) ? { url: text } : { text };
    navigator.share(data).catch(() => {}); // harmless: optional; cancelling the share sheet is not an error
  };
  return (
    <>
      <div class="buttons">
        <button type="button" class="usa-button usa-button--outline" onClick={copyText}>
          {copy}
        </button>
        {"share" in navigator && (
          <button type="button" class="usa-button usa-button--outline" onClick={send}>
            {words.send}
          </button>
        )}
      </div>
      <p role="status">{told}</p>
    </>
  );
}
