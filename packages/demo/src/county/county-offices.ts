/** Who holds which office, and what the offices certify. */
import { createRegisterClient } from "@attestry/core/client";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import { createRecoveryCode, recoverySignerOf } from "@attestry/core/internal/recovery-key";
import { partyOf, type RegisterParty, signApproval, writeApproval } from "@attestry/core/register";
import type { DemoContext } from "../stage/demo-context.ts";
import { type CharacterRole, characterNames, loadCharacter } from "./county-people.ts";

/** Each office has two holders, so that a lost passkey stops no work. */
const officers = ["registrar", "deputy"] as const;
const seniors = ["senior", "seniorDeputy"] as const;
const judges = ["judge", "magistrate"] as const;
const clerks = ["clerk", "courtClerk"] as const;

type RegisterName = "land" | "births" | "court-orders" | "instruments" | "annex";

const holdersByRegister: Record<RegisterName, Record<string, readonly CharacterRole[]>> = {
  land: { officer: officers, senior: seniors, court: judges },
  births: { officer: officers, senior: seniors, clerk: clerks, court: judges },
  "court-orders": { judge: judges, clerk: clerks },
  instruments: { recorder: seniors },
  annex: { recorder: seniors },
};

const keySignersByRegister: Readonly<Record<string, readonly CharacterRole[]>> = {
  land: ["registrar", "senior"],
  births: ["registrar", "senior"],
  "court-orders": ["judge", "clerk"],
  instruments: seniors,
  annex: seniors,
};

export async function appointOfficers(context: DemoContext, register: RegisterName): Promise<void> {
  const officials: Record<string, RegisterParty[]> = {};
  const names: Record<RegisterParty, string> = {};
  for (const [office, roles] of Object.entries(holdersByRegister[register])) {
    const holders = await Promise.all(roles.map((role) => loadCharacter(context, role)));
    officials[office] = holders.map(({ party }) => party);
    for (const { party, name } of holders) names[party] = name;
  }
  await createRegisterClient(context.getAdminConnection()).proposeOfficials(register, officials, names);
}

/** The invented county has no safe, so the keys' codes are thrown away. */
export async function makeRecoveryKeys(context: DemoContext): Promise<void> {
  const client = createRecoveryClient(context.getAdminConnection());
  for (const { register, needsKey, key, newestKey: previousKey } of await client.list()) {
    if (!needsKey || key !== undefined) continue;
    const about = partyOf(recoverySignerOf(createRecoveryCode()).publicKey);
    for (const role of keySignersByRegister[register] ?? []) {
      const { signer } = await loadCharacter(context, role);
      await client.submit({ register, kind: "key", about, previousKey }, async (hash) => [
        writeApproval(await signApproval(hash, signer)),
      ]);
    }
  }
}

const sentence = {
  en: "{agency} certifies under its seal that this is a true and correct copy from record {number}, which is kept in this office.",
  es: "{agency} certifica bajo su sello que esta es una copia fiel y exacta de la inscripción {number}, que se conserva en esta oficina.",
};
const recorder = {
  en: `${characterNames.senior}, County Recorder`,
  es: `${characterNames.senior}, registrador del condado`,
};
const clerkOfCourt = {
  en: `${characterNames.courtClerk}, Clerk of Court`,
  es: `${characterNames.courtClerk}, secretaria del tribunal`,
};

export async function setCertifyingSentences(context: DemoContext): Promise<void> {
  const client = createRegisterClient(context.getAdminConnection());
  for (const register of Object.keys(holdersByRegister)) {
    const profile = JSON.parse((await client.profile(register)).text) as object;
    const custodian = register === "court-orders" ? clerkOfCourt : recorder;
    const papers = { extract: sentence, certificate: sentence, copy: sentence, custodian };
    await client.proposeProfile(register, `${JSON.stringify({ ...profile, papers }, undefined, 2)}\n`);
  }
}
