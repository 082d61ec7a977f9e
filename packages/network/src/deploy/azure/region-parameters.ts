/** The templates' parameters for regions. Without a value, each gives the region that the files were written for. */

export interface AzureRegion {
  /** The region that the files were written for. It is part of resources' names. */
  readonly name: string;
  /** The expression for the location of its resources. */
  readonly location: string;
}

const parameterOf = (region: string): string => `region${region.charAt(0).toUpperCase()}${region.slice(1)}`;

export const plannedRegionOf = (name: string): AzureRegion => ({
  name,
  location: `parameters('${parameterOf(name)}')`,
});

/** Each allows only the plan's region, which is part of the DNS names that all members' nodes dial. */
export const createPlannedRegionParameters = (regions: readonly string[]): Record<string, object> =>
  Object.fromEntries(
    regions.map((region) => [
      parameterOf(region),
      {
        type: "string",
        defaultValue: region,
        allowedValues: [region],
        metadata: { description: "A region of your nodes. For another, change every member's network.yaml." },
      },
    ]),
  );

export const createPlannedRegionOutputs = (regions: readonly string[]): Record<string, string> =>
  Object.fromEntries(regions.map((region) => [parameterOf(region), region]));

export const standaloneRegionOf = (name: string): AzureRegion => ({
  name,
  location: `if(empty(parameters('location')), '${name}', parameters('location'))`,
});

/** The Marketplace allows no named region as the default. An existing notary need not be in its resource group's region. */
export const createStandaloneRegionParameters = (region: string): Record<string, object> => ({
  location: {
    type: "string",
    defaultValue: "",
    metadata: {
      description: `The notary's region, which cannot change later. Empty: ${region}. For another, check storageRedundancy too.`,
    },
  },
});
