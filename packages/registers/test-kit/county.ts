/** A notary whose three registers have officials and records, and steps with real values behind their hashes. */
import { randomBytes } from "node:crypto";
import { encodeBase64Url } from "@attestry/core";
import {
  type ApplicationState,
  createRegisterClient,
  type RegisterClient,
  type RegisterValue,
} from "@attestry/core/client";
import { type Change, encodeStep, fieldDigest } from "@attestry/core/register";
import type { TestServer } from "../../server/test-kit/notary.ts";
import { createPerson, hashOf, type Person } from "./register.ts";

const names = [
  "officer",
  "senior",
  "clerk",
  "hospital",
  "otherHospital",
  "conveyancer",
  "otherConveyancer",
  "lender",
  "judge",
  "mother",
  "neighbour",
  "owner",
  "buyer",
  "stranger",
] as const;
export type People = Readonly<Record<(typeof names)[number], Person>>;

export function createPeople(): People {
  return Object.fromEntries(names.map((name) => [name, createPerson()])) as People;
}

export interface Request {
  /** Register, record and step. */
  readonly about: readonly [string, string, string];
  readonly change?: readonly Change[];
  /** SHA-256 of the supporting document. */
  readonly instrument?: string;
  /** The names behind the hashes in `change`. */
  readonly names?: readonly RegisterValue[];
  /** Fields to set. */
  readonly set?: Readonly<Record<string, string>>;
  /** Whether the register assigns the record's number. The step must then name the record `new`. */
  readonly assign?: boolean;
  /** The version of a record that is sealed from staff. */
  readonly version?: number;
}

export interface County {
  /** A client with every role. */
  readonly admin: RegisterClient;
  readonly anybody: RegisterClient;
  /** The first person applies without a pass; all sign in turn. */
  apply(request: Request, ...people: readonly [Person, ...Person[]]): Promise<ApplicationState>;
}

export function countyAt({ url, token }: Pick<TestServer, "url" | "token">): County {
  const admin = createRegisterClient({ url, token });
  const anybody = createRegisterClient({ url });
  return {
    admin,
    anybody,
    async apply(
      {
        about: [register, record, name],
        change = [],
        names: nameValues = [],
        set = {},
        assign,
        version: sealedVersion = 0,
        instrument = "1".repeat(64),
      },
      ...people
    ) {
      const values: RegisterValue[] = [...nameValues];
      const fields = Object.entries(set).map(([field, value]): Change => {
        const salt = randomBytes(16);
        values.push({ salt: encodeBase64Url(salt), field, value });
        return { verb: "set", field, digest: fieldDigest(salt, field, value) };
      });
      const { version } = await admin.record(register, record).catch(() => ({ version: sealedVersion }));
      const about = { register, rules: (await anybody.rules(register)).hash, record, version, name };
      const by = { instruments: [instrument], applicant: people[0].party, at: { number: 0, time: 0 } };
      let state = await anybody.apply(
        register,
        encodeStep({ ...about, change: [...change, ...fields], ...by }),
        values,
        { assign },
      );
      for (const { sign } of people)
        state = await anybody.approve(register, state.application, await sign(hashOf(state)));
      return state;
    },
  };
}

/** Fills the offices, and imports the births B1 (the mother's child), B2 (the neighbour's) and the owner's title 1. */
export async function populate({ admin }: County, people: People): Promise<void> {
  const { officer, senior, clerk, hospital, judge, mother, neighbour, owner } = people;
  const { otherHospital, conveyancer, otherConveyancer } = people;
  const offices = { officer: [officer.party], senior: [senior.party], court: [judge.party] };
  await admin.proposeOfficials("land", { ...offices, conveyancer: [conveyancer.party, otherConveyancer.party] });
  await admin.proposeOfficials("births", {
    ...offices,
    clerk: [clerk.party],
    hospital: [hospital.party, otherHospital.party],
  });
  await admin.proposeOfficials("court-orders", { judge: [judge.party], clerk: [clerk.party] });
  const births = [mother, neighbour].map(({ party }, at) => ({
    number: `B${at + 1}`,
    holders: [],
    entries: [{ kind: "entitled", key: party }],
    fields: { name: `Child ${at + 1}` },
  }));
  await admin.importRecords("births", { records: births });
  const holders = [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }];
  const title = {
    number: "1",
    holders,
    parcels: [{ number: "P1" }],
    fields: { place: "Mill Lane 3", price: "90,000" },
  };
  await admin.importRecords("land", { records: [title] });
}

export const opening: Change = { verb: "open", holders: [] };
export const adoption: readonly Change[] = [
  { verb: "close" },
  { verb: "link", kind: "adoption", digest: "7".repeat(64) },
];
