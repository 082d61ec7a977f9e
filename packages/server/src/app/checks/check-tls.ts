/** The certificate that clients meet at the public address: the notary's own, or that of its proxy. */
import { X509Certificate } from "node:crypto";
import { Agent } from "node:https";
import { getProxyRouter } from "@attestry/platform/internal/process-proxy";
import { ProxyError } from "@attestry/platform/internal/proxy";
import { findNameProblem, type Tls } from "@attestry/platform/internal/tls";
import { checkTlsExpiry } from "./expiry.ts";
import type { CheckItem, CheckResult, CheckResults } from "./finding.ts";
import { type ProbeAnswer, probe } from "./probe.ts";

export interface TlsSubject {
  /** Seconds of Unix time. */
  readonly now: number;
  /** What the notary serves now. */
  readonly tls: Pick<Tls, "cert" | "clientCa"> | undefined;
  readonly publicUrl: string | undefined;
  /** Its public address, if a proxy answers there. */
  readonly proxyUrl: string | undefined;
}

const probeTimeoutMs = 10_000;

/** @param url where clients meet the certificate, if they do */
function checkCertificate(certificate: X509Certificate, url: string | undefined, now: number): CheckResult {
  const problem = url === undefined ? undefined : findNameProblem(certificate, url);
  return problem === undefined ? checkTlsExpiry(certificate, now) : { code: "tls-misnamed", problem };
}

/** The direct way comes first, since a proxy for outgoing requests may show a certificate of its own. */
async function probeOwnAddress(url: string): Promise<ProbeAnswer> {
  try {
    return await probe(url, probeTimeoutMs, { rejectUnauthorized: false });
  } catch (error) {
    const proxy = await getProxyRouter()?.findProxy(new URL(url));
    if (proxy === undefined) throw error;
    const agent = new Agent({ proxyEnv: { HTTPS_PROXY: proxy }, timeout: probeTimeoutMs });
    return probe(url, probeTimeoutMs, { rejectUnauthorized: false, agent }).catch(({ statusCode }) => {
      throw new ProxyError(proxy, statusCode);
    });
  }
}

export async function checkTls({ tls, publicUrl, proxyUrl, now }: TlsSubject): Promise<CheckResults> {
  const own = tls && checkCertificate(new X509Certificate(tls.cert), proxyUrl ? undefined : publicUrl, now);
  if (own !== undefined && own.code !== "tls-valid") return own;
  if (!proxyUrl?.startsWith("https:")) return own ?? [];
  // The certificate is fetched without being verified: its names and dates matter most when clients refuse it, and its
  // issuer may be one that only the clients trust.
  const { certificate } = await probeOwnAddress(`${proxyUrl}/healthz`);
  return certificate === undefined ? [] : checkCertificate(certificate, proxyUrl, now);
}

/** Why the other checks' findings do not show that HTTPS is in order; undefined if they do. */
export function findHttpsProblem(items: readonly CheckItem[]): string | undefined {
  const tlsItems = items.filter(({ check }) => check === "tls" || check === "tls-renewal");
  if (tlsItems.length === 0) return "The server has no certificate, and the setting trustProxy names no proxy.";
  return tlsItems.find(({ code }) => code !== "tls-valid" && code !== "tls-expiring")?.message;
}
