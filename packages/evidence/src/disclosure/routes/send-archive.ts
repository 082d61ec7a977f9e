/** What the sender's and the recipient's routes share. */

import { Readable } from "node:stream";
import { parseRange } from "@attestry/platform/internal/http";
import type { FastifyReply, FastifyRequest } from "fastify";
import type { Static } from "typebox";
import { Type } from "typebox";
import type { DisclosureService } from "../disclosure-service.ts";
import { type Archive, readArchive } from "../package/archive.ts";

export interface DisclosureRouteContext {
  readonly disclosureService?: DisclosureService | undefined;
}

export const idParams = Type.Object({
  id: Type.String({ pattern: "^[0-9a-f]{20}$", description: "An id of 20 hexadecimal digits" }),
});
export type IdParams = Static<typeof idParams>;

/**
 * Sends an archive, or the range that is asked for (RFC 9110 §14).
 * @param checkAccess is called before each part; if it rejects, the connection is broken off
 */
export function sendArchive(
  request: FastifyRequest,
  reply: FastifyReply,
  { deps }: DisclosureService,
  archive: Archive,
  checkAccess?: () => Promise<void>,
): FastifyReply {
  const { size, name, list } = archive;
  const etag = `"${list.id}-${list.madeAt}"`;
  const range = (request.headers["if-range"] ?? etag) === etag ? parseRange(request.headers.range, size) : undefined;
  reply.header("accept-ranges", "bytes").header("etag", etag);
  if (range === "unsatisfiable") return reply.code(416).header("content-range", `bytes */${size}`).send();
  const { start, end } = range ?? { start: 0, end: size };
  if (range !== undefined) reply.code(206).header("content-range", `bytes ${start}-${end - 1}/${size}`);
  async function* streamContent(): AsyncGenerator<Uint8Array> {
    if (request.method === "HEAD") return;
    for await (const part of readArchive(archive, deps.vault, { start, end })) {
      await checkAccess?.();
      yield part;
    }
  }
  return reply
    .header("content-length", end - start)
    .header("content-disposition", `attachment; filename="${name}.zip"`)
    .header("content-security-policy", "default-src 'none'; sandbox")
    .header("x-content-type-options", "nosniff")
    .type("application/zip")
    .send(Readable.from(streamContent(), { objectMode: false, highWaterMark: 1024 * 1024 }));
}
