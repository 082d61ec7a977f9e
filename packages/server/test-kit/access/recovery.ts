/** A land register whose officer and senior officer can lose their passkeys, and the operator who recovers it. */
import assert from "node:assert/strict";
import { isAttestryError } from "@attestry/core";
import { createRegisterClient, type RegisterRecovery } from "@attestry/core/client";
import { createRecoveryClient, type RecoveryStatement } from "@attestry/core/internal/recovery";
import { recoverySignerOf } from "@attestry/core/internal/recovery-key";
import type { OfficeChange, SignWithPasskey, StaffClient } from "@attestry/core/internal/staff-client";
import { encodeStep, signApproval, writeApproval } from "@attestry/core/register";
import { acceptLink, type Member } from "../../../notary/test-kit/access/staff.ts";
import { createPerson, hashOf } from "../../../registers/test-kit/register.ts";

export const dayMs = 86_400_000;

export type Hired = Member & { readonly id: string };

export interface LostOffices {
  /** The new passkeys of Ana and Eva. */
  readonly successors: readonly [Member, Member];
  readonly changes: readonly OfficeChange[];
  /** Resolves with "done", or with the refusal's fault or code. */
  recover(changes?: readonly OfficeChange[]): Promise<string>;
}

export interface RecoveryScene {
  readonly ana: Hired;
  readonly eva: Hired;
  hire(name: string, ...roles: readonly string[]): Promise<Hired>;
  submit(statement: Omit<RecoveryStatement, "register">, sign: SignWithPasskey): Promise<RegisterRecovery>;
  state(): Promise<RegisterRecovery>;
  /** The operator ends both passkeys, and opens both links. */
  resetBoth(): Promise<LostOffices>;
}

export const signWithCode =
  (code: string): SignWithPasskey =>
  async (hash) => [writeApproval(await signApproval(hash, recoverySignerOf(code)))];

/** Hires Ana as the only officer and Eva as the only senior officer, and imports the titles T-1 and T-2. */
export async function setRecoveryScene(
  { url, token }: { readonly url: string; readonly token: string },
  staff: StaffClient,
): Promise<RecoveryScene> {
  const registers = createRegisterClient({ url, token });
  const recoveries = createRecoveryClient({ url });
  const hire: RecoveryScene["hire"] = async (name, ...roles) => {
    const { link, person } = await staff.invite(name, roles);
    return { ...(await acceptLink(url, link)), id: person.id };
  };
  const [ana, eva] = [await hire("Ana"), await hire("Eva")];
  const seats = (how: OfficeChange["how"], [officer, senior]: readonly [Member, Member]): OfficeChange[] => [
    { office: "officer", party: officer.party, how },
    { office: "senior", party: senior.party, how },
  ];
  await staff.appoint("land", seats("joins", [ana, eva]));
  const holders = [{ name: "A. Moreau", share: [1, 1] as const }];
  await registers.importRecords("land", { records: ["T-1", "T-2"].map((number) => ({ number, holders })) });
  return {
    ana,
    eva,
    hire,
    submit: (statement, sign) => recoveries.submit({ register: "land", ...statement }, sign),
    state: async () => (await recoveries.list()).find(({ register }) => register === "land") ?? assert.fail(),
    async resetBoth() {
      const reset = async ({ id }: Hired) => acceptLink(url, (await staff.resetPasskey(id)).link);
      const successors = [await reset(ana), await reset(eva)] as const;
      const changes = [...seats("leaves", [ana, eva]), ...seats("joins", successors)];
      const toFault = (error: unknown): string => {
        if (!isAttestryError(error)) throw error;
        return String(error.data?.["fault"] ?? error.code);
      };
      return {
        successors,
        changes,
        recover: (asked = changes) => staff.recover("land", asked).then(() => "done", toFault),
      };
    },
  };
}

/** The two approve an inheritance of the title T-1. */
export async function inherit(
  { url, token }: { readonly url: string; readonly token: string },
  officers: readonly Member[],
): Promise<void> {
  const registers = createRegisterClient({ url, token });
  const heir = createPerson();
  const from = { party: (await registers.record("land", "T-1")).holders[0]?.party ?? "" };
  const step = encodeStep({
    register: "land",
    rules: (await registers.rules("land")).hash,
    record: "T-1",
    version: 1,
    name: "inherit",
    applicant: heir.party,
    instruments: ["1".repeat(64)],
    at: { number: 0, time: 0 },
    change: [{ verb: "move", from, to: { party: heir.party }, share: [1, 1] }],
  });
  const lodged = await registers.apply("land", step, []);
  for (const { approve } of officers) await registers.approve("land", lodged.application, approve(hashOf(lodged)));
  const { reason } = await registers.approve("land", lodged.application, await heir.sign(hashOf(lodged)));
  assert.equal(reason, "NOTICE", "only the notice period is left");
}
