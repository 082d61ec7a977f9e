/** Profiles, templates, and the preview of a certificate. */
import { encodeBase64 } from "@attestry/core";
import { principalOf } from "@attestry/notary/internal/access";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import { commonLimits, defineResource } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Registers } from "../registers.ts";
import { loadTemplatesWithFormerNames } from "../store/state/templates.ts";
import { counterTermsSchema } from "./counter-schemas.ts";
import { previewCertificate } from "./preview-certificate.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { hashSchema, nameSchema, registerParams, strict, textSchema, uintSchema } from "./value-schemas.ts";

const rulesTextSchema = Type.String({ description: "A rule file (docs/format/register.md)" });
const profileTextSchema = Type.String({ description: "A profile (docs/format/register.md)" });

const profileSchema = defineResource("RegisterProfile", "How a register is presented", {
  register: Type.String(),
  version: { ...uintSchema, description: "0 until an administrator has set one" },
  hash: hashSchema,
  text: profileTextSchema,
});

const templateSchema = defineResource("RegisterTemplate", "A register that comes with Attestry, to start one from", {
  name: nameSchema,
  rules: rulesTextSchema,
  profile: profileTextSchema,
  renamedTo: Type.Optional(Type.String({ description: "Today's name, if this is a former one. Offer only that." })),
});

const draftSchema = Type.Object(
  {
    rules: rulesTextSchema,
    profile: Type.Optional(profileTextSchema),
    kind: Type.Optional({ ...nameSchema, description: "A certificate, or `stamp`. Default: the first that there is" }),
    language: Type.Optional(Type.Union([Type.Literal("en"), Type.Literal("es")])),
    values: Type.Optional(
      Type.Record(nameSchema, textSchema, { maxProperties: 256, description: "In place of the samples" }),
    ),
  },
  strict,
);

const config = { permission: "register:appoint" } as const;

export function addProfileRoutes(app: FastifyInstance, registers: Registers, context: RegisterRouteContext): void {
  app.get("/v1/registers/:register/profile", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      summary: "Get a register's profile",
      params: registerParams,
      response: { 200: profileSchema },
    },
    handler: ({ params }) => registers.getProfile(params.register),
  });

  app.post("/v1/registers/:register/profile", {
    bodyLimit: 512 * 1024,
    config,
    schema: {
      summary: "Change a register's profile",
      description: "It is checked against the rules, logged, and used at once. Pending applications go on.",
      params: registerParams,
      body: Type.Object({ text: profileTextSchema }, strict),
      response: { 200: profileSchema },
    },
    handler: (request) => registers.proposeProfile(request.params.register, request.body.text, principalOf(request)),
  });

  app.post("/v1/registers/:register/counter-terms", {
    bodyLimit: 128 * 1024,
    config: { permission: "register:configure" },
    schema: {
      summary: "Change a counter's fees, and what is public of each kind of document",
      description:
        "For an administrator, or a signed-in registrar who holds an office that approves changes of the rules.",
      params: registerParams,
      body: counterTermsSchema,
      response: { 200: profileSchema },
    },
    async handler(request) {
      const principal = principalOf(request);
      const person = principal.kind === "person" ? await context.access?.people.read(principal.id) : undefined;
      return registers.changeCounterTerms(request.params.register, request.body, { principal, party: person?.party });
    },
  });

  app.get("/v1/register-templates", {
    config: { limit: commonLimits.general, whileClosed: "served-once-access-confirmed" },
    schema: {
      summary: "List the templates of registers",
      response: { 200: Type.Object({ templates: Type.Array(templateSchema) }) },
    },
    handler: async () => ({ templates: [...loadTemplatesWithFormerNames().values()] }),
  });

  app.post("/v1/register-previews", {
    bodyLimit: 2 * 1024 * 1024,
    config,
    schema: {
      summary: "Preview a certificate of rules and a profile that are not proposed yet",
      description: "A specimen with sample values. It is not signed, and nothing is stored.",
      body: draftSchema,
      response: { 200: Type.Object({ pdf: Type.String() }, { description: "A PDF, base64" }) },
    },
    async handler(request) {
      const baseUrl = context.publicUrl ?? requestOriginOf(request);
      return { pdf: encodeBase64(await previewCertificate(context.notary, request.body, baseUrl)) };
    },
  });
}
