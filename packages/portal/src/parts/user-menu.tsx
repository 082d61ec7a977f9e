/** The signed-in user, and signing out. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Session } from "../session.ts";
import { useShell } from "../shell.ts";

interface UserMenuProps {
  readonly session: Session;
  readonly hasEnded: boolean;
  readonly onSignOut: () => Promise<void>;
}

export function UserMenu({ session, hasEnded, onSignOut }: UserMenuProps): VNode {
  const { words } = useShell();
  const [failed, setFailed] = useState(false);
  if (hasEnded) return <div class="site-header__person">{words.sessionEnded}</div>;
  const signOut = async (): Promise<void> => {
    setFailed(false);
    try {
      await onSignOut();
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
