/** A Fabric channel in a trust file: `{ "kind": "fabric", "name": …, "channel": …, "chaincode": …, "configurations": ["0x…"] }`. */
import { asHexes, asObject, asString } from "../../trust-members.ts";
import type { FabricLedger } from "./ledger.ts";

/** Builds the trust file's entry for a channel that a notary shows in its status. Undefined for other ledgers. */
export function fabricEntry(
  name: string,
  { channel, chaincode, configuration }: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> | undefined {
  if (configuration === undefined) return undefined;
  return { kind: "fabric", name, channel, chaincode, configurations: [configuration] };
}

/** @throws MALFORMED_TRUST_FILE */
export function parseFabricLedger(value: unknown, jsonPath: string): FabricLedger {
  const ledger = asObject(value, jsonPath, ["kind", "name", "channel", "chaincode", "configurations"]);
  const text = (member: string): string => asString(ledger[member], `${jsonPath}.${member}`);
  return {
    kind: "fabric",
    name: text("name"),
    channel: text("channel"),
    chaincode: text("chaincode"),
    ...(ledger["configurations"] === undefined
      ? {}
      : { configurations: asHexes(ledger["configurations"], `${jsonPath}.configurations`, 32) }),
    basis: "the trust file",
  };
}
