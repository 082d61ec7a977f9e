/** Loads, after a good verdict, what others have confirmed. The verdict does not wait for it. */
import { useShell } from "../shell.ts";
import { useRemote } from "../use-remote.ts";
import type { ConfirmationSubject, OutsideConfirmations } from "./outside-confirmations.tsx";

/** Undefined while it loads, and if that fails: the verdict then claims no more than its own basis. */
export function useOutsideConfirmations(subject: ConfirmationSubject | undefined): OutsideConfirmations | undefined {
  const { language } = useShell();
  return useRemote(
    async () => subject && (await import("./outside-confirmations.tsx")).loadOutsideConfirmations(subject, language),
    JSON.stringify([language, subject?.report, subject?.result?.basis]),
  ).value;
}
