/** The pages' client for the notary's registers. */

import { AttestryError, isAttestryError } from "@attestry/core";
import {
  type ApplicationState,
  createRegisterClient,
  maxDocumentBytes,
  type RegisterClient,
  type RegisterRecord,
  type RegisterValue,
} from "@attestry/core/client";
import { poll } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { stepOf } from "@attestry/core/internal/signing";
import {
  encodeStep,
  matchesRequest,
  parseRules,
  type Rules,
  type Step,
  type StepRequest,
} from "@attestry/core/register";
import { dedupeRequest } from "../../dedupe-request.ts";
import { loadProfiles } from "../../profiles.ts";
import { fetchAs, type Session } from "../../session.ts";
import { sessionState } from "../../session-events.ts";
import { rememberLodged } from "./lodged-applications.ts";
import { readCurrentPass } from "./pass.ts";

/** A change counts as that of the session's passkey only with the session's CSRF token. */
const fetchWithOwnKey: typeof fetch = (input, init) => {
  const session = sessionState.latest?.session;
  return session?.party === undefined ? fetch(input, init) : fetchAs(session)(input, init);
};

/** @param session needed for staff actions, but not for reading */
export function createRegistersClient(session?: Session): RegisterClient {
  return createRegisterClient({
    url: location.origin,
    pass: async () => readCurrentPass(),
    fetch: session ? fetchAs(session) : fetchWithOwnKey,
  });
}

const client = createRegistersClient();

/** Listing the registers also loads their profiles. */
export const registers: RegisterClient = {
  ...client,
  async registers() {
    const summaries = await client.registers();
    await loadProfiles(summaries.map(({ name }) => name));
    return summaries;
  },
};

/** The rule file in force, parsed strictly. @throws MALFORMED_RULES, NOT_FOUND, UNAVAILABLE_SERVER */
export async function fetchRules(register: string): Promise<Rules> {
  return (await fetchRuleFile(register)).rules;
}

/** As `fetchRules`, with the text, which a proposal is compared with. */
export function fetchRuleFile(register: string): Promise<{ readonly rules: Rules; readonly rulesText: string }> {
  return dedupeRequest(`rules of ${register}`, async () => {
    const { text } = await registers.rules(register);
    return { rules: parseRules(text), rulesText: text };
  });
}

/** Whether a restore has lost that number, so that a paper with it may be genuine. */
export const isLostNumberError = (error: unknown): boolean =>
  isAttestryError(error) && error.data["fault"] === "lost_number";

/** Undefined when there is no record with that number. @throws UNAVAILABLE_SERVER */
export function findRecord(register: string, number: string): Promise<RegisterRecord | undefined> {
  return registers.record(register, number).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
}

/** Finds the origin on which passkeys sign. All registers of a notary share it, so the first one's rules are read. */
export async function findPasskeyOrigin(): Promise<{
  readonly register?: string;
  readonly passkeyOrigin?: string | undefined;
}> {
  const [firstRegister] = await registers.registers();
  return firstRegister === undefined
    ? {}
    : { register: firstRegister.name, passkeyOrigin: (await fetchRules(firstRegister.name)).page };
}

/** Sends an application, and checks that the notary has returned the requested step. @throws VERIFY_DIGEST, MALFORMED_STEP */
export async function submitApplication(
  request: StepRequest,
  values: readonly RegisterValue[],
  session?: Session,
): Promise<{ readonly application: ApplicationState; readonly step: Step }> {
  const { draft } = request;
  const application = await createRegistersClient(session).apply(draft.register, encodeStep(draft), values, {
    assign: true,
  });
  const { step } = stepOf(application);
  if (application.state !== "refused" && !matchesRequest(step, request, application.buildsOn))
    throw new AttestryError("VERIFY_DIGEST");
  if (application.state === "received")
    rememberLodged({
      register: step.register,
      application: application.application,
      lodgedAt: application.lodgedAt,
      applicant: step.applicant,
    });
  return { application, step };
}

/** Stores the files in the vault, with the application. @throws POLICY_TOO_LARGE, POLICY_FORBIDDEN */
export async function sendDocuments(
  register: string,
  application: number,
  files: readonly File[],
  session?: Session,
): Promise<void> {
  for (const file of files) {
    const content = new Uint8Array(await file.slice(0, maxDocumentBytes + 1).arrayBuffer());
    await createRegistersClient(session).addDocument(register, application, content, file.name);
  }
}

/** Asks again until the notary has indexed the register's words, which it does once after each start. */
export function pollUntilIndexed<T extends { readonly incomplete?: boolean | undefined }>(
  query: () => Promise<T>,
): Promise<T> {
  return poll(query, ({ incomplete }) => incomplete !== true, 1000);
}
