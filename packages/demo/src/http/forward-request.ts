/**
 * Passes a request on to the notary or the chain. Pages come back with the demo's banner and script, and may be
 * framed by the tour; nothing else is changed.
 */
import { Agent, type IncomingMessage, request as requestOf, type ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { notaryStoppedError } from "../stage/demo-context.ts";

/** The style sheet shows only the paragraph in the page's language. */
const banner = `<aside class="demo-banner" aria-label="Demo">
<p lang="en"><strong>Demo</strong> An invented county that runs only on this computer. <a href="/tour/mail">Outbox</a> <a href="/tour">Back to the tour</a></p>
<p lang="es"><strong>Demo</strong> Un condado inventado, solo en esta computadora. <a href="/tour/mail">Correo</a> <a href="/tour">Volver al recorrido</a></p>
</aside>`;
const styleSheet = '<link rel="stylesheet" href="/tour/banner.css">';
const script = '<script src="/tour/portal.js"></script>';
/** A separate agent, because the global one may use a proxy. */
const agent = new Agent({ keepAlive: true });

/** @throws UNAVAILABLE_SERVER when the notary stops before it answers */
export async function forwardRequest(
  request: IncomingMessage,
  response: ServerResponse,
  upstreamUrl: string,
  path: string = request.url ?? "/",
): Promise<void> {
  const { method, headers } = request;
  const upstreamRequest = requestOf(upstreamUrl, { method, path, headers, agent });
  const upstreamResponse = await new Promise<IncomingMessage>((resolve, reject) => {
    upstreamRequest.on("response", resolve).on("error", () => reject(notaryStoppedError()));
    response.on("close", () => upstreamRequest.destroy());
    request.pipe(upstreamRequest);
  });
  const { connection: _, "keep-alive": __, ...forwardedHeaders } = upstreamResponse.headers;
  // HTML below /v1/ is a user's stored file, so it gets no banner.
  const isPage =
    forwardedHeaders["content-type"]?.startsWith("text/html") && method !== "HEAD" && !path.startsWith("/v1/");
  if (!isPage)
    return pipeline(upstreamResponse, response.writeHead(upstreamResponse.statusCode ?? 502, forwardedHeaders));
  const { "content-encoding": contentEncoding, "content-length": ___, etag: ____, ...rest } = forwardedHeaders;
  const bytes = await buffer(upstreamResponse);
  let page: Buffer = bytes;
  if (contentEncoding === "br") page = brotliDecompressSync(bytes);
  else if (contentEncoding === "gzip") page = gunzipSync(bytes);
  const policy = String(rest["content-security-policy"] ?? "")
    .replace(/style-src (?!'self')/, "$&'self' ")
    .replace("frame-ancestors 'none'", "frame-ancestors 'self'");
  response.writeHead(upstreamResponse.statusCode ?? 502, { ...rest, "content-security-policy": policy });
  response.end(withBanner(page.toString(), policy.includes("script-src 'self'")));
}

function withBanner(page: string, allowsScripts: boolean): string {
  const head = allowsScripts ? styleSheet + script : styleSheet;
  return page.replace("</head>", `${head}$&`).replace(/<body[^>]*>/, `$&${banner}`);
}
