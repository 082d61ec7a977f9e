/** A county that has one of everything, for tests that look at the portal as a whole. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import type { TestContext } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { startFeed } from "../../../../extensions/feeds/test-kit/pages/county-feed.ts";
import type { Role } from "../../../notary/src/access/roles.ts";
import { officeAt, paper, startInstruments } from "../../../registers/test-kit/counter.ts";
import { countyAt, createPeople, populate } from "../../../registers/test-kit/county.ts";
import { startVaultServer, type VaultServer } from "../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { builtPortal, type OpenOptions, openPage } from "../browser.ts";
import { register } from "../records.ts";
import { sessionOf } from "../staff.ts";

export interface BusyCounty {
  readonly server: VaultServer;
  /** The number of a mortgage of Ada Abbott. */
  readonly instrument: string;
  /** The entry of the sealed document "Permit 4711". */
  readonly permitIndex: number;
  /** The entries of the first steps of a title and of the instrument. */
  readonly registerIndexes: readonly number[];
  /** A new session of the one member of staff. */
  sessionFor(roles: readonly Role[]): ReturnType<typeof sessionOf>;
  /** Opens a page as somebody with these roles; with none, as the public. It closes when `owner` ends. */
  open(path: string, roles: readonly Role[], width?: OpenOptions["width"], owner?: TestContext): Promise<Page>;
}

/** A time zone in which it is noon now, so that "today" does not end while a test runs. */
function zoneOfNoon(): string {
  const hoursWest = new Date().getUTCHours() - 12;
  return `Etc/GMT${hoursWest < 0 ? "" : "+"}${hoursWest}`;
}

/** What the extensions add to the county. */
const extensionSteps: readonly ((server: VaultServer, feedsFolder: string) => Promise<void>)[] = [startFeed];

export async function startBusyCounty(t: TestContext): Promise<BusyCounty> {
  const agency = { name: "Larkspur County", phone: "(616) 555-0100" };
  const feedsFolder = temporaryFolder(t);
  const server = await startVaultServer(t, {
    portal: await builtPortal(),
    agency,
    feedsFolder,
    timeZone: zoneOfNoon(),
  });
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const sale = { verb: "move", from: { party: people.owner.party }, to: { party: people.buyer.party } } as const;
  await county.apply({ about: ["land", "1", "transfer"], change: [{ ...sale, share: [1, 1] }] }, people.owner);
  await county.admin.extract("land", "1");
  const counter = officeAt(server.url, await startInstruments(server));
  const { number } = await counter.record(await paper("Mortgage"), "mortgage", "ABBOTT, ADA", "LARKSPUR SAVINGS");
  for (const addToCounty of extensionSteps) await addToCounty(server, feedsFolder);
  const records = [await county.admin.record("land", "1"), await counter.staff.record("instruments", number)];
  const permit = await register(server, { claims: { subject: "Permit 4711" } });
  const vault = createVaultClient({ url: server.url, token: server.token });
  const { id } = await server.store(randomBytes(20), { subject: "Interview 26-47", type: "text/plain" });
  await vault.addCase(id, "26-47");
  await vault.setCase("26-47", { notes: { title: "Burglary at Abbott Hardware" } });
  const sessionFor = (roles: readonly Role[]) => sessionOf(server, "Dana Ruiz", ...roles);
  return {
    server,
    sessionFor,
    instrument: number,
    permitIndex: permit.index,
    registerIndexes: records.flatMap(({ steps }) => steps[0]?.entryIndex ?? []),
    async open(path, roles, width = "desktop", owner = t) {
      const session = roles.length > 0 ? await sessionFor(roles) : {};
      return (await openPage(owner, server.url + path, { ...session, width })) ?? assert.fail("no browser");
    },
  };
}
