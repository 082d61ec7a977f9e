/**
 * The bookmarks of the audit that a notary is running, in a sealed file. They count only while that audit's start is the
 * last that the log has of any audit, so an old file cannot make a later audit leave something out.
 */
import { readFile, rm } from "node:fs/promises";
import { deserialize, serialize } from "node:v8";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import { createLock } from "@attestry/core/lock";
import type { ActionLog, NotaryIssuer, RecordedAction } from "@attestry/notary/internal/access";
import { replacePrivateFile } from "@attestry/platform/internal/system";

export interface UnfinishedAudit {
  /** The action that started it. */
  readonly start: RecordedAction;
  readonly bookmarks: ReadonlyMap<string, unknown>;
}

export interface UnfinishedAudits {
  /** The audit to continue, if there is one. */
  read(): Promise<UnfinishedAudit | undefined>;
  /** The action that started the newest audit, unless that has ended. */
  findStart(): Promise<RecordedAction | undefined>;
  write(audit: UnfinishedAudit): Promise<void>;
  remove(): Promise<void>;
}

/** Change it whenever a bookmark changes its form. */
const format = "audit bookmarks 2";
/** Seconds after which an audit begins again: what it has checked would be too old to report. */
const maxAgeSeconds = 7 * secondsPerDay;

export function createUnfinishedAudits(
  path: string,
  issuer: Pick<NotaryIssuer, "seal" | "isSealed">,
  actions: Pick<ActionLog, "list">,
  now: () => number,
): UnfinishedAudits {
  const lock = createLock();

  async function findStart(): Promise<RecordedAction | undefined> {
    for (let page = await actions.list(undefined, 100); page.length > 0;) {
      const found = page.find(({ action }) => action === "audit-started" || action === "audit-ended");
      if (found !== undefined) return found.action === "audit-started" ? found : undefined;
      page = await actions.list(page.at(-1)?.sequence, 100);
    }
    return undefined;
  }

  return {
    findStart,
    async read() {
      const text = await readFile(path, "utf8").catch(fallbackIf(isMissing, undefined));
      const start = text === undefined ? undefined : await findStart();
      if (start === undefined || now() - start.time > maxAgeSeconds) return undefined;
      const [content = "", signature] = String(text).split("\n");
      if (!(await issuer.isSealed([format, start.entryIndex, content], signature))) return undefined;
      return { start, bookmarks: deserialize(Buffer.from(content, "base64")) };
    },
    write: ({ start, bookmarks }) =>
      lock.run(async () => {
        const content = serialize(bookmarks).toString("base64");
        await replacePrivateFile(path, `${content}\n${await issuer.seal([format, start.entryIndex, content])}\n`);
      }),
    remove: () => lock.run(() => rm(path, { force: true })),
  };
}
