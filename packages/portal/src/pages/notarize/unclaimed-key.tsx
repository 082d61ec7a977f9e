/** Offers the browser's enrolled key without an owner to somebody whose own key is not enrolled. */
import { encodeBase64Url } from "@attestry/core";
import type { VNode } from "preact";
import { notary } from "../../notary-api.ts";
import { Alert } from "../../parts/alert.tsx";
import { Button } from "../../parts/button.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { isKeyName } from "../../parts/signer-label.ts";
import type { Session } from "../../session.ts";
import { useAction } from "../../use-action.ts";
import { useRemote } from "../../use-remote.ts";
import { openDatabase } from "./device-database.ts";
import { claimKey, findUnclaimedKey } from "./device-key.ts";
import type { NotarizeWords } from "./notarize-words.ts";

interface UnclaimedKeyProps {
  readonly words: NotarizeWords["enrolment"]["unclaimed"];
  readonly session: Session;
}

export function UnclaimedKey({ words, session }: UnclaimedKeyProps): VNode | null {
  const { error, run } = useAction();
  const { value: name, problem } = useRemote(findEnrolledName, "unclaimed key");
  const failure = error ?? problem;
  if (failure !== undefined) return <ProblemAlert error={failure} />;
  if (name === undefined) return null;
  const claim = async (): Promise<void> => {
    await claimKey(await openDatabase(), session);
    location.reload(); // the tab keeps the key that it has opened
  };
  return (
    <Alert tone="info" isStatic text={isKeyName(name) ? words.unnamed : words.named(name)}>
      <Button label={words.claim} onClick={() => run(claim)} />
    </Alert>
  );
}

async function findEnrolledName(): Promise<string | undefined> {
  const key = await findUnclaimedKey(await openDatabase());
  if (key === undefined) return undefined;
  const keyId = encodeBase64Url(key.thumbprint);
  return (await notary.listIssuers()).find(({ id, revokedAt }) => id === keyId && revokedAt === undefined)?.issuer;
}
