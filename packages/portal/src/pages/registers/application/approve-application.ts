import { AttestryError } from "@attestry/core";
import { checkEffectMatches, checkUndecidedOnLedger } from "@attestry/core/internal/signing";
import { type Approval, type RegisterParty, stepHash } from "@attestry/core/register";
import { signWithPasskey } from "../../../passkeys.ts";
import { registers } from "../register-client.ts";
import type { ApplicationData } from "./load-application.ts";

/**
 * Signs the step with the passkey of one of these parties, unless it would change a ledger otherwise than it says.
 * @throws VERIFY_DIGEST, CONFLICT_EXISTS, and as `RegisterClient.approve`
 */
export async function approveApplication(
  data: ApplicationData,
  parties: ReadonlySet<RegisterParty>,
  answer?: string,
): Promise<void> {
  await registers.approve(data.step.register, data.application.application, await sign(data, parties), answer);
}

/** Sends the signatures in one request, even if the signer stops early. @throws as `approveApplication` */
export async function approveApplications(
  register: string,
  page: readonly ApplicationData[],
  parties: ReadonlySet<RegisterParty>,
): Promise<void> {
  const approvals = new Map<number, Approval>();
  const signAll = async (): Promise<void> => {
    for (const data of page) approvals.set(data.application.application, await sign(data, parties));
  };
  await signAll().finally(async () => {
    const [unsigned] = approvals.size === 0 ? [] : (await registers.approveAll(register, approvals)).unsigned;
    if (unsigned !== undefined) throw new AttestryError(unsigned.code, unsigned.message, { data: unsigned.data });
  });
}

function sign(
  { application, step, ledgerEffect }: ApplicationData,
  parties: ReadonlySet<RegisterParty>,
): Promise<Approval> {
  checkEffectMatches(application, ledgerEffect?.status);
  checkUndecidedOnLedger(application);
  return signWithPasskey(stepHash(step), parties);
}
