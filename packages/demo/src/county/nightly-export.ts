/**
 * The recording system of the county's annex, which a feed follows (docs/set-up/feeds.md). It has a register of its own, since a
 * followed register has no counter. Its exports are written and taken only when a visitor opens the deputy's door.
 */

import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createFeedClient, createRegisterClient, type FeedSettings } from "@attestry/core/client";
import { poll } from "@attestry/core/internal/every";
import { signApproval } from "@attestry/core/register";
import { countyTimeZone } from "../stage/county-agency.ts";
import type { DemoContext } from "../stage/demo-context.ts";
import { feedsFolderName } from "../stage/demo-folder.ts";
import { appointOfficers } from "./county-offices.ts";
import { renderPaper } from "./county-papers.ts";
import { characterNames, loadCharacter } from "./county-people.ts";
import { createSale } from "./fill-recorder.ts";
import { describeInstrument, type Instrument, toIndexName } from "./instruments.ts";

/** A row of the export's index, with its image. */
interface ExportedDeed extends Instrument {
  readonly number: string;
  /** A PDF. */
  readonly image: Uint8Array;
  readonly isCorrection?: boolean;
}

/** A register's feed has the register's name. */
export const feedName = "annex";

const settings: FeedSettings = {
  target: "register",
  publishes: "proofs",
  folder: feedName,
  // The demo does not run every night, so a missing export is no reason for a warning.
  overdueHours: 365 * 24,
  repeatsFiles: false,
  mapping: {
    scope: "changes",
    tables: [
      {
        file: "index.txt",
        separator: "|",
        number: "{NUMBER}",
        correction: "{CORRECTED}",
        fields: { kind: "{KIND}", recorded: "{RECORDED|date}" },
        entries: [
          { kind: "grantor", name: "{GRANTOR}" },
          { kind: "grantee", name: "{GRANTEE}" },
          { kind: "parcel", name: "{PARCEL}" },
        ],
        files: ["images/{NUMBER}.pdf"],
      },
    ],
  },
};

/**
 * Unless an alarm is open already, the feed takes two nights. The first brings three deeds. In the second, one deed's image
 * names another buyer, and a misspelled name in another deed's row is corrected and marked.
 * @returns the number of the deed whose image was swapped
 */
export async function findSwappedImage(context: DemoContext): Promise<string> {
  const feeds = createFeedClient(context.getAdminConnection());
  await setUpFeedIfMissing(context);
  const findAlarm = async (): Promise<string | undefined> =>
    (await feeds.listAlarms(feedName, { state: "open" }))[0]?.number;
  const earlierNumber = await findAlarm();
  if (earlierNumber !== undefined) return earlierNumber;

  const folder = context.resolvePath(join(feedsFolderName, feedName));
  mkdirSync(folder, { recursive: true });
  const night = readdirSync(folder).length + 1;
  const day = new Date().toLocaleDateString("en-US", { timeZone: countyTimeZone });
  const numberOf = (row: number): string => `${day.slice(-4)}-${900_000 + 10 * night + row}`;
  const [swapped, corrected, untouched] = await Promise.all([
    createDeed(numberOf(1), 312_000),
    createDeed(numberOf(2), 198_500),
    createDeed(numberOf(3), 247_000),
  ]);
  const forgery = await renderPaper(describeInstrument({ ...swapped, grantee: toIndexName(characterNames.insider) }));
  const nights = [
    [swapped, { ...corrected, grantee: misspell(corrected.grantee) }, untouched],
    [{ ...swapped, image: forgery }, { ...corrected, isCorrection: true }, untouched],
  ];
  for (const [index, deeds] of nights.entries()) {
    writeExport(join(folder, `night-${night + index}`), day, deeds);
    await poll(
      () => feeds.takeNow(feedName),
      ({ lastNight }) => lastNight?.state !== "running",
      200,
    );
  }
  const number = await findAlarm();
  if (number === undefined) throw new Error("The nightly export with the swapped image has raised no alarm.");
  return number;
}

export async function setUpAnnex(context: DemoContext): Promise<void> {
  const client = createRegisterClient(context.getAdminConnection());
  const { rules = "", profile = "" } = (await client.templates()).find(({ name }) => name === "instruments") ?? {};
  const title = { en: "Annex building deeds", es: "Escrituras del anexo" };
  await client.proposeRules(
    feedName,
    JSON.stringify({ ...JSON.parse(rules), register: feedName, title: title.en }),
    JSON.stringify({ ...JSON.parse(profile), register: feedName, title }),
  );
  await appointOfficers(context, feedName);
}

/** The administrator proposes the feed, and the county's recorder approves it. */
async function setUpFeedIfMissing(context: DemoContext): Promise<void> {
  const connection = context.getAdminConnection();
  const feeds = createFeedClient(connection);
  if ((await feeds.list()).feeds.some((feed) => feed.name === feedName && feed.settings !== undefined)) return;
  const proposal = (await feeds.propose(feedName, settings)).proposed?.proposal;
  if (proposal === undefined) return; // a visitor had stopped the feed, and the rules still approve its settings
  const { signer } = await loadCharacter(context, "senior");
  await createRegisterClient(connection).approveRules(feedName, proposal, await signApproval(proposal, signer));
}

async function createDeed(number: string, dollars: number): Promise<ExportedDeed> {
  const deed = { ...createSale(), dollars };
  return { ...deed, number, image: await renderPaper(describeInstrument(deed)) };
}

/** Types the second letter twice. */
function misspell(name: string): string {
  return name.slice(0, 2) + name.slice(1);
}

/** @param day like 1/31/2027 */
function writeExport(folder: string, day: string, deeds: readonly ExportedDeed[]): void {
  mkdirSync(join(folder, "images"), { recursive: true });
  for (const { number, image } of deeds) writeFileSync(join(folder, "images", `${number}.pdf`), image);
  const rows = deeds.map(({ number, kind, grantor, grantee, parcel, isCorrection }) =>
    [number, day, kind, grantor, grantee, parcel.number, isCorrection ? "yes" : ""].join("|"),
  );
  const header = "NUMBER|RECORDED|KIND|GRANTOR|GRANTEE|PARCEL|CORRECTED";
  writeFileSync(join(folder, "index.txt"), [header, ...rows, ""].join("\n"));
}
