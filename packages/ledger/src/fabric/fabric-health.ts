/** Checks whether an anchor could be made now. */
import { X509Certificate } from "node:crypto";
import { isAttestryError, type PublicKey } from "@attestry/core";
import { readChannelHeader } from "@attestry/core/fabric";
import { msPerDay } from "@attestry/core/internal/units";
import type { LedgerHealth } from "../ledger.ts";
import type { FabricChannel } from "./channel.ts";
import type { ChaincodeCaller } from "./proposal.ts";
import { readNewestAnchor } from "./stored-anchors.ts";

/**
 * How many days before its expiry a certificate is reported. Fabric's authorities issue certificates for a year, and an
 * operator has to renew them.
 */
const expiryWarningDays = 30;

/** Implements `Ledger.health`. */
export async function readHealth(
  channel: FabricChannel,
  caller: ChaincodeCaller,
  logKey: PublicKey,
): Promise<LedgerHealth> {
  const block = await channel.height();
  const { transactions } = await channel.readBlock(block);
  // A block has no time of its own, only its senders' timestamps.
  const time = Math.max(0, ...transactions.map((envelope) => readChannelHeader(envelope, "UNAVAILABLE_LEDGER").time));
  const problems = [...findExpiryProblems(caller), ...(await findRefusalProblems(channel, logKey))];
  return { network: `channel ${caller.channel}`, account: caller.organisation, block, time, problems };
}

function findExpiryProblems({ certificate }: ChaincodeCaller): string[] {
  const days = Math.floor((Date.parse(new X509Certificate(certificate).validTo) - Date.now()) / msPerDay);
  if (days >= expiryWarningDays) return [];
  return [
    days < 0
      ? "The certificate for the channel has expired."
      : `The certificate for the channel expires in ${days} days.`,
  ];
}

/** Sends the chaincode a read-only query, and returns the reason if the ledger refuses it. */
async function findRefusalProblems(channel: FabricChannel, logKey: PublicKey): Promise<string[]> {
  try {
    await readNewestAnchor(channel, logKey, "health");
    return [];
  } catch (error) {
    if (isAttestryError(error) && error.code === "POLICY_LEDGER") return [error.message];
    throw error;
  }
}
