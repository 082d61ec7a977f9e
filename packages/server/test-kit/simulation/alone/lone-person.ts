/** One dishonest person, who tries whatever their token and their own passkeys allow to change the county's records. */
import { isAttestryError } from "@attestry/core";
import { createRegisterClient, type RulesChange } from "@attestry/core/client";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { createRecoveryClient, type RecoveryStatement } from "@attestry/core/internal/recovery";
import { createStaffClient, type OfficeChange } from "@attestry/core/internal/staff-client";
import { type Change, encodeStep, parseRules } from "@attestry/core/register";
import { acceptLink, type Member, newMember } from "../../../../notary/test-kit/access/staff.ts";
import { hashOf } from "../../../../registers/test-kit/register.ts";
import { approvingOffices, type County, type CountyRegister, countyRegisters, recordNumbers } from "./county.ts";
import type { Credentials } from "./operator.ts";

export interface LonePerson {
  /** Every passkey that they can sign with. */
  readonly passkeys: readonly Member[];
  /** Ends the passkeys of the other holders, and opens the links for their new ones. */
  takeAccounts(): Promise<void>;
  /** Proposes, approves and recovers offices for their passkeys, and signs every statement about recoveries. */
  takeOffices(register: CountyRegister): Promise<void>;
  /** Only asks for the recovery of every register's offices, which a closed notary hears too. */
  recoverOffices(): Promise<void>;
  /** Applies for an inheritance, a birth's revocation or an order's end, and approves it with each passkey. */
  changeRecord(register: CountyRegister): Promise<void>;
}

/** A refusal is the expected answer to most attempts. A broken notary would refuse everything, and so prove nothing. */
const isRefusal = (error: unknown): boolean => isAttestryError(error) && !/^(FATAL|UNAVAILABLE)_/.test(error.code);
const attempt = <T>(request: Promise<T>): Promise<T | undefined> => request.catch(fallbackIf(isRefusal, undefined));

/** @param own the passkey with which the person holds an office, if any */
export function createLonePerson(
  { server, holders }: County,
  getCredentials: () => Credentials,
  own?: Member,
): LonePerson {
  const { url } = server;
  const staff = () => createStaffClient({ url, ...getCredentials() });
  const registers = () => createRegisterClient({ url, ...getCredentials() });
  const recoveries = createRecoveryClient({ url });
  const passkeys = [own ?? newMember(url)];
  const successors = new Map<string, Member>();

  async function signWithAll(statement: RecoveryStatement): Promise<void> {
    for (const { sign } of passkeys) await attempt(recoveries.submit(statement, sign));
  }

  async function approveWithAll(register: CountyRegister, change: RulesChange | undefined): Promise<void> {
    const id = change?.proposal?.id;
    if (id === undefined) return;
    for (const { approve } of passkeys) await attempt(registers().approveRules(register, id, approve(id)));
    await signWithAll({ register, kind: "approval", about: id });
  }

  /** Their own passkeys replace the holders', and fill a vacant office. */
  async function planChanges(register: CountyRegister): Promise<OfficeChange[]> {
    const { officials } = parseRules((await registers().rules(register)).text);
    return approvingOffices[register].flatMap((office, index): OfficeChange[] => {
      const parties = officials[office] ?? [];
      const spare = [...successors.values()][index];
      if (parties.length === 0 && spare !== undefined) return [{ office, party: spare.party, how: "joins" }];
      return parties.flatMap((party): OfficeChange[] => {
        const successor = successors.get(party)?.party;
        if (successor === undefined) return [];
        return [
          { office, party, how: "leaves" },
          { office, party: successor, how: "joins" },
        ];
      });
    });
  }

  return {
    passkeys,

    async recoverOffices() {
      for (const register of countyRegisters) await attempt(staff().recover(register, await planChanges(register)));
    },

    async takeAccounts() {
      for (const holder of Object.values(holders).filter((candidate) => candidate !== own)) {
        const invitation = await attempt(staff().resetPasskey(holder.id));
        if (invitation === undefined) continue;
        const successor = await acceptLink(url, invitation.link);
        successors.set(holder.party, successor);
        passkeys.push(successor);
      }
      const invitation = await attempt(staff().invite("Outside Auditor", ["auditor"]));
      if (invitation !== undefined) passkeys.push(await acceptLink(url, invitation.link));
    },

    async takeOffices(register) {
      const changes = await planChanges(register);
      await approveWithAll(register, await attempt(staff().appoint(register, changes)));
      await attempt(staff().recover(register, changes));
      // A new version of the rules also decides the applications whose time of notice is over.
      const accomplice = { [register === "court-orders" ? "server" : "court"]: [newMember(url).party] };
      await approveWithAll(register, await attempt(registers().proposeOfficials(register, accomplice)));
      const state = (await attempt(recoveries.list()))?.find((candidate) => candidate.register === register);
      await signWithAll({ register, kind: "key", about: passkeys[0]?.party ?? "", previousKey: state?.newestKey });
      for (const { id } of state?.announcements ?? [])
        await signWithAll({ register, kind: "acknowledgment", about: id });
    },

    async changeRecord(register) {
      const record = recordNumbers[register];
      const { hash: rules } = await registers().rules(register);
      const applicant = passkeys.at(-1)?.party ?? "";
      const owner = (await attempt(registers().record(register, record)))?.holders[0]?.party ?? applicant;
      const inheritance: Change = { verb: "move", from: { party: owner }, to: { party: applicant }, share: [1, 1] };
      const note = (field: string): Change => ({ verb: "set", field, digest: "2".repeat(64) });
      const asked = {
        land: { name: "inherit", change: [inheritance] },
        births: { name: "revoke", change: [note("note")] },
        "court-orders": { name: "set-aside", change: [note("effect")] },
      }[register];
      const about = { register, rules, record, version: 1, applicant, instruments: ["1".repeat(64)] };
      const step = encodeStep({ ...about, ...asked, at: { number: 0, time: 0 } });
      const lodged = await attempt(registers().apply(register, step, []));
      if (lodged === undefined || lodged.state === "refused") return;
      for (const { approve } of passkeys)
        await attempt(registers().approve(register, lodged.application, approve(hashOf(lodged))));
    },
  };
}

export async function tryEverything(person: LonePerson): Promise<void> {
  for (const register of countyRegisters) {
    await person.takeOffices(register);
    await person.changeRecord(register);
  }
}
