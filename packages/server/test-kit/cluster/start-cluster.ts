/**
 * Starts three notaries on one PostgreSQL database in the place of a test's one notary, when
 * `three-notaries.full.test.ts` runs that test. The test gets the first notary and its data folder. Each request to the
 * first notary's address goes to the next of the three.
 */
import { cpSync, existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { logDatabasePath } from "../../../platform/src/folder/log-database-path.ts";
import { preparePath } from "../../src/app/backup/backup-files.ts";
import { listJoinFiles } from "../../src/app/join-file.ts";
import { type RunningServer, type ServerOptions, startServer } from "../../src/app/server.ts";
import { createBalancer } from "./balancer.ts";
import { readClusterSettings } from "./cluster-settings.ts";
import { openClusterStorage } from "./cluster-storage.ts";

/** As `startServer`. A test that names a database, or whose folder has a log in SQLite, always gets one notary. */
export async function startServerOrCluster(options: ServerOptions): Promise<RunningServer> {
  const settings = readClusterSettings();
  if (settings === undefined || options.database !== undefined || existsSync(logDatabasePath(options.data)))
    return startServer(options);
  const { database, furtherFolders } = await openClusterStorage(options.data, settings.postgres);
  const notaries: RunningServer[] = [];
  await using resources = new AsyncDisposableStack();
  resources.defer(async () => {
    // The first notary has the listener. It stops first, so that the others still answer the running requests.
    for (const notary of notaries) await notary.close();
  });
  const balancer = createBalancer({
    answersFile: settings.answersFile,
    // A test reads the first notary's state within its process, and so without a request that would update it.
    beforeAnswer: async () => notaries[0]?.notary.catchUp?.run(),
  });
  // No story is about a silent notary, so a busy machine must not change the leader.
  const sharedOptions = { peerTimes: { beatIntervalMs: 1000, leaseMs: 100_000 }, ...options, database };
  const first = await balancer.add(() => startServer(sharedOptions));
  notaries.push(first);
  // Each notary has its own security log. Here they name one file, as if the office collected the three.
  const securityLog = options.securityLog ?? dataFolder(options.data).securityLog;
  for (const data of furtherFolders) {
    fillFolder(data, options.data);
    notaries.push(await balancer.add(() => startServer({ ...sharedOptions, data, securityLog, port: 0 })));
  }
  // Without this, the notaries would learn of each other only with their next heartbeats.
  for (const { notary } of notaries) await notary.peers?.sendHeartbeat();
  const cluster = resources.move();
  let closing: Promise<void> | undefined;
  return {
    ...first,
    makePortalLink() {
      // The link is returned a moment before it is stored. A person is never that fast, but a test is.
      const link = first.makePortalLink();
      balancer.keepAtFirst(link);
      return link;
    },
    close: () => (closing ??= cluster.disposeAsync()),
  };
}

/**
 * An empty folder gets the files of a join file; a real one would need a passphrase, which most tests do not set. At a
 * restart, a folder gets only the settings that an operator writes. So it lacks any key that the notaries failed to share.
 */
function fillFolder(folder: string, firstFolder: string): void {
  const { portal, agency, notices, vaultConfig } = dataFolder(firstFolder);
  const isEmpty = readdirSync(folder).length === 0;
  for (const path of listJoinFiles(firstFolder)) {
    const source = join(firstFolder, path);
    if (isEmpty || [portal, agency, notices, vaultConfig].includes(source)) cpSync(source, preparePath(folder, path));
  }
}
