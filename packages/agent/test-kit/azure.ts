/** For tests: Azure Attestation, and the instance metadata service of an Azure machine, on the loopback address. */
import { KeyObject, sign } from "node:crypto";
import { equalBytes, sha256 } from "@attestry/core";
import { parseQuote, parseSnpReport } from "@attestry/core/evidence";
import { issue, pem } from "../../core/test-kit/certificates.ts";
import { type Answer, type Scope, type Service, serve } from "./platforms.ts";

export interface AttestationService extends Service {
  /** The certificate of the key that signs the tokens, in DER. */
  readonly certificate: Uint8Array;
  /** The lifetime of the next tokens in seconds; undefined simulates an outage. */
  lifetime: number | undefined;
}

export const issuer = "https://attest.example";
const policyHash: Uint8Array = new Uint8Array(32).fill(0xb0);
const keyInfo = { vbs_ncrypt: { vbs_trustlet_report: { flags: { trustlet_debugged: false } } } };

/** The stable versions of the API that have each operation (Azure/azure-rest-api-specs, attestation.json). */
const versions: Readonly<Record<string, readonly string[]>> = {
  SgxEnclave: ["2020-10-01", "2022-08-01", "2025-06-01"],
  Tpm: ["2020-10-01", "2022-08-01", "2025-06-01"],
  SevSnpVm: ["2022-08-01", "2025-06-01"],
  TdxVm: ["2025-06-01"],
};

const bytesOf = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, "base64url"));
const textOf = (value: object): string => Buffer.from(JSON.stringify(value)).toString("base64url");
const jsonOf = (text: string) => JSON.parse(Buffer.from(text, "base64url").toString());

export async function attestationService(t: Scope): Promise<AttestationService> {
  const { der: certificate, keys } = await issue({ subject: `CN=${issuer}`, kind: "RSA 2048" });
  const tokenOf = (claims: object): string => {
    const now = Math.floor(Date.now() / 1000);
    const times = { iss: issuer, nbf: now - 300, exp: now + (service.lifetime ?? 0) };
    const signed = `${textOf({ alg: "RS256", kid: "1" })}.${textOf({ ...times, ...claims })}`;
    return `${signed}.${sign("sha256", Buffer.from(signed), KeyObject.from(keys.privateKey)).toString("base64url")}`;
  };
  /**
   * The protocol of learn.microsoft.com/azure/attestation/virtualization-based-security-protocol. Its token has no
   * `x-ms-attestation-type` claim.
   */
  const tpmAnswer = ({ type, request }: { type?: string; request: Record<string, string> }): object => {
    const challenge = { challenge: "Y2hhbGxlbmdl", service_context: "Y29udGV4dA" };
    if (type === "aikcert") return challenge;
    if (JSON.stringify(request["answers"]) !== JSON.stringify(challenge)) throw new Error("another challenge");
    const [nonce, n] = ["rp_data", "n"].map((name) => Buffer.from(request[name] ?? "", "hex").toString("base64url"));
    const key = { jwk: { kty: "RSA", n, e: "AQAB" }, info: keyInfo };
    const policy = Buffer.from(policyHash).toString("base64url");
    return { report: tokenOf({ nonce, "x-ms-policy-hash": policy, "x-ms-tpm-request-key": key }) };
  };
  const served = await serve(t, (path, text): Answer | undefined => {
    if (service.lifetime === undefined) return { status: 503, body: "" };
    if (path === "/certs") return { body: JSON.stringify({ keys: [{ kid: "1", x5c: [certificate.toBase64()] }] }) };
    const [, operation = "", version = ""] = /^\/attest\/(\w+)\?api-version=(.*)$/.exec(path) ?? [];
    if (!versions[operation]?.includes(version)) return undefined;
    try {
      const body = JSON.parse(text);
      if (operation === "Tpm") return { body: JSON.stringify({ data: textOf(tpmAnswer(jsonOf(body.data))) }) };
      return { body: JSON.stringify({ token: tokenOf(claimsFor(operation, body)) }) };
    } catch (error) {
      return { status: 400, body: String(error) };
    }
  });
  const service: AttestationService = { ...served, certificate, lifetime: 8 * 3600 };
  return service;
}

interface Request {
  readonly quote?: string;
  readonly report?: string;
  readonly runtimeData?: { readonly data: string; readonly dataType: string };
}

/** The token's claims for a request, as in learn.microsoft.com/azure/attestation/claim-sets. */
function claimsFor(operation: string, { quote = "", report = "", runtimeData }: Request): object {
  const [claims, reportData] = operation === "SevSnpVm" ? snpClaims(report) : intelClaims(operation, quote);
  if (runtimeData === undefined) return claims;
  // The specification's RuntimeData: its SHA-256 must be the first 32 bytes of the report data.
  if (!equalBytes(sha256(bytesOf(runtimeData.data)), reportData.subarray(0, 32))) throw new Error("other runtime data");
  if (runtimeData.dataType === "JSON") return { ...claims, "x-ms-runtime": jsonOf(runtimeData.data) };
  return { ...claims, "x-ms-sgx-ehd": runtimeData.data };
}

function prefixed(type: string, prefix: string, claims: object): object {
  const entries = Object.entries(claims).map(([name, value]) => [prefix + name, value?.toHex?.() ?? value]);
  return { "x-ms-attestation-type": type, ...Object.fromEntries(entries) };
}

function snpClaims(text: string): [object, Uint8Array] {
  const { SnpReport, VcekCertChain } = jsonOf(text);
  if (Buffer.from(VcekCertChain, "base64url").toString().split("BEGIN").length !== 4) throw new Error("no chain");
  const { measurement, hostData, reportData, vmpl } = parseSnpReport(bytesOf(SnpReport));
  const claims = {
    launchmeasurement: measurement,
    hostdata: hostData,
    reportdata: reportData,
    vmpl,
    "is-debuggable": false,
    "migration-allowed": false,
    "bootloader-svn": 4,
    "tee-svn": 0,
    "snpfw-svn": 24,
    "microcode-svn": 219,
  };
  return [prefixed("sevsnpvm", "x-ms-sevsnpvm-", claims), reportData];
}

function intelClaims(operation: string, text: string): [object, Uint8Array] {
  const { body } = parseQuote(bytesOf(text));
  if ((body.platform === "sgx") !== (operation === "SgxEnclave")) throw new Error("a quote of another platform");
  const { reportData } = body.report;
  if (body.platform === "sgx") {
    const { mrenclave, mrsigner } = body.report;
    return [prefixed("sgx", "x-ms-sgx-", { mrenclave, mrsigner, "is-debuggable": false }), reportData];
  }
  const { mrtd, rtmr } = body.report;
  const registers = Object.fromEntries(rtmr.map((value, at) => [`rtmr${at}`, value]));
  const claims = prefixed("tdxvm", "tdx_", { mrtd, ...registers, report_data: reportData, td_attributes_debug: false });
  return [{ ...claims, attester_tcb_status: "UpToDate" }, reportData];
}

interface Host {
  /** DER: VCEK, ASK, ARK. */
  chain?: readonly Uint8Array[];
  readonly quote?: Uint8Array;
}

/**
 * Answers the requests that kinvolk/azure-cvm-tooling makes. Without the required header it answers 400
 * (learn.microsoft.com, "Instance Metadata Service").
 */
export function metadataService(t: Scope, host: Host): Promise<Service> {
  return serve(t, (path, body, headers) => {
    if (headers["metadata"] !== "true") return { status: 400, body: "Required metadata header not specified" };
    const [leaf, ...above] = host.chain ?? [];
    if (path === "/metadata/THIM/amd/certification" && leaf !== undefined)
      return { body: JSON.stringify({ vcekCert: pem(leaf), certificateChain: pem(...above) }) };
    if (path !== "/acc/tdquote" || bytesOf(JSON.parse(body).report).length !== 1024) return undefined;
    return { body: JSON.stringify({ quote: host.quote?.toBase64({ alphabet: "base64url" }) }) };
  });
}
