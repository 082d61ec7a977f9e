/** What a member's administrator signs: calls of a peer's own chaincodes, and changes of the channel (`common/common.proto`). */
import { randomBytes, verify, X509Certificate } from "node:crypto";
import { concatBytes, encodeHex, sha256 } from "@attestry/core";
import { type ChannelConfiguration, encodeProto } from "@attestry/core/fabric";
import { isIssuedBy, signLow } from "./certificates.ts";
import { inside } from "./configuration.ts";
import { type FabricCard, readKey } from "./members.ts";

export interface Administrator {
  readonly organisation: string;
  /** `msp.SerializedIdentity` */
  readonly identity: Uint8Array;
  sign(content: Uint8Array): Uint8Array;
}

export async function openAdministrator(
  folder: string,
  { name, organisation, admin }: FabricCard,
): Promise<Administrator> {
  const key = await readKey(folder, name, "admin");
  return {
    organisation,
    identity: encodeProto({ 1: organisation, 2: admin }),
    sign: (content) => signLow(content, key),
  };
}

/** Envelopes, signed proposals and signed requests all have this form. */
export const signed = ({ sign }: Administrator, content: Uint8Array): Uint8Array =>
  encodeProto({ 1: content, 2: sign(content) });

/** `common.HeaderType` */
const types = { configUpdate: 2, endorserTransaction: 3 } as const;

function headerOf({ identity }: Administrator, type: number, channel: string, extension?: Uint8Array) {
  const nonce = randomBytes(24);
  const id = encodeHex(sha256(concatBytes(nonce, identity)));
  const time = encodeProto({ 1: Math.floor(Date.now() / 1000) });
  const about = encodeProto({ 1: type, 3: time, 4: channel, 5: id, 7: extension });
  return { id, header: encodeProto({ 1: about, 2: encodeProto({ 1: identity, 2: nonce }) }) };
}

/** A chaincode, its function, and the arguments. */
export type Call = readonly [chaincode: string, name: string, ...(string | Uint8Array)[]];

/** `protos.SignedProposal`. @param channel empty for what concerns the peer alone */
export function propose(
  by: Administrator,
  channel: string,
  [chaincode, ...input]: Call,
): { readonly id: string; readonly proposal: Uint8Array } {
  const called = encodeProto({ 2: chaincode });
  const { id, header } = headerOf(by, types.endorserTransaction, channel, encodeProto({ 2: called }));
  const invocation = encodeProto({ 1: encodeProto({ 2: called, 3: encodeProto({ 1: input }) }) });
  return { id, proposal: signed(by, encodeProto({ 1: header, 2: encodeProto({ 1: invocation }) })) };
}

/** `common.ConfigSignature` */
export function signUpdate({ identity, sign }: Administrator, update: Uint8Array): Uint8Array {
  const header = encodeProto({ 1: identity, 2: randomBytes(24) });
  return encodeProto({ 1: header, 2: sign(concatBytes(header, update)) });
}

/** The organization of the channel whose administrator signed this update; undefined for anything else. */
export function signerOf(
  signature: Uint8Array,
  update: Uint8Array,
  { ordering }: ChannelConfiguration,
): string | undefined {
  try {
    const [parts, creator] = [inside(signature), inside(signature, 1, 1)];
    const certificate = new X509Certificate(creator.bytes(2));
    const authorities = ordering.get(creator.text(1))?.authorities ?? [];
    const isGood =
      authorities.some((authority) => isIssuedBy(certificate, new X509Certificate(authority), "admin")) &&
      verify("sha256", concatBytes(parts.bytes(1), update), certificate.publicKey, parts.bytes(2));
    return isGood ? creator.text(1) : undefined;
  } catch {
    return undefined;
  }
}

/** `common.Envelope`, for the orderers. */
export function updateEnvelope(
  by: Administrator,
  channel: string,
  update: Uint8Array,
  signatures: readonly Uint8Array[],
): Uint8Array {
  const { header } = headerOf(by, types.configUpdate, channel);
  return signed(by, encodeProto({ 1: header, 2: encodeProto({ 1: update, 2: signatures }) }));
}
