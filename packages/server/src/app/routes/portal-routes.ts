/**
 * The portal: the files that `npm run portal` builds, served from memory under a strict Content-Security-Policy (CSP
 * Level 3, Trusted Types). Every page's address returns the same document, which then shows that page.
 */

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { escapeMarkup } from "@attestry/core/internal/markup";
import { v } from "@attestry/core/internal/schema";
import { type RouteLimit, rate } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { Type } from "typebox";
import type { Agency } from "../agency.ts";
import type { OfficeInfo } from "../office.ts";

/** The portal's files are served from memory, and one page needs many of them. */
export const portalLimit: RouteLimit = {
  description: "the portal's files",
  maxBodyBytes: 0,
  requestRate: rate(1000, 10_000),
};

/** The portal's own list of its pages, which `packages/portal/page-list.ts` writes. `patterns` are regular expressions. */
const pageListFile = "pages.json";
const pageListSchema = v.object({ routes: v.array(v.string()), patterns: v.array(v.string()) });
/** Every built portal has these, and they are not served under their names. */
const ownFiles = ["index.html", pageListFile];

const sealPath = "/seal";
const htmlContentType = "text/html; charset=utf-8";

const contentSecurityPolicy: string = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "media-src 'self' blob:",
  "frame-src blob:", // the browser's own viewer shows the PDF that was verified
  "connect-src 'self'",
  "font-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'self'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  "trusted-types attestry",
].join("; ");

const securityHeaders: Readonly<Record<string, string>> = {
  "content-security-policy": contentSecurityPolicy,
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "permissions-policy": "camera=(), geolocation=(), microphone=(), payment=(), usb=()",
  vary: "accept-encoding",
};

const contentTypes: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": htmlContentType,
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

/** One encoding of a file, and its entity tag (RFC 9110 §8.8.3). */
interface Variant {
  readonly bytes: Buffer;
  /** Computed at the first request: a browser asks for few of the files, and for each in one encoding. */
  etag?: string;
}

interface Asset {
  readonly type: string;
  /** True if the file's name contains a hash of its content, so that the file never changes. */
  readonly immutable: boolean;
  /** The file's encodings, by content coding. `identity` always exists. */
  readonly variants: ReadonlyMap<string, Variant>;
}

/** Whether a folder has a built portal. */
export function hasPortal(folder: string | undefined): folder is string {
  return folder !== undefined && ownFiles.every((name) => existsSync(join(folder, name)));
}

/**
 * @param app The whole application, so that a browser gets the portal's page for any unknown address.
 * @param getOffice is called for each page, since registers and their officials are added while the notary runs
 */
export function addPortal(
  app: FastifyInstance,
  folder: string,
  agency: Agency | undefined,
  getOffice: () => OfficeInfo,
): void {
  const config = { limit: portalLimit, skipsRateLimit: true, whileClosed: "served" } as const;
  const schema = { hide: true };
  const builtHtml = readFileSync(join(folder, "index.html"), "utf8");
  const htmlWithAgency = agency
    ? withMeta(builtHtml, "agency", { ...agency, seal: agency.seal && sealPath })
    : builtHtml;
  const renderDocument = (): string => withMeta(htmlWithAgency, "office", getOffice());
  const sealAsset = agency?.seal && createAsset(agency.seal.type, agency.seal.bytes);
  // The files are read at the first request: reading them all at the start, with a route for each, would add a tenth to
  // the start-up time.
  let files: ReadonlyMap<string, Asset> | undefined;
  const params = Type.Object({ "*": Type.Optional(Type.String()) });
  const serve = (routePath: string, fallback?: (path: string) => Asset | undefined): void => {
    // The name of a script would tell which page was opened.
    const isUnlogged = routePath === "/receive" || routePath === "/assets/*";
    app.get(routePath, { config: { ...config, isUnlogged }, schema: { ...schema, params } }, (request, reply) => {
      files ??= new Map(readAssets(folder));
      const asset =
        files.get(routePath.replace("*", () => request.params["*"] ?? "")) ??
        fallback?.(request.url.replace(/\?.*/s, ""));
      if (asset === undefined) reply.callNotFound();
      else sendAsset(request, reply, asset);
    });
  };
  const { routes, patterns } = v.parse(pageListSchema, JSON.parse(readFileSync(join(folder, pageListFile), "utf8")));
  const pagePatterns = patterns.map((pattern) => new RegExp(pattern));
  const findPage = (path: string): Asset | undefined =>
    pagePatterns.some((pattern) => pattern.test(path))
      ? createAsset(htmlContentType, Buffer.from(renderDocument()))
      : undefined;
  for (const routePath of new Set([...routes, ...listFilePaths(folder)])) serve(routePath, findPage);
  if (sealAsset !== undefined) serve(sealPath, () => sealAsset);
  app.addHook("onSend", (request, reply, payload, done) => {
    if (reply.statusCode !== 404 || !isNavigation(request)) return done(null, payload);
    reply.headers(securityHeaders).header("cache-control", "no-store").type(htmlContentType);
    done(null, renderDocument());
  });
}

/**
 * Whether a browser is opening the address as a page. Browsers accept both HTML and XHTML. For API addresses only XHTML
 * counts as a sign of a browser, because Java's HTTP client accepts HTML by default.
 */
function isNavigation({ method, url, headers: { accept = "" } }: FastifyRequest): boolean {
  const isApi = /^\/(v1|entries|log|\.well-known)\//.test(url);
  return method === "GET" && accept.includes(isApi ? "application/xhtml+xml" : "text/html");
}

/** Embeds a value in the HTML document, so that the header can use it at once, without a request. */
function withMeta(document: string, name: string, value: object): string {
  const content = escapeMarkup(JSON.stringify(value));
  return document.replace("</head>", () => `<meta name="${name}" content="${content}"></head>`);
}

function createAsset(type: string, bytes: Buffer): Asset {
  return { type, immutable: false, variants: new Map([["identity", { bytes }]]) };
}

function etagOf(variant: Variant): string {
  variant.etag ??= `"${createHash("sha256").update(variant.bytes).digest("base64url").slice(0, 22)}"`;
  return variant.etag;
}

/** Hidden files are not served, and compressed ones only as variants. */
const isServed = (name: string): boolean => !/^\.|\.(br|gz)$/.test(name);

/** An address for each file at the top of the folder, except `ownFiles`, and a wildcard for each folder in it. */
function listFilePaths(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => isServed(name) && !ownFiles.includes(name))
    .map((entry) => (entry.isDirectory() ? `/${entry.name}/*` : `/${entry.name}`));
}

/** Every file of the folder and its subfolders that is served, by its address. */
function readAssets(folder: string, address = ""): [string, Asset][] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => isServed(name))
    .flatMap((entry): [string, Asset][] => {
      const path = join(folder, entry.name);
      const entryAddress = `${address}/${entry.name}`;
      if (entry.isDirectory()) return readAssets(path, entryAddress);
      return entry.isFile() ? [[entryAddress, readAsset(path)]] : [];
    });
}

function readAsset(path: string): Asset {
  const codings = [
    { coding: "br", file: `${path}.br` },
    { coding: "gzip", file: `${path}.gz` },
    { coding: "identity", file: path },
  ];
  const variants = codings
    .filter(({ file }) => existsSync(file))
    .map(({ coding, file }): [string, Variant] => [coding, { bytes: readFileSync(file) }]);
  const type = contentTypes[posix.extname(path)] ?? "application/octet-stream";
  return { type, immutable: path.includes(`${sep}assets${sep}`), variants: new Map(variants) };
}

function sendAsset(request: FastifyRequest, reply: FastifyReply, { type, immutable, variants }: Asset): FastifyReply {
  const [coding, variant] = chooseVariant(variants, request.headers["accept-encoding"] ?? "");
  reply.headers(securityHeaders).header("etag", etagOf(variant));
  reply.header("cache-control", immutable ? "public, max-age=31536000, immutable" : "no-cache");
  if (request.headers["if-none-match"]?.includes(etagOf(variant))) return reply.code(304).send();
  if (coding !== "identity") reply.header("content-encoding", coding);
  return reply.type(type).send(variant.bytes);
}

/** The smallest encoding that the client accepts (RFC 9110 §12.5.3); a weight of zero means "not accepted". */
function chooseVariant(variants: Asset["variants"], acceptEncoding: string): [string, Variant] {
  const acceptedCodings = acceptEncoding
    .toLowerCase()
    .split(",")
    .map((part) => part.trim().split(";"))
    .filter(([, weight]) => !/^\s*q=0(\.0*)?\s*$/.test(weight ?? ""))
    .map(([coding]) => coding?.trim());
  const found = [...variants].find(([coding]) => coding === "identity" || acceptedCodings.includes(coding));
  if (found === undefined) throw new TypeError("An asset has no plain variant.");
  return found;
}
