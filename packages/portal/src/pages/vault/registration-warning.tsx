/** The verdict on the registration of a stored record: whether it is in force, and whether its signer is accepted. */
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { LaterStatementNote } from "../../parts/later-statement.tsx";
import { VerdictBanner } from "../../parts/verdict-banner.tsx";
import { useRemote } from "../../use-remote.ts";
import { loadTrustInput, savePin } from "../../verify/trust-store.ts";
import { requestVerification } from "../../verify/verifier.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import type { VaultWords } from "./vault-context.ts";

/** Verifies the object's registration, for the content that the vault says it has. @throws as `requestVerification` */
export async function verifyObject({ entryIndex, hash }: VaultObject): Promise<VerifyResult> {
  const result = await requestVerification({
    notary: location.origin,
    trust: loadTrustInput(),
    link: { index: entryIndex },
    hash,
    isInPackage: true,
  });
  if (result.keysToPin) savePin(result.keysToPin);
  return result;
}

/** Warns unless the registration is verified. The stored bytes are compared when they are viewed or exported. */
export function RegistrationWarning({
  words,
  object,
}: {
  readonly words: VaultWords;
  readonly object: VaultObject;
}): VNode {
  const { value, problem } = useRemote(() => verifyObject(object), object.id);
  return (
    <div data-verdict={value?.verdict}>
      {problem && <FailureAlert words={words} error={problem} />}
      {value && <VerdictWarning words={words} result={value} />}
    </div>
  );
}

export function VerdictWarning({
  words,
  result,
}: {
  readonly words: VaultWords;
  readonly result: VerifyResult;
}): VNode | null {
  const { verdicts } = words;
  const { verdict, outcome, ended, report } = result;
  if (verdict === "verified") return null;
  return (
    <VerdictBanner words={verdicts} result={{ outcome, standing: result.standing, reason: result.reason }}>
      {ended !== undefined && (
        <p class="verdict__reason">
          {verdicts.facts.reason}: {ended.reason}
        </p>
      )}
      {report?.later.map((later) => (
        <LaterStatementNote key={later.index} words={verdicts} later={later} signer={report.statement?.issuer} />
      ))}
    </VerdictBanner>
  );
}
