/** Signing keys in Windows' virtualization-based security, which `--key vbs:NAME` names. */
import type { Koffi, VbsKey } from "@attestry/agent";
import { AttestryError } from "@attestry/core";

const prefix = "vbs:";

export function isVbsKey(key: string | undefined): key is `vbs:${string}` {
  return key?.startsWith(prefix) === true;
}

/**
 * @param key `vbs:NAME`; the key is created if it does not exist. If undefined, a temporary key is created, which is
 * lost when the process ends
 * @throws USAGE, UNAVAILABLE_EVIDENCE
 */
export async function openWindowsKey(key: string | undefined): Promise<VbsKey> {
  if (key === prefix) throw new AttestryError("USAGE", "Name the key: --key vbs:NAME");
  const [{ openVbsKey }, { loadAddOn }] = await Promise.all([
    import("@attestry/agent"),
    import("@attestry/platform/internal/add-ons"),
  ]);
  return openVbsKey(loadAddOn<Koffi>("windows", "koffi"), key?.slice(prefix.length));
}
