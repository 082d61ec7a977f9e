/** The signed-in user, and signing out. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Session } from "../session.ts";
import { sessionState } from "../session-events.ts";
import { useShell } from "../shell.ts";
import { hasUnfinishedWork } from "./clear-stored-work.ts";
import { signOut } from "./session-watcher.ts";

interface UserMenuProps {
  readonly session: Session;
  readonly hasEnded: boolean;
}

export function UserMenu({ session, hasEnded }: UserMenuProps): VNode {
  const { words } = useShell();
  const [failed, setFailed] = useState(false);
  if (hasEnded) return <div class="site-header__person">{words.sessionEnded}</div>;
  const askAndSignOut = async (): Promise<void> => {
    const losesWork = sessionState.hasUnstoredFiles || (await hasUnfinishedWork());
    if (losesWork && !confirm(words.signOutUnstored)) return;
    setFailed(false);
    try {
      await signOut(session);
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
        <button type="button" onClick={askAndSignOut}>
          {words.signOut}
        </button>
      )}
      <p role="alert">{failed && words.signOutFailed}</p>
    </div>
  );
}
