/** Groups the checklist's items into tasks, in the order in which an office can do them. */
import type { BackupState, ChecklistItem } from "@attestry/core/client";

type Check = ChecklistItem["check"];

export interface ChecklistTask {
  readonly check: Check;
  /** One for each register or witness, the worst first. */
  readonly items: readonly [ChecklistItem, ...ChecklistItem[]];
  /** The task without which this one cannot start. */
  readonly waitsFor: Check | undefined;
}

/** The first five are settings, and share one restart. The trust file is last, since other tasks change it. */
const positionByCheck: Readonly<Record<Check, number>> = {
  name: 1,
  "time-zone": 2,
  https: 3,
  notices: 4,
  backup: 5,
  restore: 6,
  staff: 7,
  admins: 8,
  "token-owners": 9,
  officers: 10,
  recovery: 11,
  "time-stamps": 12,
  witnesses: 13,
  "trust-file": 14,
};

const worstFirst = ["fail", "unknown", "warn", "pass"];

export function listTasks(all: readonly ChecklistItem[], backups: Pick<BackupState, "isSetUp">): ChecklistTask[] {
  function prerequisiteOf({ code, about }: ChecklistItem): Check | undefined {
    if (code === "restore-untried" && !backups.isSetUp) return "backup";
    if (code === "officers-missing" && all.some((item) => item.code === "staff-missing")) return "staff";
    if (code === "witness-missing" && lacksPublicAddress(all)) return "https";
    const lacksOfficers = all.some((item) => item.code === "officers-missing" && item.about === about);
    return code === "recovery-key-missing" && lacksOfficers ? "officers" : undefined;
  }
  const sorted = all.toSorted((a, b) => worstFirst.indexOf(a.result) - worstFirst.indexOf(b.result));
  return sorted
    .filter((item) => item === sorted.find(({ check }) => check === item.check))
    .sort((a, b) => positionByCheck[a.check] - positionByCheck[b.check])
    .map((worst) => {
      const others = sorted.filter((item) => item.check === worst.check && item !== worst);
      const canStart = others.some((item) => item.result !== "pass" && prerequisiteOf(item) === undefined);
      return { check: worst.check, items: [worst, ...others], waitsFor: canStart ? undefined : prerequisiteOf(worst) };
    });
}

/** Whether the notary has no address that another computer can reach. */
export function lacksPublicAddress(items: readonly ChecklistItem[]): boolean {
  const { code, about = "" } = items.find(({ check }) => check === "https") ?? {};
  const isLoopback = /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(URL.parse(about)?.hostname ?? "");
  return code === "https-missing" || code === "https-unnamed" || isLoopback;
}
