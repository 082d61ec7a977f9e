/**
 * The land register: every parcel is imported, and then some are sold, mortgaged or paid off by signed applications.
 */

import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { decodeBase64Url, encodeBase64Url, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createRegisterClient, type OldRecord, type RegisterClient, type RegisterValue } from "@attestry/core/client";
import { type Change, encodeStep, fieldDigest, nameFieldOf, signApproval } from "@attestry/core/register";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import type { DemoContext } from "../stage/demo-context.ts";
import type { OfficeTask } from "../stage/office-filling.ts";
import {
  characterNames,
  createResident,
  keyFileOf,
  loadCharacter,
  type Person,
  residentNameOf,
} from "./county-people.ts";
import { type Parcel, parcelAt, parcels, seededRandom, toCoordinates } from "./county-survey.ts";
import { formatDeed, squareFeetOf } from "./deeds.ts";
import { importOrThrow } from "./import-or-throw.ts";

/** The parcel that Maria Alvarez bought; its deed is `files/deed.txt`. */
export const mariasHouse: Parcel = parcelAt("303 River Street");
export const eleanorsHouse: Parcel = parcelAt("204 Mill Lane");
/** The audit can name a forged owner only if the register knows that person, so the insider owns a house. */
const insidersHouse = parcelAt("202 Mill Lane");
export const frozenParcels: readonly Parcel[] = [parcelAt("502 Orchard Street"), parcelAt("104 Maple Street")];
const awaitingRegistrar = [parcelAt("404 Hill Road"), parcelAt("405 Maple Street"), parcelAt("106 Orchard Street")];
/** The new houses, which are for sale. */
export const buildersLots: readonly Parcel[] = parcels.filter(({ address }) => address.endsWith("Quarry Road"));
/** How many deeds are saved as files in `deeds/`, at most. For other sales only the deed's hash is registered. */
const maxStoredDeeds = 5;

interface LandOfficeContext {
  readonly context: DemoContext;
  readonly client: RegisterClient;
  readonly rulesHash: string;
  readonly registrar: Person;
  readonly bank: Person;
  /** The rows of `deeds.csv`. */
  readonly deedRows: string[];
}

interface Title {
  readonly parcel: Parcel;
  owner: Person;
  version: number;
}

/** The owner at the time of the import. */
export function firstOwnerNameOf(parcel: Parcel): string {
  if (buildersLots.includes(parcel)) return characterNames.builder;
  if (parcel === insidersHouse) return characterNames.insider;
  return parcel === eleanorsHouse ? characterNames.eleanor : residentNameOf(parcels.indexOf(parcel));
}

/**
 * Imports all parcels, and registers Maria's purchase, whose deed goes into `files/`.
 * @returns a task that adds the histories of other parcels, with some of their deeds in `deeds/`
 */
export async function fillLand(context: DemoContext): Promise<OfficeTask> {
  const client = createRegisterClient(context.getAdminConnection());
  const registrar = await loadCharacter(context, "registrar");
  const bank = await loadCharacter(context, "bank");
  const maria = await loadCharacter(context, "maria");
  const builder = await loadCharacter(context, "builder");
  const ownersWithKeys = new Map(buildersLots.map((lot) => [lot, builder]));
  ownersWithKeys.set(eleanorsHouse, await loadCharacter(context, "eleanor"));
  ownersWithKeys.set(insidersHouse, await loadCharacter(context, "insider"));
  const titles = parcels.map(
    (parcel, index): Title => ({ parcel, owner: ownersWithKeys.get(parcel) ?? createResident(index), version: 1 }),
  );
  await importOrThrow(
    context,
    "land",
    titles.map((title, index) => toImportRecord(title, index, bank)),
  );
  const office: LandOfficeContext = {
    context,
    client,
    rulesHash: (await client.rules("land")).hash,
    registrar,
    bank,
    deedRows: [],
  };
  for (const title of titles) if (title.parcel === mariasHouse) await buyAndPayOff(office, title, maria);
  await notarizeDeeds(office);

  return async () => {
    // The server has another port if it was restarted meanwhile.
    const laterOffice = { ...office, client: createRegisterClient(context.getAdminConnection()), deedRows: [] };
    // Many titles are handled concurrently, so that their steps share the log's batches and disk syncs.
    await mapConcurrently(titles, 48, async (title, index) => {
      if (title.parcel !== mariasHouse && !ownersWithKeys.has(title.parcel))
        await makeHistory(laterOffice, title, index);
    });
    await notarizeDeeds(laterOffice);
  };
}

async function notarizeDeeds({ context, deedRows }: LandOfficeContext): Promise<void> {
  writeFileSync(context.resolvePath("deeds.csv"), ["file,record", ...deedRows, ""].join("\n"));
  await context.runOrThrow("notarize", "--list", "deeds.csv", "--store", "--key", keyFileOf("recorder"));
}

function toImportRecord({ parcel, owner }: Title, index: number, bank: Person): OldRecord {
  const { number, address, area, corners } = parcel;
  const ring = [...corners, ...corners.slice(0, 1)].map(toCoordinates);
  const mortgage = { kind: "mortgage", amount: area * 150 * 100, currency: "USD", name: bank.name, key: bank.party };
  const lien = { kind: "lien", amount: area * 3 * 100, currency: "USD", name: "Larkspur County Treasurer" };
  const roll = [mariasHouse, eleanorsHouse, ...buildersLots].includes(parcel) ? 0 : seededRandom(index, 2);
  const year = 1961 + Math.floor(26 * seededRandom(index, 3));
  return {
    number,
    holders: [{ name: owner.name, key: owner.party, share: [1, 1] }],
    parcels: [{ number: `P-${number}`, area, statedArea: `${squareFeetOf(parcel)} sq ft` }],
    entries: [...(roll > 0.8 ? [mortgage] : []), ...(roll > 0.95 ? [lien] : [])],
    fields: {
      place: address,
      outline: JSON.stringify({ type: "Polygon", coordinates: [ring] }),
      note: `First entered in ${year}, in book ${year - 1900}, page ${index + 1}.`,
    },
  };
}

async function makeHistory(office: LandOfficeContext, title: Title, index: number): Promise<void> {
  const price = 1000 * Math.round(title.parcel.area * (0.22 + 0.16 * seededRandom(index, 1)));
  const buyerFor = (sale: number): Person => createResident(sale * parcels.length + index);
  if (awaitingRegistrar.includes(title.parcel)) return sell(office, title, buyerFor(1), price);
  const roll = seededRandom(index, 2);
  if (roll < 0.08) await sell(office, title, buyerFor(1), price);
  if (roll < 0.06 || roll > 0.1) return;
  const mortgage = await borrow(office, title, price * 0.7);
  if (roll > 0.09) await payOff(office, title, mortgage);
}

async function buyAndPayOff(office: LandOfficeContext, title: Title, buyer: Person): Promise<void> {
  await sell(office, title, buyer, 285_000, "files/deed.txt");
  await payOff(office, title, await borrow(office, title, 200_000));
}

async function payOff(office: LandOfficeContext, title: Title, mortgage: string): Promise<void> {
  await registerStep(office, title, "discharge", [office.bank], [{ verb: "end", entry: mortgage }]);
}

async function sell(
  office: LandOfficeContext,
  title: Title,
  buyer: Person,
  price: number,
  file?: string,
): Promise<void> {
  const { owner: seller, parcel } = title;
  const deed = formatDeed(parcel, seller.name, buyer.name, price);
  const deedFile = file ?? (office.deedRows.length < maxStoredDeeds ? `deeds/${parcel.number}.txt` : undefined);
  if (deedFile !== undefined) {
    writeFileSync(office.context.resolvePath(deedFile), deed);
    office.deedRows.push(`${deedFile},deed-${parcel.number}`);
  }
  const { value, digest } = createSaltedValue(nameFieldOf(buyer.party), buyer.name);
  const change: Change[] = [
    { verb: "move", from: { party: seller.party }, to: { party: buyer.party }, share: [1, 1] },
    { verb: "set", field: value.field, digest },
  ];
  await registerStep(office, title, "transfer", [seller, buyer], change, { value, document: deed });
  title.owner = buyer;
}

/** Returns the mortgage's id. */
async function borrow(office: LandOfficeContext, title: Title, dollars: number): Promise<string> {
  const { value, digest } = createSaltedValue("name", office.bank.name);
  const money = { amount: Math.round(dollars) * 100, currency: "USD" };
  const change: Change = { verb: "add", kind: "mortgage", party: office.bank.party, ...money, digest };
  const document = `Mortgage on ${title.parcel.address}`;
  return `${await registerStep(office, title, "charge", [title.owner], [change], { value, document })}.0`;
}

function createSaltedValue(field: string, value: string): { value: RegisterValue; digest: string } {
  const salt = new Uint8Array(randomBytes(16));
  return { value: { salt: encodeBase64Url(salt), field, value }, digest: fieldDigest(salt, field, value) };
}

/**
 * The first party applies, and all parties approve. The registrar then approves too, unless the parcel is in
 * `awaitingRegistrar`. Returns the application's number.
 */
async function registerStep(
  { client, rulesHash, registrar }: LandOfficeContext,
  title: Title,
  name: string,
  parties: readonly [Person, ...Person[]],
  change: readonly Change[],
  attachments?: { readonly value: RegisterValue; readonly document: string },
): Promise<number> {
  const { parcel, version } = title;
  const instruments = attachments === undefined ? [] : [encodeHex(sha256(encodeUtf8(attachments.document)))];
  const stepHeader = {
    register: "land",
    rules: rulesHash,
    record: parcel.number,
    version,
    applicant: parties[0].party,
  };
  const step = encodeStep({ ...stepHeader, name, change, instruments, at: { number: 0, time: 0 } });
  let application = await client.apply("land", step, attachments === undefined ? [] : [attachments.value]);
  const hash = encodeHex(sha256(decodeBase64Url(application.step)));
  const staysPending = awaitingRegistrar.includes(parcel);
  for (const { signer } of staysPending ? parties : [...parties, registrar])
    application = await client.approve("land", application.application, await signApproval(hash, signer));
  if (staysPending && attachments !== undefined)
    await client.addDocument("land", application.application, encodeUtf8(attachments.document), "Deed.txt");
  if (application.state !== (staysPending ? "waiting" : "registered"))
    throw new Error(`${name} of ${parcel.number}: ${application.message}`);
  title.version += 1;
  return application.application;
}
