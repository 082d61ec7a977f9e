/** A modal dialog that stays open for as long as it is rendered. */
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

export interface SessionDialogProps {
  readonly heading: string;
  readonly text: string;
  /** Whether the page behind it cannot be seen. The page keeps its state, its scrolling and its focus. */
  readonly hidesPage?: boolean;
  readonly children?: ComponentChildren;
}

export function SessionDialog({ heading, text, hidesPage = false, children }: SessionDialogProps): VNode {
  const dialogRef = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = dialogRef.current;
    const page = hidesPage ? document.querySelector("main") : null;
    const open = (): void => dialog?.showModal();
    open();
    dialog?.addEventListener("close", open); // Escape closes a dialog
    page?.toggleAttribute("inert", true);
    for (const player of page?.querySelectorAll<HTMLMediaElement>("video, audio") ?? []) player.pause();
    // harmless: optional; a video that fills the screen is hidden with the page too
    if (hidesPage && document.fullscreenElement) document.exitFullscreen().catch(() => {});
    return () => {
      dialog?.removeEventListener("close", open);
      page?.toggleAttribute("inert", false);
      dialog?.close(); // returns the focus
    };
  }, []);
  return (
    <dialog
      class="session-dialog"
      role="alertdialog"
      aria-labelledby="session-heading"
      aria-describedby="session-text"
      ref={dialogRef}
    >
      <h2 id="session-heading">{heading}</h2>
      <p id="session-text">{text}</p>
      {children}
    </dialog>
  );
}
