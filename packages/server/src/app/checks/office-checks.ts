/** The checks of the office: its name and address, its people, and its trust file. They need the running notary. */
import type { LedgerWait, RegisterRecovery } from "@attestry/core/client";
import { findVacancies, type RegisterParty, type Rules } from "@attestry/core/register";
import { isAdministrator, type Person, providerOf, type RecordedAction } from "@attestry/notary/internal/access";
import { toIsoTime } from "@attestry/platform/internal/system";
import { findHttpsProblem } from "./check-tls.ts";
import { warningSeconds } from "./expiry.ts";
import type { CheckItem, CheckResult, Checks } from "./finding.ts";
import { checkRecovery } from "./recovery-check.ts";

export interface OfficeSubject {
  /** Seconds of Unix time. */
  readonly now: number;
  readonly agencyName: string | undefined;
  readonly timeZone: string | undefined;
  readonly publicUrl: string | undefined;
  /** Whether the notary itself speaks TLS. */
  readonly hasTls: boolean;
  /** What the checks of the process have found, among them those of its certificate. */
  readonly processItems: readonly CheckItem[];
  /** The labels of its OpenID providers. */
  readonly providerLabels: readonly string[];
  readonly providerIds: readonly string[];
  /** The staff's passkeys that were made for another host name. */
  readonly strandedPasskeys: ReadonlySet<RegisterParty>;
  listPeople(): Promise<readonly Person[]>;
  listRules(): readonly Rules[];
  listLedgerWaits(): readonly { readonly rules: Rules; readonly wait: LedgerWait }[];
  listRecoveries(): Promise<readonly RegisterRecovery[]>;
  /** SHA-256 of the trust file as it would be made now, in hexadecimal. */
  readTrustFingerprint(): Promise<string>;
  findLastPublication(): Promise<RecordedAction | undefined>;
}

export const officeChecks: Checks<OfficeSubject> = {
  name: ({ agencyName: about }) => (about === undefined ? { code: "name-missing" } : { code: "name-set", about }),

  "time-zone": ({ timeZone: about }) => (about === undefined ? { code: "zone-missing" } : { code: "zone-set", about }),

  https({ publicUrl, hasTls, processItems }) {
    if (publicUrl === undefined) return { code: hasTls ? "https-unnamed" : "https-missing" };
    if (!publicUrl.startsWith("https:")) return { code: "https-off", about: publicUrl };
    const problem = findHttpsProblem(processItems);
    if (problem !== undefined) return { code: "https-unconfirmed", about: publicUrl, problem };
    return { code: "https-on", about: publicUrl };
  },

  async staff(office) {
    const { providerLabels: names } = office;
    const count = (await listPeopleWithPasskeys(office)).length;
    if (count > 0) return { code: "staff-present", count };
    if (names.length === 0) return { code: "staff-missing" };
    return { code: (await listProviderUsers(office)).length > 0 ? "staff-by-provider" : "staff-untried", names };
  },

  async admins(office) {
    const { providerLabels: names } = office;
    const providerAdmins = (await listProviderUsers(office)).filter(({ roles }) => roles.includes("administrator"));
    const count = (await listPeopleWithPasskeys(office)).filter(isAdministrator).length + providerAdmins.length;
    if (count > 1) return { code: "admins-several", count };
    if (names.length > 0) return { code: "admins-by-provider", names };
    return { code: count === 1 ? "admins-one" : "admins-missing" };
  },

  officers: async (office) =>
    (await listRulesWithWorkingKeys(office)).map((rules): CheckResult => {
      const [about, names] = [rules.register, listVacantOffices(rules)];
      return names.length > 0 ? { code: "officers-missing", about, names } : { code: "officers-appointed", about };
    }),

  deputies: async (office) =>
    (await listRulesWithWorkingKeys(office)).map((rules): CheckResult => {
      if (listVacantOffices(rules).length > 0) return { code: "deputies-waiting", about: rules.register };
      const holders = Object.values(rules.officials).flat();
      const vacancies = holders.flatMap((party) => listVacantOffices(withoutKeys(rules, new Set([party]))));
      const [about, names] = [rules.register, [...new Set(vacancies)]];
      return names.length > 0 ? { code: "deputies-missing", about, names } : { code: "deputies-appointed", about };
    }),

  "ledger-members": ({ listLedgerWaits }) =>
    listLedgerWaits().map(({ rules, wait }): CheckResult => {
      const { members: names, needed: count, message: problem } = wait;
      return { code: "members-awaited", about: rules.register, names, count, problem };
    }),

  recovery: async ({ listRecoveries }) => (await listRecoveries()).flatMap(checkRecovery),

  holidays: ({ listRules, now }) =>
    listRules().flatMap(({ register: about, holidays }): CheckResult[] => {
      const lastHoliday = holidays.toSorted().at(-1);
      if (lastHoliday === undefined) return [];
      const time = Date.parse(lastHoliday) / 1000;
      return time - now < warningSeconds
        ? [{ code: "holidays-ending", about, deadline: toIsoTime(time), deadlineDay: lastHoliday }]
        : [];
    }),

  async "trust-file"({ readTrustFingerprint, findLastPublication }) {
    const publication = await findLastPublication();
    if (publication === undefined) return { code: "trust-unpublished" };
    const isCurrent = publication.facts["fingerprint"] === (await readTrustFingerprint());
    const about = String(publication.facts["address"]);
    return { code: isCurrent ? "trust-published" : "trust-outdated", about, time: toIsoTime(publication.time) };
  },
};

async function listPeopleWithPasskeys({ listPeople, strandedPasskeys }: OfficeSubject): Promise<Person[]> {
  return (await listPeople()).filter(({ party }) => party !== undefined && !strandedPasskeys.has(party));
}

/** Those who have signed in through one of today's providers, and still have a role. */
async function listProviderUsers({ listPeople, providerIds }: OfficeSubject): Promise<Person[]> {
  return (await listPeople()).filter(
    (person) => providerIds.includes(providerOf(person) ?? "") && person.roles.length > 0,
  );
}

/** The rules still name an officer whose passkey has ended, until the others approve a successor. */
async function listRulesWithWorkingKeys({ listPeople, listRules, strandedPasskeys }: OfficeSubject): Promise<Rules[]> {
  const formerParties = (await listPeople()).flatMap((person) => person.formerParties);
  return listRules().map((rules) => withoutKeys(rules, new Set([...formerParties, ...strandedPasskeys])));
}

function withoutKeys(rules: Rules, parties: ReadonlySet<RegisterParty>): Rules {
  const officials = Object.entries(rules.officials).map(
    ([office, holders]) => [office, holders.filter((party) => !parties.has(party))] as const,
  );
  return { ...rules, officials: Object.fromEntries(officials) };
}

/** The offices that amend a register's rules are also those that decide its everyday steps. */
const listVacantOffices = (rules: Rules): string[] => [...new Set(findVacancies(rules, rules.amend).flat())];
