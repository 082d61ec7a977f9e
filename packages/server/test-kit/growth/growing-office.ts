/** An office whose collections can be filled to any size. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { encodeBase64Url, encodeCoseKey } from "@attestry/core";
import { createAccessClient, createDeviceClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { firstCheckDelaySeconds } from "../../src/features/registers/alerts/queue-check.ts";
import { defaultStrangerLimits } from "../../src/features/registers/store/state/stranger-quota.ts";
import { type Discloser, startDiscloser, wishFor } from "../disclosure.ts";
import { randomContent } from "../http/vault.ts";
import { startMailServer } from "../mail.ts";
import { createIssuer, temporaryFolder } from "../notary.ts";
import { createPerson, fillOffices } from "../register.ts";
import { officeAt } from "../registers/counter.ts";
import { inventName } from "../registers/name-pairs.ts";
import type { Parameters } from "../simulation/withdrawals/world.ts";

/** Everyday work that adds something new each time, by the routes that it calls. */
type Tasks = Readonly<Record<string, () => Promise<unknown>>>;

export interface Targets {
  /** Values for a route's parameters and members, by their names. */
  valuesFor(template: string): Parameters;
  readonly tasks: Tasks;
}

export interface GrowingOffice {
  readonly server: Discloser;
  /** Adds to every collection until it has that many items. */
  fillTo(size: number): Promise<void>;
  /** Adds one item of each kind to aim requests at. */
  addTargets(): Promise<Targets>;
  /** The work that fills the collections. */
  readonly tasks: Tasks;
}

/** Jobs that recur every minute or so go through whole collections, and would be counted as the work of some request. */
function postponeSlowJobs(t: TestContext): void {
  const original = globalThis.setTimeout;
  const postponing = (callback: () => void, delayMs = 0, ...parameters: []) =>
    original(callback, delayMs >= 30_000 ? 24 * 3_600_000 : delayMs, ...parameters);
  Object.assign(globalThis, { setTimeout: Object.assign(postponing, original) });
  t.after(() => Object.assign(globalThis, { setTimeout: original }));
}

export async function startGrowingOffice(t: TestContext): Promise<GrowingOffice> {
  postponeSlowJobs(t);
  const smtp = await startMailServer(t);
  const data = temporaryFolder(t);
  smtp.configure(data, { alerts: true });
  const strangerLimits = { ...defaultStrangerLimits, dailyMailsPerNetwork: 1000 };
  // The first check of all recent alerts is then due at once, before anything is measured.
  let clockLagMs = 2000 * firstCheckDelaySeconds;
  const clock = (): number => Date.now() - clockLagMs;
  const server = await startDiscloser(t, {
    data,
    clock,
    registers: ["instruments", "land", "licenses"],
    strangerLimits,
  });
  clockLagMs = 0;
  const contact = { url: server.url, token: server.token };
  const vault = createVaultClient(contact);
  const counter = officeAt(server.url, server.token);
  const programToken = await server.tokenFor("program", "issuer");
  const land = await fillOffices(server);
  let lastNumber = 0;
  const newName = (): string => `${inventName(++lastNumber)}, ${inventName(++lastNumber)}`;

  async function post(path: string, body: object, token = server.token): Promise<{ readonly entry?: number }> {
    const response = await server.ask("POST", path, { body, token });
    const text = await response.text();
    assert.ok(response.ok, `${path}: ${text}`);
    return JSON.parse(text);
  }
  const postAsProgram = (path: string, body: object) => post(path, body, programToken);
  const newHash = (): string => Buffer.from(randomContent(32)).toString("hex");
  const notarize = () => postAsProgram("/v1/notarize", { sha256: newHash() });
  const storeExhibit = () => server.store(randomContent(20), { subject: `exhibit ${++lastNumber}` });
  function record(isProtected: boolean) {
    const lines = [
      { role: "grantor", name: newName(), isProtected },
      { role: "grantee", name: newName() },
    ];
    return counter.record(testPdf(`Deed ${++lastNumber}`), "deed", "", "", { lines });
  }

  const tasks = {
    "POST /v1/uploads, PATCH /v1/uploads/{id}, POST /v1/uploads/{id}/commit, POST /v1/objects/{ref}/cases": async () =>
      vault.addCase((await storeExhibit()).id, `26-${++lastNumber}`),
    "POST /v1/registers/{register}/scans, POST /v1/registers/{register}/instruments": () => record(true),
    async "POST /v1/registers/{register}/mail-alerts, POST /v1/mail-alerts/confirmation"() {
      const address = `${++lastNumber}@example.org`;
      await counter.anybody.followName("instruments", address, newName());
      const { body } = await smtp.mailTo(address, /#confirm=/);
      await counter.anybody.confirmMail(/#confirm=(\S+)/.exec(body)?.[1] ?? "");
    },
    "POST /v1/registers/{register}/import"() {
      const number = `T${++lastNumber}`;
      const holders = [{ name: newName(), share: [1, 1] as const }];
      return counter.staff.importRecords("land", { records: [{ number, holders, parcels: [{ number }] }] });
    },
    async "POST /v1/entries"() {
      await createNotaryClient({ url: server.url }).register([
        await server.issuer.statement({ subject: `file ${++lastNumber}` }),
      ]);
    },
    "POST /v1/tokens": () => server.tokenFor(`program ${++lastNumber}`, "reader"),
    "POST /v1/issuers": () =>
      post("/v1/issuers", {
        key: encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey)),
        issuer: `issuer ${++lastNumber}`,
      }),
    "POST /v1/staff": () => createStaffClient(contact).invite(newName(), ["reader"]),
    async "POST /v1/devices/codes, POST /v1/devices"() {
      const devices = createDeviceClient(contact);
      await devices.enrol((await devices.invite(`camera-${++lastNumber}`)).code, createIssuer().signer.publicKey);
    },
  };

  async function identifyOwner(): Promise<void> {
    const number = `T${++lastNumber}`;
    const owner = createPerson();
    await counter.staff.importRecords("land", { records: [{ number, holders: [{ name: newName(), share: [1, 1] }] }] });
    const from = { party: (await counter.staff.record("land", number)).holders[0]?.party ?? "" };
    const change = [{ verb: "move", from, to: { party: owner.party }, share: [1, 1] }] as const;
    const step = { record: number, name: "identify", change, instruments: [newHash()] };
    assert.equal((await land.apply(step, owner, land.officer, land.senior)).state, "registered");
  }

  /** Work that is measured, but fills no collection. */
  const otherTasks = {
    "POST /v1/notarize": notarize,
    "POST /v1/notarize/batch": () => postAsProgram("/v1/notarize/batch", { files: [{ sha256: newHash() }] }),
    "POST /v1/seal": () => postAsProgram("/v1/seal", { pdf: Buffer.from(testPdf(newHash())).toString("base64") }),
    "POST /v1/revoke": async () => postAsProgram("/v1/revoke", { entry: (await notarize()).entry, reason: "Error" }),
    "POST /v1/supersede": async () =>
      postAsProgram("/v1/supersede", { entry: (await notarize()).entry, sha256: newHash(), reason: "Corrected" }),
    "POST /v1/registers/{register}/applications, POST /v1/registers/{register}/applications/{application}/approvals":
      identifyOwner,
    async "POST /v1/registers/{register}/records/{number}/corrections"() {
      const lines = [{ role: "grantee", name: newName() }];
      await counter.clerk.correct((await record(false)).number, { version: 1, note: "Missed", lines });
    },
    async "POST /v1/tokens/{id}/revoke"() {
      const { id } = await createAccessClient(contact).addToken({ name: `program ${++lastNumber}`, roles: ["issuer"] });
      await post(`/v1/tokens/${id}/revoke`, {});
    },
  };

  async function addTargets(): Promise<Targets> {
    const own = inventName(++lastNumber);
    const exhibit = await server.store(randomContent(20), { subject: own });
    const disclosed = await storeExhibit();
    for (const { id } of [exhibit, disclosed]) await vault.addCase(id, own);
    const name = newName();
    const instrument = await counter.record(testPdf(own), "deed", name, newName());
    const holders = [{ name, share: [1, 1] as const }];
    await counter.staff.importRecords("land", { records: [{ number: own, holders, parcels: [{ number: own }] }] });
    const fields = { name, "valid-until": "2999-01-01" };
    await counter.staff.importRecords("licenses", { records: [{ number: own, holders: [], fields }] });
    return {
      tasks: {
        ...otherTasks,
        "POST /v1/disclosures": () => server.sender.disclose(wishFor([disclosed.id])),
        "POST /v1/registers/{register}/records/{number}/certificate": () => counter.staff.certificate("licenses", own),
      },
      valuesFor: (template) => ({
        register: template.includes("{number}") ? ["instruments", "land"] : ["instruments"],
        number: template === "/v1/cases" ? [own] : [instrument.number, own],
        record: [instrument.number],
        ref: [exhibit.id],
        exhibits: [disclosed.id],
        index: [String(exhibit.entryIndex)],
        digest: [exhibit.hash],
        hash: [exhibit.hash],
        recordClass: [exhibit.recordClass],
        subject: [own],
        case: [own],
        from: template.endsWith("/names") ? ["A"] : [],
        size1: ["1"],
        size2: ["2"],
        ...Object.fromEntries(["q", "text", "name", "holder"].map((member) => [member, [name]])),
      }),
    };
  }

  let filledSize = 0;
  return {
    server,
    tasks,
    addTargets,
    async fillTo(size) {
      const count = size - filledSize;
      filledSize = size;
      await Promise.all(Object.values(tasks).map((task) => Array.fromAsync({ length: count }, () => task())));
    },
  };
}
