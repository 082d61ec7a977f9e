/** For tests: an SGX or TDX machine in software, with quotes and collateral in Intel's formats under a test root of its own. */
import "reflect-metadata";
import { createHash, generateKeyPairSync, KeyObject, sign } from "node:crypto";
import * as x509 from "@peculiar/x509";
import type { IntelCollateral } from "../src/attestation/intel/collateral.ts";
import { extension, type Issued, issue, pem } from "./certificates.ts";

export interface TestEnclave {
  /** What the hardware measures: 32 bytes of an SGX enclave, 48 of a TDX machine. */
  readonly code: Uint8Array;
  /** 64 bytes. */
  readonly data: Uint8Array;
  readonly isDebug?: boolean;
  /** For TDX: bits 24 to 31 of the attributes. Default: SEPT_VE_DISABLE, as Linux demands. */
  readonly security?: number;
}

export interface TestPlatform {
  readonly kind: "sgx" | "tdx";
  /** DER. */
  readonly root: Uint8Array;
  quote(enclave: TestEnclave): Uint8Array;
  collateral(options?: CollateralOptions): Promise<IntelCollateral>;
}

export interface CollateralOptions {
  /** The TCB status that Intel gives the machine. */
  readonly level?: string;
  /** The minimum version of each component for this level; the machine has version 5. */
  readonly least?: number;
  readonly isRevoked?: boolean;
  /**
   * Who signs the TCB info and QE identity. "machine" makes a forgery, since a machine's key may not sign for Intel.
   */
  readonly signer?: "tcb" | "machine";
  /** Members of TCB info that replace the correct ones. */
  readonly info?: Readonly<Record<string, unknown>>;
  /** Members of the quoting enclave's identity that replace the correct ones. */
  readonly identity?: Readonly<Record<string, unknown>>;
  /** What the root's revocation list revokes: the authority that certifies machines, or the TCB signing key. */
  readonly rootRevokes?: "ca" | "tcb";
}

const version = 5;
const sgx = "1.2.840.113741.1.13.1";
const quotingEnclave = createHash("sha256").update("TEST ONLY quoting enclave").digest();
const fmspc = "00906ED50000";

/** Certificates are valid from 2026 on; collateral from `from`, whole seconds since 1970, for thirty days. */
export async function testPlatform(kind: "sgx" | "tdx", from: number): Promise<TestPlatform> {
  const root = await issue({ subject: "CN=TEST ONLY SGX Root CA", ca: {}, usage: 0x60 });
  const ca = await issue({ subject: "CN=TEST ONLY SGX PCK Platform CA", by: root, ca: { pathLength: 0 }, usage: 0x60 });
  const machine = await issue({
    subject: "CN=TEST ONLY SGX PCK Certificate",
    by: ca,
    extensions: [extension(sgx, false, machineFacts())],
  });
  const tcb = await issue({ subject: "CN=TEST ONLY SGX TCB Signing", by: root });
  const dates = { issueDate: isoSecond(from), nextUpdate: isoSecond(from + 30 * 86_400) };
  const attestation = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const attestationKey = attestation.publicKey.export({ type: "spki", format: "der" }).subarray(-64);
  const authentication = Buffer.alloc(32, 7);

  return {
    kind,
    root: root.der,
    quote({ code, data, isDebug = false, security = 0x10 }) {
      const header = Buffer.alloc(48);
      header.writeUInt16LE(kind === "sgx" ? 3 : 4, 0);
      header.writeUInt16LE(2, 2);
      header.writeUInt32LE(kind === "sgx" ? 0 : 0x81, 4);
      header.write("939a7233f79c4ca9940a0db3957f0607", 12, "hex"); // Intel, as the vendor of the quoting enclave
      const body =
        kind === "sgx"
          ? enclaveReport({ code, data, mode: isDebug ? 7 : 5 })
          : machineReport(code, data, isDebug, security);
      const signed = Buffer.concat([header, body]);
      const identity = createHash("sha256").update(attestationKey).update(authentication).digest();
      const own = enclaveReport({ signer: quotingEnclave, mode: 0x15, product: 1, isvVersion: 8, data: identity });
      const chain = Buffer.from(pem(machine.der, ca.der, root.der));
      const proof = [own, rawSign(machine, own), sized(2, authentication), u16(5), sized(4, chain)];
      const rest = kind === "sgx" ? proof : [u16(6), sized(4, Buffer.concat(proof))];
      const signature = sign("sha256", signed, { key: attestation.privateKey, dsaEncoding: "ieee-p1363" });
      return new Uint8Array(Buffer.concat([signed, sized(4, Buffer.concat([signature, attestationKey, ...rest]))]));
    },
    async collateral(options = {}) {
      const { level = "UpToDate", least = version, isRevoked = false, signer = "tcb", rootRevokes } = options;
      const components = Array.from({ length: 16 }, () => ({ svn: least }));
      const none = "0".repeat(16);
      const info = {
        id: kind === "sgx" ? "SGX" : "TDX",
        version: 3,
        ...dates,
        fmspc,
        pceId: "0000",
        tcbType: 0,
        tcbEvaluationDataNumber: 1,
        ...(kind === "tdx" && {
          tdxModule: { mrsigner: "00".repeat(48), attributes: none, attributesMask: "F".repeat(16) },
        }),
        tcbLevels: [
          {
            tcb: {
              sgxtcbcomponents: components,
              pcesvn: 13,
              // The second component is the TDX module's version; 0 means a module without a version of its own.
              ...(kind === "tdx" && { tdxtcbcomponents: components.with(1, { svn: 0 }) }),
            },
            tcbDate: dates.issueDate,
            tcbStatus: level,
            ...(level !== "UpToDate" && { advisoryIDs: ["INTEL-SA-00000"] }),
          },
        ],
        ...options.info,
      };
      const qe = {
        id: kind === "sgx" ? "QE" : "TD_QE",
        version: 2,
        ...dates,
        miscselect: "00000000",
        miscselectMask: "FFFFFFFF",
        attributes: `11${"0".repeat(30)}`,
        attributesMask: `FB${"F".repeat(14)}${none}`,
        mrsigner: quotingEnclave.toString("hex").toUpperCase(),
        isvprodid: 1,
        tcbEvaluationDataNumber: 1,
        tcbLevels: [{ tcb: { isvsvn: 8 }, tcbDate: dates.issueDate, tcbStatus: "UpToDate" }],
        ...options.identity,
      };
      const [by, signers] =
        signer === "tcb" ? [tcb, pem(tcb.der, root.der)] : [machine, pem(machine.der, ca.der, root.der)];
      const [tcbInfo, qeIdentity] = [info, qe].map((value) => Buffer.from(JSON.stringify(value))) as [Buffer, Buffer];
      return {
        tcbInfo: new Uint8Array(tcbInfo),
        tcbInfoSignature: new Uint8Array(rawSign(by, tcbInfo)),
        tcbInfoSigners: new Uint8Array(Buffer.from(signers)),
        qeIdentity: new Uint8Array(qeIdentity),
        qeIdentitySignature: new Uint8Array(rawSign(by, qeIdentity)),
        qeIdentitySigners: new Uint8Array(Buffer.from(signers)),
        rootRevocations: await revocationList(root, from, rootRevokes === undefined ? [] : [{ ca, tcb }[rootRevokes]]),
        pckRevocations: await revocationList(ca, from, isRevoked ? [machine] : []),
      };
    },
  };
}

/** DER, valid for thirty days. */
export async function revocationList(
  issuer: Issued,
  from: number,
  revoked: readonly Issued[] = [],
): Promise<Uint8Array> {
  const date = new Date(from * 1000);
  const list = await x509.X509CrlGenerator.create({
    issuer: issuer.subject,
    thisUpdate: date,
    nextUpdate: new Date((from + 30 * 86_400) * 1000),
    signingAlgorithm: { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as EcdsaParams,
    signingKey: issuer.keys.privateKey,
    extensions: [
      await x509.AuthorityKeyIdentifierExtension.create(issuer.keys.publicKey),
      extension("2.5.29.20", false, tlv(2, Buffer.from([1]))), // the list's number
    ],
    entries: revoked.map(({ der }) => {
      const { serialNumber } = new x509.X509Certificate(Uint8Array.from(der));
      return { serialNumber, revocationDate: date };
    }),
  });
  return new Uint8Array(list.rawData);
}

interface EnclaveFacts {
  readonly code?: Uint8Array;
  readonly signer?: Uint8Array;
  readonly mode: number;
  readonly product?: number;
  readonly isvVersion?: number;
  readonly data: Uint8Array;
}

function enclaveReport({ code, signer, mode, product = 0, isvVersion = 0, data }: EnclaveFacts): Buffer {
  const report = Buffer.alloc(384);
  report.fill(version, 0, 16);
  report[48] = mode;
  if (code !== undefined) report.set(code, 64);
  if (signer !== undefined) report.set(signer, 128);
  report.writeUInt16LE(product, 256);
  report.writeUInt16LE(isvVersion, 258);
  report.set(data, 320);
  return report;
}

function machineReport(code: Uint8Array, data: Uint8Array, isDebug: boolean, security: number): Buffer {
  const report = Buffer.alloc(584);
  report.fill(version, 0, 16);
  report[1] = 0;
  report[120] = isDebug ? 1 : 0;
  report[123] = security;
  report.set(code, 136);
  report.set(data, 520);
  return report;
}

/** The extension that Intel puts into a machine's certificate. */
function machineFacts(): Uint8Array {
  const fact = (id: readonly number[], value: Buffer): Buffer => tlv(0x30, tlv(6, oid(id)), value);
  const versions = Array.from({ length: 17 }, (_, at) =>
    fact([2, at + 1], tlv(2, Buffer.from([at === 16 ? 13 : version]))),
  );
  return tlv(
    0x30,
    fact([1], tlv(4, Buffer.alloc(16))),
    fact([2], tlv(0x30, ...versions, fact([2, 18], tlv(4, Buffer.alloc(16, version))))),
    fact([3], tlv(4, Buffer.alloc(2))),
    fact([4], tlv(4, Buffer.from(fmspc, "hex"))),
    fact([5], tlv(10, Buffer.alloc(1))),
  );
}

const oid = (tail: readonly number[]): Buffer => Buffer.from([0x2a, 0x86, 0x48, 0x86, 0xf8, 0x4d, 1, 0x0d, 1, ...tail]);

function tlv(tag: number, ...parts: readonly Buffer[]): Buffer {
  const value = Buffer.concat(parts);
  const { length } = value;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), value]);
}

function rawSign({ keys }: Issued, data: Uint8Array): Buffer {
  return sign("sha256", data, { key: KeyObject.from(keys.privateKey), dsaEncoding: "ieee-p1363" });
}

function u16(value: number): Buffer {
  return Buffer.from([value & 255, value >> 8]);
}

function sized(size: 2 | 4, value: Buffer): Buffer {
  const length = Buffer.alloc(size);
  length.writeUIntLE(value.length, 0, size);
  return Buffer.concat([length, value]);
}

function isoSecond(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace(".000Z", "Z");
}
