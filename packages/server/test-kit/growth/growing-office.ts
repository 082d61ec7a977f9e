/** An office with every feature, and what its tasks have in common. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { createVaultClient, type VaultClient } from "@attestry/core/client";
import { type Discloser, startDiscloser } from "../../../evidence/test-kit/disclosure.ts";
import { type MailServer, startMailServer } from "../../../notary/test-kit/mail.ts";
import { firstCheckDelaySeconds } from "../../../registers/src/alerts/queue-check.ts";
import { defaultStrangerLimits } from "../../../registers/src/store/state/stranger-quota.ts";
import { type Office, officeAt } from "../../../registers/test-kit/counter.ts";
import { inventName } from "../../../registers/test-kit/name-pairs.ts";
import { fillOffices, type RegisterStage } from "../../../registers/test-kit/register.ts";
import type { Json } from "../http/programs.ts";
import { type ObjectJson, randomContent } from "../http/vault.ts";
import { temporaryFolder } from "../notary.ts";
import { postponeJobs } from "./postpone-jobs.ts";
import { type SignOnProvider, startSignOnProvider } from "./sign-on-provider.ts";

/** The register that gets a night again and again. Its feed has the same name. */
export const fedRegister = "archive";

/** Work that can be repeated, by its name. It throws if the notary refuses it. */
export type Tasks = Readonly<Record<string, () => Promise<unknown>>>;

/** The work of one part of the product. All of it is measured. */
export interface Work {
  /** Each of these adds one item to some collections, and is repeated until they have the wanted size. */
  readonly filling: Tasks;
  readonly others: Tasks;
  /** Adds items at once. It runs at each size, after the tasks are measured and before the other routes are. */
  readonly fillBeforeRoutes?: () => Promise<void>;
}

export interface GrowingOffice {
  readonly t: TestContext;
  readonly server: Discloser;
  /** The address, and the token that has every role. */
  readonly contact: { readonly url: string; readonly token: string };
  readonly smtp: MailServer;
  readonly signOn: SignOnProvider;
  readonly feedsFolder: string;
  readonly vault: VaultClient;
  readonly counter: Office;
  readonly land: Omit<RegisterStage, "server">;
  newNumber(): number;
  newName(): string;
  storeExhibit(): Promise<ObjectJson>;
  /** Starts another register from the template of instruments. */
  addCounterRegister(name: string): Promise<void>;
  /** These two throw if the notary refuses. */
  get(path: string, token?: string): Promise<Buffer>;
  post(path: string, body: object, token?: string): Promise<Json>;
}

export async function readSuccess(response: Response): Promise<Buffer> {
  const body = Buffer.from(await response.arrayBuffer());
  if (!response.ok) assert.fail(`${response.url}: ${response.status} ${body}`);
  return body;
}

export async function startGrowingOffice(t: TestContext): Promise<GrowingOffice> {
  postponeJobs(t);
  const smtp = await startMailServer(t);
  const data = temporaryFolder(t);
  smtp.configure(data, { alerts: true });
  const signOn = await startSignOnProvider(t, data);
  const feedsFolder = temporaryFolder(t);
  // The first check of all recent alerts is then due at once, before anything is measured.
  let clockLagMs = 2000 * firstCheckDelaySeconds;
  const server = await startDiscloser(t, {
    data,
    feedsFolder,
    clock: () => Date.now() - clockLagMs,
    registers: ["instruments", "land", "licenses", "court-orders"],
    strangerLimits: { ...defaultStrangerLimits, dailyMailsPerNetwork: 1000 },
    alertNetworks: ["127.0.0.1"],
  });
  clockLagMs = 0;
  signOn.admit(server.url);
  const contact = { url: server.url, token: server.token };
  const counter = officeAt(server.url, server.token);
  let lastNumber = 0;
  return {
    t,
    server,
    contact,
    smtp,
    signOn,
    feedsFolder,
    vault: createVaultClient(contact),
    counter,
    land: await fillOffices(server),
    newNumber: () => ++lastNumber,
    newName: () => `${inventName(++lastNumber)}, ${inventName(++lastNumber)}`,
    storeExhibit: () => server.store(randomContent(20), { subject: `exhibit ${++lastNumber}` }),
    async addCounterRegister(register) {
      const templates = await counter.staff.templates();
      const { rules, profile } = templates.find(({ name }) => name === "instruments") ?? assert.fail();
      const rename = (text = ""): string => JSON.stringify({ ...JSON.parse(text), register });
      await counter.staff.proposeRules(register, rename(rules), rename(profile));
    },
    get: async (path, token = server.token) => readSuccess(await server.ask("GET", path, { token })),
    post: async (path, body, token = server.token) =>
      JSON.parse(String(await readSuccess(await server.ask("POST", path, { body, token }))) || "{}"),
  };
}
