/** The route behind `attestry export`, which hands out all records and stored files page by page. */

import { AttestryError } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";
import { ownerKeyOf, principalOf } from "@attestry/notary/internal/access";
import type { Feature } from "@attestry/notary/internal/feature";
import { forbidCaching, noExtraProperties } from "@attestry/platform/internal/http";
import type { Viewer } from "@attestry/registers/internal/records";
import type { Registers } from "@attestry/registers/internal/registers";
import { type RegisterRouteContext, viewerOf } from "@attestry/registers/internal/routes";
import { requesterOf } from "@attestry/vault/internal/routes";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import { encodeCursor, parseCursor } from "./export-cursor.ts";
import { beginExport, continueExport, countErasures, type ExportDeps } from "./read-export.ts";

/** An export that has paused begins again if it is older than this, so that a folder never mixes distant days. */
const maxResumedAgeMs = 7 * msPerDay;

const exportBody = Type.Object(
  {
    cursor: Type.Optional(Type.String({ maxLength: 65_536, description: "`next` of the previous page" })),
    isResuming: Type.Optional(
      Type.Boolean({ description: "After a pause. The answer is 409 if anything was erased since the export began" }),
    ),
  },
  noExtraProperties,
);

const partSchema = Type.Object({
  line: Type.String({ description: "Its line in the inventory" }),
  content: Type.Optional(Type.String({ description: "In base64" })),
  object: Type.Optional(Type.String({ description: "In place of `content`: the vault's object to export" })),
});

const pageSchema = Type.Object({
  parts: Type.Array(partSchema),
  next: Type.Optional(Type.String()),
  summary: Type.Optional(
    Type.Object({ text: Type.String(), entryIndex: Type.Integer() }, { description: "On the last page" }),
  ),
});

async function exportRoutes(app: FastifyInstance, context: RegisterRouteContext): Promise<void> {
  const { access, notary, registers, registersProblem, vault } = context;
  if (access === undefined) return;
  forbidCaching(app);
  const issuer = access.notaryIssuer;

  app.post("/v1/export", {
    config: { permission: "object:export", isLongWork: true },
    schema: {
      operationId: "exportAll",
      summary: "Export all records and stored files, page by page",
      description:
        "You must also be allowed to read each register's whole records. The export is recorded as an administrative action.",
      body: exportBody,
      response: { 200: pageSchema },
    },
    async handler(request) {
      const principal = principalOf(request);
      const viewerIn = (register: string): Promise<Viewer> => identifyReader(registers as Registers, request, register);
      const deps: ExportDeps = {
        notary,
        issuer,
        registers,
        registersProblem,
        vault,
        viewerIn,
        requester: requesterOf(request),
      };
      const names = registers?.listNames() ?? [];
      const viewers = await Array.fromAsync(names, viewerIn);
      const key = issuer.deriveSecret("export cursor");
      // A request with another pass sees other records, so it must not continue an export that this pass began.
      const exporter = JSON.stringify([ownerKeyOf(principal), viewers[0]?.parties ?? []]);
      const { cursor: cursorText, isResuming } = request.body;
      const cursor = cursorText === undefined ? undefined : parseCursor(cursorText, key, exporter);
      if (cursor === undefined) {
        await access.actions.record(principal, "folder-exported", {});
        for (const register of names) await access.actions.record(principal, "records-exported", { register });
      } else if (
        Date.now() - cursor.startedAt > maxResumedAgeMs ||
        (isResuming && cursor.erasureCount !== (await countErasures(deps)))
      )
        throw new AttestryError("CONFLICT_EXISTS", "This export is out of date. Begin it again.");
      const result = await (cursor === undefined ? beginExport(deps) : continueExport(deps, cursor));
      const { parts, summary } = result;
      return summary ? { parts, summary } : { parts, next: encodeCursor(result.cursor, key, exporter) };
    },
  });
}

/** @throws POLICY_FORBIDDEN for an account without a role in that register */
async function identifyReader(registers: Registers, request: FastifyRequest, register: string): Promise<Viewer> {
  const viewer = await viewerOf(registers, request, register);
  if (viewer.roles.length > 0) return viewer;
  const message = `Exporting everything takes the roles custodian and registrar, and you may not read the register ${register}. An administrator makes such a token: attestry token add Export --role custodian registrar`;
  throw new AttestryError("POLICY_FORBIDDEN", message);
}

export const exportFeature: Feature<RegisterRouteContext> = { routes: { export: [exportRoutes] }, collections: [] };
