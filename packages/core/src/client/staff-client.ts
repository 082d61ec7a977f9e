/** A notary's staff: their invitations, roles and offices, and signing in with a passkey (docs/set-up/staff.md). */
import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import type { WrittenApproval } from "../register/written-approval.ts";
import type { RulesChange, StaffInvitation, StaffMember, StaffOffice } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getList, postJson } from "./json-requests.ts";
import { postRulesChange } from "./rules-requests.ts";

/** One key that comes into an office of a register, or leaves it. */
export interface OfficeChange {
  readonly office: string;
  readonly party: string;
  readonly how: "joins" | "leaves";
}

/** Signs a hash with a passkey. It gives two candidates if it does not know which key is the passkey's. */
export type SignWithPasskey = (hash: string) => Promise<readonly WrittenApproval[]>;

/** The last three methods are for the portal's own pages. The others need the role administrator. */
export interface StaffClient {
  /** Everybody, including those who have left, in the order of their invitations. */
  list(): Promise<readonly StaffMember[]>;
  /**
   * Somebody of that name who has no passkey yet gets a new link.
   * @param roles such as "creator", or "registrar:land" for one register
   * @throws CONFLICT_EXISTS, POLICY_PASSKEY_ADDRESS
   */
  invite(name: string, roles: readonly string[], days?: number): Promise<StaffInvitation>;
  /**
   * Replaces the roles.
   * @param keep ids from `givenOut`; the person's other tokens and disclosure links end. By default none ends.
   * @throws POLICY_LOCK_OUT
   */
  setRoles(id: string, roles: readonly string[], keep?: readonly string[]): Promise<StaffMember>;
  /** Ends the passkey and its sessions, and gives a link for a new one. @param keep as for `setRoles` @throws POLICY_LOCK_OUT */
  resetPasskey(id: string, days?: number, keep?: readonly string[]): Promise<StaffInvitation>;
  /**
   * Ends sessions, roles, tokens, links and enrolled keys, and proposes the removal from each office. Safe to repeat.
   * @param keep the ids of the tokens and disclosure links that go on working; the caller takes those tokens over
   * @param options `requiresSuccessor` refuses while a register needs the person's passkey
   * @throws POLICY_LOCK_OUT
   */
  remove(id: string, keep?: readonly string[], options?: { readonly requiresSuccessor: boolean }): Promise<StaffMember>;
  /** Lets a user of single sign-on who had left sign in again. @throws NOT_FOUND */
  readmit(id: string): Promise<StaffMember>;
  /** Proposes the changes under the register's rules. @throws POLICY_LOCK_OUT */
  appoint(register: string, changes: readonly OfficeChange[]): Promise<RulesChange>;
  /**
   * As `appoint`, but replaces ended passkeys without their approval. Needs the data folder's token,
   * and a second party or an announcement (docs/operate/keys.md#recover-a-position).
   * @throws POLICY_FORBIDDEN, POLICY_LEDGER
   */
  recover(register: string, changes: readonly OfficeChange[]): Promise<RulesChange>;
  /** Whom an invitation is for; the name is empty if they choose it. @throws POLICY_SIGN_IN */
  readInvitation(secret: string): Promise<{ readonly name: string; readonly page: string }>;
  /** Uses up the invitation, and signs the browser in. @throws POLICY_SIGN_IN, CONFLICT_EXISTS */
  acceptInvitation(secret: string, name: string, sign: SignWithPasskey): Promise<{ readonly party: string }>;
  /** Signs the browser in. @throws POLICY_SIGN_IN */
  signIn(sign: SignWithPasskey): Promise<{ readonly party: string; readonly name: string }>;
}

/** One office for each register that cannot do without its holder's passkey. */
export function listNeededOffices(offices: readonly StaffOffice[]): StaffOffice[] {
  return [...new Map(offices.filter(({ isNeeded }) => isNeeded).map((office) => [office.register, office])).values()];
}

/** As `listNeededOffices`, without passkeys that have ended: those cannot approve a successor anyway. */
export function listOfficesNeedingSuccessor(person: {
  readonly party?: string | undefined;
  readonly offices: readonly StaffOffice[];
}): StaffOffice[] {
  return listNeededOffices(person.offices.filter(({ party }) => party === person.party));
}

/** Says in English what it costs to end a needed passkey. */
export function describeNeed({ register, recovery }: StaffOffice): string {
  const waits = {
    holder: "replacing it takes 7 days and the other holders' approval",
    key: "replacing it takes 7 days and the recovery key",
    announcement: "replacing it takes 30 days of public notice",
    impossible: "nothing can replace it, since the register is on a ledger",
    unknown: "replacing it may take 30 days",
  };
  return `No change to the positions of ${register} can be approved without this passkey. Once it is revoked, ${waits[recovery ?? "unknown"]}.`;
}

/** What a passkey signs to answer a notary's challenge. No step, rule file or pass has this hash. */
export function signInHash(challenge: string): string {
  return encodeHex(sha256(encodeUtf8(`attestry sign-in\n${challenge}\n`)));
}

/**
 * @throws USAGE for an invalid address; the client's methods throw POLICY_UNAUTHORISED, POLICY_FORBIDDEN
 * @example
 * const staff = createStaffClient({ url: "https://notary.example.gov", token });
 * const { link } = await staff.invite("Olga Reyes", ["registrar:land"]);
 */
export function createStaffClient(options: HttpOptions): StaffClient {
  const send = createSend(options);
  const pathOf = (id: string, action: string): string => `/v1/staff/${encodeURIComponent(id)}/${action}`;
  async function signChallenge(sign: SignWithPasskey): Promise<object> {
    const { challenge } = await postJson<ChallengeReply>(send, "/auth/challenge", {});
    return { challenge, signatures: await sign(signInHash(challenge)) };
  }
  return {
    list: () => getList(send, "/v1/staff", "people"),
    invite: (name, roles, days) => postJson(send, "/v1/staff", { name, roles, days }),
    setRoles: (id, roles, keep) => postJson(send, pathOf(id, "roles"), { roles, keep }),
    resetPasskey: (id, days, keep) => postJson(send, pathOf(id, "reset"), { days, keep }),
    remove: (id, keep, leaving) => postJson(send, pathOf(id, "leave"), { keep, ...leaving }),
    readmit: (id) => postJson(send, pathOf(id, "readmit"), {}),
    appoint: (register, changes) => postRulesChange(send, register, "/v1/staff/appointments", { register, changes }),
    recover: (register, changes) =>
      postRulesChange(send, register, "/v1/staff/appointments", { register, changes, isRecovery: true }),
    readInvitation: (secret) => postJson(send, "/auth/invitation", { secret }),
    acceptInvitation: async (secret, name, sign) =>
      postJson(send, "/auth/acceptance", { secret, name, ...(await signChallenge(sign)) }),
    signIn: async (sign) => postJson(send, "/auth/passkey", await signChallenge(sign)),
  };
}

/** The answer to a request for a passkey's challenge. */
export interface ChallengeReply {
  readonly challenge: string;
}
