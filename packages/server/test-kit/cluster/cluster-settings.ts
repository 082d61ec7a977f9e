/** How `three-notaries.full.test.ts` tells the processes of its stories to start three notaries. */

export interface ClusterSettings {
  /** The address of a PostgreSQL database, for a role that may create further databases. */
  readonly postgres: string;
  /** The file that gets a line of JSON, with `notary`, `route` and `story`, when a notary has answered a route with success. */
  readonly answersFile: string;
}

const variable = "ATTESTRY_TEST_CLUSTER";

export function toClusterEnvironment(settings: ClusterSettings): NodeJS.ProcessEnv {
  return { [variable]: JSON.stringify(settings) };
}

/** Undefined in an ordinary run of a test. */
export function readClusterSettings(): ClusterSettings | undefined {
  const text = process.env[variable];
  return text === undefined ? undefined : JSON.parse(text);
}
