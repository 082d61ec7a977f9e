/** Says why the notary serves only proofs and verdicts, or is a rehearsal; or tells its staff what a restore has left to do. Its words are loaded only then. */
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
      const { lostEntries, takeover, backupTime, ...status } = await fetchStatus();
      const forStaff = session?.signedIn && ((takeover !== "waiting" && takeover) || lostEntries);
      const closed = takeover === "rehearsal" ? takeover : (status.closed ?? forStaff);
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
