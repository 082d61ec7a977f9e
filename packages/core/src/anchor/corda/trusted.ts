/** A Corda network in a trust file. */
import { decodeBase64, encodeHex } from "../../bytes.ts";
import { asList, asObject, asString, attempt, refuse } from "../../trust-members.ts";
import { type CordaLedger, type CordaParty, cordaContract } from "./ledger.ts";

/** @throws MALFORMED_TRUST_FILE */
export function parseCordaLedger(value: unknown, jsonPath: string): CordaLedger {
  const ledger = asObject(value, jsonPath, ["kind", "name", "notary", "members", "quorum", "contract"]);
  const members = asList(ledger["members"], `${jsonPath}.members`).map((member, at) =>
    parseParty(member, `${jsonPath}.members[${at}]`),
  );
  if (new Set(members.map(({ key }) => encodeHex(key))).size < members.length)
    refuse(`${jsonPath}.members`, "two of them share a key");
  const { quorum = Math.floor(members.length / 2) + 1 } = ledger; // as in the CorDapp's contract
  if (typeof quorum !== "number" || !Number.isSafeInteger(quorum) || quorum < 1 || quorum > Math.max(members.length, 1))
    refuse(`${jsonPath}.quorum`, `it must be a whole number from 1 to the number of members, ${members.length}`);
  return {
    kind: "corda",
    name: asString(ledger["name"], `${jsonPath}.name`),
    notary: parseParty(ledger["notary"], `${jsonPath}.notary`),
    members,
    quorum,
    contract: asString(ledger["contract"] ?? cordaContract, `${jsonPath}.contract`),
    basis: "the trust file",
  };
}

/** A key is the body of its PEM file: SubjectPublicKeyInfo in base64. */
function parseParty(value: unknown, jsonPath: string): CordaParty {
  const party = asObject(value, jsonPath, ["name", "key"]);
  const text = asString(party["key"], `${jsonPath}.key`);
  const key = attempt(`${jsonPath}.key`, () => decodeBase64(text));
  if (key[0] !== 0x30)
    refuse(`${jsonPath}.key`, "it must be a public key in base64, as between the lines of a PEM file");
  return { name: asString(party["name"], `${jsonPath}.name`), key };
}
