/** What staff lose: roles, passkeys, sessions and invitations, with what they have given out. */
import { createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { disclose, storeExhibit } from "./evidence.ts";
import { appoint } from "./offices.ts";
import { addInvitation, hire, invite, listActive } from "./staff.ts";
import { addToken, inviteDevice, listTokensOf } from "./tokens.ts";
import { type Invitation, note, type Person, report, type Session, type Withdrawal, type World } from "./world.ts";

/** Somebody with every role and an office, who has given out one of everything. */
async function hireChief(world: World): Promise<Session> {
  const session = await hire(world, ["administrator", "custodian", "registrar"]);
  await invite(world, session, ["administrator"]);
  await inviteDevice(world, session);
  await addToken(world, await addToken(world, session, ["administrator"]), ["registrar"]);
  await appoint(world, session);
  return session;
}

/** The first administrator stays, since the last one cannot go. */
const listDismissible = (world: World): Person[] => listActive(world).filter((person) => person !== world.people[0]);

/**
 * The administrator must be shown the person's tokens and links. They keep one token, unless there is no other.
 * @param act gets the ids of what is kept, and ends the rest
 * @param takesRoles whether the person loses their roles, so that all kept tokens are taken over
 */
async function endGrants<T>(
  world: World,
  person: Person,
  act: (keep: readonly string[]) => Promise<T>,
  takesRoles = true,
): Promise<T> {
  const tokens = listTokensOf(world, person).filter((token) => token.isValid());
  const links = world.disclosures.filter((link) => link.sender === person && link.isValid());
  const { givenOut = [] } = (await createStaffClient(world.local).list()).find(({ id }) => id === person.id) ?? {};
  for (const { id, name } of [...tokens, ...links])
    if (!givenOut.some((grant) => grant.id === id))
      report(world, `${name} is not listed as given out by ${person.name}`);
  // On a restored copy, the earlier choice is repeated.
  const kept = world.isClosed ? tokens : [world.dice.pick(tokens.length > 1 ? tokens : []) ?? []].flat();
  const answer = await act(kept.map(({ id }) => id));
  for (const token of tokens) token.isRevoked = !kept.includes(token);
  for (const token of kept)
    token.isTakenOver ||= takesRoles || tokens.some((parent) => parent === token.maker && !parent.isValid());
  for (const link of links) link.isWithdrawn = true;
  return answer;
}

export const staffWithdrawals: Readonly<Record<string, Withdrawal>> = {
  leaving: {
    ends: ["session", "passkey", "office", "invitation", "device code", "token", "link"],
    listTargets: listDismissible,
    async createTarget(world) {
      const session = await hireChief(world);
      await disclose(world, session, await storeExhibit(world, [world.cases[0]]), world.cases[0]);
      return session.person;
    },
    async run(world, person: Person) {
      note(world, `${person.name} leaves`);
      await endGrants(world, person, (keep) => createStaffClient(world.local).remove(person.id, keep));
      Object.assign(person, { key: undefined, roles: [], hasLeft: true });
    },
  },
  "lost passkey": {
    ends: ["session", "passkey", "office", "invitation", "device code", "token"],
    listTargets: listDismissible,
    createTarget: async (world) => (await hireChief(world)).person,
    async run(world, person: Person) {
      note(world, `${person.name} has lost the passkey`);
      const { link } = await endGrants(
        world,
        person,
        (keep) => createStaffClient(world.local).resetPasskey(person.id, 7, keep),
        false,
      );
      person.key = undefined;
      addInvitation(world, { client: world.local }, person, link);
    },
  },
  demotion: {
    ends: ["session", "invitation", "device code", "token"],
    listTargets: (world) => listDismissible(world).filter(({ roles }) => roles.join() !== `reader:${world.cases[1]}`),
    createTarget: async (world) => (await hireChief(world)).person,
    async run(world, person: Person) {
      note(world, `${person.name} is demoted to a reader of the second case`);
      const roles = [`reader:${world.cases[1]}`];
      await endGrants(world, person, (keep) => createStaffClient(world.local).setRoles(person.id, roles, keep));
      person.roles = roles;
    },
  },
  "replaced invitation": {
    ends: ["invitation"],
    listTargets: ({ invitations }) => invitations.filter((invitation) => invitation.isValid()),
    createTarget: (world) => invite(world, { client: world.local }, ["administrator"]),
    async run(world, { person, name }: Invitation) {
      note(world, `${name} is replaced`);
      const { link } = await createStaffClient(world.local).invite(person.name, person.roles);
      addInvitation(world, { client: world.local }, person, link);
    },
  },
  "signing out": {
    ends: ["session"],
    listTargets: ({ sessions }) => sessions.filter((session) => session.isValid()),
    createTarget: (world) => hire(world, ["custodian", "registrar"]),
    async run(world, session: Session) {
      if (session.hasEnded) return; // nobody knows of it, so nobody repeats it
      note(world, `${session.name} signs out, and somebody keeps its cookie`);
      await session.client.send({ method: "POST", path: "/auth/logout", ignoresCookies: true });
      session.hasEnded = true;
    },
  },
  "ended sessions": {
    ends: ["session"],
    listTargets: (world) => listDismissible(world),
    createTarget: async (world) => (await hire(world, ["administrator", "auditor"])).person,
    async run(world, person: Person) {
      note(world, `the sessions of ${person.name} are ended`);
      const access = createAccessClient(world.local);
      for (const { id, name } of await access.listSessions()) if (name === person.name) await access.endSession(id);
      for (const session of world.sessions) if (session.person === person) session.hasEnded = true;
    },
  },
};
