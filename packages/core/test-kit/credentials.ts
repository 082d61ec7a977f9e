/**
 * For tests: files with content credentials, either valid or with the fault that a test asks for. Hashes are computed
 * here in the simplest way.
 */
import { createHash, webcrypto } from "node:crypto";
import { type CborMap, type CborValue, encodeCbor, Tagged } from "../src/cose/cbor.ts";
import { encodeSign1, sigStructure } from "../src/cose/sign1.ts";
import type { Issued } from "./certificates.ts";

export interface CredentialParts {
  readonly signer: Issued;
  /** Extra entries for the manifest's list of exclusions. */
  readonly exclusions?: readonly CborValue[];
  /** Types of boxes to leave out when computing the hash, so that it agrees with `exclusions`. */
  readonly leaves?: readonly string[];
  /** Makes the manifest state that the file was made from another file. */
  readonly isEdited?: boolean;
  /** Manifests of the source files, from `ingredient`. */
  readonly ingredients?: readonly Ingredient[];
  /** Labels of the ingredient's assertions that the signer says it has removed. */
  readonly redacts?: readonly string[];
  /** Hashes the video in blocks of a thousand bytes, and lists each block's hash or only the root of their tree. */
  readonly blocks?: "each" | "top";
  /** Changes the assertions after their hashes were put in the claim. */
  readonly spoil?: (assertions: Buffer[]) => Buffer[];
  /** Builds the unprotected COSE header from the protected header and the signature. */
  readonly unprotected?: (protectedBytes: Uint8Array, signature: Uint8Array) => Promise<CborMap>;
}

export interface Ingredient {
  /** The manifest as it is in the store; undefined: it is missing. */
  readonly manifest: Buffer | undefined;
  /** The members of the ingredient's assertion. */
  readonly members: CborMap;
}

const text = (value: string): Buffer => Buffer.from(value, "latin1");
export const sha256 = (...parts: readonly Uint8Array[]): Buffer =>
  createHash("sha256").update(Buffer.concat(parts)).digest();
export const map = (entries: Record<string, CborValue>): CborMap => new Map(Object.entries(entries));

export function box(type: string, ...parts: readonly Uint8Array[]): Buffer {
  const body = Buffer.concat(parts);
  const header = Buffer.concat([Buffer.alloc(4), text(type)]);
  header.writeUInt32BE(8 + body.length);
  return Buffer.concat([header, body]);
}

function superbox(type: string, label: string, ...boxes: readonly Uint8Array[]): Buffer {
  const id = Buffer.concat([text(type), Buffer.from("00110010800000aa00389b71", "hex")]);
  return box("jumb", box("jumd", id, Buffer.of(3), text(`${label}\0`)), ...boxes);
}

export function assertion(label: string, value: CborValue): Buffer {
  return superbox("cbor", label, box("cbor", encodeCbor(value)));
}

const made = map({ action: "c2pa.created", when: new Tagged(0, "2026-05-04T10:11:12Z") });

/** The credentials of another file. @param members further members of the assertion about it */
export async function ingredient(
  parts: CredentialParts,
  members: Record<string, CborValue> = {},
): Promise<Ingredient & { readonly manifest: Buffer }> {
  const manifest = await makeManifest(assertion("c2pa.hash.data", map({})), parts, "urn:c2pa:earlier");
  const activeManifest = map({ url: "self#jumbf=/c2pa/urn:c2pa:earlier", hash: sha256(manifest.subarray(8)) });
  return { manifest, members: map({ activeManifest, ...members }) };
}

async function makeStore(binding: Buffer, parts: CredentialParts): Promise<Buffer> {
  const earlier = (parts.ingredients ?? []).flatMap(({ manifest }) => manifest ?? []);
  return superbox("c2pa", "c2pa", ...earlier, await makeManifest(binding, parts, "urn:c2pa:test"));
}

/** The MP4 box that holds the credentials. `binding` is the assertion with the content's hash. */
export async function credentialsBox(binding: Buffer, parts: CredentialParts): Promise<Buffer> {
  // Pad with zeros to a fixed length, as real signers do, since the length of a time stamp's signature varies.
  return ownBox("manifest", Buffer.alloc(8), Buffer.concat([await makeStore(binding, parts)], 8192));
}

export function ownBox(purpose: string, ...body: readonly Uint8Array[]): Buffer {
  return box("uuid", id, Buffer.alloc(4), text(`${purpose}\0`), ...body);
}

/** A manifest: its binding to the content, an action, and its ingredients. */
async function makeManifest(binding: Buffer, parts: CredentialParts, name: string): Promise<Buffer> {
  const { signer, isEdited, spoil, unprotected } = parts;
  const sources = isEdited
    ? [map({ relationship: "parentOf" })]
    : (parts.ingredients ?? []).map(({ members }) => members);
  const source = sources.map((_, at) => `c2pa.ingredient.v3${at === 0 ? "" : `__${at}`}`);
  const assertions = [
    binding,
    assertion("c2pa.actions.v2", map({ actions: [made] })),
    ...source.map((label, at) => assertion(label, sources[at] as CborMap)),
  ];
  const references = ["c2pa.hash", "c2pa.actions.v2", ...source].map((label, i) => {
    const own = assertions[i] as Buffer;
    const name = i === 0 ? /c2pa\.hash\.[a-z0-9.]+/.exec(own.toString("latin1"))?.[0] : label;
    return map({ url: `self#jumbf=c2pa.assertions/${name}`, hash: sha256(own.subarray(8)) });
  });
  const claim = encodeCbor(
    map({
      alg: "sha256",
      claim_generator_info: map({ name: "Camera", version: "7" }),
      created_assertions: references,
      redacted_assertions: (parts.redacts ?? []).map(
        (label) => `self#jumbf=/c2pa/urn:c2pa:earlier/c2pa.assertions/${label}`,
      ),
      signature: "self#jumbf=c2pa.signature",
    }),
  );
  const protectedBytes = encodeCbor(
    new Map<number, CborValue>([
      [1, -7],
      [33, signer.der],
    ]),
  );
  const signed = Uint8Array.from(sigStructure(protectedBytes, claim));
  const algorithm = { name: "ECDSA", hash: "SHA-256" };
  const signature = new Uint8Array(await webcrypto.subtle.sign(algorithm, signer.keys.privateKey, signed));
  const header = (await unprotected?.(protectedBytes, signature)) ?? new Map();
  const sign1 = encodeSign1({ protectedBytes, unprotected: header, payload: null, signature });
  return superbox(
    "c2ma",
    name,
    superbox("c2as", "c2pa.assertions", ...(spoil?.(assertions) ?? assertions)),
    superbox("c2cl", "c2pa.claim.v2", box("cbor", claim)),
    superbox("c2cs", "c2pa.signature", box("cbor", sign1)),
  );
}

const id = Buffer.from("d8fec3d61b0e483c92975828877ec481", "hex");

/** An MP4 file: `ftyp`, the credentials, `moov` and `mdat`. */
export async function signedVideo(parts: CredentialParts): Promise<Buffer> {
  const others = [box("moov", box("mvhd", Buffer.alloc(100, 1))), box("mdat", Buffer.alloc(3000, 7))];
  const exclusions = [map({ xpath: "/uuid", data: [map({ offset: 8, value: id })] }), map({ xpath: "/ftyp" })];
  const start = box("ftyp", text("isom"));
  const content = Buffer.concat(others.slice(1)).subarray(16); // of 2,992 bytes
  const [a, b, c] = [0, 1000, 2000].map((at) => sha256(content.subarray(at, at + 1000))) as [Buffer, Buffer, Buffer];
  const hashes = parts.blocks === "each" ? [a, b, c] : [sha256(sha256(a, b), c)];
  const merkle = [map({ count: 3, fixedBlockSize: 1000, hashes, localId: 0, uniqueId: 1 })];
  if (parts.blocks !== undefined) exclusions.push(map({ xpath: "/mdat", subset: [map({ length: 0, offset: 16 })] }));
  const build = async (hash: Buffer): Promise<Buffer[]> => {
    const value = map({ alg: "sha256", exclusions: [...exclusions, ...(parts.exclusions ?? [])], hash });
    if (parts.blocks !== undefined) value.set("merkle", merkle);
    return [start, await credentialsBox(assertion("c2pa.hash.bmff.v3", value), parts), ...others];
  };
  // The credentials have the same length with any hash, so the other boxes' positions are known.
  let at = Buffer.concat((await build(Buffer.alloc(32))).slice(0, 2)).length;
  const hashed = others.flatMap((other) => {
    const offset = Buffer.alloc(8);
    offset.writeBigUInt64BE(BigInt(at));
    at += other.length;
    const type = other.toString("latin1", 4, 8);
    const isInBlocks = parts.blocks !== undefined && type === "mdat";
    return parts.leaves?.includes(type) ? [] : [offset, isInBlocks ? other.subarray(0, 16) : other];
  });
  return Buffer.concat(await build(sha256(...hashed)));
}

/** A JPEG file with valid segments but no real picture. The credentials are split over two segments. */
export async function signedPicture(parts: CredentialParts): Promise<Buffer> {
  const segment = (kind: number, ...body: readonly Uint8Array[]): Buffer => {
    const all = Buffer.concat([Buffer.of(0xff, kind, 0, 0), ...body]);
    all.writeUInt16BE(all.length - 2, 2);
    return all;
  };
  const start = Buffer.concat([Buffer.of(0xff, 0xd8), segment(0xe0, text("JFIF\0"))]);
  const picture = Buffer.concat([segment(0xda, Buffer.alloc(6)), Buffer.alloc(500, 9), Buffer.of(0xff, 0xd9)]);
  const build = async (length: number): Promise<Buffer> => {
    const left = [map({ start: start.length, length })];
    const value = map({ alg: "sha256", exclusions: left, hash: sha256(start, picture), pad: new Uint8Array() });
    const store = await makeStore(assertion("c2pa.hash.data", value), parts);
    const part = (number: number, body: Buffer): Buffer =>
      segment(0xeb, text("JP"), Buffer.of(0, 1, 0, 0, 0, number), body);
    return Buffer.concat([
      part(1, store.subarray(0, 600)),
      part(2, Buffer.concat([store.subarray(0, 8), store.subarray(600)])),
    ]);
  };
  // a placeholder length that encodes to as many bytes as the real one
  const { length } = await build(1000);
  return Buffer.concat([start, await build(length), picture]);
}
