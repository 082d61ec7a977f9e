/** What a page for staff shows to users who are not signed in. */
import type { VNode } from "preact";
import { hasStoredDrafts } from "../drafts/draft-store.ts";
import type { Session } from "../session.ts";
import { useShell } from "../shell.ts";
import { useAction } from "../use-action.ts";
import { Button } from "./button.tsx";
import { FailureAlert } from "./failure-alert.tsx";
import { SignInNotice } from "./sign-in-notice.tsx";

/** A local notary's sign-in links point to "localhost". The browser does not share that session with 127.0.0.1. */
function findLocalhostOrigin(): string | undefined {
  const { protocol, hostname, port } = location;
  return protocol === "http:" && hostname === "127.0.0.1" ? `http://localhost:${port || 80}` : undefined;
}

/** @param text who the page is for, and who needs no account */
export function SignIn({ text, session }: { readonly text: string; readonly session: Session }): VNode {
  const { words } = useShell();
  const { pathname, search } = location;
  const localhostOrigin = findLocalhostOrigin();
  return (
    <section aria-labelledby="sign-in">
      <h2 id="sign-in">{words.signIn.heading}</h2>
      <p>{text}</p>
      <SignInMethods session={session} />
      <p>
        {words.signIn.local} <code>attestry token link</code>
      </p>
      {localhostOrigin !== undefined && (
        <p>
          {words.signIn.useLocalhost} <a href={localhostOrigin + pathname + search}>{localhostOrigin}</a>
        </p>
      )}
    </section>
  );
}

/** Where the tab that a provider's sign-in opened ends up. */
export const renewedPath = "/staff?renewed";

interface SignInMethodsProps {
  readonly session: Session;
  /** Keeps the page: a provider opens in another tab, and this is called after a sign-in with a passkey. */
  readonly onRenewed?: (() => Promise<void>) | undefined;
}

export function SignInMethods({ session, onRenewed }: SignInMethodsProps): VNode {
  const { words } = useShell();
  const returnTo = encodeURIComponent(onRenewed ? renewedPath : location.pathname + location.search);
  // A provider that still remembers the earlier user would let anybody into their work.
  const query = `?to=${returnTo}${onRenewed || hasStoredDrafts() ? "&again=1" : ""}`;
  return (
    <>
      <SignInNotice />
      {session.providers.map(({ id, label, path }) => (
        <p key={id}>
          <a class="usa-button" href={path + query} target={onRenewed && "_blank"} rel="noopener">
            {words.signIn.with(label)}
          </a>
        </p>
      ))}
      {session.passkeyPage !== findLocalhostOrigin() && <PasskeySignIn session={session} onRenewed={onRenewed} />}
    </>
  );
}

function PasskeySignIn({ session, onRenewed }: SignInMethodsProps): VNode | null {
  const words = useShell().words.signIn;
  const { busy, error, run } = useAction();
  const { passkeyPage } = session;
  if (passkeyPage === undefined) return null;
  if (passkeyPage !== location.origin)
    return (
      <p>
        {words.passkeyAt} <a href={passkeyPage + location.pathname + location.search}>{passkeyPage}</a>
      </p>
    );
  async function signIn(): Promise<void> {
    await (await import("../passkey-sign-in.ts")).signIn(session);
    if (onRenewed) await onRenewed();
    else location.reload();
  }
  return (
    <>
      {error && <FailureAlert words={words} error={error} />}
      <p>
        <Button variant="primary" label={words.passkey} disabled={busy} onClick={() => run(signIn)} />
      </p>
    </>
  );
}
