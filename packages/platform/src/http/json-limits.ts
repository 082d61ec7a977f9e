/**
 * The values and containers in a JSON body are counted before it is parsed, so that its memory use stays in proportion
 * to the route's size limit.
 */
import { isUtf8 } from "node:buffer";
import { AttestryError } from "@attestry/core";
import type { FastifyInstance } from "fastify";
import { measureJson } from "../system/json-shape.ts";

/** A body may have at most one container, and one value, per this many bytes of its route's size limit. */
export const jsonLimits = { maxDepth: 32, bytesPerContainer: 32, bytesPerValue: 8 } as const;

export function limitJsonBodies(app: FastifyInstance): void {
  const parse = app.getDefaultJsonParser("error", "error");
  app.addContentTypeParser<Buffer>("application/json", { parseAs: "buffer" }, (request, bytes, done) => {
    // A replacement character in place of a letter would stay in the log for good.
    if (!isUtf8(bytes))
      return done(new AttestryError("MALFORMED_REQUEST", "The body is not UTF-8. Encode JSON as UTF-8."));
    const text = bytes.toString();
    const excess = findExceededLimit(text, request.routeOptions.bodyLimit);
    if (excess === undefined) return parse(request, text, done);
    done(new AttestryError("POLICY_TOO_LARGE", `The body has more than ${excess}. Send less at a time.`));
  });
}

function findExceededLimit(text: string, bodyLimit: number): string | undefined {
  const { containerCount, valueCount, depth } = measureJson(text);
  const maxContainers = bodyLimit / jsonLimits.bytesPerContainer;
  const maxValues = bodyLimit / jsonLimits.bytesPerValue;
  if (depth > jsonLimits.maxDepth) return `${jsonLimits.maxDepth} levels of nesting`;
  if (containerCount > maxContainers) return `${maxContainers} objects and lists`;
  return valueCount > maxValues ? `${maxValues} values` : undefined;
}
