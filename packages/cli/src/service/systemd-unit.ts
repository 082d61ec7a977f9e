/** A service's units for systemd 251 or later (systemd.service(5), systemd.exec(5), systemd.syntax(7)). */
import { cpus } from "node:os";
import { dirname, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { findMountPoint, type MountTable, readMountTable } from "@attestry/server/internal/set-up";
import { isPacked, nodeOptions, programRoot } from "../settings/program-paths.ts";
import { checkUnitPath } from "../settings/service-folders.ts";
import type { Service } from "./service-manager.ts";
import type { SystemdLayout } from "./systemd-layout.ts";
import { listTlsCopies } from "./tls-copies.ts";

export const unitMarker = "# Written by attestry service install, which replaces it.";

/** Folders that the unit hides. What the service needs of them is mounted back. */
const hiddenFolderPattern = /^\/(home|root|run\/user|tmp|var\/tmp)(\/|$)/;
/** Only their owners may enter these, so they cannot be mounted whole. */
const privateFolderPattern = /^\/(root|tmp|var\/tmp|(home|run\/user)\/[^/]+)$/;

const hardening = `UMask=0077
NoNewPrivileges=yes
ProtectSystem=strict
ProtectHome=tmpfs
PrivateTmp=yes
PrivateDevices=yes
ProtectClock=yes
ProtectControlGroups=yes
ProtectHostname=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
LockPersonality=yes
SystemCallArchitectures=native
# Node asks for calls that it can do without, so a refused one fails, and does not end the process.
SystemCallFilter=@system-service
SystemCallErrorNumber=EPERM
# A core dump would contain the keys.
LimitCORE=0`;

export const isHidden = (path: string): boolean => hiddenFolderPattern.test(path);

/** A file's folder is mounted if it can be, so that the service sees the file after it was replaced. */
export const readOnlyMountOf = (file: string): string =>
  privateFolderPattern.test(dirname(file)) ? file : dirname(file);

/**
 * What is made writable for a folder. For one on a share that is the folder above the mount point: systemd would hold
 * on to the share that it found at the start, and fail or hang at one that does not answer.
 */
export function writableMountOf(
  folder: string,
  dataDir: string,
  { mountedPaths, configuredPaths }: MountTable,
): string {
  const mountPoints = [...mountedPaths, ...configuredPaths];
  const share = findMountPoint(folder, mountPoints);
  if (share === undefined || isHidden(share) || share === findMountPoint(dataDir, mountPoints)) return folder;
  return dirname(share) === "/" ? folder : dirname(share);
}

export interface UnitOptions {
  readonly account: string;
  readonly layout: SystemdLayout;
  /** From a unit that this one replaces. */
  readonly environmentFile?: string | undefined;
}

/** With "-", a path that is missing does not block the start. Only the data folder and the passphrase do. */
function formatMounts({ dataDir, readPaths, writableFolders }: Service): string[] {
  const mountTable = readMountTable();
  const writable = (path: string, prefix: string): string =>
    `${isHidden(path) ? "BindPaths" : "ReadWritePaths"}="${prefix}${escapePath(path)}"`;
  const readOnlyMounts = [...(isPacked ? [] : [programRoot]), ...readPaths.map(readOnlyMountOf)].filter(
    (path) => isHidden(path) && ![dataDir, ...writableFolders].includes(path),
  );
  const lines = [
    writable(dataDir, ""),
    ...writableFolders.map((folder) => writable(writableMountOf(folder, dataDir, mountTable), "-")),
    ...readOnlyMounts.map((path) => `BindReadOnlyPaths="-${escapePath(path)}"`),
  ];
  return [...new Set(lines)];
}

/** @throws USAGE for a path or option that a unit cannot hold */
export function formatUnit(service: Service, { account, layout, environmentFile }: UnitOptions): string {
  const { name, role, dataDir, args, passphraseFile, publicPort } = service;
  const tlsArgs = listTlsCopies(service, layout.tlsFolder).flatMap(({ setting, copy }) => [
    settingsByName.get(setting)?.flags.split(" ")[0] ?? setting,
    copy,
  ]);
  const words = [layout.node, ...nodeOptions(service), layout.mainFile, ...args, ...tlsArgs];
  const helperUnits = ["watch.service", ...(tlsArgs.length > 0 ? ["tls.path", "tls.timer"] : [])];
  const lines = [
    `ExecStart=${words.map(quoteArgument).join(" ")}${passphraseFile === undefined ? "" : " --passphrase-file %d/passphrase"}`,
    ...(passphraseFile === undefined ? [] : [`LoadCredential=passphrase:${escapePath(passphraseFile)}`]),
    ...(environmentFile === undefined ? [] : [`EnvironmentFile=${environmentFile}`]),
    `User=${account}`,
    `WorkingDirectory=${escapePath(dataDir)}`,
    ...formatMounts(service),
    ...["AmbientCapabilities", "CapabilityBoundingSet"].map(
      (key) => `${key}=${Number(publicPort) < 1024 ? "CAP_NET_BIND_SERVICE" : ""}`,
    ),
  ];
  return `${unitMarker}
# For changes of your own: systemctl edit ${name}
[Unit]
Description=Attestry ${role}
Wants=network-online.target ${helperUnits.map((suffix) => `${name}.${suffix}`).join(" ")}
After=network-online.target time-sync.target
OnFailure=${name}.watch.service

[Service]
# It has started once it listens, which after an upgrade may take long. A child process reports that.
Type=notify
NotifyAccess=all
TimeoutStartSec=infinity
${lines.join("\n")}
ExecReload=kill -HUP $MAINPID
CacheDirectory=${name}
Environment=ATTESTRY_SERVICE=systemd NODE_USE_SYSTEM_CA=1 XDG_CACHE_HOME=%C/${name} MALLOC_ARENA_MAX=${cpus().length}
SyslogIdentifier=${name}
# The server answers running requests, and stops its own child processes.
KillMode=mixed
Restart=on-failure
RestartSec=5
LimitNOFILE=65536

${hardening}

[Install]
WantedBy=multi-user.target
`;
}

/** The units that run systemd-helper.ts, by their names. The service's own unit starts them. */
export function formatHelperUnits(service: Service, layout: SystemdLayout): Map<string, string> {
  const { name } = service;
  const format = (description: string, section: string): string =>
    `${unitMarker}\n[Unit]\nDescription=${description}\n${section}\n`;
  const formatTask = (task: string, type: string): string => `After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=${type}
ExecStart=${[layout.node, layout.helperFile, task, join(layout.programFolder, "service.json")].map(quoteArgument).join(" ")}
Environment=NODE_USE_SYSTEM_CA=1
SyslogIdentifier=${name}.${task}
NoNewPrivileges=yes
ProtectSystem=full
ProtectHome=read-only
LimitCORE=0`;
  const watchSection = `${formatTask("watch", "exec")}\nRestart=on-failure\nRestartSec=60`;
  const units = new Map([[`${name}.watch.service`, format(`Tell somebody if ${name} does not start`, watchSection)]]);
  const originals = listTlsCopies(service, layout.tlsFolder).map(({ original }) => original);
  if (originals.length === 0) return units;
  const pathLines = originals.map((path) => `PathChanged=${escapePath(path)}`).join("\n");
  // The timer finds what inotify misses: changes on a share, and those made while the machine or the helper was busy.
  const timerSection = "\n[Timer]\nOnActiveSec=1\nOnUnitInactiveSec=1h";
  return units
    .set(
      `${name}.tls.service`,
      format(`Copy renewed TLS files for ${name}`, `${formatTask("tls", "oneshot")}\nTimeoutStartSec=300`),
    )
    .set(`${name}.tls.path`, format(`Notice renewed TLS files of ${name}`, `\n[Path]\n${pathLines}`))
    .set(`${name}.tls.timer`, format(`Look for renewed TLS files of ${name}`, timerSection));
}

function quoteArgument(word: string): string {
  if (/\p{Cc}/u.test(word)) throw new AttestryError("USAGE", `A service's option cannot have a line break: ${word}`);
  const escaped = word.replace(/["\\]/g, "\\$&").replace(/[%$]/g, "$&$&");
  return /^[\w@+=:,./-]+$/.test(word) ? word : `"${escaped}"`;
}

function escapePath(path: string): string {
  checkUnitPath(path);
  return path.replaceAll("%", "%%");
}
