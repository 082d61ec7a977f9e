/** Says when the page got its answer. The time changes every minute, so screen readers do not announce it. */
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import { Time } from "./time.tsx";

/** @param time milliseconds of Unix time */
export function AskedAt({ time }: { readonly time: number | undefined }): VNode | null {
  const { words } = useShell();
  if (time === undefined) return null;
  return (
    <p data-asked aria-live="off">
      {words.checkedOn} <Time at={Math.floor(time / 1000)} />
    </p>
  );
}
