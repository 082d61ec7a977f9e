/**
 * The one check of whether a principal may still act. Each door first proves who stands before it, by a secret or a
 * signature, and then asks here. `app/doors.test.ts` lists the doors.
 */
import { AttestryError, type ErrorCode } from "@attestry/core";
import type { PrincipalKind, PrincipalRef } from "./principal.ts";

export interface ActingPrincipal extends PrincipalRef {
  /** When its session began, in whole seconds of Unix time; undefined if it acts without a session. */
  readonly sessionStart?: number;
}

/** What the log says of a principal. */
export interface PrincipalStatus {
  /** Why it has ended, for the server's log; undefined while it is in force. */
  readonly endReason?: string | undefined;
  /** The principal that it acts for: a passkey's person, or an invitation's maker. That one must pass too. */
  readonly actsFor?: PrincipalRef | undefined;
}

export type StatusReader = (id: string) => Promise<PrincipalStatus>;

/** A further reason to refuse. It refuses by throwing. */
export type RefusalRule = (principal: ActingPrincipal) => Promise<void>;

export interface PrincipalCheck {
  /**
   * Resolves if the principal is in force and no rule refuses it, and the same holds for whoever it acts for.
   * @throws the kind's refusal (see `refusals`), with the reason in `data.why`; what a rule throws; UNAVAILABLE_*
   */
  checkMayAct(principal: ActingPrincipal): Promise<void>;
  /** Whether the principal, or whoever it acts for, has ended. It asks no rule, so it serves lists, not doors. */
  hasEnded(principal: PrincipalRef): Promise<boolean>;
  /** Says how the status of a kind is read. A kind without a reader is refused. */
  defineKind(kind: PrincipalKind, readStatus: StatusReader): void;
  addRule(rule: RefusalRule): void;
}

type Refusal = readonly [code: ErrorCode, message: string];

const tokenRefusal: Refusal = [
  "POLICY_UNAUTHORISED",
  "This token or certificate is unknown, has expired, or was revoked. Ask an administrator for a new one.",
];
const sessionRefusal: Refusal = ["POLICY_UNAUTHORISED", "This session has ended. Sign in again."];

const refusals: Readonly<Record<PrincipalKind, Refusal>> = {
  local: tokenRefusal,
  token: tokenRefusal,
  certificate: tokenRefusal,
  operator: sessionRefusal,
  person: sessionRefusal,
  sso: sessionRefusal,
  key: [
    "POLICY_FORBIDDEN",
    "This passkey has ended: its holder has left, or it was reported lost. Ask an administrator.",
  ],
  invitation: [
    "POLICY_SIGN_IN",
    "This link was used, has expired, or was replaced. Ask an administrator for a new one.",
  ],
  "enrollment-code": [
    "POLICY_UNAUTHORISED",
    "This code was used before, or has run out. Ask an administrator for a new one.",
  ],
  "disclosure-link": ["NOT_FOUND", "This link is not complete, has expired, or was withdrawn."],
};

/** The refusal of a kind. Doors give it for an unknown secret too, so that nobody can tell that from an ended one. */
export function refusalOf(kind: PrincipalKind, reason: string): AttestryError {
  const [code, message] = refusals[kind];
  return new AttestryError(code, message, { data: { why: reason } });
}

export function createPrincipalCheck(): PrincipalCheck {
  const readers = new Map<PrincipalKind, StatusReader>();
  const rules: RefusalRule[] = [];

  async function findEndReason(
    principal: ActingPrincipal,
    askedRules: readonly RefusalRule[],
  ): Promise<string | undefined> {
    for (const rule of askedRules) await rule(principal);
    const readStatus = readers.get(principal.kind);
    if (readStatus === undefined) return `this notary admits no ${principal.kind}`;
    const { endReason, actsFor } = await readStatus(principal.id);
    return endReason ?? (actsFor && findEndReason(actsFor, askedRules));
  }

  return {
    async checkMayAct(principal) {
      const endReason = await findEndReason(principal, rules);
      if (endReason !== undefined) throw refusalOf(principal.kind, endReason);
    },
    hasEnded: async (principal) => (await findEndReason(principal, [])) !== undefined,
    defineKind: (kind, readStatus) => void readers.set(kind, readStatus),
    addRule: (rule) => void rules.push(rule),
  };
}
