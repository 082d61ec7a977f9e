/** What a page for staff shows to users who are not signed in. */
import type { VNode } from "preact";
import type { Session } from "../session.ts";
import { useShell } from "../shell.ts";
import { useAction } from "../use-action.ts";
import { Button } from "./button.tsx";
import { FailureAlert } from "./failure-alert.tsx";
import { SignInNotice } from "./sign-in-notice.tsx";

/** @param text who the page is for, and who needs no account */
export function SignIn({ text, session }: { readonly text: string; readonly session: Session }): VNode {
  const { words } = useShell();
  const returnTo = encodeURIComponent(location.pathname + location.search);
  // A local notary's sign-in links point to "localhost". The browser does not share that session with 127.0.0.1.
  const { protocol, hostname, port, pathname, search } = location;
  const localhostOrigin =
    protocol === "http:" && hostname === "127.0.0.1" ? `http://localhost:${port || 80}` : undefined;
  return (
    <section aria-labelledby="sign-in">
      <h2 id="sign-in">{words.signIn.heading}</h2>
      <p>{text}</p>
      <SignInNotice />
      {session.providers.map(({ id, label, path }) => (
        <p key={id}>
          <a class="usa-button" href={`${path}?to=${returnTo}`}>
            {words.signIn.with(label)}
          </a>
        </p>
      ))}
      {session.passkeyPage !== localhostOrigin && <PasskeySignIn session={session} />}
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

function PasskeySignIn({ session }: { readonly session: Session }): VNode | null {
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
    location.reload();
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
