/** Puts the demo together: its folder, the notary with its neighbor and a chain, the county, and the tour's server. */
import { join } from "node:path";
import { chapters } from "./chapters/chapters.ts";
import { fillCounty } from "./county/fill-county.ts";
import { chainPath, startFrontServer } from "./http/front-server.ts";
import { createTourApi } from "./http/tour-api.ts";
import { createDemoContext } from "./stage/demo-context.ts";
import { lockDemoFolder } from "./stage/demo-folder.ts";
import { startMailCatcher } from "./stage/mail-catcher.ts";
import { createOfficeFilling } from "./stage/office-filling.ts";
import type { OptionalTool } from "./stage/office-protocol.ts";
import { enterFolder, writeScripts } from "./stage/shell-scripts.ts";
import type { CommandResult } from "./stage/tour-protocol.ts";

export interface DemoOptions {
  /** An absolute path: a new or empty folder, or one of an earlier demo. */
  readonly data: string;
  /** The port to listen on; 0 picks a free one. Default: 8090, or a free port if that is taken. */
  readonly port?: number | undefined;
  /** The folder of the built portal. */
  readonly portal: string;
  /** Resolves when the portal's build ends, if the build is still running. The county is created meanwhile. */
  readonly portalBuild?: Promise<unknown> | undefined;
  /** The command that starts `attestry` as a process: an executable and its first arguments. */
  readonly program: readonly string[];
  /** Runs a command of `attestry` in this process. */
  run(args: readonly string[]): Promise<CommandResult>;
  /** Whether this machine has the program of a trial network's nodes. */
  hasGeth(): Promise<boolean>;
  /** Called before a county is made, which takes some seconds. */
  onFilling(): void;
  /** Called if a part of the county cannot be created after the tour is ready. */
  onFailure(error: Error): void;
}

export interface RunningDemo {
  /** The address of the portal and the API. */
  readonly url: string;
  readonly tour: string;
  listMissingTools(): Promise<readonly OptionalTool[]>;
  close(): Promise<void>;
}

/**
 * Takes over the process: the folder becomes its working folder, and the user's `ATTESTRY_*` variables are dropped.
 * @throws USAGE for a folder with other content or a port in use, CONFLICT_LOCKED while another demo uses the folder
 */
export async function startDemo(options: DemoOptions): Promise<RunningDemo> {
  await using resources = new AsyncDisposableStack();
  // The office, the neighbor and the annex have data, but no chapter.
  const names = [...chapters.map(({ name }) => name), "office", "neighbor", "annex"];
  const folder = resources.use(lockDemoFolder(options.data, names));
  const frontServer = resources.use(await startFrontServer(options.port));
  const shell = { folder: folder.path, serverUrl: `http://127.0.0.1:${frontServer.port}`, program: options.program };
  enterFolder(shell);
  writeScripts(shell);
  // Passkeys need a host name; they do not work with an IP address.
  const url = `http://localhost:${frontServer.port}`;
  if (!folder.isSeeded) options.onFilling();
  // The server takes seconds to load, so the folder and the port are checked first.
  const { startDemoNotary } = await import("./stage/demo-notary.ts");
  const mails = resources.use(await startMailCatcher(join(folder.path, "mails.jsonl")));
  const notaryOptions = { folder, publicUrl: url, portal: options.portal, mailUrl: mails.url };
  const notary = resources.use(await startDemoNotary(notaryOptions));
  const [mapData, office] = [createOfficeFilling(), createOfficeFilling()];
  // Both stop at once, since the office waits for the map's data.
  resources.defer(
    async () => void (await Promise.all([mapData[Symbol.asyncDispose](), office[Symbol.asyncDispose]()])),
  );
  frontServer.forwardTo(notary);
  const context = createDemoContext({
    folder,
    notary,
    office,
    mapData,
    publicUrl: url,
    listMails: mails.list,
    chainUrl: shell.serverUrl + chainPath,
    run: options.run,
    hasGeth: options.hasGeth,
  });
  const mapTasks = folder.isSeeded ? [] : await fillCounty(context);
  if (!folder.isSeeded) for (const chapter of chapters) await chapter.prepare?.(context);
  if (options.portalBuild !== undefined) {
    await options.portalBuild;
    // A server looks for the portal's pages only when it starts.
    await notary.stop();
    await notary.start();
  }
  mapData.start(async () => mapTasks);
  office.start(async () => {
    await mapData.waitUntilFilled(); // so a failure there is reported as the office's
    if (folder.isSeeded) return [];
    const { listOfficeTasks } = await import("./county/fill-office.ts");
    return [...listOfficeTasks(context), folder.markAsSeeded];
  }, options.onFailure);
  frontServer.setApi(resources.use(createTourApi(context, chapters)));
  const ownedResources = resources.move();
  return {
    url,
    tour: `${url}/tour`,
    listMissingTools: context.listMissingTools,
    close: () => ownedResources.disposeAsync(),
  };
}
