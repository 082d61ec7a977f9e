/** Tokens of Azure Attestation for this machine's SGX enclave, TDX or SEV-SNP machine (API version 2022-08-01). */
import { encodeBase64Url, encodePemCertificates, encodeUtf8, sha256 } from "@attestry/core";
import { amdCollateral } from "./collateral/amd.ts";
import { type AttestContext, type Read, type Reading, unavailable } from "./reading.ts";

const version = "2022-08-01";
/** Milliseconds. */
const timeout = 15_000;

/** @param hardware reads this machine's hardware evidence over 64 bytes of data; the service checks that evidence */
export function readToken(service: string, hardware: Read): Read {
  const base = service.replace(/\/$/, "");
  return async (data) => {
    // For an enclave the service needs the data itself; the quote contains its hash.
    const probe = await hardware(data);
    const held = new Uint8Array(64);
    held.set(sha256(data));
    const reading = probe.kind === "sgx" ? await hardware(held) : probe;
    return {
      kind: "azure-token",
      parts: [],
      collateral: async (context) => {
        const token = await requestToken(base, reading, data, context);
        return [
          ["token", encodeUtf8(token)],
          ["certificates", await certificatesOf(base, token)],
        ];
      },
    };
  };
}

async function requestToken(base: string, reading: Reading, data: Uint8Array, context: AttestContext): Promise<string> {
  const { kind, parts } = reading;
  const [first] = parts;
  const evidence = encodeBase64Url(first?.[1] ?? new Uint8Array());
  const request = async (): Promise<readonly [string, object]> => {
    if (kind === "sgx")
      return ["SgxEnclave", { quote: evidence, runtimeData: { data: encodeBase64Url(data), dataType: "Binary" } }];
    if (kind === "tdx") return ["TdxVm", { quote: evidence }];
    const collateral = new Map(await amdCollateral(first?.[1] ?? new Uint8Array(), new Uint8Array(), context));
    const chain = encodeBase64Url(collateral.get("certificates") ?? new Uint8Array());
    const report = encodeBase64Url(encodeUtf8(JSON.stringify({ SnpReport: evidence, VcekCertChain: chain })));
    return ["SevSnpVm", { report }];
  };
  const [path, body] = await request();
  const { token } = (await exchange(`${base}/attest/${path}?api-version=${version}`, body)) as { token?: unknown };
  if (typeof token !== "string") throw unavailable(`${base} returned no token.`);
  return token;
}

interface ServiceKeys {
  readonly keys?: readonly { readonly kid?: string; readonly x5c?: readonly string[] }[];
}

/** Certificates of the token's signing key. The service rotates its keys and drops old ones. */
async function certificatesOf(base: string, token: string): Promise<Uint8Array> {
  const { kid } = JSON.parse(Buffer.from(token.split(".")[0] ?? "", "base64url").toString()) as { kid?: string };
  const { keys = [] } = (await exchange(`${base}/certs`)) as ServiceKeys;
  const chain = keys.find((key) => key.kid === kid)?.x5c;
  if (chain === undefined) throw unavailable(`${base} publishes no certificate for the key that signed its token.`);
  return encodeUtf8(encodePemCertificates(chain.map((der) => new Uint8Array(Buffer.from(der, "base64")))));
}

async function exchange(url: string, body?: object): Promise<unknown> {
  const post = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
  try {
    const signal = AbortSignal.timeout(timeout);
    const response = await fetch(url, { ...(body !== undefined && post), signal, redirect: "error" });
    const text = await response.text();
    if (response.ok) return JSON.parse(text);
    throw new Error(`status ${response.status} ${text.slice(0, 200)}`.trim());
  } catch (cause) {
    throw unavailable(
      `Azure Attestation at ${new URL(url).origin} returned no token: ${(cause as Error).message}.`,
      cause,
    );
  }
}
