/** Chooses the header's warnings for this user and page. */
import type { VNode } from "preact";
import type { Session } from "../session.ts";
import { useShell } from "../shell.ts";
import { AlarmNotices } from "./alarm-notices.tsx";
import { ClosedNotice } from "./closed-notice.tsx";

/** The pages on which the header tells visitors that the notary is closed. The verify page works all the same. */
const closablePages = ["search", "registers", "vault", "admin", "notarize", "guards", "staff", "status"];

interface HeaderNoticesProps {
  readonly session: Session | undefined;
  readonly hasEnded: boolean;
}

export function HeaderNotices({ session, hasEnded }: HeaderNoticesProps): VNode {
  const { pageName } = useShell();
  return (
    <>
      {!hasEnded && (session?.signedIn === true || pageName === "status") && (
        <AlarmNotices showsGuards={pageName !== "guards" && session?.permissions.includes("guard:read") === true} />
      )}
      {(session?.signedIn === true || closablePages.includes(pageName)) && <ClosedNotice session={session} />}
    </>
  );
}
