/**
 * A pass: how a party, who has a key and no account, is recognized when reading a register (docs/format/register.md).
 * It is signed like an approval, over a hash that no step has. It grants read access only.
 */
import { decodeBase64Url, encodeBase64Url, encodeHex, encodeUtf8 } from "../bytes.ts";
import { type CborValue, encodeCbor } from "../cose/cbor.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { ifValid } from "../fallback.ts";
import { integer, looseObject, tryParseJson, v, withParser } from "../json/json-schema.ts";
import { type Approval, checkApprovals } from "./approval.ts";
import type { Hash, RegisterParty } from "./record-state.ts";
import { readApproval, writeApproval } from "./written-approval.ts";

/** The lifetime of a new pass, in seconds. */
export const passSeconds: number = 30 * 60;
/**
 * The longest remaining validity that a notary accepts, in seconds. It exceeds `passSeconds` to allow for wrong clocks.
 */
const maxPassSeconds = 2 * 3600;
/**
 * The most signatures in a pass. Two candidate keys can be recovered from one passkey signature, and a new device does
 * not know which is the real one, so it sends both.
 */
const maxSigners = 2;

/**
 * The hash that the pass's holder signs.
 * @param origin the origin of the notary's log, so that no other notary accepts the pass
 * @param until seconds of Unix time
 */
export function passHash(origin: string, until: number): Hash {
  const members = new Map<string, CborValue>([
    ["pass", origin],
    ["until", until],
  ]);
  return encodeHex(sha256(encodeCbor(members)));
}

/**
 * The value of the header `x-attestry-pass`.
 * @param approvals signatures over the pass's `passHash`
 */
export function encodePass(until: number, approvals: readonly Approval[]): string {
  return encodeBase64Url(encodeUtf8(JSON.stringify({ until, approvals: approvals.map(writeApproval) })));
}

export interface PassContext {
  readonly origin: string;
  /** Seconds of Unix time. */
  readonly now: number;
  /** The origin of the page where passkeys approve (`Rules.page`). */
  readonly page: string | undefined;
}

/** The parties that signed the pass. @throws POLICY_UNAUTHORISED */
export async function checkPass(pass: string, { origin, now, page }: PassContext): Promise<RegisterParty[]> {
  const { until, approvals } = parsePass(pass);
  if (until <= now || until > now + maxPassSeconds)
    throw new AttestryError("POLICY_UNAUTHORISED", "The pass has expired, or your clock is wrong. Sign a new one.");
  return checkApprovals(passHash(origin, until), approvals, page).catch((cause: unknown) => {
    throw new AttestryError("POLICY_UNAUTHORISED", "The pass was not signed for this notary. Sign a new one.", {
      cause,
    });
  });
}

const approvalSchema = looseObject({
  key: v.string(),
  signature: v.string(),
  authenticator: v.optional(v.string()),
  client: v.optional(v.string()),
});
const passSchema = looseObject({
  until: integer,
  approvals: v.pipe(v.array(v.unknown()), v.maxLength(maxSigners), v.array(withParser(approvalSchema, readApproval))),
});

function parsePass(header: string): { readonly until: number; readonly approvals: readonly Approval[] } {
  const json = ifValid(() => decodeBase64Url(header));
  const pass = tryParseJson(json, passSchema);
  if (pass === undefined) throw new AttestryError("POLICY_UNAUTHORISED", "The header x-attestry-pass is not a pass.");
  return pass;
}
