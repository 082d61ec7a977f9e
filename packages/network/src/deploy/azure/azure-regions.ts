/** The names of Azure's regions, and the cloud that each region belongs to. */
import { AttestryError } from "@attestry/core";

const governmentRegions = ["usgovvirginia", "usgovtexas", "usgovarizona", "usdodeast", "usdodcentral"];

/** The public cloud gets new regions every year, so only the form of the name is checked: `eastus2`, or `canadacentral`. */
const direction = "(north|south|east|west|central)";
const publicRegionPattern = new RegExp(`^(${direction}+(us|europe|asia|india)|[a-z]+${direction})[0-9]?$`);

export const isGovernment = (region: string): boolean => /^us(gov|dod)/.test(region);

/** @param settingHint how the user sets the region @throws USAGE */
export function checkRegion(region: string, settingHint: string): void {
  if (isGovernment(region) ? governmentRegions.includes(region) : publicRegionPattern.test(region)) return;
  const message = `"${region}" is not an Azure region. Write one like usgovvirginia ${settingHint}. Azure Government has ${governmentRegions.join(", ")}.`;
  throw new AttestryError("USAGE", message);
}

/** One deployment reaches only one cloud. Different members may use different clouds. @throws USAGE */
export function checkOneCloud(member: string, regions: readonly string[]): void {
  const governmentRegion = regions.find(isGovernment);
  const publicRegion = regions.find((region) => !isGovernment(region));
  if (governmentRegion === undefined || publicRegion === undefined) return;
  const message = `${member} has nodes in Azure Government (${governmentRegion}) and in Azure's public cloud (${publicRegion}). Choose regions of one cloud.`;
  throw new AttestryError("USAGE", message);
}
