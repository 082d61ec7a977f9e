/** The people in the stories about registers. */
import { createPerson, type Person } from "../register.ts";

export interface Party {
  readonly name: string;
  readonly party: string;
  /** A party that the register knows only by name cannot sign. */
  readonly sign?: Person["sign"];
  readonly office?: string;
}

export type Signer = Party & Person;

export const canSign = (person: Party): person is Signer => person.sign !== undefined;

const createCitizen = (name: string): Signer => ({ name, ...createPerson() });

export const ann = createCitizen("Ann Archer");
export const bob = createCitizen("Bob Baker");
export const bank = createCitizen("First Bank");

const offices = "officer senior surveyor court clerk conveyancer hospital judge appeal server recorder".split(" ");

/** Each office has three holders. Only the first has private business with the register. */
const officials: readonly Signer[] = offices.flatMap((office) =>
  [1, 2, 3].map((position) => ({ name: `${office} ${position}`, office, ...createPerson() })),
);

/** Hospitals and conveyancers send in their own cases, and do not see those of others. */
export const hasQueue = (person: Party): person is Signer =>
  canSign(person) && person.office !== "hospital" && person.office !== "conveyancer";

export const holdersOf = (office: string): Signer[] => officials.filter((person) => person.office === office);

export const official = (office: string, position = 1): Signer => holdersOf(office)[position - 1] as Signer;
