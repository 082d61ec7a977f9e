/** The signed-in user, and signing out. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { watchActivity } from "../report-activity.ts";
import { postChange, type Session } from "../session.ts";
import { useShell } from "../shell.ts";

export function UserMenu({ session }: { readonly session: Session }): VNode {
  const { words } = useShell();
  const [failed, setFailed] = useState(false);
  useEffect(watchActivity, []);
  const signOut = async (): Promise<void> => {
    setFailed(false);
    try {
      const { next } = (await postChange(session, "/auth/logout", {})) as { next: string };
      location.assign(next); // a page of the portal, or the provider's, which signs the user out there too
    } catch {
      setFailed(true); // harmless: reported
    }
  };
  return (
    <div class="site-header__person">
      <a href="/staff">
        <span class="usa-sr-only">{words.signedInAs} </span>
        {session.name}
      </a>
      {session.csrf !== undefined && (
        <button type="button" onClick={signOut}>
          {words.signOut}
        </button>
      )}
      <p role="alert">{failed && words.signOutFailed}</p>
    </div>
  );
}
