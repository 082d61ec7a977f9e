/** What the stored registers say about passkeys. It is read before they open, since they then take the new address. */
import { encodeUtf8, isAttestryError, sha256 } from "@attestry/core";
import { fallbackIf, ifValid } from "@attestry/core/internal/fallback";
import { parseRules } from "@attestry/core/register";
import type { Storage } from "@attestry/platform/internal/db";
import { openRegisterStore, type RegisterStore } from "./store/register-store.ts";
import { listRules, scanSteps } from "./store/tables/step-queries.ts";

const pageSize = 1000;

/** Undefined if there are no registers yet, or if they cannot be opened, which their own start then reports. */
async function readStore<T>(storage: Storage, read: (store: RegisterStore) => Promise<T>): Promise<T | undefined> {
  const store = await openRegisterStore(storage, { readOnly: true }).catch(fallbackIf(isAttestryError, undefined));
  return store && read(store).finally(store.close);
}

/** The origin on which passkeys sign, by the newest rule file of any register. */
export async function findLastPasskeyOrigin(storage: Storage): Promise<string | undefined> {
  const newest = (await readStore(storage, listRules))?.at(-1);
  return newest && ifValid(() => parseRules(String(newest.text)))?.page;
}

/** Whether a passkey of that host name has approved a registered step. If none has, this reads all steps. */
export async function hasPasskeyApproval(storage: Storage, host: string): Promise<boolean> {
  // A passkey's authenticator data begins with this hash (Web Authentication Level 3, §6.1).
  const hostHash = sha256(encodeUtf8(host));
  const isFound = await readStore(storage, async (store) => {
    for (let afterEntry: number | undefined = -1; afterEntry !== undefined;) {
      const steps = await scanSteps(store, afterEntry, pageSize);
      if (steps.some(({ step }) => Buffer.from(step).includes(hostHash))) return true;
      afterEntry = steps.at(-1)?.entry;
    }
    return false;
  });
  return isFound === true;
}
