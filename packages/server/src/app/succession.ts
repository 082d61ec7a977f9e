/**
 * Lets a running notary go on as its own successor (docs/operate/restore.md). Everything in a notary is built for one origin, so it
 * stops, the log is renamed, and it starts again at the same address, all within one process.
 */
import { AttestryError } from "@attestry/core";
import type { RestoreDecision } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import { listEarlierOrigins } from "@attestry/notary/internal/log";
import { toIsoTime } from "@attestry/platform/internal/system";
import { assessCopy, type Succession } from "./backup/assess-copy.ts";
import { finishPendingSuccessor, nameSuccessor, savePendingSuccessor } from "./backup/pending-successor.ts";
import type { RunningServer, ServerOptions } from "./server-options.ts";

/** The notary from one start to its stop. */
export type ServerRun = Omit<RunningServer, "failure">;

const messageByObstacle: Readonly<Record<NonNullable<RestoreDecision["obstacle"]>, string>> = {
  "serve-only": "This notary only serves. Start it without --serve-only, or restore its backup with --successor.",
  moved: "This notary was moved. Go on with the new one, or restore that one's backup.",
  "other-notaries": "Stop the other notaries of this database first. Afterwards, let them join with a new file.",
  "database-rights":
    "The notary's login may not give the log a new name in the database. Start the notary with the owner's login in ATTESTRY_DATABASE, repeat this, and then go back to the usual login.",
};

/** The members of the result always stand for the present run. @throws as `start` and `finishPendingSuccessor` */
export async function runWithSuccessors(
  firstOptions: ServerOptions,
  start: (options: ServerOptions, succession: Succession) => Promise<ServerRun>,
): Promise<RunningServer> {
  let options = firstOptions;
  let problem: string | undefined;
  let nextOrigin: string | undefined;
  let switching: Promise<void> | undefined;
  let isClosing = false;
  const failure = Promise.withResolvers<Error>();
  const lock = createLock();

  async function assess(): Promise<RestoreDecision | undefined> {
    const decision = await assessCopy((await started).notary, options);
    return decision && { ...decision, ...(problem !== undefined && { problem }) };
  }

  async function decide(): Promise<string> {
    const { notary } = await started;
    if (nextOrigin !== undefined) return nextOrigin;
    if (isClosing) throw new AttestryError("UNAVAILABLE_STOPPING");
    const decision = await assess();
    if (decision === undefined) return notary.origin;
    const { obstacle } = decision;
    if (obstacle !== undefined) throw new AttestryError("CONFLICT_LOCKED", messageByObstacle[obstacle]);
    const restrictedMode = notary.restrictedMode.current();
    // A copy that did not know that it was old may lack withdrawals that nobody has been asked about.
    const isUnreviewed =
      restrictedMode?.reason === "behind" &&
      notary.restrictedMode.restores.list().every(({ isAccessConfirmed }) => isAccessConfirmed);
    const isRehearsal = notary.isolation.getCode() === "rehearsal";
    const origin = nameSuccessor(notary.origin, new Date((options.clock ?? Date.now)()), isRehearsal);
    const backupTime = isUnreviewed ? toIsoTime(notary.status.head.time) : undefined;
    await savePendingSuccessor(options.data, { origin, missingHead: notary.missingHead, backupTime });
    nextOrigin = origin;
    problem = undefined;
    switching = restart(isUnreviewed ? undefined : restrictedMode?.since).catch(failure.resolve);
    return origin;
  }

  async function startRun(): Promise<ServerRun> {
    problem = await finishPendingSuccessor(options);
    if (problem !== undefined) options.logger?.error({ problem }, "no successor log could be begun");
    nextOrigin = undefined;
    // The settings, or a service's command, may still have a predecessor's name.
    const { origin, ...unnamed } = options;
    const isOutdated = origin !== undefined && listEarlierOrigins(options.data).includes(origin);
    return start(isOutdated ? unnamed : options, { assess, decide: () => lock.run(decide) });
  }

  async function restart(closedSince: number | undefined): Promise<void> {
    await run.close(); // the request that has decided is still answered
    if (isClosing) return;
    const { port, protocol } = new URL(run.url);
    const samePort = Number(port || (protocol === "https:" ? 443 : 80));
    options = { ...options, ...(await options.reload?.()), port: samePort, closedSince };
    started = startRun();
    run = await started;
  }

  let started = startRun();
  let run = await started;
  return {
    url: run.url,
    get notary(): ServerRun["notary"] {
      return run.notary;
    },
    get access(): ServerRun["access"] {
      return run.access;
    },
    checks: { list: () => run.checks.list(), run: () => run.checks.run() },
    registersProblem: run.registersProblem,
    objectStoreName: run.objectStoreName,
    warnings: run.warnings,
    makePortalLink: () => run.makePortalLink(),
    inviteAdministrator: (invitation) => run.inviteAdministrator(invitation),
    replaceTls(tls) {
      run.replaceTls(tls);
      options = { ...options, tls };
    },
    noteTlsRefusal: (refusal) => run.noteTlsRefusal(refusal),
    failure: failure.promise,
    async close() {
      isClosing = true;
      await switching;
      await run.close();
    },
  };
}
