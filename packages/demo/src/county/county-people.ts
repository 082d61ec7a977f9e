/** The county's people. All of them are invented. */
import { generateKeyPairSync } from "node:crypto";
import type { Signer } from "@attestry/core";
import { partyOf, type RegisterParty } from "@attestry/core/register";
import { createThreadSigner, openOrCreateSigner } from "@attestry/server/keys";
import type { DemoContext } from "../stage/demo-context.ts";
import type { DoorName } from "../stage/office-protocol.ts";

export interface Person {
  readonly name: string;
  readonly signer: Signer;
  readonly party: RegisterParty;
}

/** The people whom a visitor can play. Their keys are files in `people/`. */
export const characterNames = {
  maria: "Maria Alvarez",
  sam: "Sam Okafor",
  eleanor: "Eleanor Whitfield",
  parent: "Ingrid Lindgren",
  insider: "Victor Crane",
  registrar: "Ruth Chen",
  deputy: "Nora Kessler",
  senior: "Walter Boyd",
  seniorDeputy: "Hector Salas",
  judge: "Amara Singh",
  magistrate: "Calvin Moss",
  clerk: "Leo Fontaine",
  courtClerk: "June Abernathy",
  custodian: "Denise Harmon",
  auditor: "Priya Raman",
  administrator: "Tom Becker",
  bank: "Larkspur Savings Bank",
  builder: "Prairie Homes LLC",
  recorder: "Larkspur County Recorder",
  sheriff: "Larkspur County Sheriff",
  camera: "Body camera 12",
  secondCamera: "Body camera 14",
  bus: "Bus 9",
  drone: "Drone 3",
} as const;

export type CharacterRole = keyof typeof characterNames;

const recorderRoles = ["registrar:land", "registrar:births", "registrar:instruments"];
const courtRoles = ["registrar:court-orders"];

/** The staff, with their roles at the notary. Each one's key file is also their passkey. */
export const staffRoles: Readonly<Partial<Record<CharacterRole, readonly string[]>>> = {
  registrar: recorderRoles,
  deputy: [...recorderRoles, "registrar:annex"],
  senior: [...recorderRoles, "registrar:annex", "administrator"],
  seniorDeputy: recorderRoles,
  judge: courtRoles,
  magistrate: courtRoles,
  clerk: [...courtRoles, "registrar:births"],
  courtClerk: [...courtRoles, "registrar:births"],
  custodian: ["custodian"],
  auditor: ["auditor"],
  administrator: ["administrator"],
};

/** Whom a visitor plays behind each door. The citizen has a passkey too, but no account. */
export const doorCharacters: Readonly<Record<DoorName, CharacterRole>> = {
  citizen: "maria",
  clerk: "registrar",
  deputy: "deputy",
  custodian: "custodian",
  auditor: "auditor",
};

export function keyFileOf(role: CharacterRole): string {
  return `people/${role}.pem`;
}

/** Creates the key at the first call. */
export async function loadCharacter(context: DemoContext, role: CharacterRole): Promise<Person> {
  const signer = await openOrCreateSigner(context.resolvePath(keyFileOf(role)));
  return { name: characterNames[role], signer, party: partyOf(signer.publicKey) };
}

const givenNames = `Ada Ben Carmen Dev Elena Felix Grace Hugo Imani Jonas Keiko Luis Mina Noah Olga Pablo Quinn Rosa
  Stefan Tara Umar Vera Wen`.split(/\s+/);
const familyNames = `Abbott Baptiste Castillo Dubois Eriksen Farah Greene Haddad Ito Jensen Kowalski Lindqvist Moreau
  Nguyen Ortiz Patel Reyes Sandoval Tanaka Underhill Vasquez Weiss Yilmaz Zimmer Novak Brennan Osei Park Rossi`.split(
  /\s+/,
);

/** Each number below 667 gets a different name, because the lengths of the two lists have no common divisor. */
export function residentNameOf(number: number): string {
  return `${givenNames[number % givenNames.length]} ${familyNames[(number * 7) % familyNames.length]}`;
}

/** A resident whose key is discarded once the county is created. */
export function createResident(number: number): Person {
  const signer = createThreadSigner(generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey);
  return { name: residentNameOf(number), signer, party: partyOf(signer.publicKey) };
}
