/** A request that shows what a client meets at an address. */
import type { X509Certificate } from "node:crypto";
import { once } from "node:events";
import http, { type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import https from "node:https";
import type { TLSSocket } from "node:tls";

export interface ProbeAnswer {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly certificate: X509Certificate | undefined;
}

/** Returns an answer's status and headers, over a new connection. Only the start of a request body is sent. */
export async function probe(url: string, timeoutMs: number, options: https.RequestOptions = {}): Promise<ProbeAnswer> {
  const client = url.startsWith("https:") ? https : http;
  const { proxyEnv } = (client.globalAgent as https.Agent).options;
  const request = client.request(url, {
    agent: new client.Agent({ proxyEnv }),
    ...options,
    signal: AbortSignal.timeout(timeoutMs),
  });
  request.on("error", () => {}); // errors after the answer are ignored too
  if (options.method === undefined) request.end();
  else request.write(new Uint8Array(8192));
  try {
    const [{ statusCode, headers, socket }] = (await once(request, "response")) as [IncomingMessage];
    return { status: statusCode, headers, certificate: (socket as Partial<TLSSocket>).getPeerX509Certificate?.() };
  } finally {
    request.destroy();
  }
}
