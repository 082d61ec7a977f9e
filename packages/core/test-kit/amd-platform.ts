/** For tests: an SEV-SNP machine in software, with reports and certificates in AMD's formats under a test root of its own. */
import { KeyObject, sign } from "node:crypto";
import { derInteger, derOctets } from "../src/x509/der-writer.ts";
import { extension, issue, pem } from "./certificates.ts";
import { revocationList } from "./intel-platform.ts";

export interface AmdPlatform {
  /** The key that signs the reports: the chip's own key, or one that AMD gave the host. */
  readonly key: "VCEK" | "VLEK";
  /** DER. */
  readonly root: Uint8Array;
  /** DER: VCEK, ASK, ARK. */
  readonly chain: readonly Uint8Array[];
  /** The same chain as PEM. */
  readonly certificates: Uint8Array;
  /** @param data 64 bytes */
  report(data: Uint8Array, options?: ReportOptions): Uint8Array;
  revocations(options?: { readonly isRevoked?: boolean; readonly since?: number }): Promise<Uint8Array>;
}

interface ReportOptions {
  readonly code?: Uint8Array;
  /** Bits besides those that are always set. */
  readonly policy?: bigint;
  readonly vmpl?: number;
  /** Changes the report before it is signed. */
  readonly edit?: (report: Buffer) => void;
}

const firmware = [4, 0, 24, 219] as const;
const amd = "1.3.6.1.4.1.3704.1";

/** Certificates are valid from 2026 on; revocation lists from `from`, whole seconds since 1970, for thirty days. */
export async function amdPlatform(from: number, key: "VCEK" | "VLEK" = "VCEK"): Promise<AmdPlatform> {
  const chipId = Buffer.alloc(64, 3);
  const root = await issue({ subject: "CN=TEST ONLY ARK", ca: {}, usage: 0x60 });
  const ask = await issue({ subject: "CN=TEST ONLY SEV", by: root, ca: { pathLength: 0 } });
  const versions = ["3.1", "3.2", "3.3", "3.8"].map((part, at) =>
    extension(`${amd}.${part}`, false, derInteger(firmware[at] ?? 0)),
  );
  const vcek = await issue({
    subject: "CN=TEST ONLY SEV-VCEK",
    by: ask,
    kind: "P-384",
    extensions: [...versions, ...(key === "VCEK" ? [extension(`${amd}.4`, false, derOctets(chipId))] : [])],
  });
  return {
    key,
    root: root.der,
    chain: [vcek.der, ask.der, root.der],
    certificates: new Uint8Array(Buffer.from(pem(vcek.der, ask.der, root.der))),
    report(data, { code = new Uint8Array(48).fill(1), policy = 0n, vmpl = 0, edit } = {}) {
      const report = Buffer.alloc(1184);
      report.writeUInt32LE(3, 0);
      report.writeBigUInt64LE(policy | (1n << 17n), 8);
      report.writeUInt32LE(vmpl, 0x30);
      report.writeUInt32LE(1, 0x34);
      report[0x48] = key === "VLEK" ? 4 : 0;
      report.set(data, 0x50);
      report.set(code, 0x90);
      for (const [at, offset] of [0, 1, 6, 7].entries()) report[0x180 + offset] = firmware[at] ?? 0;
      report[0x188] = 0x19; // the family of Milan, whose models begin with 0
      report.set(chipId, 0x1a0);
      edit?.(report);
      const own = KeyObject.from(vcek.keys.privateKey);
      const signature = sign("sha384", report.subarray(0, 0x2a0), { key: own, dsaEncoding: "ieee-p1363" });
      report.set(signature.subarray(0, 48).reverse(), 0x2a0);
      report.set(signature.subarray(48).reverse(), 0x2e8);
      return new Uint8Array(report);
    },
    revocations: ({ isRevoked = false, since = from } = {}) => revocationList(root, since, isRevoked ? [ask] : []),
  };
}
