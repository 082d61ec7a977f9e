/** Lets a party show their passkey, to see what is not public. */
import { isPublicRegister } from "@attestry/core/register";
import type { VNode } from "preact";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { canSignAt } from "../../passkeys.ts";
import { useAction } from "../../use-action.ts";
import { useRemote } from "../../use-remote.ts";
import { clearPass, readCurrentPass, signPass } from "./pass.ts";
import { isRecognized, readKnownSession } from "./recognition.ts";
import { fetchRules } from "./register-client.ts";
import type { Terms } from "./terms.ts";
import { WrongOriginNotice } from "./wrong-origin-notice.tsx";

export interface PassPromptProps {
  readonly terms: Terms;
  readonly register: string;
  /** Shows this section even in a public register, where a pass adds only names, free text and unlisted applications. */
  readonly showsIfPublic?: boolean;
  /**
   * Shows nothing where passkeys do not work: another section explains that, or the page is useful without a passkey.
   */
  readonly hidesIfUnavailable?: boolean | undefined;
}

export function PassPrompt({
  terms,
  register,
  showsIfPublic = false,
  hidesIfUnavailable = false,
}: PassPromptProps): VNode | null {
  const { busy, error, run } = useAction();
  const { value: rules } = useRemote(() => fetchRules(register), register);
  const { value: session, problem } = useRemote(readKnownSession, "session");
  const { identify: words } = terms;
  const hasPass = readCurrentPass() !== undefined;
  if (rules === undefined || (!showsIfPublic && !hasPass && isPublicRegister(rules))) return null;
  if (!hasPass && ((!session && !problem) || isRecognized(rules, session))) return null;
  if (!canSignAt(rules.page))
    return hidesIfUnavailable ? null : <WrongOriginNotice words={terms.elsewhere} passkeyOrigin={rules.page} />;
  const togglePass = (): Promise<boolean> =>
    run(async () => {
      if (hasPass) clearPass();
      else await signPass();
      location.reload();
    });
  return (
    <section aria-labelledby="identify">
      <h2 id="identify">{hasPass ? words.recognized : words.heading}</h2>
      <p>{hasPass ? words.recognizedText : words.text}</p>
      {error && <FailureAlert words={terms.passkey} error={error} />}
      <Button label={hasPass ? words.clearPass : words.showPasskey} disabled={busy} onClick={togglePass} />
    </section>
  );
}
