/** Says why the notary serves only proofs and verdicts, or tells its staff of lost entries. Its words are loaded only then. */
import type { VNode } from "preact";
import { fetchStatus, type Session } from "../session.ts";
import { useShell } from "../shell.ts";
import { useRemote } from "../use-remote.ts";
import { Alert } from "./alert.tsx";
import { formatTime } from "./time.tsx";

const dictionaries = { en: () => import("../words/en/closed.ts"), es: () => import("../words/es/closed.ts") };

export function ClosedNotice({ session }: { readonly session: Session | undefined }): VNode | null {
  const { language } = useShell();
  const { value } = useRemote(
    async () => {
      const { lostEntries, closed = session?.signedIn && lostEntries, backupTime } = await fetchStatus();
      return closed && { closed, backupTime, ...(await dictionaries[language]()) };
    },
    location.pathname + language + session?.signedIn,
  );
  if (!value) return null;
  const { closed, backupTime, words } = value;
  const isForStaff = session?.signedIn === true;
  return (
    <Alert tone="warning" isSlim>
      <p class="usa-alert__text">
        <strong>{words[closed].heading}</strong>{" "}
        {isForStaff && backupTime && closed === "acts-to-repeat"
          ? words.forStaff(formatTime(new Date(backupTime), language))
          : words[closed].text}{" "}
        {isForStaff && session.permissions.includes("access:manage") && <a href="/admin/restore">{words.review}</a>}
      </p>
    </Alert>
  );
}
