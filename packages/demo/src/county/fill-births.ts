/** The register of births: old records, a certificate for Maria Alvarez's wallet, an adoption, a death, and births that wait. */
import { writeFileSync } from "node:fs";
import { createRegisterClient, type OldRecord } from "@attestry/core/client";
import type { DemoContext } from "../stage/demo-context.ts";
import { appointOfficers } from "./county-offices.ts";
import { type CharacterRole, keyFileOf, loadCharacter, residentNameOf } from "./county-people.ts";
import { seededRandom } from "./county-survey.ts";
import { importOrThrow } from "./import-or-throw.ts";

const register = "births";
const hospital = "Larkspur County Hospital";
const mariasBirth = "B-100";

export async function fillBirths(context: DemoContext): Promise<void> {
  const { name, party } = await loadCharacter(context, "maria");
  await appointOfficers(context, register);
  const fields = { name, "date-of-birth": "1988-04-17", "place-of-birth": hospital, mother: "Teresa Alvarez" };
  const maria = { number: mariasBirth, holders: [], entries: [{ kind: "entitled", name, key: party }], fields };
  await importOrThrow(context, register, [maria, ...Array.from({ length: 24 }, (_, index) => createOldBirth(index))]);

  const request = "files/certificate-request.txt";
  writeFileSync(context.resolvePath(request), `${name} asks for her birth certificate (invented for a demo).\n`);
  await apply(context, "maria", mariasBirth, "certify", "--instrument", request);
  await approveNewest(context, "deputy");
  await adopt(context, "B-124");
  await apply(context, "clerk", "B-102", "mark-deceased", "--add", "deceased");
  await approveNewest(context, "deputy");
  await declareBirth(context, "sam", "Nia Okafor", 9);
  await approveNewest(context, "clerk");
  await declareBirth(context, "parent", "Theo Lindgren", 3);
}

function createOldBirth(index: number): OldRecord {
  const mother = residentNameOf(index * 5);
  const child = residentNameOf(index * 3 + 1).split(" ")[0];
  const birthDate = new Date(Date.UTC(1989 + Math.floor(index * 1.5), 0, 1 + Math.floor(seededRandom(index) * 360)));
  const fields = {
    name: `${child} ${mother.split(" ")[1]}`,
    "date-of-birth": birthDate.toISOString().slice(0, 10),
    "place-of-birth": hospital,
    parent: mother,
  };
  return { number: `B-${101 + index}`, holders: [], fields };
}

function apply(context: DemoContext, role: CharacterRole, ...args: string[]): Promise<void> {
  return context.runOrThrow("register", "apply", register, ...args, "--key", keyFileOf(role), "--yes");
}

async function adopt(context: DemoContext, number: string): Promise<void> {
  const decree = "files/adoption-decree.txt";
  writeFileSync(context.resolvePath(decree), "A decree of adoption (invented for a demo).\n");
  const fields = ["name=June Whitfield", "mother=Carol Whitfield", "father=Owen Whitfield"];
  await apply(context, "judge", number, "adopt", "--set", ...fields, "--instrument", decree);
  for (const role of ["deputy", "senior"] as const) await approveNewest(context, role);
}

async function declareBirth(context: DemoContext, role: CharacterRole, child: string, daysAgo: number): Promise<void> {
  const { name } = await loadCharacter(context, role);
  const day = Temporal.Now.plainDateISO("UTC").subtract({ days: daysAgo }).toString();
  const fields = [`name=${child}`, `date-of-birth=${day}`, `place-of-birth=${hospital}`, `parent=${name}`];
  const entryArgs = ["--add", "entitled", "--to", keyFileOf(role), "--name", name];
  await apply(context, role, "new", "declare", "--assign", "--set", ...fields, ...entryArgs);
}

async function approveNewest(context: DemoContext, role: CharacterRole): Promise<void> {
  const client = createRegisterClient(context.getAdminConnection());
  const lists = await Promise.all(
    (["waiting", "received"] as const).map((state) => client.applications(register, { state })),
  );
  const newest = Math.max(...lists.flatMap(({ applications }) => applications.map(({ application }) => application)));
  await context.runOrThrow("register", "approve", register, String(newest), "--key", keyFileOf(role), "--yes");
}
