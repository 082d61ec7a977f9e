/** Accepting an invitation, and signing in with a passkey. Only the portal's own pages call these routes. */

import { AttestryError } from "@attestry/core";
import type { ChallengeReply, StaffClient } from "@attestry/core/internal/staff-client";
import type { RegisterParty } from "@attestry/core/register";
import {
  createCookieJar,
  deriveSecret,
  generateSecret,
  isCrossSite,
  type Person,
  passkeyOriginOf,
  principalOfPerson,
} from "@attestry/notary/internal/access";
import {
  type AccessControl,
  type ChallengeResponse,
  challengeResponseProperties,
} from "@attestry/notary/internal/access-store";
import { beginSession, signInLimits } from "@attestry/notary/internal/routes";
import { strict } from "@attestry/registers/internal/routes";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { TProperties } from "typebox";
import { Type } from "typebox";
import type { StaffOfficeService } from "./offices.ts";

const textSchema = (maxLength: number) => Type.String({ maxLength });
const routeOptions = <Properties extends TProperties>(bodyProperties: Properties) => ({
  config: { limit: signInLimits.passkey, whileClosed: "served-once-access-confirmed", isSignIn: true } as const,
  schema: { hide: true, body: Type.Object(bodyProperties, strict) },
});

export function addPasskeyRoutes(app: FastifyInstance, access: AccessControl, offices: StaffOfficeService): void {
  const { people, challenges, sessions, address } = access;
  const cookie = createCookieJar("attestry-challenge", address);

  async function signersOf(request: FastifyRequest<{ Body: ChallengeResponse }>): Promise<RegisterParty[]> {
    if (isCrossSite(request, address)) throw new AttestryError("POLICY_CROSS_SITE");
    return challenges.check(request.body, cookie.read(request) ?? "", passkeyOriginOf(request, address));
  }

  async function signIn(
    request: FastifyRequest,
    reply: FastifyReply,
    person: Person,
    party: RegisterParty,
  ): ReturnType<StaffClient["signIn"]> {
    // The session's id follows from the challenge's secret, so a challenge opens one session, whichever notary is asked.
    const id = deriveSecret(cookie.read(request) ?? generateSecret(), "session");
    await sessions.startForPerson(person, id);
    await beginSession(request, reply, access, id, { name: person.name, roles: person.roles, provider: "passkey" });
    cookie.clear(request, reply);
    return { name: person.name, party };
  }

  app.post("/auth/challenge", routeOptions({}), async (request, reply): Promise<ChallengeReply> => {
    if (isCrossSite(request, address)) throw new AttestryError("POLICY_CROSS_SITE");
    const browserSecret = generateSecret();
    cookie.set(request, reply, browserSecret);
    return { challenge: await challenges.create(browserSecret) };
  });

  app.post("/auth/passkey", routeOptions(challengeResponseProperties(2)), async (request, reply) => {
    for (const party of await signersOf(request)) {
      const person = await people.findByParty(party);
      if (person !== undefined) return signIn(request, reply, person, party);
    }
    const message = "This passkey does not belong to anyone on the staff. Ask an administrator for a new link.";
    throw new AttestryError("POLICY_FORBIDDEN", message, { data: { why: "the passkey is unknown, or has ended" } });
  });

  app.post(
    "/auth/invitation",
    routeOptions({ secret: textSchema(100) }),
    async (request): ReturnType<StaffClient["readInvitation"]> => {
      const { name } = await people.findInvited(request.body.secret);
      return { name, page: passkeyOriginOf(request, address) };
    },
  );

  app.post(
    "/auth/acceptance",
    routeOptions({ ...challengeResponseProperties(1), secret: textSchema(100), name: textSchema(200) }),
    async (request, reply) => {
      const [party] = (await signersOf(request)) as [RegisterParty];
      const person = await people.accept(request.body.secret, party, request.body.name);
      // The list of people shows such an office as stale.
      for (const err of await offices.proposeHandover(principalOfPerson(person), person))
        request.log.warn({ err }, "a new passkey was not proposed for its offices");
      return signIn(request, reply, person, party);
    },
  );
}
