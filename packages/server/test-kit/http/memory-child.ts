/**
 * A process of its own that stores 300 MB and reads them back over HTTP; it reports how much its resident memory grew.
 */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { encodeHex } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { startServer } from "../../src/app/server.ts";

const [data = ""] = process.argv.slice(2);
const server = await startServer({ data, port: 0 });
const { readPrivateFile } = await import("../../../platform/src/system/private-file.ts");
const access = createAccessClient({ url: server.url, token: (await readPrivateFile(`${data}/admin.token`)).trim() });
const { token } = await access.addToken({ name: "Archive", roles: ["issuer", "reader"] });
const authorization = `Bearer ${token}`;

const piece = Buffer.alloc(1024 * 1024, "some of it ");
const pieces = 300;

function hashOf(count: number): Uint8Array {
  const hash = createHash("sha256");
  for (let at = 0; at < count; at++) hash.update(piece);
  return hash.digest();
}

/** Stores this many chunks, and reads them back by their hash. */
async function roundTrip(count: number): Promise<boolean> {
  const digest = hashOf(count);
  const path = `${server.url}/v1/objects/${encodeHex(digest)}`;
  const length = String(count * piece.length);
  const post = request(`${server.url}/v1/files`, {
    method: "POST",
    headers: { authorization, "content-length": length },
  });
  const answered = once(post, "response") as Promise<[IncomingMessage]>;
  for (let at = 0; at < count; at++) if (!post.write(piece)) await once(post, "drain");
  post.end();
  const [answer] = await answered;
  answer.resume();
  if (answer.statusCode !== 200) throw new Error(`status ${answer.statusCode}`);
  const got = request(`${path}/content`, { headers: { authorization } }).end();
  const [content] = (await once(got, "response")) as [IncomingMessage];
  const hash = createHash("sha256");
  for await (const part of content) hash.update(part as Buffer);
  return hash.digest().equals(digest);
}

await roundTrip(20); // a warm-up, so that one-time allocations are not measured
const before = process.memoryUsage.rss();
let most = before;
const timer = setInterval(() => {
  most = Math.max(most, process.memoryUsage.rss());
}, 20);
const isSame = await roundTrip(pieces);
clearInterval(timer);
process.send?.({ grown: Math.round((most - before) / 1e6), isSame });
await server.close();
process.disconnect?.();
