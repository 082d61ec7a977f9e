/** Takes a signed statement about a register's recovery, and has it logged. */
import { AttestryError } from "@attestry/core";
import { type RecoveryStatement, recoveryStatementHash } from "@attestry/core/internal/recovery";
import type { RegisterParty, WrittenApproval } from "@attestry/core/register";
import { isMailAddress } from "@attestry/notary/internal/notices";
import { loadRecoveryHistory } from "../../records/recovery/read-recoveries.ts";
import {
  findValidSigner,
  holderNameOf,
  maySign,
  type RecoveryHistory,
} from "../../records/recovery/recovery-history.ts";
import type { RegisterContext } from "../../store/state/register-context.ts";
import { listPendingProposals } from "../list-proposals.ts";

export interface AcceptedStatement {
  readonly party: RegisterParty;
  /** The signer's public name, or the start of their key. */
  readonly name: string;
  readonly signature: WrittenApproval;
}

const refusals: Readonly<Record<RecoveryStatement["kind"], string>> = {
  address: "Only someone who holds a position in this register can give an address.",
  key: "Only the holders of the positions that approve changes can sign a recovery key, once those positions are filled.",
  approval:
    "This is not the register's recovery key. Compare it with the sheet, and check that the sheet is the newest.",
  objection: "Only someone who held a position at the announcement can object, and only until it is carried out.",
  acknowledgment:
    "Only a former holder, or a long-serving member of staff who was never an administrator, can acknowledge a recovery, once it is carried out.",
};

const maxAddressesPerHolder = 16;
const maxProposedKeys = 16;

/**
 * @param signatures the signatures of one passkey; there are two if the browser does not know which of two public keys
 *   is the passkey's
 * @param log logs the statement; it is not called for one that is known already
 * @throws NOT_FOUND, MALFORMED_REQUEST, VERIFY_SIGNATURE, POLICY_FORBIDDEN, POLICY_TOO_LARGE, CONFLICT_EXISTS
 */
export function acceptRecoveryStatement(
  context: RegisterContext,
  statement: RecoveryStatement,
  signatures: readonly WrittenApproval[],
  log: (accepted: AcceptedStatement) => Promise<void>,
): Promise<void> {
  const { register, kind, about, previousKey } = statement;
  if (kind === "address" ? !isMailAddress(about) : !/^[0-9a-f]{64}$/.test(about))
    throw new AttestryError(
      "MALFORMED_REQUEST",
      kind === "address" ? "That is not a mail address such as name@example.org." : "`about` is not a hash.",
    );
  // The lock keeps an objection from arriving between a recovery's last check and its action.
  return context.transact(async (writeLock) => {
    const { rules } = writeLock.ruleBook.current(register);
    const history = await loadRecoveryHistory(writeLock, register);
    if (kind === "key" && history.keys.at(-1)?.party === about) return;
    if (previousKey !== (kind === "key" ? history.keys.at(-1)?.party : undefined))
      throw new AttestryError("CONFLICT_EXISTS", "The recovery key has just changed. Load the page again.");
    const hash = recoveryStatementHash(statement);
    const parties = await Promise.all(signatures.map((signature) => findValidSigner(signature, hash, rules.page)));
    if (parties.every((party) => party === undefined))
      throw new AttestryError("VERIFY_SIGNATURE", "The signature is not for this statement. Sign again.");
    const index = parties.findIndex((party) => party !== undefined && maySign(history, rules, statement, party));
    const [party, signature] = [parties[index], signatures[index]];
    if (party === undefined || signature === undefined) throw new AttestryError("POLICY_FORBIDDEN", refusals[kind]);
    // An ended passkey may answer an announcement, since the operator can end every passkey.
    if (kind === "address" || kind === "key") await writeLock.checkKeyMayAct(party);
    if (kind === "approval" && !(await listPendingProposals(writeLock, register)).some(({ id }) => id === about))
      throw new AttestryError(
        "NOT_FOUND",
        `No such change is pending for "${register}". Ask the operator to repeat it.`,
      );
    if (isKnown(history, statement, party)) return;
    const isTooMany =
      kind === "address"
        ? (history.addresses.get(party)?.size ?? 0) >= maxAddressesPerHolder
        : kind === "key" && !history.proposedKeys.has(about) && countKeysMadeBy(history, party) >= maxProposedKeys;
    if (isTooMany) throw new AttestryError("POLICY_TOO_LARGE", "You have given too many. Use one of the earlier ones.");
    await log({ party, name: holderNameOf(rules, party), signature });
  });
}

const countKeysMadeBy = ({ proposedKeys }: RecoveryHistory, party: RegisterParty): number =>
  [...proposedKeys.values()].filter(({ signers }) => signers[0] === party).length;

function isKnown(history: RecoveryHistory, { kind, about }: RecoveryStatement, party: RegisterParty): boolean {
  if (kind === "address") return history.addresses.get(party)?.has(about) === true;
  if (kind === "key") return history.proposedKeys.get(about)?.signers.includes(party) === true;
  if (kind === "approval")
    return history.keyApprovals.some((known) => known.proposal === about && known.party === party);
  return history.announcements.find(({ id }) => id === about)?.[kind] !== undefined;
}
