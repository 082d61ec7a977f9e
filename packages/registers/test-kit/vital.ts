/** An office of vital records: births, deaths, and the steps that its tests repeat. */
import assert from "node:assert/strict";
import type { ApplicationState } from "@attestry/core/client";
import { removedValue } from "@attestry/core/internal/register";
import { type Change, parseRules } from "@attestry/core/register";
import type { TestServer } from "../../server/test-kit/notary.ts";
import { type County, countyAt, opening, type People, type Request } from "./county.ts";
import { hashOf, type Person } from "./register.ts";

type Fields = Readonly<Record<string, string>>;

export interface VitalOffice extends County {
  /** As `apply`, and the step must be registered. */
  take(request: Request, ...people: readonly [Person, ...Person[]]): Promise<ApplicationState>;
  /** The mother declares the birth, and the office registers it by that step. */
  registerBirth(number: string, fields: Fields, step?: string): Promise<void>;
  /** Ends the mother's right to certificates, gives it to the neighbor, and removes the fields that are not given. */
  adopt(number: string, fields: Fields, instrument?: string): Promise<ApplicationState>;
  /** Orders a certificate at the counter, and returns it. */
  certify(number: string, language?: "en" | "es"): Promise<Uint8Array>;
  registerDeath(number: string, fields: Fields): Promise<void>;
  /** Proposes the template's new rules, and has every one of these officials approve them. */
  approveUpdate(register: string, ...approvers: readonly Person[]): Promise<void>;
  approve(register: string, application: number, person: Person): Promise<ApplicationState>;
}

export const daysAgo = (days: number): string => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10);

export async function appointVitalOfficials({ admin }: County, people: People): Promise<void> {
  const offices = { clerk: [people.clerk.party], officer: [people.officer.party] };
  await admin.proposeOfficials("births", { ...offices, senior: [people.senior.party], court: [people.judge.party] });
  if ((await admin.registers()).some(({ name }) => name === "deaths")) await admin.proposeOfficials("deaths", offices);
}

export function vitalOfficeAt(server: Pick<TestServer, "url" | "token">, people: People): VitalOffice {
  const { officer, senior, clerk, judge, mother, neighbour } = people;
  const county = countyAt(server);
  const { admin, anybody } = county;
  const take: VitalOffice["take"] = async (request, ...signers) => {
    const application = await county.apply(request, ...signers);
    assert.equal(application.state, "registered", `${request.about.join(" ")}: ${application.message}`);
    return application;
  };
  const entitle = ({ party }: Person): Change => ({ verb: "add", kind: "entitled", party });
  return {
    ...county,
    take,
    async registerBirth(number, set, step = "register") {
      await take({ about: ["births", number, "declare"], change: [opening, entitle(mother)], set }, mother, clerk);
      await take({ about: ["births", number, step] }, clerk, ...(step === "register" ? [] : [senior]), officer);
    },
    async adopt(number, fields, instrument) {
      const record = await admin.record("births", number);
      const ended = record.entries.flatMap(({ id, kind }): Change[] =>
        kind === "entitled" ? [{ verb: "end", entry: id }] : [],
      );
      const removed = record.fields.filter(({ name }) => ["mother", "father", "parent", "note"].includes(name));
      const set = { ...Object.fromEntries(removed.map(({ name }) => [name, removedValue])), ...fields };
      const request = { change: [...ended, entitle(neighbour)], set, ...(instrument && { instrument }) };
      return take({ about: ["births", number, "adopt"], ...request }, judge, senior, officer);
    },
    async certify(number, language = "en") {
      await take({ about: ["births", number, "certify-on-paper"] }, clerk, officer);
      return admin.certificate("births", number, language);
    },
    async registerDeath(number, fields) {
      const set = { "date-of-death": daysAgo(2), ...fields };
      await take({ about: ["deaths", number, "report-on-paper"], change: [opening], set }, clerk);
      await take(
        { about: ["deaths", number, "attest"], set: { cause: "Pneumonia", "certified-by": "Dr. Lee" } },
        clerk,
      );
      await take({ about: ["deaths", number, "register"] }, officer);
    },
    async approveUpdate(register, ...approvers) {
      const { proposal } = await admin.proposeRulesUpdate(register);
      assert.ok(proposal, "the officers must approve");
      for (const { sign } of approvers) await anybody.approveRules(register, proposal.id, await sign(proposal.id));
      assert.equal(parseRules((await anybody.rules(register)).text).draft, proposal.id);
    },
    approve: async (register, application, { sign }) =>
      anybody.approve(register, application, await sign(hashOf(await admin.application(register, application)))),
  };
}
