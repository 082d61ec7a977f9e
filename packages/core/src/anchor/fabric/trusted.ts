/** A Fabric channel in a trust file: `{ "kind": "fabric", "name": …, "channel": …, "chaincode": …, "configurations": ["0x…"] }`. */
import { asHexes, asObject, asString } from "../../trust-members.ts";
import type { FabricLedger } from "./ledger.ts";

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
