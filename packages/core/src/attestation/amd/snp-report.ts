/** The attestation report of an SEV-SNP machine (AMD SEV Secure Nested Paging Firmware ABI, table 23: ATTESTATION_REPORT). */
import { concatBytes } from "../../bytes.ts";
import { malformedAttestationError } from "../struct-reader.ts";

export interface SnpReport {
  /** The guest's policy flags; bit 18: a migration agent, bit 19: debugging. */
  readonly policy: bigint;
  /** 0 is the most privileged level of the guest. */
  readonly vmpl: number;
  readonly signingKey: "VCEK" | "VLEK";
  /** 64 bytes. */
  readonly reportData: Uint8Array;
  readonly measurement: Uint8Array;
  readonly hostData: Uint8Array;
  /** SHA-384 of the key that signed the guest's ID block; zero without one. */
  readonly idKeyDigest: Uint8Array;
  /** REPORTED_TCB: 8 bytes, one for each part of the firmware. */
  readonly tcb: Uint8Array;
  /** Zero when the host masks it. */
  readonly chipId: Uint8Array;
  readonly signed: Uint8Array;
  /** r ‖ s */
  readonly signature: Uint8Array;
}

const snpReportLength = 1184;
const signedLength = 0x2a0;
const signingKeys = ["VCEK", "VLEK"] as const;

/** @throws MALFORMED_EVIDENCE */
export function parseSnpReport(bytes: Uint8Array): SnpReport {
  if (bytes.length !== snpReportLength)
    throw malformedAttestationError(`An SEV-SNP report has ${snpReportLength} bytes.`);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const u32 = (offset: number): number => view.getUint32(offset, true);
  const version = u32(0);
  if (version < 2 || version > 5)
    throw malformedAttestationError(`The SEV-SNP report has version ${version}; 2 to 5 are supported.`);
  if (u32(0x34) !== 1) throw malformedAttestationError("The SEV-SNP report has an unknown signature algorithm.");
  const signingKey = signingKeys[(u32(0x48) >> 2) & 7];
  if (signingKey === undefined) throw malformedAttestationError("The SEV-SNP report is not signed.");
  const bytesAt = (offset: number, length: number): Uint8Array => bytes.subarray(offset, offset + length);
  return {
    policy: view.getBigUint64(8, true),
    vmpl: u32(0x30),
    signingKey,
    reportData: bytesAt(0x50, 64),
    measurement: bytesAt(0x90, 48),
    hostData: bytesAt(0xc0, 32),
    idKeyDigest: bytesAt(0xe0, 48),
    tcb: bytesAt(0x180, 8),
    chipId: bytesAt(0x1a0, 64),
    signed: bytesAt(0, signedLength),
    signature: parseSignature(bytesAt(signedLength, snpReportLength - signedLength)),
  };
}

/**
 * Converts the signature to r ‖ s. In the report, r and s are little-endian in fields of 72 bytes, of which P-384 fills
 * 48; the rest is reserved.
 */
function parseSignature(bytes: Uint8Array): Uint8Array {
  const r = bytes.subarray(0, 48);
  const s = bytes.subarray(72, 120);
  const isPadded = bytes.every((byte, offset) => byte === 0 || offset < 48 || (offset >= 72 && offset < 120));
  if (!isPadded) throw malformedAttestationError("The SEV-SNP report's signature is longer than its algorithm allows.");
  return concatBytes(r.toReversed(), s.toReversed());
}
