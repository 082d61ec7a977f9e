/** Each device's last report: in the folder, so that it survives a restart, and for the other notaries of a database. */
import { v } from "@attestry/core/internal/schema";
import { openKeyedNotes, type SealedNotes } from "@attestry/notary/internal/peers";
import { createJsonSaver, readSavedJson } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { continueReports, defaultSilenceSecondsOf, isBrief, type ReceivedReport } from "./device-health.ts";

export interface DeviceReports {
  add(name: string, received: ReceivedReport): Promise<void>;
  /** The newest reports, by the devices' names. */
  list(): Promise<ReadonlyMap<string, ReceivedReport>>;
  /** Never rejects. */
  close(): Promise<void>;
}

const count = v.number();
const fileSchema = v.array(
  v.tuple([
    v.string(),
    v.object({
      at: count,
      unsteadySince: v.optional(count),
      report: v.object({
        time: v.string(),
        problems: v.array(v.string()),
        sources: count,
        recording: count,
        waiting: count,
        waitedFor: count,
        uploads: count,
        uploadBytes: count,
        diskFree: count,
        diskSize: count,
      }),
      run: v.optional(
        v.object({
          runningFor: v.exactOptional(count),
          problemsFor: v.exactOptional(count),
          isStopping: v.exactOptional(v.boolean()),
        }),
      ),
    }),
  ]),
);

/** What decides a device's health, besides the time of its last contact, which its token's last use also has. */
function summarize(received: ReceivedReport): string {
  const { report, run, unsteadySince } = received;
  return [
    report.problems.length,
    report.sources - report.recording,
    isBrief(run),
    defaultSilenceSecondsOf(received),
    unsteadySince,
    run?.isStopping,
  ].join();
}

export function loadDeviceReports(
  path: string,
  notes: SealedNotes | undefined,
  logger: Pick<Logger, "error">,
): DeviceReports {
  const reports = new Map(readSavedJson<[string, ReceivedReport][]>(path, fileSchema));
  const save = createJsonSaver(path, () => [...reports], logger);
  const shared = openKeyedNotes<ReceivedReport>(notes, "device ");
  let hasUnsaved = false;

  /** A fleet reports many times a second, so only news is saved at once. */
  async function keep(name: string, received: ReceivedReport): Promise<void> {
    const previous = reports.get(name);
    reports.set(name, received);
    hasUnsaved = true;
    if (previous === undefined || summarize(previous) !== summarize(received)) await save();
  }

  return {
    async add(name, received) {
      const continued = continueReports(reports.get(name), received);
      await Promise.all([shared.write(name, continued), keep(name, continued)]);
    },
    async list() {
      const newer = [...(await shared.list())].filter(([name, { at }]) => at >= (reports.get(name)?.at ?? 0));
      await Promise.all(newer.map(([name, received]) => keep(name, received)));
      return reports;
    },
    close: async () => (hasUnsaved ? save() : undefined),
  };
}
