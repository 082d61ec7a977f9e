/** The county's notary, with the local chain. The tour stops and starts it, while the neighboring office keeps running. */
import { join } from "node:path";
import { secondsPerDay } from "@attestry/core/internal/units";
import { writeAtomicallySync } from "@attestry/files";
import { dataFolder, type LedgerConfig, localLedger, type RunningServer, startServer } from "@attestry/server";
import { countyAgency, countyTimeZone } from "./county-agency.ts";
import { type DemoFolder, feedsFolderName } from "./demo-folder.ts";
import { neighborHost, startNeighborOffice } from "./neighbor-office.ts";

export interface DemoNotary extends AsyncDisposable {
  /** Undefined while the notary is stopped. */
  getRunningServer(): RunningServer | undefined;
  /** The address of the chain's node, once it has started. Undefined if it cannot start, or is stopped. */
  getChainUrl(): Promise<string | undefined>;
  /** Starts the notary and the chain, unless they are running. `start` and `stop` must not overlap. */
  start(): Promise<void>;
  stop(): Promise<void>;
}

export interface DemoNotaryOptions {
  readonly folder: DemoFolder;
  readonly publicUrl: string;
  readonly portal: string;
  /** The address of the mail server. */
  readonly mailUrl: string;
}

/** Milliseconds between anchors: short, so that a visitor need not wait for a block. */
const anchorIntervalMs = 3000;

/**
 * The scheduled checks would fill the county's mail with what no demo has: HTTPS, a backup, a passphrase. The
 * administrator's pages still make all checks, and alarms are still mailed.
 */
const checkTimes = { firstDelayMs: 2 ** 31 - 1, intervalMs: 2 ** 31 - 1 };

/** For both offices. Each thread for signatures would take 30 MB, and save only milliseconds. */
const commonOptions = { checkTimes, signatureThreads: 0, stopTimeout: 1000 };

export async function startDemoNotary({ folder, publicUrl, portal, mailUrl }: DemoNotaryOptions): Promise<DemoNotary> {
  const mail = {
    server: mailUrl,
    tls: false,
    from: countyAgency.email,
    to: ["duty@larkspur.example.gov"],
    alerts: true,
  };
  writeAtomicallySync(dataFolder(folder.path).notices, JSON.stringify({ mail }));
  await using offices = new AsyncDisposableStack();
  const neighbor = offices.use(await startNeighborOffice(folder, commonOptions));
  let server: RunningServer | undefined;
  let chainUrl: Promise<string | undefined> | undefined;
  let services: AsyncDisposableStack | undefined;

  async function start(): Promise<void> {
    if (server !== undefined) return;
    await using resources = new AsyncDisposableStack();
    const { ledger, nodeUrl } = createLocalChain(folder);
    server = await startServer({
      ...commonOptions,
      data: folder.path,
      origin: folder.origin,
      isDemo: true,
      port: 0,
      publicUrl,
      portal,
      agency: countyAgency,
      timeZone: countyTimeZone,
      auditEvery: secondsPerDay,
      alertNetworks: [neighborHost],
      feedsFolder: join(folder.path, feedsFolderName),
      anchoring: [ledger],
      // Allows a restart on another port, although a new address ends pending applications.
      endPendingApplications: true,
      acceptLockOut: true,
    });
    resources.defer(server.close);
    chainUrl = server.notary.status.anchoring.problem === undefined ? nodeUrl : undefined;
    services = resources.move();
  }

  async function stop(): Promise<void> {
    server = undefined;
    chainUrl = undefined;
    await services?.disposeAsync();
  }

  await start();
  offices.defer(stop);
  if (server !== undefined) await neighbor.pairWith(server);
  const ownedOffices = offices.move();
  return {
    getRunningServer: () => server,
    getChainUrl: async () => chainUrl,
    start,
    stop,
    [Symbol.asyncDispose]: () => ownedOffices.disposeAsync(),
  };
}

/**
 * The notary opens the chain in the background. If this platform has no program for the chain's node, the notary runs
 * without anchors.
 */
function createLocalChain({ path }: DemoFolder): { ledger: LedgerConfig; nodeUrl: Promise<string | undefined> } {
  const local = localLedger({ folder: join(path, "ledger"), everyMs: anchorIntervalMs });
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const open: LedgerConfig["open"] = (...args) => {
    const opening = local.open(...args);
    opening.then(
      ({ about }) => resolve(String(about["url"])),
      () => resolve(undefined), // harmless: awaited elsewhere
    );
    return opening;
  };
  return { ledger: { ...local, open }, nodeUrl: promise };
}
