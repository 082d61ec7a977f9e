/** Logs the steps of a recovery of offices, and tells the former holders and the people on duty. */
import { AttestryError } from "@attestry/core";
import { principalOf } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Notices } from "@attestry/notary/internal/notices";
import { logSecurityEvent } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { RecoveryRecorder } from "@attestry/registers/internal/applications";
import type { FastifyRequest } from "fastify";

export interface RecoveryRecorderDeps {
  readonly access: AccessControl;
  readonly notices: Notices | undefined;
  readonly request: FastifyRequest;
}

export function createRecoveryRecorder(
  { access, notices, request }: RecoveryRecorderDeps,
  register: string,
): RecoveryRecorder {
  const principal = principalOf(request);
  const page = `${access.getOwnUrl() ?? ""}/staff/approvals`;

  /** The mails are on the disk before the action is logged, so no crash leaves an action of which nobody is told. */
  async function tell(addresses: readonly string[], subject: string, line: string, advice: string): Promise<void> {
    for (const to of new Set(addresses)) await notices?.send({ to, subject, line, advice });
    await notices?.send({ subject, line, advice });
  }

  return {
    async announce({ changes, successors, unreached, addresses, takesEffectAt }) {
      if (addresses.length > 0 && notices?.listChannels().includes("mail") !== true)
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          "The former holders must be told by email, and the server has no mail server. Set one up (docs/operate/operate.md#send-notices-by-email-or-webhook).",
        );
      await tell(
        addresses,
        "Attestry: the officers of a register are to be replaced without their approval",
        `From ${notices?.formatTime(toIsoTime(takesEffectAt))} on, the server's operator can appoint new passkeys in the register "${register}" under these names: ${successors.join(", ")}. The operator says that the current passkeys are lost.`,
        `If you held a position and did not expect this, object at ${page}. Your old passkey works for that, even if it no longer signs you in. Also tell the head of your agency.`,
      );
      const facts = { register, changes, successors: [...successors], unreached: [...unreached] };
      await access.actions.record(principal, "recovery-announced", facts);
      logSecurityEvent(request, { event: "recovery-announced", register, successors });
    },

    async complete({ proposal, lostKeys, ground, successors, addresses }) {
      const announcement = ground.kind === "announcement" ? ground.announcement.id : null;
      await tell(
        addresses,
        "Attestry: officers of a register were replaced without their approval",
        `The server's operator has appointed new passkeys in the register "${register}" under these names: ${successors.join(", ")}.`,
        announcement === null
          ? "Another holder, or the recovery key, approved this. If you did not expect it, tell the head of your agency."
          : `No one else approved this, so every audit fails until someone acknowledges it at ${page}. If you did not expect it, tell the head of your agency.`,
      );
      const facts = { register, proposal, passkeys: lostKeys.join(" "), ground: ground.kind, announcement };
      await access.actions.record(principal, "office-recovered", facts);
      logSecurityEvent(request, { event: "office-recovered", register, successors, ground: ground.kind });
    },
  };
}
