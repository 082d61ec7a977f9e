/**
 * A notary's settings, one row each. The options of `attestry up`, the top level of `settings.yaml`, the questions of
 * `attestry init` and the reference all follow from these rows. Every command loads this module, so it imports little.
 */
import { bucketSettings } from "./bucket-settings.ts";
import { anchoringSettings, pdfSettings, witnessSettings } from "./evidence-settings.ts";
import {
  httpUrlFormat,
  ipRangeFormat,
  logLevels,
  type Setting,
  type SettingGroup,
  wholeNumberFormat,
} from "./setting.ts";

export { defaultWitnessRequestsPerDay } from "./evidence-settings.ts";

export { ipRangeFormat, logLevels, type Setting, type SettingGroup };

/** The settings file in a data folder. */
export const settingsFileName = "settings.yaml";

const officeSettings: SettingGroup = {
  title: "The agency",
  settingsByName: {
    publicUrl: {
      flags: "--public-url <url>",
      description: "the URL at which people reach the server",
      question: "At which URL will people reach it, such as records.example.gov? With none, only this machine can.",
      example: "https://notary.example.gov",
      format: httpUrlFormat,
    },
    timeZone: {
      flags: "--time-zone <name>",
      description: "the agency's time zone, for web pages and printed documents",
      question: "In which time zone is the agency?",
      example: "America/Los_Angeles",
    },
    registers: {
      flags: "--registers <names>",
      description:
        "the registers that the agency keeps, separated by commas, or none (default: land, births, court-orders; init --yes writes none)",
      question: "Which registers does it keep?",
      example: "land, births, court-orders",
      list: "commas",
    },
    origin: {
      flags: "--origin <name>",
      description: "the log's name, which cannot change after the first start (default: from its HTTPS URL and key)",
      example: "notary.example.gov/log",
    },
  },
};

const servingSettings: SettingGroup = {
  title: "Listening, TLS and the passphrase",
  settingsByName: {
    port: {
      flags: "--port <n>",
      description: "port; 0 picks a free one",
      example: "8080",
      defaultValue: "8080",
      format: wholeNumberFormat(0, 65_535),
    },
    host: {
      flags: "--host <address>",
      description: "address to listen on; 0.0.0.0 makes the server accessible to others",
      example: "0.0.0.0",
      defaultValue: "127.0.0.1",
    },
    tlsCert: {
      flags: "--tls-cert <file>",
      description: "serve HTTPS with this certificate chain (PEM)",
      example: "/etc/ssl/notary/cert.pem",
      path: "whole",
      replaces: ["tlsPfx", "tlsPasswordFile"],
    },
    tlsKey: {
      flags: "--tls-key <file>",
      description: "PEM key of that certificate",
      example: "/etc/ssl/notary/key.pem",
      path: "whole",
    },
    tlsPfx: {
      flags: "--tls-pfx <file>",
      description: "certificate and key in one .pfx or .p12 file, instead of two PEM files",
      example: String.raw`C:\Certificates\notary.pfx`,
      path: "whole",
      replaces: ["tlsCert", "tlsKey"],
    },
    tlsPasswordFile: {
      flags: "--tls-password-file <file>",
      description: "file with the password of that .pfx file",
      example: "tls.secret",
      path: "whole",
    },
    passphraseFile: {
      flags: "--passphrase-file <file>",
      description: "file with the passphrase of the keys",
      example: "/etc/attestry/passphrase",
      path: "whole",
      variable: "ATTESTRY_PASSPHRASE",
      replaces: ["passphrase"],
    },
    passphrase: {
      flags: "--no-passphrase",
      description: "leave the keys unencrypted, even if other machines can reach the server",
      example: "false",
      replaces: ["passphraseFile"],
    },
    logLevel: {
      flags: "--log-level <level>",
      description: `structured log on standard error: ${logLevels.join(", ")}`,
      example: "info",
      defaultValue: "warn",
      format: {
        expectedText: `one of ${logLevels.join(", ")}`,
        test: (text) => logLevels.some((level) => level === text),
      },
    },
  },
};

const backupSettings: SettingGroup = {
  title: "Backups",
  settingsByName: {
    backupTo: {
      flags: "--backup-to <location>",
      description: "where backups go: a folder, s3://BUCKET/FOLDER, or a container in Blob Storage",
      question: "Where do backups go? Best is a folder on another machine's storage.",
      example: "/mnt/backup/attestry",
      path: "whole",
    },
    backupEvery: {
      flags: "--backup-every <hours>",
      description:
        "hours between snapshots, or off for no automatic backups; off without backupTo declines a backup; embedded storage also backs up each change within a minute",
      example: "24",
      defaultValue: "1",
      format: wholeNumberFormat(1, 8760, "off"),
    },
    backupKeep: {
      flags: "--backup-keep <n>",
      description: "how many snapshots to keep (default: all; init sets 168)",
      example: "168",
      format: wholeNumberFormat(1, 1_000_000),
    },
    backupKeys: {
      flags: "--backup-keys <location>",
      description: "store the backup's keys in this separate location",
      example: "/mnt/safe/attestry",
      path: "whole",
    },
    backupScratch: {
      flags: "--backup-scratch <dir>",
      description: "temporary folder for backups and trial restores (default: the data folder)",
      example: "/var/tmp/attestry",
      path: "whole",
    },
    ...bucketSettings,
  },
};

const clientSettings: SettingGroup = {
  title: "Proxies and clients",
  settingsByName: {
    trustProxy: {
      flags: "--trust-proxy <addresses>",
      description:
        "trust the X-Forwarded-For header of these proxies: IP addresses or CIDR ranges, separated by commas",
      example: "127.0.0.1",
      format: ipRangeFormat,
      list: "commas",
    },
    clientCa: {
      flags: "--client-ca <file>",
      description:
        "accept client certificates from these authorities (PEM); enroll each client with attestry token add",
      example: "client-ca.pem",
      path: "whole",
    },
    securityLog: {
      flags: "--security-log <file>",
      description: "file for sign-ins and refusals, or - for standard error (default: security.log in the data folder)",
      example: "/var/log/attestry/security.log",
      path: "whole",
    },
    feeds: {
      flags: "--feeds <folder>",
      description: "where the agency's systems put their nightly exports, with a folder for each feed",
      example: "/srv/exports",
      path: "whole",
    },
    alertsWithin: {
      flags: "--alerts-within <addresses>",
      description:
        "allow webhooks and partner agencies in these private networks: IP addresses or CIDR ranges, separated by commas",
      example: "10.0.0.0/8",
      format: ipRangeFormat,
      list: "commas",
    },
  },
};

const storageSettings: SettingGroup = {
  title: "Storage and audits",
  settingsByName: {
    database: {
      flags: "--database <url>",
      description: "URL of a PostgreSQL or SQL Server database",
      example: "!file /etc/attestry/database",
      variable: "ATTESTRY_DATABASE",
    },
    join: {
      flags: "--join <file>",
      description: "take keys and settings from this file, if the folder has none",
      example: "/etc/attestry/notary.join",
      path: "whole",
      variable: "ATTESTRY_JOIN",
    },
    auditEvery: {
      flags: "--audit-every <hours>",
      description: "hours between audits, or off",
      example: "24",
      defaultValue: "24",
      format: wholeNumberFormat(1, 8760, "off"),
    },
    pingUrl: {
      flags: "--ping-url <url>",
      description: "call this URL every five minutes, so that a service there notices silence",
      example: "https://monitor.example.gov/ping/notary",
      format: httpUrlFormat,
    },
  },
};

const exceptionalStartSettings: SettingGroup = {
  title: "Exceptional starts",
  settingsByName: {
    serveOnly: {
      flags: "--serve-only",
      description:
        "serve an older copy of the log, and register nothing (docs/operate/restore.md#when-lost-entries-turn-up)",
      example: "true",
    },
    clockIsRight: {
      flags: "--clock-is-right",
      description: "confirm this machine's clock, when the server doubts it",
      example: "true",
      isForOneStart: true,
    },
    acceptLockOut: {
      flags: "--accept-lock-out",
      description: "start even though new settings end passkeys, or another way to sign in",
      example: "true",
      isForOneStart: true,
    },
    endPendingApplications: {
      flags: "--end-pending-applications",
      description: "start even though a new URL or ledger cancels the pending applications",
      example: "true",
      isForOneStart: true,
    },
  },
};

type GroupName =
  "office" | "backups" | "serving" | "clients" | "witnesses" | "anchoring" | "storage" | "pdf" | "exceptions";

export const settingGroups: Readonly<Record<GroupName, SettingGroup>> = {
  office: officeSettings,
  backups: backupSettings,
  serving: servingSettings,
  clients: clientSettings,
  witnesses: witnessSettings,
  anchoring: anchoringSettings,
  storage: storageSettings,
  pdf: pdfSettings,
  exceptions: exceptionalStartSettings,
};

/** Every setting, by its name in the file, which is also its name among a command's options. */
export const settingsByName: ReadonlyMap<string, Setting> = new Map(
  Object.values(settingGroups).flatMap(({ settingsByName }) => Object.entries(settingsByName)),
);

/** The file's sections. Each holds what the JSON file of its name holds, and that file's reader checks it. */
export const sectionNames: readonly string[] = ["agency", "notices", "portal", "vault"];
