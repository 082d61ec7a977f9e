/**
 * Tells an issuer which of its files' record numbers already have other content. It answers for many files at once, and
 * shows only what a search by subject shows to anybody.
 */
import { decodeHex, equalBytes } from "@attestry/core";
import { reservedSignerOf } from "@attestry/core/internal/owners";
import { manifestContentType } from "@attestry/core/manifest";
import { noExtraProperties, uintSchema } from "@attestry/platform/internal/http";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";
import { type Static, Type } from "typebox";
import { type FoundEntry, findAllEntries } from "../../log/find-entries.ts";
import type { Notary } from "../notary.ts";
import { notaryLimits } from "./notary-limits.ts";
import type { NotaryRouteContext } from "./notary-route-context.ts";

const maxFiles = 512;
/** The most entries that one search reads, and the most that are listed for a file. */
const maxRead = 16;
const maxListed = 3;

const hashSchema = Type.String({
  pattern: "^[0-9a-f]{64}$",
  description: "a SHA-256, as 64 lower-case hexadecimal digits",
});
const querySchema = Type.Object(
  {
    issuer: Type.String({ minLength: 1, maxLength: 8192 }),
    before: Type.Integer({ minimum: 0, description: "The log's size when the run began. Later entries do not count" }),
    files: Type.Array(
      Type.Object({ subject: Type.String({ minLength: 1, maxLength: 512 }), hash: hashSchema }, noExtraProperties),
      { maxItems: maxFiles },
    ),
  },
  noExtraProperties,
);
const entrySchema = Type.Object({ index: uintSchema, hash: hashSchema, issuer: Type.String() });
const answerSchema = Type.Object({ files: Type.Array(Type.Object({ entries: Type.Array(entrySchema) })) });

type Query = Static<typeof querySchema>;

export async function otherContentRoutes(app: FastifyInstance, { notary }: NotaryRouteContext): Promise<void> {
  app.post("/v1/other-content", {
    config: { limit: notaryLimits.otherContent, whileClosed: "served", isLongWork: true },
    schema: {
      operationId: "findOtherContent",
      summary: "Whether record numbers already have other content",
      description:
        "For each file, lists earlier entries in force with its subject and another hash, the issuer's own first. Files that were registered in one run do not count against each other.",
      body: querySchema,
      response: { 200: answerSchema },
    },
    async handler({ body }) {
      const files = [];
      for (const file of body.files) {
        await yieldToRequests();
        const entries = (await findOtherContent(notary, body, file)).map(({ index, statement }) => ({
          index,
          hash: Buffer.from(statement.digest).toString("hex"),
          issuer: statement.issuer,
        }));
        files.push({ entries });
      }
      return { files };
    },
  });
}

async function findOtherContent(
  notary: Notary,
  { issuer, before }: Query,
  { subject, hash }: Query["files"][number],
): Promise<FoundEntry[]> {
  const digest = decodeHex(hash);
  /**
   * Keeps the documents that are in force, or whose status is unknown. The notary's own events about a stored file, and
   * a folder's manifest, can have the same subject as the file, so they are left out.
   */
  async function keepInForce(entries: readonly FoundEntry[]): Promise<FoundEntry[]> {
    const documents = entries.filter(
      ({ statement }) =>
        statement.subject === subject &&
        statement.contentType !== manifestContentType &&
        reservedSignerOf(statement) === undefined,
    );
    const statuses = await notary.statusesOf(documents);
    return documents.filter((_, position) => statuses[position] === "in_force" || statuses[position] === "unknown");
  }
  const newest = await findAllEntries(notary, { subject, beforeIndex: before }, maxRead);
  if (newest.length === 0) return [];
  // If the file was registered before, only the entries from before that earlier run count. So the pages of one
  // document, which share a subject, pass the check again when they are sent a second time.
  const first = (await keepInForce(await findAllEntries(notary, { digest, issuer, beforeIndex: before }, maxRead))).at(
    -1,
  );
  const beforeIndex = first === undefined ? before : Math.min(first.statement.after?.size ?? 0, first.index);
  // The issuer's own entries are searched by themselves, so that nobody else's can crowd them out.
  const own = await findAllEntries(notary, { subject, issuer, beforeIndex }, maxRead);
  const others = newest.filter(({ index, statement }) => index < beforeIndex && statement.issuer !== issuer);
  return (await keepInForce([...own, ...others]))
    .filter(({ statement }) => !equalBytes(statement.digest, digest))
    .slice(0, maxListed);
}
