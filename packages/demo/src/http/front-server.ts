/**
 * The demo's one address, on loopback: the tour and the chain below `/tour`, and the notary for everything else. It
 * keeps answering while the notary is stopped.
 */
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import { AttestryError } from "@attestry/core";
import { notaryStoppedError } from "../stage/demo-context.ts";
import type { DemoNotary } from "../stage/demo-notary.ts";
import { staffScreenHeader } from "../stage/tour-protocol.ts";
import { type DemoResponse, problemResponse, sendResponse } from "./demo-response.ts";
import { forwardRequest } from "./forward-request.ts";
import type { TourApi } from "./tour-api.ts";

export interface FrontServer extends Disposable {
  readonly port: number;
  forwardTo(notary: DemoNotary): void;
  /** Requests to the tour's API wait until this is called. */
  setApi(api: TourApi): void;
}

/** Where the chain's node answers JSON-RPC. */
export const chainPath = "/tour/chain";
/** Differs from the notary's default port, 8080, so that commands do not reach the demo by accident. */
const defaultPort = 8090;
/** Written by `build.ts`. */
const pageFolder = new URL("../../dist/", import.meta.url);
const mediaTypes: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".jpg": "image/jpeg",
  ".js": "text/javascript; charset=utf-8",
  ".svg": "image/svg+xml",
  ".woff2": "font/woff2",
};

/** @throws USAGE when the port cannot be listened on */
export async function startFrontServer(port: number | undefined): Promise<FrontServer> {
  let notary: DemoNotary | undefined;
  const api = Promise.withResolvers<TourApi>();

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    checkHost(request);
    const { pathname, searchParams } = new URL(request.url ?? "/", "http://localhost");
    if (pathname.startsWith("/tour/api/")) {
      checkSameOrigin(request);
      const route = `${request.method} ${pathname.slice("/tour/api/".length)}`;
      return sendResponse(response, await (await api.promise).handle(route, Object.fromEntries(searchParams)));
    }
    if (pathname === chainPath) {
      checkSameOrigin(request);
      const chainNodeUrl = await notary?.getChainUrl();
      if (chainNodeUrl === undefined) throw notaryStoppedError();
      return forwardRequest(request, response, chainNodeUrl, "/");
    }
    if (/^\/tour(\/|$)/.test(pathname))
      return sendResponse(response, await readPageFile(pathname.slice("/tour/".length)));
    // A browser waits for a step that restarts the notary. A command must not, since it may be part of that step.
    if (notary?.getRunningServer() === undefined && request.headers["sec-fetch-site"] !== undefined)
      await (await api.promise).whenIdle();
    if (request.headers[staffScreenHeader] !== undefined) authorizeStaffScreen(request, await api.promise);
    const url = notary?.getRunningServer()?.url;
    if (url !== undefined) return forwardRequest(request, response, url);
    if (!request.headers.accept?.includes("text/html")) throw notaryStoppedError();
    response.writeHead(303, { location: "/tour" }).end();
  }

  const server = createServer((request, response) => {
    respond(request, response).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else sendResponse(response, problemResponse(error));
    });
  });
  await listen(server, port ?? defaultPort).catch((error: unknown) => {
    if (port !== undefined) throw error;
    return listen(server, 0);
  });
  return {
    port: (server.address() as AddressInfo).port,
    forwardTo(nextNotary) {
      notary = nextNotary;
    },
    setApi: api.resolve,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

async function listen(server: Server, port: number): Promise<void> {
  try {
    await once(server.listen(port, "127.0.0.1"), "listening");
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const reason = code === "EADDRINUSE" ? "another program listens there" : code;
    const message = `Cannot listen on port ${port}: ${reason}. Choose another port with --port N (0 picks a free one).`;
    throw new AttestryError("USAGE", message, { cause });
  }
}

/** Refuses other host names, since another site can point its own name at this machine (DNS rebinding). */
function checkHost({ headers }: IncomingMessage): void {
  if (/^(localhost|127\.0\.0\.1)(:\d+)?$/.test(headers.host ?? "")) return;
  throw new AttestryError("POLICY_FORBIDDEN", "The demo answers only as localhost or 127.0.0.1.");
}

/**
 * Refuses requests from other sites' pages, by the headers Sec-Fetch-Site and Origin (RFC 6454). Any request but GET
 * must also have the JSON content type, which a browser sends across sites only after a CORS preflight, and this server
 * grants none.
 */
function checkSameOrigin({ method, headers }: IncomingMessage): void {
  const ownOrigin = `http://${headers.host}`;
  const isSameOrigin =
    ["same-origin", "none", undefined].includes(headers["sec-fetch-site"]) &&
    (headers.origin ?? ownOrigin) === ownOrigin;
  if (isSameOrigin && (method === "GET" || headers["content-type"] === "application/json")) return;
  throw new AttestryError("POLICY_FORBIDDEN", "Only the tour's own page and scripts may use its shortcuts.");
}

/** Lets a page in one of the tour's frames read what staff may read. It can change nothing. */
function authorizeStaffScreen(request: IncomingMessage, api: TourApi): void {
  checkSameOrigin(request);
  if (request.method === "GET") request.headers.authorization = `Bearer ${api.getAdminToken()}`;
}

async function readPageFile(requestedName: string): Promise<DemoResponse> {
  const name = ["", "mail"].includes(requestedName) ? "index.html" : requestedName;
  const type = /^[\w-]+\.\w+$/.test(name) ? mediaTypes[extname(name)] : undefined;
  const body = type && (await readFile(new URL(name, pageFolder)).catch(() => undefined)); // harmless: reported
  if (type && body) return { type, body };
  const hint = name === "index.html" ? " Build it: npm run setup" : "";
  throw new AttestryError("NOT_FOUND", `The tour has no such page.${hint}`);
}
