/** An office whose collections can be filled to any size. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { encodeBase64Url, encodeCoseKey } from "@attestry/core";
import { createDeviceClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { defaultStrangerLimits } from "../../src/features/registers/store/state/stranger-quota.ts";
import { type Discloser, startDiscloser, wishFor } from "../disclosure.ts";
import { randomContent } from "../http/vault.ts";
import { startMailServer } from "../mail.ts";
import { createIssuer, temporaryFolder } from "../notary.ts";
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

export async function startGrowingOffice(t: TestContext): Promise<GrowingOffice> {
  const smtp = await startMailServer(t);
  const data = temporaryFolder(t);
  smtp.configure(data, { alerts: true });
  const strangerLimits = { ...defaultStrangerLimits, dailyMailsPerNetwork: 1000 };
  const server = await startDiscloser(t, { data, registers: ["instruments", "land"], strangerLimits });
  const contact = { url: server.url, token: server.token };
  const vault = createVaultClient(contact);
  const counter = officeAt(server.url, server.token);
  const programToken = await server.tokenFor("program", "issuer");
  let lastNumber = 0;
  const newName = (): string => `${inventName(++lastNumber)}, ${inventName(++lastNumber)}`;

  async function post(path: string, body: object, token = server.token): Promise<void> {
    const response = await server.ask("POST", path, { body, token });
    assert.ok(response.ok, `${path}: ${await response.text()}`);
  }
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

  async function addTargets(): Promise<Targets> {
    const own = inventName(++lastNumber);
    const exhibit = await server.store(randomContent(20), { subject: own });
    const disclosed = await storeExhibit();
    for (const { id } of [exhibit, disclosed]) await vault.addCase(id, own);
    const name = newName();
    const instrument = await counter.record(testPdf(own), "deed", name, newName());
    const holders = [{ name, share: [1, 1] as const }];
    await counter.staff.importRecords("land", { records: [{ number: own, holders, parcels: [{ number: own }] }] });
    return {
      tasks: {
        "POST /v1/disclosures": () => server.sender.disclose(wishFor([disclosed.id])),
        "POST /v1/notarize": () =>
          post("/v1/notarize", { sha256: Buffer.from(randomContent(32)).toString("hex") }, programToken),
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
