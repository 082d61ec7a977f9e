/** The staff, for administrators: invitations, roles, offices, lost passkeys, and leaving. */

import { AttestryError } from "@attestry/core";
import type { StaffInvitation, StaffMember, StaffOffice } from "@attestry/core/client";
import type { DisclosureService } from "@attestry/evidence/internal/disclosure";
import {
  createInvitationLink,
  type Person,
  parseRoles,
  passkeyOriginOf,
  principalOf,
  providerOf,
  type StaffDirectory,
  type StaffInvite,
} from "@attestry/notary/internal/access";
import { requireComplete } from "@attestry/notary/internal/map";
import type { Notices } from "@attestry/notary/internal/notices";
import { forbidCaching } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import { type RegisterRouteContext, rulesChangeSchema } from "@attestry/registers/internal/routes";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Static } from "typebox";
import { Type } from "typebox";
import { createGivenOut, type Grant } from "./given-out.ts";
import { loadInvitedLookup } from "./invited-people.ts";
import { createStaffOfficeService } from "./offices.ts";
import { addPasskeyRoutes } from "./passkey-routes.ts";
import { createRecoveryRecorder } from "./recovery-recorder.ts";
import { addRecoveryRoutes } from "./recovery-routes.ts";
import { prepareSettlement } from "./settle-given-out.ts";
import {
  appointmentsBody,
  invitationSchema,
  inviteBody,
  leaveBody,
  memberSchema,
  personParams,
  resetBody,
  rolesBody,
} from "./staff-schemas.ts";

export type StaffRouteContext = RegisterRouteContext & {
  readonly disclosureService?: DisclosureService | undefined;
  readonly notices?: Notices | undefined;
};

const config = { permission: "access:manage" } as const;
const memberResponse = { 200: memberSchema };
const invitationResponse = { 200: invitationSchema };

export async function staffRoutes(
  app: FastifyInstance,
  { access, registers, disclosureService, notices }: StaffRouteContext,
): Promise<void> {
  if (access === undefined) return;
  forbidCaching(app);
  const { people, sources, address } = access;
  const offices = createStaffOfficeService(access, registers);
  addPasskeyRoutes(app, access, offices);
  addRecoveryRoutes(app, access, registers);
  const disclosures = disclosureService?.disclosures;
  const givenOut = createGivenOut(access, disclosures);
  const settlementDeps = { access, givenOut, disclosures };

  async function loadDescriber(request: FastifyRequest): Promise<(person: Person) => Promise<StaffMember>> {
    const officesOf = await offices.loadOfficeLookup();
    const grantsOf = await givenOut.loadLookup(principalOf(request));
    const invitedBy = await loadInvitedLookup(sources);
    return async (person) => {
      const member = await describeMember(people, person, officesOf(person), await grantsOf(person));
      const invitedPeople = invitedBy(person);
      return invitedPeople.length > 0 ? { ...member, invitedPeople } : member;
    };
  }
  const toStaffMember = async (request: FastifyRequest, person: Person): Promise<StaffMember> =>
    (await loadDescriber(request))(person);

  /** As `prepareSettlement`, for the request's person. Without `keptIds`, nothing ends. */
  async function prepareToSettle(
    request: FastifyRequest<{ Params: Static<typeof personParams> }>,
    keptIds: readonly string[] | undefined,
    nextRoles?: readonly string[],
  ): Promise<(() => Promise<void>) | undefined> {
    if (keptIds === undefined) return undefined;
    const person = await people.read(request.params.id);
    return person && prepareSettlement(settlementDeps, { actor: principalOf(request), person, nextRoles, keptIds });
  }

  async function inviteWithLink(request: FastifyRequest, invite: () => Promise<StaffInvite>): Promise<StaffInvitation> {
    const passkeyOrigin = passkeyOriginOf(request, address);
    const staffInvite = await invite();
    return {
      ...createInvitationLink(passkeyOrigin, staffInvite),
      person: await toStaffMember(request, staffInvite.person),
    };
  }

  app.get("/v1/staff", {
    config,
    schema: {
      summary: "List the staff, including those who have left",
      response: { 200: Type.Object({ people: Type.Array(memberSchema) }) },
    },
    handler: async (request) => ({ people: await Array.fromAsync(await people.list(), await loadDescriber(request)) }),
  });

  app.post("/v1/staff", {
    config,
    schema: {
      summary: "Invite a person to make a passkey",
      description: "Somebody of that name who has no passkey yet gets a new link, and these roles.",
      body: inviteBody,
      response: invitationResponse,
    },
    async handler(request) {
      const { name, days } = request.body;
      const roles = parseRoles(request.body.roles, await offices.listRegisterNames());
      return inviteWithLink(request, () => people.invite(principalOf(request), name, roles, days));
    },
  });

  app.post("/v1/staff/:id/roles", {
    config,
    schema: {
      summary: "Replace a person's roles",
      description: "They count from the next request on, also in open sessions.",
      params: personParams,
      body: rolesBody,
      response: memberResponse,
    },
    async handler(request) {
      const roles = parseRoles(request.body.roles, await offices.listRegisterNames());
      const settle = await prepareToSettle(request, request.body.keep, roles);
      const person = await people.setRoles(principalOf(request), request.params.id, roles, settle);
      return toStaffMember(request, person);
    },
  });

  app.post("/v1/staff/:id/reset", {
    config,
    schema: {
      summary: "End a person's passkey, and invite them to make another",
      description: "Once they have, the new passkey is proposed for the old one's offices.",
      params: personParams,
      body: resetBody,
      response: invitationResponse,
    },
    handler: (request) =>
      inviteWithLink(request, async () => {
        const settle = await prepareToSettle(request, request.body.keep);
        const invite = await people.resetPasskey(principalOf(request), request.params.id, request.body.days);
        await settle?.();
        return invite;
      }),
  });

  app.post("/v1/staff/:id/leave", {
    config,
    async preValidation(request) {
      request.body ??= {}; // the body is optional
    },
    schema: {
      summary: "Record that a person has left",
      description:
        "Ends their sessions, roles, invitations, tokens, disclosure links and enrolled keys, and proposes their removal from each office. Safe to repeat: what was kept stays.",
      params: personParams,
      body: leaveBody,
      response: memberResponse,
    },
    async handler(request) {
      const principal = principalOf(request);
      const { id } = request.params;
      const { keep = [], requiresSuccessor } = request.body;
      const settle = await prepareToSettle(request, keep, []);
      const leaver = await people.read(id);
      const endGivenOut = async (): Promise<void> => {
        await settle?.();
        if (leaver && providerOf(leaver) !== undefined) await access.sessions.endProviderSessions(principal, id);
      };
      const checkMayLeave = requiresSuccessor ? offices.checkHasSuccessors : undefined;
      const person = await people.offboard(principal, id, endGivenOut, checkMayLeave);
      // The answer lists such an office as stale.
      for (const err of await offices.proposeHandover(principal, person))
        request.log.warn({ err }, "a removal was not proposed");
      requireComplete(await access.actions.listAll(), () => {
        const message = `${person.name} has left, but an administrative action is missing, which may have given them a token or key. Run attestry repair, and then revoke what the lists of tokens and issuers show of theirs.`;
        return new AttestryError("UNAVAILABLE_MISMATCH", message);
      });
      return toStaffMember(request, person);
    },
  });

  app.post("/v1/staff/:id/readmit", {
    config,
    schema: {
      summary: "Let a user of single sign-on who had left sign in again",
      description: "The provider gives their roles at the next sign-in. What ended when they left stays ended.",
      params: personParams,
      response: memberResponse,
    },
    handler: async (request) => toStaffMember(request, await people.readmit(principalOf(request), request.params.id)),
  });

  app.post("/v1/staff/appointments", {
    config: { permission: "register:appoint" },
    schema: {
      summary: "Propose that people come into offices, or leave them",
      description: "The names of those who come into office become public in the register's rules.",
      body: appointmentsBody,
      response: { 200: rulesChangeSchema },
    },
    handler(request) {
      const { register, changes, isRecovery } = request.body;
      const principal = principalOf(request);
      if (!isRecovery) return offices.propose(principal, register, changes);
      return offices.recover(
        principal,
        register,
        changes,
        createRecoveryRecorder({ access, notices, request }, register),
      );
    },
  });
}

async function describeMember(
  people: StaffDirectory,
  person: Person,
  offices: readonly StaffOffice[],
  grants: readonly Grant[],
): Promise<StaffMember> {
  const { id, name, roles, party, invitation: pendingInvitation, addedAt, leftAt } = person;
  const provider = providerOf(person);
  const invitationState = (await people.hasValidInvitation(person)) ? "invited" : "expired";
  let state: StaffMember["state"] = party === undefined && provider === undefined ? invitationState : "active";
  if (leftAt !== undefined) state = "left";
  return {
    id,
    name,
    roles,
    addedAt: toIsoTime(addedAt),
    offices,
    state,
    tokens: grants.filter(({ kind }) => kind === "token" || kind === "certificate").map((token) => token.name),
    givenOut: grants.map(({ ownerExpiresAt, ...grant }) => ({
      ...grant,
      madeAt: toIsoTime(grant.madeAt),
      ...(ownerExpiresAt !== undefined && { ownerExpiresAt: toIsoTime(ownerExpiresAt) }),
    })),
    keys: (await people.keysOf(person)).map((key) => key.issuer ?? key.id),
    ...(party !== undefined && { party }),
    ...(provider !== undefined && { provider }),
    ...(pendingInvitation !== undefined && { expiresAt: toIsoTime(pendingInvitation.expiresAt) }),
    ...(leftAt !== undefined && { leftAt: toIsoTime(leftAt) }),
  };
}
