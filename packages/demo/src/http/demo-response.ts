/** The responses of the demo's own server. */
import type { ServerResponse } from "node:http";
import { isAttestryError } from "@attestry/core";

export interface DemoResponse {
  readonly status?: number;
  readonly type: string;
  readonly body: string | Uint8Array;
}

const securityHeaders = {
  "content-security-policy":
    "default-src 'self'; media-src blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'self'",
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "cache-control": "no-store",
};

export function jsonResponse(value: unknown): DemoResponse {
  return { type: "application/json", body: JSON.stringify(value) };
}

/** Converts an error to a problem details response (RFC 9457), the form that the notary's clients expect. */
export function problemResponse(error: unknown): DemoResponse {
  const [code, status] = isAttestryError(error) ? [error.code, error.facts.status] : ["INTERNAL", 500];
  const detail = error instanceof Error ? error.message : String(error);
  return { status, type: "application/problem+json", body: JSON.stringify({ status, title: code, code, detail }) };
}

export function sendResponse(response: ServerResponse, { status = 200, type, body }: DemoResponse): void {
  response
    .writeHead(status, { ...securityHeaders, "content-type": type, "content-length": Buffer.byteLength(body) })
    .end(body);
}
