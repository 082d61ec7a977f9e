/** A registry office: a notary with its portal and mail server, and staff who have one role or office each. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { isAttestryError } from "@attestry/core";
import { type ApplicationState, createRegisterClient, type RegisterClient } from "@attestry/core/client";
import { parseRules, shippedRules } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { type MailServer, startMailServer } from "../../../notary/test-kit/mail.ts";
import { loadTemplates } from "../../../registers/src/store/state/templates.ts";
import { approveLedger } from "../../../registers/test-kit/approve-ledger.ts";
import { clientOf, hashOf, tokenWith } from "../../../registers/test-kit/register.ts";
import { type TestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { startPortal } from "../browser.ts";
import { type PasskeyHolder, passkeyHolder } from "../passkeys.ts";
import { startChain } from "./chain.ts";
import { citizens, holderOf, officials, type Who } from "./moves.ts";

export interface Office {
  readonly server: TestServer;
  readonly isOnLedger: boolean;
  /** The address at which passkeys work. */
  readonly site: string;
  readonly smtp: MailServer;
  /** The folder with each person's key as `NAME.pem`, and the registrar's token as `registrar.token`. */
  readonly home: string;
  readonly people: Readonly<Record<Who, PasskeyHolder>>;
  readonly anybody: RegisterClient;
  readonly registrar: RegisterClient;
  readonly administrator: RegisterClient;
  /** Returns the application once it no longer waits for the ledger. */
  settled(register: string, application: number): Promise<ApplicationState>;
  /** Moves the clocks of the notary and its ledger past every period of notice. Sessions expire. */
  passNotices(): Promise<void>;
  /** Makes the notary decide the application again now, as it does every quarter of an hour. */
  reconsider(register: string, application: number, signer: PasskeyHolder): Promise<ApplicationState>;
}

export interface OfficeOptions {
  /** The address of a PostgreSQL database. Default: the embedded storage. */
  readonly database?: string | undefined;
  readonly isOnLedger: boolean;
}

export async function openOffice(t: TestContext, { database, isOnLedger }: OfficeOptions): Promise<Office> {
  const data = temporaryFolder(t);
  const home = temporaryFolder(t);
  const smtp = await startMailServer(t);
  smtp.configure(data, { alerts: true });
  let ahead = 0;
  const chain = isOnLedger ? await startChain(t) : undefined;
  const server = await startPortal(t, {
    data,
    registers: [...loadTemplates().keys()],
    agency: { name: "Kent County Recorder" },
    clock: () => Date.now() + ahead * 1000,
    ...(database !== undefined && { database }),
    ...(chain && { anchoring: [chain.ledger], ledgerRegisters: [...shippedRules.keys()] }),
  });
  const { url } = server;
  const token = await tokenWith(server, "registrar");
  const anybody = createRegisterClient({ url });
  const registrar = createRegisterClient({ url, token });
  const administrator = createRegisterClient({ url, token: await tokenWith(server, "administrator") });
  const people = Object.fromEntries(
    [...officials, ...citizens].map((who) => [who, passkeyHolder()]),
  ) as Office["people"];
  writeFileSync(join(home, "registrar.token"), token, { mode: 0o600 });
  for (const [who, { passkey }] of Object.entries(people))
    writeFileSync(join(home, `${who}.pem`), passkey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });

  const appoint = async (register: string, offices: Readonly<Record<string, readonly Who[]>>): Promise<void> => {
    if (isOnLedger && register === "land")
      await eventually(
        () => anybody.rules(register),
        ({ text }) => text.includes('"ledger"'),
      );
    const parties = Object.entries(offices).map(([office, held]) => [office, held.map((who) => people[who].party)]);
    await administrator.proposeOfficials(register, Object.fromEntries(parties), {
      [people.clerk.party]: "Carmen Vega",
    });
    if (isOnLedger && register !== "land" && shippedRules.has(register)) {
      const { amend } = parseRules((await anybody.rules(register)).text);
      const approvers = amend.flatMap(([office = ""]) => offices[office]?.slice(0, 1) ?? []).map((who) => people[who]);
      await approveLedger(anybody, register, approvers);
    }
    await eventually(
      () => anybody.proposals(register),
      (open) => open.length === 0,
    );
  };
  const common = { senior: ["senior"], clerk: ["clerk"], court: ["judge"] } as const;
  await appoint("land", { ...common, officer: ["officer"], surveyor: ["surveyor"] });
  await appoint("births", { ...common, officer: ["officer", "deputy"], hospital: ["hospital"] });
  await appoint("court-orders", { judge: ["judge"], clerk: ["clerk"], server: ["server"] });
  for (const { name, rules } of loadTemplates().values()) {
    const offices = Object.keys(parseRules(rules).officials).filter((office) => office !== "keeper");
    if (!shippedRules.has(name)) await appoint(name, Object.fromEntries(offices.map((one) => [one, [holderOf(one)]])));
  }
  // A walk's wedding has a fixed day, long before its license.
  const marriages = JSON.parse(loadTemplates().get("marriages")?.profile ?? "");
  const term = { earlier: "state licensed", later: "date-of-marriage", otherwise: "allow", text: "Any day will do." };
  await administrator.proposeProfile(
    "marriages",
    JSON.stringify({ ...marriages, comparisons: { "license-term": term } }),
  );

  // Only a tax depends on a price, which a walk corrects.
  const instruments = JSON.parse(loadTemplates().get("instruments")?.profile ?? "");
  const rate = { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] };
  instruments.fees.items.push({ label: { en: "Transfer tax" }, for: ["record"], amount: 0, rate });
  await administrator.proposeProfile("instruments", JSON.stringify(instruments));

  // A step that seals a birth, or opens it, is then hidden from registrars, and the judge who signed it still sees it.
  const readApplication = (register: string, application: number): Promise<ApplicationState> =>
    registrar.application(register, application).catch((error: unknown) => {
      if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error;
      return clientOf(server, people.judge).application(register, application);
    });
  const settled: Office["settled"] = (register, application) =>
    eventually(
      () => readApplication(register, application),
      ({ state, reason }) => state !== "waiting" || reason !== undefined,
    );
  return {
    server,
    isOnLedger,
    site: url.replace("127.0.0.1", "localhost"),
    smtp,
    home,
    people,
    anybody,
    registrar,
    administrator,
    settled,
    async passNotices() {
      const seconds = 50 * 86_400;
      await chain?.passTime(seconds);
      ahead += seconds;
    },
    async reconsider(register, application, { sign }) {
      const approval = await sign(hashOf(await registrar.application(register, application)));
      await anybody.approve(register, application, approval).catch((error: unknown) => {
        // The notary may already have decided this application while it decided another one.
        if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
      });
      return settled(register, application);
    },
  };
}
