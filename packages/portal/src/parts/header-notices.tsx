/** Chooses the header's warnings for this user and page. */
import type { VNode } from "preact";
import type { PortalExtension } from "../portal-extension.ts";
import type { Session } from "../session.ts";
import { useShell } from "../shell.ts";
import { AlarmNotices } from "./alarm-notices.tsx";
import { ClosedNotice } from "./closed-notice.tsx";

/** The pages on which the header tells visitors that the notary is closed. The verify page works all the same. */
const closablePages = ["search", "registers", "vault", "admin", "notarize", "staff", "status"];

export interface HeaderNoticesProps {
  readonly session: Session | undefined;
  readonly hasEnded: boolean;
  readonly extensions: readonly PortalExtension[];
}

export function HeaderNotices({ session, hasEnded, extensions }: HeaderNoticesProps): VNode {
  const { pageName } = useShell();
  const isClosable =
    closablePages.includes(pageName) || extensions.some(({ pages }) => pages.some(({ name }) => name === pageName));
  return (
    <>
      {!hasEnded && (session?.signedIn === true || pageName === "status") && (
        <AlarmNotices session={session} extensions={extensions} />
      )}
      {(session?.signedIn === true || isClosable) && <ClosedNotice session={session} />}
    </>
  );
}
