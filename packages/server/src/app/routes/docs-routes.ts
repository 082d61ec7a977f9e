/**
 * Documentation of the API: its OpenAPI 3.1 document, that document as an HTML page, and a front page. No scripts, no
 * external assets.
 */

import { escapeMarkup } from "@attestry/core/internal/markup";
import { commonLimits, jsonLimits, sendPlainPage } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import type { RouteContext } from "./route-context.ts";

const pageOptions = { config: { limit: commonLimits.general, whileClosed: "served" }, schema: { hide: true } } as const;

export async function docsRoutes(app: FastifyInstance): Promise<void> {
  let page: string | undefined;
  app.get("/openapi.json", pageOptions, async (_request, reply) => {
    reply.type("application/json").header("cache-control", "max-age=300");
    return JSON.stringify(app.swagger());
  });
  app.get("/docs", pageOptions, async (_request, reply) => {
    page ??= renderDocsPage(app.swagger() as OpenApiDocument, app.hasRoute({ method: "GET", url: "/manual/*" }));
    return sendPlainPage(reply, "Attestry notary: HTTP interface", page);
  });
}

/** The front page of a notary without the portal. */
export async function homeRoutes(app: FastifyInstance, { notary }: RouteContext): Promise<void> {
  app.get("/", pageOptions, async (_request, reply) =>
    sendPlainPage(reply, "Attestry notary", renderHomePage(notary.origin, notary.status.head.size)),
  );
}

function renderHomePage(origin: string, size: number): string {
  return `<h1>Attestry notary</h1>
<p>This is the log <code>${escapeMarkup(origin)}</code>. It has ${size.toLocaleString("en")} signed hashes of files, and proves to anyone
who made each file, that it has not changed, and when it existed. The log does not contain the files.</p>
<p>To notarize a file: <code>attestry notarize FILE --server URL</code><br>
To verify one: <code>attestry verify FILE</code></p>
<ul><li><a href="/docs">The HTTP interface</a> (<a href="/openapi.json">OpenAPI</a>)</li>
<li><a href="/v1/status">Status and keys</a></li>
<li><a href="/log/checkpoint">The newest checkpoint</a></li></ul>`;
}

interface Operation {
  readonly tags?: readonly string[];
  readonly summary?: string;
  readonly description?: string;
  readonly security?: readonly unknown[];
  readonly parameters?: readonly {
    readonly name: string;
    readonly in: string;
    readonly required?: boolean;
    readonly schema?: { readonly type?: string; readonly description?: string };
  }[];
  readonly requestBody?: { readonly content: Readonly<Record<string, unknown>> };
}

interface OpenApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
}

function renderDocsPage(document: OpenApiDocument, hasManual: boolean): string {
  const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method: method.toUpperCase(), operation })),
  );
  const groups = Map.groupBy(operations, ({ operation }) => operation.tags?.[0] ?? "other");
  const sections = [...groups].map(([tag, groupOperations]) => {
    const items = groupOperations.map(({ path, method, operation }) => renderOperation(path, method, operation));
    return `<h2>${escapeMarkup(tag)}</h2>\n<dl>${items.join("\n")}</dl>`;
  });
  const intro = `<h1>Attestry notary: HTTP interface</h1>
<p>The same as <a href="/openapi.json">OpenAPI 3.1</a>. Errors are RFC 9457 problem documents with a stable <code>code</code>; under
<code>/entries</code> and <code>/.well-known</code> they are RFC 9290 in CBOR. Repeating a registration is safe.</p>
<p>Try <a href="/v1/status"><code>GET /v1/status</code></a> or <a href="/v1/registers"><code>GET /v1/registers</code></a>.
${hasManual ? `<a href="/manual/vendors">The manual</a>` : "The manual's page <code>docs/develop/vendors.md</code>"} has examples with curl, and shows how to generate a client.</p>
<p>Each operation states its limits. Exceeding a size gives HTTP 413; exceeding a rate, 429. Rates count per IPv4 address or IPv6 /64.
${hasManual ? `<a href="/manual/limits">The manual</a>` : "The manual's page <code>docs/reference/limits.md</code>"} explains them, and the quotas of strangers in a register.
JSON may be nested ${jsonLimits.maxDepth} levels deep. It may have one value per ${jsonLimits.bytesPerValue} bytes of the operation's size limit, and one object or list per ${jsonLimits.bytesPerContainer} bytes.</p>`;
  return intro + sections.join("\n");
}

function renderOperation(path: string, method: string, operation: Operation): string {
  const body = Object.keys(operation.requestBody?.content ?? {}).map(
    (type) => ` · body <code>${escapeMarkup(type)}</code>`,
  );
  const tokenNote = operation.security === undefined ? "" : " · token";
  const rows = (operation.parameters ?? []).map(({ name, in: location, required, schema }) => {
    const description = schema?.description ?? schema?.type ?? "";
    return `<tr><td><code>${escapeMarkup(name)}</code></td><td>${escapeMarkup(location)}${required ? ", required" : ""}</td><td>${escapeMarkup(description)}</td></tr>`;
  });
  const parameters = rows.length > 0 ? `<table>${rows.join("")}</table>` : "";
  const text = escapeMarkup(operation.description ?? "")
    .replace(/`([^`]*)`/g, "<code>$1</code>")
    .replaceAll("\n\n", "<br>");
  return `<dt><code>${method} ${escapeMarkup(path)}</code>${body.join("")}${tokenNote}</dt>
<dd><strong>${escapeMarkup(operation.summary ?? "")}</strong>${text && `<br>${text}`}${parameters}</dd>`;
}
