/** The page that a disclosure's link opens. Opening it sends nothing and uses nothing up, so a mail scanner cannot. */
import { createDisclosureRecipientClient } from "@attestry/core/internal/disclosure";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../page-props.ts";
import { Alert } from "../../parts/alert.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { useRemote } from "../../use-remote.ts";
import { DisclosureContents } from "./disclosure-contents.tsx";
import { type ReceiveWords, RecipientAuth } from "./recipient-auth.tsx";
import "../../style/receive.scss";
import "../package/result.css";

export function Page({ words }: PageProps<ReceiveWords>): VNode {
  const fragment = location.hash.slice(1);
  const [signInCount, setSignInCount] = useState(0);
  const [hasExpired, setExpired] = useState(false);
  const askAgain = (isExpired: boolean): void => {
    setExpired(isExpired);
    setSignInCount(signInCount + 1);
  };
  const { value, problem } = useRemote(async () => {
    const client = createDisclosureRecipientClient({ url: location.origin }, fragment);
    const link = await client.readLink();
    return { client, link, receivedPackage: link.isIn ? await client.readContents() : undefined };
  }, `${fragment} ${signInCount}`);
  return (
    <div class="receive">
      <h1>{words.title}</h1>
      {hasExpired && <Alert tone="warning" isSlim text={words.expired} />}
      {problem && <FailureAlert words={words} error={problem} />}
      {!value && !problem && <p role="status">{words.loading}</p>}
      {value && <p class="intro">{words.auth.disclosedBy(value.link.agency)}</p>}
      {value && !value.receivedPackage && (
        <RecipientAuth words={words} {...value} onAuthenticated={() => askAgain(false)} />
      )}
      {value?.receivedPackage && (
        <DisclosureContents
          words={words}
          {...value}
          receivedPackage={value.receivedPackage}
          onExpired={() => askAgain(true)}
        />
      )}
    </div>
  );
}
