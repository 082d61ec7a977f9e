/** Cases, and the disposal of exhibits. */
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import { hasWords } from "../search-objects.ts";
import type { Vault, VaultCase } from "../vault.ts";
import type { ListedCase } from "../vault-case.ts";
import { readCasePage } from "./case-page.ts";
import {
  authorizeRefs,
  checkCasePermitted,
  describeObject,
  describeWithCopies,
  permittedCasesOf,
} from "./case-scope.ts";
import { actorOf } from "./object-routes.ts";
import type { VaultRouteContext } from "./vault-route-context.ts";
import { notesSchema, objectSchema, refParams, strict, textSchema } from "./vault-schemas.ts";

const caseSchema = defineResource("Case", "A case. While it is open or held, its exhibits cannot be erased", {
  number: textSchema,
  isOpen: Type.Boolean(),
  holds: Type.Optional(Type.Array(textSchema, { description: "The orders that hold every exhibit in it" })),
  partialHolds: Type.Optional(
    Type.Array(textSchema, {
      description: "With `isPartlyHeld`: the orders that hold single exhibits, and none that is filed later",
    }),
  ),
  openedAt: Type.Optional(Type.String({ description: "ISO 8601" })),
  notes: Type.Optional(notesSchema),
});

const caseQuery = Type.Object(
  {
    number: Type.Optional(textSchema),
    text: Type.Optional(Type.String({ maxLength: 512, description: "Words of the number, title, officer or notes" })),
    isOpen: Type.Optional(Type.Boolean()),
    isPartlyHeld: Type.Optional(
      Type.Boolean({ description: "Only cases that have `partialHolds`. Not for a role that is limited to cases" }),
    ),
    cursor: Type.Optional(Type.String({ pattern: "^[0-9]{1,9}$", description: "`next` of the previous page" })),
  },
  strict,
);

/** The cases that the user may see, newest first. A position counts from the oldest, so a new case does not shift the pages. */
async function listCandidates(
  vault: Vault,
  request: FastifyRequest,
  number: string | undefined,
  cursor: string | undefined,
): Promise<AsyncIterable<ListedCase> | ListedCase[]> {
  const after = cursor === undefined ? undefined : Number(cursor);
  const permittedNumbers = permittedCasesOf(request);
  if (permittedNumbers === undefined && number === undefined) return vault.iterateCases({ after });
  // Only permitted numbers are looked up, so that neither an error nor a position tells of another case.
  const cases =
    number === undefined
      ? await Array.fromAsync(new Set(permittedNumbers), (permittedNumber) =>
          vault.findCase(permittedNumber).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined)),
        )
      : [permittedNumbers?.includes(normalizeCaseNumber(number)) === false ? undefined : await vault.findCase(number)];
  return cases
    .filter((caseInfo) => caseInfo !== undefined)
    .sort((a, b) => a.openedIndex - b.openedIndex)
    .map((caseInfo, index) => ({ ...caseInfo, position: index + 1 }))
    .filter(({ position }) => after === undefined || position < after)
    .reverse();
}

export async function caseRoutes(app: FastifyInstance, { vault }: VaultRouteContext): Promise<void> {
  if (vault === undefined) return;
  forbidCaching(app);
  authorizeRefs(app, vault);

  const toCaseJson = async ({ id, number, isOpen, holds, openedAt }: VaultCase) => {
    const { notes } = await vault.readLabel(id);
    return {
      number,
      isOpen,
      ...(holds.length > 0 && { holds }),
      openedAt: toIsoTime(openedAt),
      ...(notes && { notes }),
    };
  };

  app.get("/v1/cases", {
    config: { permission: "object:read", allowsCaseScope: true },
    schema: {
      operationId: "listCases",
      summary: "Find cases, newest first",
      description: "A search may return a short or empty page. It has ended only when `next` is missing.",
      querystring: caseQuery,
      response: {
        200: Type.Object({ cases: Type.Array(caseSchema), next: Type.Optional(Type.String()) }),
      },
    },
    async handler(request) {
      const { number, text: searchText, isOpen, isPartlyHeld, cursor } = request.query;
      // An exhibit's own hold may concern another case.
      if (isPartlyHeld && permittedCasesOf(request) !== undefined) throw new AttestryError("POLICY_FORBIDDEN");
      return readCasePage(await listCandidates(vault, request, number, cursor), async (caseInfo) => {
        if (caseInfo.isOpen !== (isOpen ?? caseInfo.isOpen)) return undefined;
        const caseJson = await toCaseJson(caseInfo);
        const texts = [caseInfo.number, normalizeCaseNumber(caseInfo.number), ...Object.values(caseJson.notes ?? {})];
        if (!hasWords(searchText, texts)) return undefined;
        if (!isPartlyHeld) return caseJson;

        const partialHolds = await vault.listPartialHolds(caseInfo);
        return partialHolds.length > 0 ? { ...caseJson, partialHolds } : undefined;
      });
    },
  });

  app.post("/v1/cases", {
    config: { permission: "object:classify" },
    schema: {
      operationId: "setCase",
      summary: "Make a case, describe it, close it or reopen it",
      description: "Reopening a case stops the disposal of its exhibits.",
      body: Type.Object(
        {
          number: textSchema,
          isOpen: Type.Optional(Type.Boolean()),
          notes: Type.Optional(notesSchema),
          purpose: Type.Optional(textSchema),
        },
        strict,
      ),
      response: { 200: caseSchema },
    },
    async handler(request) {
      const { number, isOpen, notes, purpose = "casework" } = request.body;
      if (isOpen !== undefined && (await vault.findCase(number)) === undefined)
        throw new AttestryError("NOT_FOUND", "There is no such case. Check its number.");
      const updatedCase = await vault.setCase(number, isOpen, actorOf(request, purpose));
      if (notes !== undefined) await vault.setNotes(updatedCase.id, notes);
      return toCaseJson(updatedCase);
    },
  });

  app.post("/v1/cases/holds", {
    config: { permission: "object:hold", allowsCaseScope: true },
    schema: {
      operationId: "holdCase",
      summary: "Place a legal hold on a case, or lift it",
      description: "The hold covers every exhibit in the case, also those that are filed later.",
      body: Type.Object(
        { number: textSchema, order: textSchema, purpose: textSchema, release: Type.Optional(Type.Boolean()) },
        strict,
      ),
      response: { 200: caseSchema },
    },
    async handler(request) {
      const { number, order, purpose, release } = request.body;
      checkCasePermitted(request, "object:hold", number);
      return toCaseJson(await vault[release ? "releaseCase" : "holdCase"](number, order, actorOf(request, purpose)));
    },
  });

  app.post("/v1/objects/:ref/disposal", {
    config: { permission: "object:erase" },
    schema: {
      operationId: "decideDisposal",
      summary: "Approve an exhibit's disposal, or take that back",
      description:
        "The notary erases it seven days later, unless a hold, an open case, another class or a longer retention comes first.",
      params: refParams,
      body: Type.Object({ purpose: textSchema, takeBack: Type.Optional(Type.Boolean()) }, strict),
      response: { 200: objectSchema },
    },
    async handler(request) {
      const { ref } = request.params;
      const actor = actorOf(request, request.body.purpose);
      if (request.body.takeBack) return describeObject(vault, request, await vault.stopDisposal(ref, actor));
      return describeWithCopies(vault, request, await vault.approveDisposal(ref, actor));
    },
  });
}
