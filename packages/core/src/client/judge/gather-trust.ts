/** Gathers the trust with which one proof is judged. A page needs neither of the modules that this loads on demand. */

import { isAttestryError } from "../../errors.ts";
import { fallbackIf } from "../../fallback.ts";
import { followKeys, readProofKeys } from "../../log-keys/follow-keys.ts";
import { isRehearsalOrigin } from "../../note/rehearsal-origin.ts";
import type { ProofFile } from "../../statement/proof-file.ts";
import type { Trust } from "../../trust/trust-file.ts";
import { type CheckedNotary, findChangedKeys } from "../check-notary.ts";
import type { GatheredTrust } from "./gathered-trust.ts";
import type { JudgeContext } from "./judge-types.ts";

/** @param proof the same bytes, parsed; undefined if they are damaged */
export async function gatherTrust(
  bytes: Uint8Array,
  proof: ProofFile | undefined,
  context: JudgeContext,
  notary: CheckedNotary,
): Promise<GatheredTrust> {
  const given = { trust: notary.trust, warnings: [] };
  if (proof === undefined) return given;
  const gathered = context.trust === undefined ? await gatherFromPins(proof, context, notary) : given;
  return context.ledgers ? (await import("./ask-ledgers.ts")).askLedgers(bytes, proof, gathered, context) : gathered;
}

async function gatherFromPins(proof: ProofFile, context: JudgeContext, notary: CheckedNotary): Promise<GatheredTrust> {
  const { trust } = notary;
  const histories = await readProofKeys(proof).catch(fallbackIf(isAttestryError, [])); // `verify` reports the defects
  const warnings = findChangedKeys(proof, context.pins, notary.warnings, histories.reduce(followKeys, trust));
  // A rehearsal has the agency's keys, so its log counts only while the rehearsal itself is asked.
  const askedOrigin = notary.reached && "status" in notary.reached ? notary.reached.status.origin : undefined;
  const withLogs = (logs: Trust["logs"]): Trust => ({
    ...trust,
    logs: logs.filter(({ origin }) => origin === askedOrigin || !isRehearsalOrigin(origin)),
  });
  if (!context.isNotaryNamed && !context.takesKeysOfProofs) return { trust: withLogs(trust.logs), warnings };
  const { logs, namedOrigins } = (await import("../vouched-logs.ts")).chooseLogs(proof, histories, notary, context);
  return { trust: withLogs(logs), namedOrigins, warnings };
}
