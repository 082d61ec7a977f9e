/** Says in one line where a verified file is anchored, and how much that proves. */
import type { NotaryStatus } from "@attestry/core/client";
import type { FileReport } from "@attestry/core/internal/report";
import { v } from "@attestry/core/internal/schema";
import { isBuiltInChain } from "../ledger/chain-for-tools.ts";

type AnchorCheck = FileReport["checks"][number];

/** Test chains commonly have this id, so it does not show whose chain it is. */
const builtInChainId = 31337;

const anchoringSchema = v.object({
  places: v.array(
    v.object({ name: v.string(), kind: v.string(), about: v.object({ chainId: v.optional(v.number()) }) }),
  ),
});

/** Undefined if the status does not say on which ledgers the notary anchors. */
export function listLedgers({ anchoring }: NotaryStatus): FileReport["notaryLedgers"] {
  const { success, output } = v.safeParse(anchoringSchema, anchoring);
  if (!success) return undefined;
  return output.places
    .filter(({ kind }) => kind === "ledger")
    .map((place) => ({ isBuiltIn: isBuiltInChain(place), chainId: place.about.chainId }));
}

export function describeLedger(report: FileReport): string {
  const anchors = report.checks.filter(({ name }) => name === "anchors");
  const anchor = anchors.find(({ status }) => status === "pass") ?? anchors.find(({ facts }) => facts) ?? anchors[0];
  return anchor === undefined ? describeMissingAnchor(report) : describeAnchor(anchor, report);
}

function describeMissingAnchor({ notaryLedgers }: FileReport): string {
  if (notaryLedgers === undefined) return "no anchor in this proof";
  if (notaryLedgers.length === 0) return "none: this notary anchors on no blockchain";
  return notaryLedgers.every(({ isBuiltIn }) => isBuiltIn)
    ? "no block yet on the notary's own built-in chain"
    : "no anchor in this proof yet";
}

function describeAnchor({ status, facts, detail }: AnchorCheck, { notaryLedgers = [] }: FileReport): string {
  if (facts === undefined) return detail;
  const { block, ledger, chainId, channel, notary } = facts;
  const position = block === undefined ? "a transaction" : `block ${block}`;
  if (chainId !== undefined && notaryLedgers.some((own) => own.isBuiltIn && own.chainId === chainId))
    return `${position} of the notary's own built-in chain`;
  if (chainId === builtInChainId && ledger === undefined)
    return `${position} of a private chain, such as the notary's own built-in one`;
  const otherName = channel === undefined ? `the Corda network of ${notary}` : `the Fabric channel ${channel}`;
  const place = `${position} of ${ledger ?? (chainId === undefined ? otherName : `chain ${chainId}`)}`;
  return status === "pass" ? place : `${place}, unconfirmed; --verbose says why`;
}
