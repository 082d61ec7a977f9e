import { isAttestryError } from "@attestry/core";
import { registers } from "../api.ts";
import { signPass } from "../pass.ts";

/**
 * A new application with its applicant's own words is shown to its parties alone, in a public register too.
 * Never throws: the application is lodged, and its page asks for the passkey again.
 */
export async function showPassIfNeeded(register: string, application: number): Promise<void> {
  const isHidden = await registers.application(register, application).then(
    () => false,
    (error: unknown) => isAttestryError(error) && error.code === "NOT_FOUND",
  );
  if (isHidden) await signPass().catch(() => undefined);
}
