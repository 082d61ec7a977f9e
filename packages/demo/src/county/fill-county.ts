/** What the tour's first screen and its chapters need. It uses only the commands and the API that a real office would. */
import { mkdirSync } from "node:fs";
import type { DemoContext } from "../stage/demo-context.ts";
import type { OfficeTask } from "../stage/office-filling.ts";
import { enrollDevices } from "./county-devices.ts";
import { appointOfficers } from "./county-offices.ts";
import { type CharacterRole, characterNames, keyFileOf, loadCharacter } from "./county-people.ts";
import { freezeTitles } from "./fill-court.ts";
import { fillLand } from "./fill-land.ts";

/** @returns the tasks that complete the map, which can run while the tour is open */
export async function fillCounty(context: DemoContext): Promise<OfficeTask[]> {
  const { runOrThrow } = context;
  for (const name of ["people", "files", "deeds"]) mkdirSync(context.resolvePath(name));
  await Promise.all(Object.keys(characterNames).map((role) => loadCharacter(context, role as CharacterRole)));
  for (const office of ["recorder", "sheriff"] as const)
    await runOrThrow("issuer", "add", "--key", keyFileOf(office), "--name", characterNames[office]);
  await enrollDevices(context);
  await appointOfficers(context, "land");
  await appointOfficers(context, "court-orders");
  const addHistories = await fillLand(context);
  await context.notary.getChainUrl(); // the trust file names the chain
  await runOrThrow("trust", "new", "--issuers", "--out", "trust.json");
  return [addHistories, () => freezeTitles(context)];
}
