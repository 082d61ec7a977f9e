/** The simulation's staff: invited, signed in and promoted. */
import { createStaffClient, type SignWithPasskey } from "@attestry/core/internal/staff-client";
import { writeApproval } from "@attestry/core/register";
import { createSend } from "../../../../core/src/client/http.ts";
import { getJson } from "../../../../core/src/client/json-requests.ts";
import { type Person as Key, phone } from "../../../../registers/test-kit/register.ts";
import { publicUrl } from "./agency.ts";
import { addCredential, createClient } from "./client.ts";
import {
  type Caller,
  type Client,
  type Credential,
  type Grant,
  hasRole,
  type Invitation,
  type Maker,
  nextName,
  note,
  type Person,
  report,
  type Session,
  type World,
} from "./world.ts";

/** What is given out outlasts the maker's session, but not their passkey or their role. */
export function mayInvite({ client, person, key }: Maker): boolean {
  if (person === undefined) return hasRole(client.caller, "administrator");
  return person.key === key && person.roles.includes("administrator");
}

const signWith =
  (key: Key): SignWithPasskey =>
  async (hash) => [writeApproval(await key.sign(hash))];

/** A browser that is used once. */
const openBrowser = (world: World, caller: Caller): Client => createClient(() => world, caller);

export function addInvitation(world: World, maker: Maker, person: Person, link: string): Invitation {
  for (const earlier of world.invitations) if (earlier.person === person) earlier.isOpen = false;
  const secret = new URL(link).hash.slice(1);
  const invitation: Invitation = addCredential(world, {
    kind: "invitation",
    name: `${nextName(world, "invitation")} by ${maker.client.caller.name}`,
    person,
    secret,
    isOpen: true,
    knows: { secret: [secret] },
    isValid: () => (invitation.isOpen &&= mayInvite(maker) && !person.hasLeft),
    uses: { "be opened": () => createStaffClient(invitation.client).readInvitation(secret) },
    lastUses: {
      "be accepted": () =>
        createStaffClient(openBrowser(world, invitation)).acceptInvitation(secret, "", signWith(phone(publicUrl))),
    },
  });
  world.invitations.push(invitation);
  return invitation;
}

export async function invite(
  world: World,
  maker: Maker,
  roles: readonly string[],
  name = `Person ${world.people.length + 1}`,
): Promise<Invitation> {
  note(world, `${maker.client.caller.name} invites ${name} as ${roles.join(", ")}`);
  const { link, person: member } = await createStaffClient(maker.client).invite(name, roles);
  const person: Person = { name, id: member.id, roles, key: undefined, hasLeft: false };
  world.people.push(person);
  return addInvitation(world, maker, person, link);
}

function addSession(world: World, person: Person, key: Key): Session {
  const session: Session = addCredential(world, {
    kind: "session",
    name: `${nextName(world, "session")} of ${person.name}`,
    person,
    key,
    hasEnded: false,
    isValid: () => !session.hasEnded && person.key === key,
    roles: () => person.roles,
    uses: { "read the list of records or staff": () => useRoles(session.client, person.roles) },
  });
  world.sessions.push(session);
  return session;
}

/** Asks for something that needs one of the roles. */
export async function useRoles(client: Client, roles: readonly string[]): Promise<void> {
  const paths: Readonly<Record<string, string>> = {
    administrator: "/v1/staff",
    registrar: "/v1/guards",
    auditor: "/v1/guards",
    reader: "/v1/cases",
    custodian: "/v1/cases",
  };
  await getJson(createSend(client), paths[roles[0]?.replace(/:.*/, "") ?? "reader"] ?? "/v1/record-classes", []);
}

async function accept(world: World, invitation: Invitation): Promise<Session> {
  const { person, secret } = invitation;
  note(world, `${person.name} accepts ${invitation.name}`);
  const key = phone(publicUrl);
  person.key = key;
  invitation.isOpen = false;
  const passkey: Credential = addCredential(world, {
    kind: "passkey",
    name: `${nextName(world, "passkey")} of ${person.name}`,
    isValid: () => person.key === key,
    uses: {
      async "sign in"() {
        const browser = openBrowser(world, { ...passkey, roles: () => person.roles });
        await createStaffClient(browser).signIn(signWith(key));
        const { roles } = JSON.parse((await browser.get("/v1/session")).body.toString());
        if (!roles.every((role: string) => person.roles.includes(role))) report(world, `${passkey.name} gets ${roles}`);
      },
    },
  });
  const session = addSession(world, person, key);
  await createStaffClient(session.client).acceptInvitation(secret, "", signWith(key));
  await session.client.get("/v1/session");
  return session;
}

export async function hire(world: World, roles: readonly string[], name?: string): Promise<Session> {
  return accept(world, await invite(world, { client: world.local }, roles, name));
}

async function signIn(world: World, person: Person, key: Key): Promise<Session> {
  const session = addSession(world, person, key);
  note(world, `${session.name} begins`);
  await createStaffClient(session.client).signIn(signWith(key));
  await session.client.get("/v1/session");
  return session;
}

/** A session of somebody with that role, who signs in or is hired if there is none. */
export async function findSession(world: World, role: string): Promise<Session> {
  const session = world.dice.pick(world.sessions.filter((one) => hasRole(one, role)));
  if (session !== undefined) return session;
  const person = world.people.find(({ key, roles }) => key !== undefined && roles.includes(role));
  return person?.key === undefined ? hire(world, [role]) : signIn(world, person, person.key);
}

function chooseRoles({ dice, cases }: World): string[] {
  const roles = ["administrator", "registrar", "auditor", "custodian", `custodian:${cases[0]}`, `reader:${cases[1]}`];
  return [...new Set([dice.pick(roles), dice.pick(roles)] as string[])];
}

export const listActive = ({ people }: World): Person[] => people.filter(({ key }) => key !== undefined);

export const staffGrants: Readonly<Record<string, Grant>> = {
  async invitation(world) {
    await invite(world, await findSession(world, "administrator"), chooseRoles(world));
  },
  async acceptance(world) {
    const open = world.dice.pick(world.invitations.filter((invitation) => invitation.isValid()));
    await accept(world, open ?? (await invite(world, { client: world.local }, chooseRoles(world))));
  },
  async promotion(world) {
    const person = world.dice.pick(listActive(world)) as Person;
    const roles = [...new Set([...person.roles, "administrator", ...chooseRoles(world)])];
    note(world, `${person.name} is promoted to ${roles.join(", ")}`);
    await createStaffClient(world.local).setRoles(person.id, roles);
    person.roles = roles;
  },
  async "return of a leaver"(world) {
    const isFree = ({ name }: Person): boolean => world.people.every((other) => other.name !== name || other.hasLeft);
    await hire(world, ["administrator", "custodian"], world.dice.pick(world.people.filter(isFree))?.name);
  },
};
