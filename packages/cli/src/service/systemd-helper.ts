/**
 * The program that root runs beside a service under systemd: `systemd-helper TASK SETTINGS_FILE`. The task `watch`
 * reports a service that does not start, and `tls` copies renewed certificates.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { writeAtomically } from "@attestry/files";
import type { Account } from "@attestry/files/internal/owner";
import { saveRenewalRefusal } from "../serve/renewal-refusal.ts";
import { createProblemReporter, type Notice, type ProblemReporter } from "./problem-reporter.ts";
import { findFailureReason, runProgram } from "./service-manager.ts";
import { type TlsSource, updateTlsCopies } from "./tls-copies.ts";
import { lookIntervalMs, watchStart } from "./watch-start.ts";

/** `service.json` in the service's copy of the program. Only root can write it. */
export interface HelperSettings extends TlsSource {
  readonly name: string;
  readonly version: string;
  readonly passphraseFile: string | undefined;
  readonly account: Account;
  readonly stateFolder: string;
  readonly tlsFolder: string;
}

const [task, settingsPath = ""] = process.argv.slice(2);
const settings = JSON.parse(readFileSync(settingsPath, "utf8")) as HelperSettings;
const { name, dataDir, passphraseFile, account, stateFolder, tlsFolder } = settings;
const unit = `${name}.service`;
const noticesFolder = join(stateFolder, "notices");
const isDataPresent = (): boolean => existsSync(join(dataDir, "keys"));
const importNoticeCopy = () => import("@attestry/server/internal/notice-copy");

/** The service can edit its settings, so the files that they name are read with its rights, not with root's. */
function withServiceRights<T>(read: () => T): T {
  process.setegid?.(account.gid);
  process.seteuid?.(account.uid);
  try {
    return read();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(0);
  }
}

async function refreshNoticeCopy(): Promise<void> {
  if (!isDataPresent()) return;
  const { readNoticeCopy } = await importNoticeCopy();
  try {
    for (const [path, content] of withServiceRights(() => readNoticeCopy(dataDir, noticesFolder)))
      await writeAtomically(path, content, { mode: 0o600, folderMode: 0o700 });
  } catch (error) {
    process.stderr.write(`The earlier settings for notices stay in use. ${(error as Error).message}\n`);
  }
}

async function send(notice: Notice): Promise<void> {
  process.stderr.write(`${notice.subject}. ${notice.lines.join(" ")}\n`);
  await refreshNoticeCopy();
  await (await importNoticeCopy()).sendWithNoticeCopy(noticesFolder, { ...notice, more: 0 });
}

function findFailureCause(): string {
  if (!isDataPresent()) return `${dataDir} has no keys. Is its disk mounted?`;
  if (passphraseFile !== undefined && !existsSync(passphraseFile)) return `${passphraseFile} is missing.`;
  return findFailureReason(runProgram(["journalctl", "-u", unit, "--since=-1min", "-o", "cat", "--no-pager"]).output);
}

function describeFailedStart(): Notice {
  return {
    subject: `Attestry: the service ${name} does not start`,
    lines: [findFailureCause()],
    advice: `No one can use it. It starts by itself once the cause is removed. Its log: journalctl -u ${unit}`,
  };
}

async function watch(reporter: ProblemReporter): Promise<void> {
  await refreshNoticeCopy();
  await watchStart({
    readUnit() {
      const { status, output } = runProgram(["systemctl", "show", "-p", "ActiveState,NRestarts,Job", unit]);
      if (status !== 0) throw new Error(`systemd does not answer: ${output}`);
      const readProperty = (key: string): string => new RegExp(`^${key}=(.*)$`, "m").exec(output)?.[1] ?? "";
      return {
        activeState: readProperty("ActiveState"),
        restartCount: Number(readProperty("NRestarts")),
        hasJob: readProperty("Job") !== "",
      };
    },
    isDataPresent,
    startUnit: () => void runProgram(["systemctl", "start", "--no-block", unit]),
    reportFailure: () => reporter.reportProblem(describeFailedStart),
    reportRunning: () =>
      reporter.reportEnd({
        subject: `Attestry: the service ${name} runs again`,
        lines: ["It has started."],
        advice: "Nothing more needs to be done.",
      }),
    pause: () => sleep(lookIntervalMs),
  });
}

/** Certificate and key are replaced one after the other, so the first attempts may find no pair. */
const renewalAttemptCount = 8;

async function renewTls(reporter: ProblemReporter): Promise<void> {
  let problem = "";
  for (let attempt = 0; attempt < renewalAttemptCount; attempt++) {
    await sleep(1000);
    try {
      await updateTlsCopies(settings, tlsFolder, account, "renewal");
    } catch (error) {
      problem = (error as Error).message;
      continue;
    }
    const subject = "Attestry: the TLS certificate's files can be used again";
    return void (await reporter.reportEnd({
      subject,
      lines: ["They are in use."],
      advice: "Nothing more needs to be done.",
    }));
  }
  await reporter.reportProblem(() => ({
    subject: "Attestry: a renewed TLS certificate cannot be used",
    lines: [problem],
    advice: `The previous one stays in use until it expires. Correct ${Object.values(settings.tlsFiles).join(" and ")}.`,
  }));
  await saveRenewalRefusal(tlsFolder, problem);
}

await (task === "tls" ? renewTls : watch)(createProblemReporter(join(stateFolder, `${task}.told`), send));
