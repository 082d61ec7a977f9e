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
import { authorizeRefs, describeObject, permittedCasesOf } from "./case-scope.ts";
import { actorOf } from "./object-routes.ts";
import type { VaultRouteContext } from "./vault-route-context.ts";
import { notesSchema, objectSchema, refParams, strict, textSchema } from "./vault-schemas.ts";

const caseSchema = defineResource("Case", "A case. While it is open, its exhibits cannot be erased", {
  number: textSchema,
  isOpen: Type.Boolean(),
  openedAt: Type.Optional(Type.String({ description: "ISO 8601" })),
  notes: Type.Optional(notesSchema),
});

const caseQuery = Type.Object(
  {
    number: Type.Optional(textSchema),
    text: Type.Optional(Type.String({ maxLength: 512, description: "Words of the number, title, officer or notes" })),
    isOpen: Type.Optional(Type.Boolean()),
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

  const toCaseJson = async ({ id, number, isOpen, openedAt }: VaultCase) => {
    const { notes } = await vault.readLabel(id);
    return { number, isOpen, openedAt: toIsoTime(openedAt), ...(notes && { notes }) };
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
      const { number, text: searchText, isOpen, cursor } = request.query;
      return readCasePage(await listCandidates(vault, request, number, cursor), async (caseInfo) => {
        if (caseInfo.isOpen !== (isOpen ?? caseInfo.isOpen)) return undefined;
        const caseJson = await toCaseJson(caseInfo);
        const texts = [caseInfo.number, normalizeCaseNumber(caseInfo.number), ...Object.values(caseJson.notes ?? {})];
        return hasWords(searchText, texts) ? caseJson : undefined;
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

  app.post("/v1/objects/:ref/disposal", {
    config: { permission: "object:erase" },
    schema: {
      operationId: "decideDisposal",
      summary: "Approve an exhibit's disposal, or take that back",
      description: "The notary erases it seven days later, unless a hold, an open case or another class comes first.",
      params: refParams,
      body: Type.Object({ purpose: textSchema, takeBack: Type.Optional(Type.Boolean()) }, strict),
      response: { 200: objectSchema },
    },
    async handler(request) {
      const decide = request.body.takeBack ? vault.stopDisposal : vault.approveDisposal;
      return describeObject(vault, request, await decide(request.params.ref, actorOf(request, request.body.purpose)));
    },
  });
}
