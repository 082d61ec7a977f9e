/**
 * A start that must first work through the whole log, as the first after an upgrade may. Until the notary is ready, it
 * reports its progress, and a temporary server at its address serves what verifies by itself: the log's files, receipts
 * and proofs. It serves no current state, since the features that know it have not started yet.
 */
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { listen, stopServer } from "@attestry/platform/internal/http-server";
import type { FastifyInstance } from "fastify";
import type { Logger } from "pino";
import { type AppOptions, createApp } from "./app.ts";

const taskDescriptions = { map: "reading the log", registers: "deriving the registers from the log" };

export interface StartupProgress extends AsyncDisposable {
  /** Notes that a task has come to that entry of the log. */
  reportProgress(task: keyof typeof taskDescriptions, entryIndex: number): void;
}

export interface StartupProgressOptions extends AppOptions {
  readonly logger: Logger;
  readonly host: string;
  readonly port: number;
}

/** With fewer entries left, the notary is ready within seconds. */
const defaultMinEntries = 10_000;

/** Dispose of it before the notary itself listens. */
export function watchStartupProgress(
  options: StartupProgressOptions,
  minEntries: number = defaultMinEntries,
): StartupProgress {
  const { notary, logger, host, port } = options;
  let progress: string | undefined;
  let temporaryApp: Promise<FastifyInstance | undefined> | undefined;

  async function startTemporaryApp(): Promise<FastifyInstance> {
    const app = await createApp({
      ...options,
      admit({ routeOptions }) {
        if (routeOptions.config.isServedWhileStarting === true) return;
        throw new AttestryError("UNAVAILABLE_SERVER", `The notary is starting. It is ${progress}. Try again later.`);
      },
    });
    await listen(app, host, port);
    return app;
  }

  function reportProgress(task: keyof typeof taskDescriptions, entryIndex: number): void {
    const { size } = notary.status.head;
    if (progress === undefined && size - entryIndex < minEntries) return;
    const isFirst = progress === undefined;
    progress = `${taskDescriptions[task]}: ${Math.floor((100 * entryIndex) / size)} %`;
    if (!isFirst) return;
    logger.warn(`${progress}; you may stop the notary meanwhile, and nothing is lost`);
    // harmless: tried again; the notary itself reports an address that it cannot listen on
    if (port !== 0) temporaryApp = startTemporaryApp().catch(() => undefined);
  }

  function checkMapProgress(): void {
    const entryIndex = notary.state.coveredSize();
    if (notary.status.head.size - entryIndex >= minEntries) reportProgress("map", entryIndex);
  }

  checkMapProgress();
  const reporter = runEvery("reporting the start's progress", 5000, () => {
    checkMapProgress();
    if (progress !== undefined) logger.warn(progress);
  });
  return {
    reportProgress,
    async [Symbol.asyncDispose]() {
      await reporter.stop();
      const app = await temporaryApp;
      temporaryApp = undefined;
      if (app !== undefined) await stopServer(app, 1000);
    },
  };
}
