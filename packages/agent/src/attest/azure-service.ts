/** Requests to Azure Attestation (Azure/azure-rest-api-specs, specification/attestation/data-plane). */
import { encodePemCertificates, encodeUtf8 } from "@attestry/core";
import { type Parts, unavailable } from "./reading.ts";

/** For each operation, the oldest stable API version that has it, since not every Azure cloud has the newest. */
const versions = { SgxEnclave: "2022-08-01", SevSnpVm: "2022-08-01", Tpm: "2022-08-01", TdxVm: "2025-06-01" } as const;
export type Operation = keyof typeof versions;

/** The time limit of one request, in milliseconds. */
const timeout = 15_000;

/**
 * @param service the address of Azure Attestation, without a final slash
 * @param member the member of the answer to return
 * @throws UNAVAILABLE_EVIDENCE
 */
export async function askService(service: string, operation: Operation, body: object, member: string): Promise<string> {
  const answer = await exchange(`${service}/attest/${operation}?api-version=${versions[operation]}`, body);
  const value = (answer as Record<string, unknown> | null)?.[member];
  if (typeof value !== "string") throw unavailable(`${service} returned no ${member}.`);
  return value;
}

interface ServiceKeys {
  readonly keys?: readonly { readonly kid?: string; readonly x5c?: readonly string[] }[];
}

/**
 * Returns the token with the certificates of its signing key. They are fetched now, because the service rotates its
 * keys and stops publishing old ones.
 */
export async function tokenParts(service: string, token: string): Promise<Parts> {
  const { kid } = JSON.parse(Buffer.from(token.split(".")[0] ?? "", "base64url").toString()) as { kid?: string };
  const { keys = [] } = (await exchange(`${service}/certs`)) as ServiceKeys;
  const chain = keys.find((key) => key.kid === kid)?.x5c;
  if (chain === undefined) throw unavailable(`${service} publishes no certificate for the key that signed its token.`);
  const certificates = encodePemCertificates(chain.map((der) => new Uint8Array(Buffer.from(der, "base64"))));
  return Object.entries({ token: encodeUtf8(token), certificates: encodeUtf8(certificates) });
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
