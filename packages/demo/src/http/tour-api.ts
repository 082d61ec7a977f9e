/**
 * The routes that the tour's page calls, below `/tour/api/`. Only the demo's server has them, not a real notary.
 *
 *     GET  demo, map, mail, missing-tools, office, map-data, parcels/NUMBER, chapters/NAME?INPUT, files/NAME
 *     POST chapters/NAME/STEP?INPUT, notary/stop, notary/start, notary/audit, sign-in,
 *          doors/DOOR, sign-in/DOOR?challenge, passkey/DOOR?challenge, sample-scan
 */
import { readFile } from "node:fs/promises";
import { AttestryError, isAttestryError } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import type { Chapter, ChapterContent } from "../chapters/chapter.ts";
import { readCountyMap } from "../county/county-map.ts";
import { characterNames, doorCharacters } from "../county/county-people.ts";
import { prepareRoutePage } from "../county/device-routes.ts";
import { createAuditCommand } from "../county/run-audit.ts";
import { countyTimeZone } from "../stage/county-agency.ts";
import { type DemoContext, notaryStoppedError } from "../stage/demo-context.ts";
import { formatEnterCommand } from "../stage/shell-scripts.ts";
import type { ChapterInput, ChapterState, CommandLineResult, DemoState } from "../stage/tour-protocol.ts";
import { type DemoResponse, jsonResponse } from "./demo-response.ts";
import { listDoorRoutes } from "./door-routes.ts";

export interface TourApi extends AsyncDisposable {
  /**
   * @param route the method and the path, as "GET map"
   * @throws NOT_FOUND, USAGE, UNAVAILABLE_*
   */
  handle(route: string, input: ChapterInput): Promise<DemoResponse>;
  /** Resolves when the requests that came before are answered. */
  whenIdle(): Promise<void>;
  /** @throws UNAVAILABLE_SERVER */
  getAdminToken(): string | undefined;
}

export function createTourApi(context: DemoContext, chapters: readonly Chapter[]): TourApi {
  const routes = new Map<string, (input: ChapterInput, lastSegment: string) => Promise<DemoResponse>>();
  const addRoute = (name: string, read: (input: ChapterInput, lastSegment: string) => unknown): void =>
    void routes.set(name, async (input, lastSegment) => jsonResponse(await read(input, lastSegment)));
  const enterCommand = formatEnterCommand(context.resolvePath("."));
  const people = Object.fromEntries(
    Object.entries(doorCharacters).map(([door, role]) => [door, characterNames[role]]),
  ) as DemoState["people"];
  addRoute(
    "GET demo",
    (): DemoState => ({
      county: context.origin,
      enter: enterCommand,
      isRunning: context.notary.getRunningServer() !== undefined,
      mapData: context.mapData.getProgress(),
      timeZone: countyTimeZone,
      people,
    }),
  );
  addRoute("GET missing-tools", context.listMissingTools);
  addRoute("GET office", context.office.getProgress);
  addRoute("GET map-data", context.mapData.getProgress);
  addRoute("GET mail", context.listMails);
  for (const [name, answer] of listDoorRoutes(context)) addRoute(name, answer);
  for (const vehicle of ["bus", "drone"] as const)
    addRoute(`POST routes/${vehicle}`, () => prepareRoutePage(context, vehicle));
  addRoute("GET map", () => readCountyMap(context));
  addRoute("GET parcels/*", (_, number) => createRegisterClient(context.getAdminConnection()).record("land", number));
  addRoute("POST notary/stop", context.stopCommand.run);
  addRoute("POST notary/start", context.startCommand.run);
  addRoute("POST notary/audit", createAuditCommand(context).run);
  addRoute("POST sign-in", () => {
    const link = context.notary.getRunningServer()?.makePortalLink();
    if (link === undefined) throw notaryStoppedError();
    return { link };
  });
  for (const chapter of chapters) {
    addRoute(`GET chapters/${chapter.name}`, (input) => readChapter(context, chapter, input));
    addRoute(`POST chapters/${chapter.name}/*`, async (input, step) =>
      runStep(await chapter.readContent(context, input), step),
    );
    for (const [name, type] of Object.entries(chapter.servedFiles ?? {}))
      routes.set(`GET ${name}`, async () => ({
        type,
        body: await readFile(context.resolvePath(name)).catch(throwNotFound),
      }));
  }
  // Requests run one at a time, so that no answer shows a half-finished step, and two clicks cannot stop and start the
  // notary at once.
  const lock = createLock();
  return {
    async handle(name, input) {
      // These wait until the office is filled. Not within the lock, so that the tour goes on meanwhile.
      if (name === "GET office" || /^POST (doors|routes)\//.test(name)) await context.office.waitUntilIdle();
      if (name === "GET map-data") await context.mapData.waitUntilIdle();
      const [, prefix, lastSegment = ""] = /^(.*)\/([\w-]+)$/.exec(name) ?? [];
      const handler = routes.get(name) ?? routes.get(`${prefix}/*`) ?? throwNotFound;
      return lock.run(() => handler(input, lastSegment));
    },
    whenIdle: () => lock.run(() => undefined),
    getAdminToken: () => context.getAdminConnection().token,
    [Symbol.asyncDispose]: () => lock.run(() => routes.clear()),
  };
}

function throwNotFound(): never {
  throw new AttestryError("NOT_FOUND", "The tour has no such thing.");
}

async function readChapter(context: DemoContext, chapter: Chapter, input: ChapterInput): Promise<ChapterState> {
  try {
    const { view, steps } = await chapter.readContent(context, input);
    const availableSteps = Object.entries(steps).flatMap(([name, lines]) =>
      lines === false ? [] : [[name, lines.map(({ text }) => text)] as const],
    );
    return { view, commands: Object.fromEntries(availableSteps) };
  } catch (error) {
    if (isAttestryError(error) && error.code === "UNAVAILABLE_SERVER") return { commands: {} };
    throw error;
  }
}

/** Runs every command line, even if earlier ones failed, as a shell does with pasted lines. */
async function runStep({ steps }: ChapterContent<unknown>, name: string): Promise<CommandLineResult[]> {
  const lines = Object.hasOwn(steps, name) ? steps[name] : undefined;
  if (lines === undefined) return throwNotFound();
  if (lines === false) throw new AttestryError("USAGE", "This step cannot be taken now.");
  const results: CommandLineResult[] = [];
  for (const { text, run } of lines) results.push({ command: text, ...(await run()) });
  return results;
}
