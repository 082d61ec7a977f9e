/** The pages' client for the notary's registers. */

import { isAttestryError } from "@attestry/core";
import { createRegisterClient, type RegisterClient, type RegisterRecord } from "@attestry/core/client";
import { parseRules, type Rules } from "@attestry/core/register";
import { fetchAs, type Session } from "../../session.ts";
import { currentPass } from "./pass.ts";

/** @param session for what only staff may do; reading needs none */
export function registersAs(session?: Session): RegisterClient {
  return createRegisterClient({
    url: location.origin,
    pass: async () => currentPass(),
    ...(session && { fetch: fetchAs(session) }),
  });
}

export const registers: RegisterClient = registersAs();

/** The rule file in force, parsed strictly. @throws MALFORMED_RULES, NOT_FOUND, UNAVAILABLE_SERVER */
export async function fetchRules(register: string): Promise<Rules> {
  return parseRules((await registers.rules(register)).text);
}

/** Undefined when there is no record with that number. @throws UNAVAILABLE_SERVER */
export async function findRecord(register: string, number: string): Promise<RegisterRecord | undefined> {
  try {
    return await registers.record(register, number);
  } catch (error) {
    if (isAttestryError(error) && error.code === "NOT_FOUND") return undefined;
    throw error;
  }
}

/** All registers of a notary have one page for passkeys. */
export async function findSigningPage(): Promise<{ readonly register?: string; readonly page?: string | undefined }> {
  const [first] = await registers.registers();
  return first === undefined ? {} : { register: first.name, page: (await fetchRules(first.name)).page };
}
