/** Checks that a register's contract has the version of a record that an extract's history produces, and who says so. */
import {
  checkAnchor,
  describeLedger,
  describePosition,
  laterAnchorKind,
  ledgerFacts,
  positionFacts,
} from "../anchor/anchor.ts";
import { encodeEvmAnchor, parseEvmAnchor } from "../anchor/evm/evm-anchor.ts";
import type { TrustedLedger } from "../anchor/trusted-ledger.ts";
import { encodeHex } from "../bytes.ts";
import { AttestryError } from "../errors.ts";
import type { ExpectedLedgerVersion } from "../register/extract-history.ts";
import type { Trust } from "../trust/trust-file.ts";
import { unsupportedError } from "../unknown-feature.ts";
import { independenceOfAnchor } from "./check-anchors.ts";
import { type CheckFinding, formatIsoTime } from "./run-check.ts";
import type { Confirmation } from "./verify-report.ts";

/**
 * The facts have `ledger` only if a trusted ledger vouches for the block. `isContractSigned` is 1 if the history's last
 * rule file names the contract. Otherwise only the ledger's proof names the contract, and anybody can replace that proof.
 * @param laterHeaders as `Evidence.ledgerHeaders`
 * @throws VERIFY_ANCHOR_*, VERIFY_REGISTER, MALFORMED_ANCHOR, UNSUPPORTED_FORMAT
 */
export async function checkRecordOnLedger(
  { address, hasLedgerSteps, checkpoint, proof }: ExpectedLedgerVersion & { readonly proof: Uint8Array },
  laterHeaders: readonly Uint8Array[] | undefined,
  trust: Trust,
): Promise<CheckFinding & { readonly confirmation?: Confirmation }> {
  const laterKind = laterAnchorKind(proof);
  if (laterKind !== undefined)
    throw unsupportedError({ format: "history", reason: `Its ledger's proof is of the kind "${laterKind}".` });
  const anchor = laterHeaders === undefined ? proof : encodeEvmAnchor({ ...parseEvmAnchor(proof), laterHeaders });
  const ledgers = listRegisterLedgers(trust);
  const finding = await checkAnchor(anchor, checkpoint, ledgers);
  const { ledger, finality, time, blockHash } = finding;
  const identity = ledgerFacts(ledger);
  const isContractSigned =
    identity["chainId"] === address?.chainId && identity["contract"] === `0x${address?.contract}`;
  if (address && hasLedgerSteps && !isContractSigned)
    throw new AttestryError("VERIFY_REGISTER", "The extract's proof is of another ledger than the register is on.");
  const facts = {
    ...identity,
    ...positionFacts(finding),
    blockHash: `0x${encodeHex(blockHash)}`,
    ledgerVersion: checkpoint.size,
    head: encodeHex(checkpoint.rootHash),
    isContractSigned: Number(isContractSigned),
  };
  const location = `${describeLedger(ledger)}, ${describePosition(finding)} of ${formatIsoTime(time)}`;
  if (finality === "unproven") {
    const requirement = ledgers.includes(ledger)
      ? "too few validators that the trust file names have signed it"
      : 'a trust file must name it under "registers"';
    return {
      detail: `Its proof names a ledger: ${location}. No one you trust vouches for that block.`,
      trust: `the ledger's proof is consistent, and ${requirement}`,
      facts,
    };
  }
  const { organizations } = independenceOfAnchor(finding, trust);
  return {
    detail: `Registered on the ledger ${ledger.name}: ${location}.`,
    trust: `the ledger ${ledger.name}, named by ${ledger.basis}`,
    facts: { ...facts, ledger: ledger.name },
    ...(organizations && { confirmation: { organizations, since: time, isOfRecord: true } }),
  };
}

/**
 * Lists the trusted contracts of registers. A register's contract is on a chain that `ledgers` may list too. So an
 * entry that names neither validators nor block hashes takes that chain's validators from `ledgers`. The validators may
 * have changed since, so a block that other validators signed is unproven, and not a forgery.
 */
function listRegisterLedgers({ registers = [], ledgers }: Trust): TrustedLedger[] {
  return registers.flatMap((entry): TrustedLedger[] => {
    if (entry.kind !== "evm" || (entry.validators ?? entry.blockHashes) !== undefined) return [entry];
    const inherited = ledgers.flatMap((ledger): TrustedLedger[] =>
      ledger.kind === "evm" && ledger.chainId === entry.chainId && ledger.validators !== undefined
        ? [{ ...entry, name: ledger.name, validators: ledger.validators, mayHaveChanged: true }]
        : [],
    );
    return inherited.length > 0 ? inherited : [entry];
  });
}
