/**
 * Intel's collateral, each part valid for some thirty days: TCB info, the quoting enclave's identity and revocation lists (Intel's
 * Provisioning Certification Service, version 4).
 */
import { decodeHex, decodeUtf8 } from "../../bytes.ts";
import { verifySignature } from "../../crypto/index.ts";
import { AttestryError } from "../../errors.ts";
import type { Certificate } from "../../x509/certificate.ts";
import { isCurrent } from "../../x509/revocation-list.ts";
import { type AppraiseOptions, type Level, levels } from "../appraisal.ts";
import { atLeastOne, checkMakerChain, parseMakerChain } from "../chain.ts";
import { malformed } from "../reader.ts";

export interface IntelCollateral {
  /**
   * This member and the next two: the JSON text of `tcbInfo` exactly as it was signed, its signature (r ‖ s), and the
   * signer's certificate chain up to the root, as PEM.
   */
  readonly tcbInfo: Uint8Array;
  readonly tcbInfoSignature: Uint8Array;
  readonly tcbInfoSigners: Uint8Array;
  /** The same three parts for `enclaveIdentity`, which describes the quoting enclave. */
  readonly qeIdentity: Uint8Array;
  readonly qeIdentitySignature: Uint8Array;
  readonly qeIdentitySigners: Uint8Array;
  /** Revocation lists, DER: the root's, and that of the authority that certified the machine. */
  readonly rootRevocations: Uint8Array;
  readonly pckRevocations: Uint8Array;
}

export interface Ranked {
  readonly level: Level;
  readonly advisories: readonly string[];
}

export interface TcbLevel extends Ranked {
  readonly components: readonly number[];
  readonly pceVersion: number;
  /** Versions of the TDX module and the layers below it; empty for SGX. */
  readonly tdxComponents: readonly number[];
}

export interface VersionLevel extends Ranked {
  readonly version: number;
}

/** The required identity of an enclave or module. Masks say which bits count. */
export interface Identity {
  readonly signer: Uint8Array;
  readonly attributes: Uint8Array;
  readonly attributesMask: Uint8Array;
}

export interface TcbInfo {
  readonly platform: "SGX" | "TDX";
  readonly fmspc: string;
  readonly pceId: string;
  readonly levels: readonly TcbLevel[];
  /** The known TDX modules by version. Version 0 has no levels here: the TCB levels' `tdxComponents` rank it. */
  readonly modules: ReadonlyMap<number, Identity & { readonly levels: readonly VersionLevel[] }>;
}

export interface QeIdentity extends Identity {
  readonly id: string;
  readonly miscselect: Uint8Array;
  readonly miscselectMask: Uint8Array;
  readonly product: number;
  readonly levels: readonly VersionLevel[];
}

/** @throws VERIFY_EVIDENCE_SIGNATURE, VERIFY_EVIDENCE_TIME, VERIFY_CERTIFICATE, MALFORMED_EVIDENCE, MALFORMED_CERTIFICATE */
export async function readTcbInfo(
  collateral: IntelCollateral,
  options: AppraiseOptions,
): Promise<{ readonly info: TcbInfo; readonly signers: readonly Certificate[] }> {
  const { tcbInfo, tcbInfoSignature, tcbInfoSigners } = collateral;
  const signed = await readSigned("TCB info", tcbInfo, tcbInfoSignature, tcbInfoSigners, options);
  return { info: parseTcbInfo(signed.json), signers: signed.signers };
}

/** @throws as `readTcbInfo` */
export async function readQeIdentity(
  collateral: IntelCollateral,
  options: AppraiseOptions,
): Promise<{ readonly identity: QeIdentity; readonly signers: readonly Certificate[] }> {
  const { qeIdentity, qeIdentitySignature, qeIdentitySigners } = collateral;
  const signed = await readSigned("QE identity", qeIdentity, qeIdentitySignature, qeIdentitySigners, options);
  return { identity: parseQeIdentity(signed.json), signers: signed.signers };
}

async function readSigned(
  what: string,
  text: Uint8Array,
  signature: Uint8Array,
  pem: Uint8Array,
  options: AppraiseOptions,
): Promise<{ readonly json: Json; readonly signers: readonly Certificate[] }> {
  const signers = atLeastOne(parseMakerChain(pem), "The chain");
  await checkMakerChain(signers, options);
  // The chain must have two certificates, since the root certifies the TCB signing key directly. That excludes
  // machines' keys, which could be stolen: they are below an intermediate CA.
  if (signers.length !== 2 || signers[0].isCa)
    throw new AttestryError("VERIFY_EVIDENCE_PLATFORM", `Intel's ${what} is not signed by Intel's TCB signing key.`);
  const { publicKey } = signers[0];
  if (publicKey === undefined || !(await verifySignature(publicKey, text, signature)))
    throw new AttestryError("VERIFY_EVIDENCE_SIGNATURE", `Intel's ${what} has an invalid signature.`);
  const json = asObject(parseJson(text, what));
  const [from, to] = [timeOf(json["issueDate"]), timeOf(json["nextUpdate"])];
  if (isCurrent(options.at, from, to)) return { json, signers };
  const period = `${asText(json["issueDate"])} to ${asText(json["nextUpdate"])}`;
  const data = { from, to, at: options.at };
  throw new AttestryError("VERIFY_EVIDENCE_TIME", `Intel's ${what} was valid from ${period}, not at the proven time.`, {
    data,
  });
}

function parseTcbInfo(json: Json): TcbInfo {
  const platform = json["id"];
  if ((platform !== "SGX" && platform !== "TDX") || json["version"] !== 3 || json["tcbType"] !== 0)
    throw malformed("Intel's TCB info has an unsupported version.");
  const modules = new Map<number, Identity & { readonly levels: readonly VersionLevel[] }>();
  if (platform === "TDX") {
    modules.set(0, { ...parseIdentity(asObject(json["tdxModule"])), levels: [] });
    for (const one of asList(json["tdxModuleIdentities"] ?? []).map(asObject)) {
      const [, version] = /^TDX_([0-9A-F]{2})$/.exec(asText(one["id"])) ?? [];
      if (version === undefined) throw malformed("Intel's TCB info names an unknown TDX module.");
      modules.set(Number.parseInt(version, 16), { ...parseIdentity(one), levels: parseVersionLevels(one) });
    }
  }
  return {
    platform,
    fmspc: asText(json["fmspc"]).toUpperCase(),
    pceId: asText(json["pceId"]).toUpperCase(),
    levels: asList(json["tcbLevels"]).map((one) => {
      const level = asObject(one);
      const tcb = asObject(level["tcb"]);
      return {
        ...parseRank(level),
        components: parseComponents(tcb["sgxtcbcomponents"]),
        pceVersion: asNumber(tcb["pcesvn"]),
        tdxComponents: platform === "TDX" ? parseComponents(tcb["tdxtcbcomponents"]) : [],
      };
    }),
    modules,
  };
}

function parseQeIdentity(json: Json): QeIdentity {
  if (json["version"] !== 2) throw malformed("Intel's QE identity has an unsupported version.");
  return {
    ...parseIdentity(json),
    id: asText(json["id"]),
    miscselect: asHex(json["miscselect"]),
    miscselectMask: asHex(json["miscselectMask"]),
    product: asNumber(json["isvprodid"]),
    levels: parseVersionLevels(json),
  };
}

function parseIdentity(json: Json): Identity {
  return {
    signer: asHex(json["mrsigner"]),
    attributes: asHex(json["attributes"]),
    attributesMask: asHex(json["attributesMask"]),
  };
}

function parseVersionLevels(json: Json): VersionLevel[] {
  return asList(json["tcbLevels"]).map((one) => {
    const level = asObject(one);
    return { ...parseRank(level), version: asNumber(asObject(level["tcb"])["isvsvn"]) };
  });
}

function parseRank(level: Json): Ranked {
  const status = levels.find((one) => one === level["tcbStatus"]);
  if (status === undefined) throw malformed("Intel's collateral has an unknown TCB status.");
  return { level: status, advisories: asList(level["advisoryIDs"] ?? []).map(asText) };
}

function parseComponents(value: unknown): number[] {
  const components = asList(value).map((one) => asNumber(asObject(one)["svn"]));
  if (components.length !== 16) throw malformed("Intel's TCB info does not have 16 components.");
  return components;
}

type Json = Readonly<Record<string, unknown>>;

function parseJson(text: Uint8Array, what: string): unknown {
  try {
    return JSON.parse(decodeUtf8(text));
  } catch (cause) {
    throw malformed(`Intel's ${what} is not JSON.`, cause);
  }
}

function asObject(value: unknown): Json {
  if (typeof value !== "object" || value === null || Array.isArray(value)) throw lacking();
  return value as Json;
}

function asList(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw lacking();
  return value;
}

function asText(value: unknown): string {
  if (typeof value !== "string") throw lacking();
  return value;
}

function asNumber(value: unknown): number {
  if (typeof value !== "number" || !Number.isSafeInteger(value) || value < 0) throw lacking();
  return value;
}

function asHex(value: unknown): Uint8Array {
  const text = asText(value);
  if (!/^(?:[0-9A-Fa-f]{2})+$/.test(text)) throw lacking();
  return decodeHex(text.toLowerCase());
}

function timeOf(value: unknown): number {
  const time = Date.parse(asText(value));
  if (Number.isNaN(time)) throw lacking();
  return time / 1000;
}

function lacking(): AttestryError {
  return malformed("Intel's collateral lacks a member, or has one of the wrong type.");
}
