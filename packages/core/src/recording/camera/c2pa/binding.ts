/** Whether a file's content is what a manifest was made for (C2PA 2.2 §9.2, §15.12): its hash, without what the signer left out. */
import { equalBytes } from "../../../bytes.ts";
import { asArray, asBytes, asInteger, asMap, type CborMap } from "../../../cose/cbor.ts";
import type { DigestName } from "../../../timestamp/digest.ts";
import type { Content } from "../../content.ts";
import { areBlocksSame, mdatStart } from "./blocks.ts";
import { type BoxRange, boxRangesIn } from "./box-ranges.ts";
import { createHasher, hashStretch } from "./content-hash.ts";
import { findGaps, type Gap } from "./exclusions.ts";
import { cborIn, malformed } from "./jumbf.ts";
import { digestNames, type Manifest, readCbor, textOf } from "./manifest.ts";
import { isOwnBox, type Store } from "./store.ts";

export interface Binding {
  /** Whether the content has the manifest's hash; undefined when that hash cannot be computed here. */
  readonly isSame: boolean | undefined;
  /** Parts of the content that the hash does not cover. */
  readonly leftOut: readonly string[];
}

const code = "MALFORMED_EVIDENCE";
const unknown: Binding = { isSame: undefined, leftOut: [] };

/** @throws MALFORMED_EVIDENCE */
export async function checkBinding(content: Content, extent: Store, { assertions }: Manifest): Promise<Binding> {
  const bindings = assertions.filter(({ label }) => label.startsWith("c2pa.hash."));
  const [only, other] = bindings.filter(({ label }) => /^c2pa\.hash\.(data|bmff\.v[23])$/.test(label));
  if (other !== undefined) throw malformed("The content has several hashes.");
  if (only?.box === undefined) return unknown;
  const hash = asMap(readCbor(cborIn(only.box)), "The hash of the content", code);
  const digest = digestNames.get(textOf(hash.get("alg")) ?? only.alg ?? "");
  // A fragmented file has a hash for each fragment and none for the whole file (§18.6.3).
  if (digest === undefined || (hash.get("hash") ?? null) === null) return unknown;
  const isOfBytes = only.label === "c2pa.hash.data";
  const found = isOfBytes
    ? await compareBytes(content, extent, hash, digest)
    : await compareBoxes(content, hash, digest);
  // With several bindings, each may cover only a part of the file (§18.9).
  return !found.isSame && bindings.length > 1 ? unknown : found;
}

/** §18.5: the file's bytes except for the excluded ranges. */
async function compareBytes(content: Content, store: Store, map: CborMap, digest: DigestName): Promise<Binding> {
  const gaps = asArray(map.get("exclusions") ?? [], "The hash's exclusion list", code).map((item) => {
    const gap = asMap(item, "The hash's exclusion list", code);
    const from = asInteger(gap.get("start"), '"start"', code);
    return { from, to: from + asInteger(gap.get("length"), '"length"', code) };
  });
  if (gaps.some(({ from }, i) => i > 0 && from < (gaps[i - 1]?.to ?? 0)))
    throw malformed("The hash's exclusions overlap.");
  const hasher = createHasher(digest);
  await hashStretch(hasher, content, { from: 0, to: content.size }, gaps);
  const others = gaps.filter(({ from, to }) => from < to && (from < store.from || to > store.to));
  return { isSame: isHash(map, hasher.digest()), leftOut: others.map(({ from, to }) => `bytes ${from} to ${to}`) };
}

/** §18.6.2: each top-level box is hashed after its offset in the file, so that no box can be moved. */
async function compareBoxes(content: Content, map: CborMap, digest: DigestName): Promise<Binding> {
  const roots = await boxRangesIn(content);
  const gaps = await findGaps(content, roots, map.get("exclusions"));
  const gapsOf = Map.groupBy(gaps, ({ root }) => root);
  const hasher = createHasher(digest);
  for (const root of roots) {
    const own = gapsOf.get(root) ?? [];
    if (own.some((gap) => gap.isWhole && gap.from === root.from && gap.to === root.to)) continue;
    const offset = new Uint8Array(8);
    new DataView(offset.buffer).setBigUint64(0, BigInt(root.from));
    hasher.update(offset);
    await hashStretch(hasher, content, root, own);
  }
  // what follows the last whole box
  await hashStretch(hasher, content, { from: roots.at(-1)?.to ?? 0, to: content.size }, []);
  const rows = map.get("merkle") ?? null;
  const isSame = isHash(map, hasher.digest()) && (rows === null || (await areBlocksSame(content, roots, rows, digest)));
  const isInBlocks = ({ root, from }: Gap): boolean =>
    rows !== null && root.type === "mdat" && from >= root.from + mdatStart;
  const others = gaps.filter((gap) => !isInBlocks(gap));
  return { isSame, leftOut: await namesOf(content, others) };
}

function isHash(map: CborMap, hash: Uint8Array): boolean {
  return equalBytes(hash, asBytes(map.get("hash"), "The hash of the content", code));
}

/** §A.5.6 requires these exclusions, and players ignore free boxes. */
const harmless = new Set(["ftyp", "mfra", "free", "skip"]);

async function namesOf(content: Content, gaps: readonly Gap[]): Promise<string[]> {
  const names = new Set<string>();
  const isHarmless = async (root: BoxRange): Promise<boolean> => harmless.has(root.type) || isOwnBox(content, root);
  for (const { path, root } of gaps) if (!names.has(path) && !(await isHarmless(root))) names.add(path);
  return [...names];
}
