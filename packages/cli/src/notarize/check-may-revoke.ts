/** Whether a signer's revocation or replacement of an entry would count (docs/format/README.md, `revokers`). */
import { AttestryError, type Statement } from "@attestry/core";
import type { Identity } from "../settings/identity.ts";
import { quotePath } from "../terminal/output.ts";
import { readTrust } from "../trust/read-trust.ts";

/** The help of the option `--trust`, for the commands that revoke or replace. */
export const revokerHelp = "a trust file that lets you revoke another issuer's entry";

/**
 * A verifier ignores a revocation or replacement by anybody but the entry's issuer and its trust file's revokers. The
 * notary would register one all the same, so it is refused before it is signed.
 * @param trustPath the path of a trust file
 * @throws POLICY_FORBIDDEN, and as `readTrust`
 */
export function checkMayRevoke(
  { issuer: signer }: Identity,
  { issuer }: Statement,
  trustPath: string | undefined,
): void {
  const revokers = trustPath === undefined ? [] : readTrust(trustPath).revokers;
  if (signer === issuer || revokers.includes(signer)) return;
  const issuerHint = `Sign with that issuer's key (--key) and name (--issuer ${quotePath(issuer)})`;
  const revokerHint =
    trustPath === undefined
      ? "or give a trust file that names you as a revoker (--trust)"
      : `since ${trustPath} does not name you as a revoker`;
  const message = `The entry was issued by ${issuer}, and you sign as ${signer}, so verifiers would ignore your statement. Nothing was registered. ${issuerHint}, ${revokerHint}.`;
  throw new AttestryError("POLICY_FORBIDDEN", message, { data: { issuer, signer } });
}
