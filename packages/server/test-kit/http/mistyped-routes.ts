/**
 * Routes that disagree with their schemas, and are never served. `npm run typecheck` fails if it overlooks one of the
 * marked slips. The test of lost members must find the others.
 */
import type { PortalSession } from "@attestry/core/client";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { oneOf } from "../../../platform/src/http/common-schemas.ts";
import type { ReplyOf } from "../../../platform/src/http/route-types.ts";

const person = Type.Object({ name: Type.String(), state: Type.Optional(oneOf(["active", "left"])) });
const body = Type.Object({ name: Type.String(), days: Type.Optional(Type.Integer()) });
const schema = { body, response: { 200: Type.Object({ people: Type.Array(person) }) } };

declare const app: FastifyInstance;
declare function invite(request: {
  name: string;
  weeks?: number;
}): Promise<{ people: { name: string; status?: string }[] }>;

// @ts-expect-error the request has no such member
app.post("/request", { schema, handler: (request) => invite({ name: request.body.surname }) });
// @ts-expect-error the reply lacks its member
app.post("/reply", { schema, handler: async () => ({}) });
// @ts-expect-error the reply has a state that the schema does not list
app.post("/state", { schema, handler: async () => ({ people: [{ name: "Ida", state: "gone" as const }] }) });

app.post("/whole", { schema, handler: (request) => invite(request.body) });

function describe(name: string): ReplyOf<typeof person> {
  return { name, ...(name === "" && { standing: "left" }) };
}
app.post("/spread", { schema, handler: async (request) => ({ people: [describe(request.body.name)] }) });

function withProvider(session: PortalSession, provider: string): PortalSession {
  return { ...session, ...(provider !== "" && { signer: provider }) };
}
declare const session: PortalSession;
app.get("/client-type", async () => withProvider(session, "passkey"));
