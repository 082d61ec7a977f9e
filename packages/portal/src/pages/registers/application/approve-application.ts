import { checkEffectMatches, checkUndecidedOnLedger } from "@attestry/core/internal/signing";
import { type RegisterParty, stepHash } from "@attestry/core/register";
import { signWithPasskey } from "../../../passkeys.ts";
import { registers } from "../register-client.ts";
import type { ApplicationData } from "./load-application.ts";

/**
 * Signs the step with the passkey of one of these parties, unless it would change a ledger otherwise than it says.
 * @throws VERIFY_DIGEST, CONFLICT_EXISTS, and as `RegisterClient.approve`
 */
export async function approveApplication(
  { application, step, ledgerEffect }: ApplicationData,
  parties: ReadonlySet<RegisterParty>,
  answer?: string,
): Promise<void> {
  checkEffectMatches(application, ledgerEffect?.status);
  checkUndecidedOnLedger(application);
  const approval = await signWithPasskey(stepHash(step), parties);
  await registers.approve(step.register, application.application, approval, answer);
}
