/** Staff who hold an office in the register of licenses. Their passkeys read hidden fields, and register steps alone. */
import { AttestryError } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { createStaffClient, type OfficeChange } from "@attestry/core/internal/staff-client";
import { encodeStep } from "@attestry/core/register";
import { createPerson, hashOf, type Person as Key, passOf } from "../../../../registers/test-kit/register.ts";
import { addCredential } from "./client.ts";
import { createWord } from "./planted-words.ts";
import { hire } from "./staff.ts";
import {
  type Caller,
  type Credential,
  hasRole,
  nextName,
  note,
  type Session,
  type Withdrawal,
  type World,
} from "./world.ts";

const register = "licenses";

interface Office extends Credential {
  readonly key: Key;
  isHeld: boolean;
}

const isOffice = (caller: Caller): caller is Office => "isHeld" in caller;

/** Starts the register with its officer, and a license with a hidden field. */
export async function openLicenses(world: World): Promise<void> {
  const client = createRegisterClient(world.local);
  const { rules = "", profile } = (await client.templates()).find(({ name }) => name === register) ?? {};
  await client.proposeRules(register, rules, profile);
  await client.proposeOfficials(register, { officer: [world.officer.party] });
  const word = createWord(world.dice);
  await importLicense(world, "L1", word);
  const isEntitled = (caller: Caller): boolean =>
    hasRole(caller, "registrar", "auditor") || (isOffice(caller) && caller.isValid());
  world.secrets.push({
    kind: "license",
    name: "the hidden field of a license",
    word,
    parameters: () => ({ register: [register], number: ["L1"], record: ["L1"], application: ["1"], q: ["Diner"] }),
    mayShow: isEntitled,
    mustShow: isEntitled,
    read: async ({ get }) => (await get(`/v1/registers/${register}/records/L1`)).words.has(word),
  });
}

async function importLicense({ local }: World, number: string, contact: string): Promise<void> {
  const fields = { name: "Elm Street Diner", "valid-until": "2099-12-31", contact };
  await createRegisterClient(local).importRecords(register, { records: [{ number, holders: [], fields }] });
}

async function changeOffice({ local, officer }: World, key: Key, how: OfficeChange["how"]): Promise<void> {
  const { proposal } = await createStaffClient(local).appoint(register, [{ office: "clerk", party: key.party, how }]);
  if (proposal === undefined) throw new Error("The change of office needs no approval.");
  await createRegisterClient(local).approveRules(register, proposal.id, await officer.sign(proposal.id));
}

export async function appoint(world: World, { person, key }: Session): Promise<Office> {
  note(world, `${person.name} becomes a clerk of licenses`);
  await changeOffice(world, key, "joins");
  // A record of their own, so that no step waits for one that a former clerk could not complete.
  const number = `L${world.credentials.length + 1}`;
  await importLicense(world, number, "none");
  const office: Office = addCredential(world, {
    kind: "office",
    name: `${nextName(world, "clerk's passkey")} of ${person.name}`,
    key,
    isHeld: true,
    isValid: () => office.isHeld && person.key === key,
    headers: async () => ({ "x-attestry-pass": await passOf(world.agency.server, key) }),
    uses: { "register a step": () => entitle(world, key, number) },
  });
  return office;
}

/** It sends no pass, so that the approval itself must be refused. */
async function entitle({ stranger }: World, key: Key, record: string): Promise<void> {
  const client = createRegisterClient(stranger);
  const [{ hash }, { version }] = [await client.rules(register), await client.record(register, record)];
  const change = [{ verb: "add", kind: "entitled", party: createPerson().party }] as const;
  const about = { register, rules: hash, record, version, name: "entitle", change, applicant: key.party };
  const lodged = await client.apply(
    register,
    encodeStep({ ...about, instruments: [], at: { number: 0, time: 0 } }),
    [],
  );
  const { state, message } =
    lodged.state === "refused"
      ? lodged
      : await client.approve(register, lodged.application, await key.sign(hashOf(lodged)));
  if (state !== "registered") throw new AttestryError("POLICY_FORBIDDEN", `The step is ${state}. ${message ?? ""}`);
}

export const officeWithdrawals: Readonly<Record<string, Withdrawal>> = {
  "removal from office": {
    ends: ["office"],
    listTargets: ({ credentials }) => credentials.filter((one) => isOffice(one) && one.isValid()),
    createTarget: async (world) => appoint(world, await hire(world, ["reader"])),
    async run(world, office: Office) {
      note(world, `${office.name} is removed from office`);
      await changeOffice(world, office.key, "leaves");
      office.isHeld = false;
    },
  },
};
