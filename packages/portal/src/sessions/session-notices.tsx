/** What the frame says about the session and about drafts, on every page. */
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useReducer, useState } from "preact/hooks";
import { encryptedParameter } from "../addresses/typed-values.ts";
import { listRestoredForms, onRestoredFormsChange } from "../drafts/restored-forms.ts";
import { Alert } from "../parts/alert.tsx";
import { Button } from "../parts/button.tsx";
import { renewedPath, SignInMethods } from "../parts/sign-in.tsx";
import { sessionState } from "../session-events.ts";
import { useShell } from "../shell.ts";
import { useAction } from "../use-action.ts";
import { words as en } from "../words/en/session.ts";
import { words as es } from "../words/es/session.ts";
import { SessionDialog } from "./session-dialog.tsx";
import { checkSession, extendSession, isOperator, onPhaseChange, readPhase, signOut } from "./session-watcher.ts";
import "../style/session.scss";

interface NoticeProps {
  readonly words: typeof en;
}

/** Renders again whenever `subscribe` says so. */
function useSubscription(subscribe: (listener: () => void) => () => void): void {
  const [, renderAgain] = useReducer<number, void>((count) => count + 1, 0);
  useLayoutEffect(() => {
    renderAgain(); // a form may have opened since the first render
    return subscribe(renderAgain);
  }, []);
}

export function SessionNotices(): VNode {
  const { language, url } = useShell();
  const words = { en, es }[language];
  useSubscription(onPhaseChange);
  const phase = readPhase();
  return (
    <>
      {phase === "idle" && (
        <SessionDialog heading={words.idle.heading} text={words.idle.text}>
          <Button variant="primary" label={words.idle.stay} onClick={extendSession} />
        </SessionDialog>
      )}
      {phase === "closing" && <ClosingNotice words={words} />}
      {phase === "ended" && <EndedDialog words={words} />}
      {phase === "left" && <SessionDialog heading={words.ended.heading} text={words.left} hidesPage />}
      {phase === "active" && url.pathname + url.search === renewedPath && <RenewedNotice words={words} />}
      {url.searchParams.has(encryptedParameter) && (
        <div class="sheet session-notice">
          <Alert tone="info" isSlim text={words.unreadableAddress} />
        </div>
      )}
      {!sessionState.hasEnded && <RestoredNotice words={words} />}
    </>
  );
}

/** It takes no focus, since the user may be typing. */
function ClosingNotice({ words }: NoticeProps): VNode | null {
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed) return null;
  return (
    <div class="session-notice session-notice--floating">
      <Alert tone="warning" isSlim text={words.closing.text}>
        <Button variant="unstyled" label={words.closing.dismiss} onClick={() => setDismissed(true)} />
      </Alert>
    </div>
  );
}

function EndedDialog({ words }: NoticeProps): VNode {
  const { words: commonWords } = useShell();
  const { busy, error, run } = useAction();
  const session = sessionState.latest?.session;
  return (
    <SessionDialog heading={words.ended.heading} text={words.ended.text} hidesPage>
      {session && <SignInMethods session={session} onRenewed={checkSession} />}
      {isOperator() && (
        <p>
          {words.ended.operator} <code>attestry token link</code>
        </p>
      )}
      <p class="session-dialog__leave">{words.ended.somebodyElse}</p>
      {error && <Alert tone="warning" isSlim text={commonWords.signOutFailed} />}
      {session && <Button label={words.ended.leave} disabled={busy} onClick={() => run(() => signOut(session))} />}
    </SessionDialog>
  );
}

/**
 * Tries to close this tab once the user has signed in again. The browser does not always allow that, so the tab also
 * shows a notice.
 */
function RenewedNotice({ words }: NoticeProps): VNode | null {
  const isSignedIn = sessionState.latest?.session.signedIn === true;
  useEffect(() => {
    if (isSignedIn) close();
  }, [isSignedIn]);
  return isSignedIn ? (
    <div class="sheet session-notice">
      <Alert tone="info" isSlim text={words.renewed} />
    </div>
  ) : null;
}

function RestoredNotice({ words }: NoticeProps): VNode | null {
  const { reopenPage } = useShell();
  useSubscription(onRestoredFormsChange);
  if (listRestoredForms().length === 0) return null;
  const lostFileNames = [...new Set(listRestoredForms().flatMap((form) => form.lostFileNames))];
  const discard = (): void => {
    for (const form of listRestoredForms()) form.discard();
    reopenPage();
  };
  return (
    <div class="sheet session-notice">
      <Alert tone="info" isSlim text={words.restored.text}>
        <Button variant="unstyled" label={words.restored.discard} onClick={discard} />
      </Alert>
      {lostFileNames.length > 0 && <Alert tone="warning" isSlim text={words.restored.lostFiles(lostFileNames)} />}
    </div>
  );
}
