/** A program that uses a notary with JSON and a token, and a server that receives its events. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { serve } from "../../../notary/test-kit/tsa.ts";
import { eventually } from "../bare-features.ts";
import { postJson, type TestServer } from "../notary.ts";

/** The members of any answer. */
// biome-ignore lint/suspicious/noExplicitAny: tests compare whatever the server sends
export type Json = Record<string, any>;

export const randomHash = (): string => randomBytes(32).toString("hex");

export interface Program {
  readonly token: string;
  readonly id: string;
  /** Posts to `/v1/PATH`. The answer has its HTTP status in `http`. */
  post(path: string, body: unknown, idempotencyKey?: string, to?: TestServer): Promise<Json>;
}

export async function send(
  server: TestServer,
  path: string,
  body: unknown,
  token?: string,
  key?: string,
): Promise<Json> {
  const init = postJson(body, token);
  const headers = { ...init.headers, ...(key !== undefined && { "idempotency-key": key }) };
  const response = await server.fetch(`/v1/${path}`, { ...init, headers });
  return { ...(response.status !== 204 && ((await response.json()) as Json)), http: response.status };
}

export async function addApiClient(server: TestServer, name: string): Promise<Program> {
  const { token, id, detail } = await send(server, "tokens", { name, roles: ["issuer"] }, server.token);
  assert.ok(token, detail);
  return { token, id, post: (path, body, key, to = server) => send(to, path, body, token, key) };
}

export interface Receiver {
  readonly url: string;
  /** The status that it answers with. */
  status: number;
  /** The next message that is not a test. */
  next(): Promise<{ readonly headers: Record<string, string>; readonly body: string }>;
}

export async function receive(t: TestContext): Promise<Receiver> {
  const heard: Awaited<ReturnType<Receiver["next"]>>[] = [];
  const url = await serve(t, async (request, response) => {
    const body = await text(request);
    response.writeHead(receiver.status).end();
    if (!body.includes("webhook.test")) heard.push({ headers: request.headers as Record<string, string>, body });
  });
  const receiver: Receiver = {
    url,
    status: 200,
    async next() {
      await eventually("an event has arrived", () => heard.length > 0);
      return heard.shift() ?? assert.fail();
    },
  };
  return receiver;
}
