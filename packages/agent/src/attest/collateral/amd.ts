/** Certificates and revocation list for an SEV-SNP report: from the host's certificate table, or AMD's Key Distribution Service. */
import { encodeHex, encodePemCertificates, encodeUtf8, isAttestryError, parsePemCertificates } from "@attestry/core";
import { parseSnpReport, type SnpReport } from "@attestry/core/evidence";
import { parseCertificate } from "@attestry/core/x509";
import { type AttestContext, type Parts, unavailable } from "../reading.ts";

const products = ["Milan", "Genoa", "Turin"] as const;
type Product = (typeof products)[number];

/** GUIDs of the certificate table (GHCB specification, 4.1.8.1), as hexadecimal of their bytes in the table. */
const guids = {
  VCEK: "63da758de6644564adc5f4b93be8accd",
  VLEK: "a8074bc2a25a483eaae639c045a0b8a1",
  ASK: "4ab7b379bbac4fe4a02f05aef327c782",
  ARK: "c0b406a4a803495297433fb6014cd0ae",
};

/**
 * @param table the host's certificate table for the report; empty if there is none
 * @throws UNAVAILABLE_EVIDENCE without the certificate of the signing key
 */
export async function amdCollateral(bytes: Uint8Array, table: Uint8Array, context: AttestContext): Promise<Parts> {
  const report = parseSnpReport(bytes);
  const found = readTable(table);
  const [leaf, ask, ark] = [found.get(guids[report.signingKey]), found.get(guids.ASK), found.get(guids.ARK)];
  const given = leaf && ask && ark && [leaf, ask, ark];
  const [product, chain] = given
    ? [productOfRoot(given[2] as Uint8Array), given]
    : await fetchChain(report, bytes, leaf, context);
  const certificates = ["certificates", encodeUtf8(encodePemCertificates(chain))] as const;
  try {
    const { bytes: list } = await context.fetch(`${context.sources.amd}/vcek/v1/${product}/crl`);
    return [certificates, ["crl", list]];
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    context.onTrouble(error);
    return [certificates];
  }
}

async function fetchChain(
  report: SnpReport,
  bytes: Uint8Array,
  leaf: Uint8Array | undefined,
  { fetch, sources }: AttestContext,
): Promise<[Product, Uint8Array[]]> {
  if (leaf === undefined && report.signingKey === "VLEK")
    throw unavailable("The host provides no certificate of its VLEK, and only the host can get it from AMD.");
  let failure: unknown;
  for (const product of productsOf(bytes)) {
    try {
      const own = leaf ?? (await fetch(`${sources.amd}/vcek/v1/${product}/${addressOf(report, product)}`)).bytes;
      const path = report.signingKey.toLowerCase();
      const { bytes: authorities } = await fetch(`${sources.amd}/${path}/v1/${product}/cert_chain`);
      return [product, [own, ...parsePemCertificates(new TextDecoder().decode(authorities))]];
    } catch (error) {
      failure ??= error;
    }
  }
  throw failure;
}

/** KDS names a chip's key by the chip's ID and its firmware. */
function addressOf({ chipId, tcb }: SnpReport, product: Product): string {
  const [names, positions] =
    product === "Turin"
      ? [
          ["fmc", "bl", "tee", "snp", "ucode"],
          [0, 1, 2, 3, 7],
        ]
      : [
          ["bl", "tee", "snp", "ucode"],
          [0, 1, 6, 7],
        ];
  const id = encodeHex(product === "Turin" ? chipId.subarray(0, 8) : chipId);
  const versions = names.map((name, at) => `${name}SPL=${String(tcb[positions[at] ?? 0]).padStart(2, "0")}`);
  return `${id}?${versions.join("&")}`;
}

/** Reports of version 3 and later name the processor's family and model. For older ones each product is tried. */
function productsOf(report: Uint8Array): readonly Product[] {
  const [version = 0, family, model = 0] = [report[0], report[0x188], report[0x189]];
  if (version < 3) return ["Milan", "Genoa"];
  if (family === 0x1a) return ["Turin"];
  return model >> 4 === 0 ? ["Milan"] : ["Genoa"];
}

function productOfRoot(ark: Uint8Array): Product {
  const { commonName = "" } = parseCertificate(ark);
  return products.find((product) => commonName.includes(product)) ?? "Milan";
}

/** Each entry has a GUID, an offset and a length. An all-zero entry ends the table. */
function readTable(table: Uint8Array): Map<string, Uint8Array> {
  const found = new Map<string, Uint8Array>();
  const view = new DataView(table.buffer, table.byteOffset, table.length);
  for (let at = 0; at + 24 <= table.length; at += 24) {
    const [offset, length] = [view.getUint32(at + 16, true), view.getUint32(at + 20, true)];
    if (length === 0) break;
    found.set(encodeHex(table.subarray(at, at + 16)), table.subarray(offset, offset + length));
  }
  return found;
}
