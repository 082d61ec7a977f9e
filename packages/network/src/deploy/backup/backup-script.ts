/** The script that stops a node, copies its data into a folder, and starts it again: by hand, or every day. */
import { type Machine, publicPortsOf } from "../machines.ts";
import { renderShellScript } from "../shell-script.ts";
import { backupMetrics, textfileFolder } from "./backup-alerts.ts";
import { retainedBackupCount } from "./backup-schedule.ts";

/** The shell commands that stop, copy and start one part of a node. They may use that part's `$name` and `$data`. */
export interface BackupCommands {
  /** The parts to back up, in order. A part is stopped and archived only after the previous one is running again. */
  readonly parts: readonly { readonly name: string; readonly data: string }[];
  readonly isRunningCommand: string;
  readonly stopCommand: string;
  /** Prints a tar archive. It may start the part early. */
  readonly copyCommand: string;
  readonly startCommand: string;
}

/**
 * The commands for a machine whose programs are systemd units.
 * @param folders Their data folders, below `parent`.
 */
export function createSystemdBackupCommands(
  name: string,
  units: readonly string[],
  parent: string,
  folders: readonly string[],
): BackupCommands {
  const startCommand = `systemctl start ${units.join(" ")}`;
  // A network of fewer than four nodes pauses while one is stopped, and Besu's pause lasts about twice as long.
  const copyCommand =
    folders.join() === "besu"
      ? renderShellScript("backup-besu.sh", { START: startCommand })
      : `tar --create --directory "$data" ${folders.join(" ")}`;
  return {
    parts: [{ name, data: parent }],
    isRunningCommand: units.map((unit) => `systemctl is-active --quiet ${unit}`).join(" && "),
    stopCommand: `systemctl stop ${units.join(" ")}`,
    copyCommand,
    startCommand,
  };
}

/**
 * This folder serves as the lock for all backups. Its file `stopped` names the part that a daily backup still has to
 * restart.
 */
export const backupStateFolder = "/var/lib/ledger-backup";

/** The space that a daily backup leaves free: the node may have its data on the same disk. */
const reservedKib = 2 * 2 ** 20;

/**
 * @param localMachines The nodes to back up.
 * @param otherMachines The nodes on other machines.
 */
export function formatBackupScript(
  commands: BackupCommands,
  localMachines: readonly Machine[],
  otherMachines: readonly Machine[],
): string {
  const addresses = otherMachines.flatMap(({ host, programs }) =>
    programs
      .flatMap(publicPortsOf)
      .slice(0, 1)
      .map(({ number }) => `${host}/${number}`),
  );
  // Every kind of network tolerates (n - 1) / 3 of its n nodes being down. The node being backed up counts as down.
  const maxOthersDown = Math.max(0, Math.floor(otherMachines.length / 3) - 1);
  return renderShellScript("backup.sh", {
    KEPT: retainedBackupCount,
    RESERVE: reservedKib,
    STATE: backupStateFolder,
    METRICS: textfileFolder,
    STARTED_METRIC: backupMetrics.started,
    SUCCEEDED_METRIC: backupMetrics.succeeded,
    NODES: localMachines.map(({ name }) => name).join(" "),
    OTHERS: addresses.join(" "),
    MAY_BE_AWAY: maxOthersDown,
    IS_RUNNING: commands.isRunningCommand,
    STOP: commands.stopCommand,
    COPY: commands.copyCommand,
    START: commands.startCommand,
    BACK_UP_PARTS: commands.parts.map(({ name, data }) => `back_up ${name} ${data}`).join("\n"),
  });
}
