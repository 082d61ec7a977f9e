/**
 * `npm run test:real -- systemd [CASE…] [OLD.tgz]`: the packed package runs as a service under a real systemd. OLD.tgz is
 * the release that the case `upgrade` starts from. ATTESTRY_TEST_PACKAGE names a package to test, in place of packing one.
 */
import { spawn } from "node:child_process";
import { cpSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { waitFor } from "@attestry/core/internal/every";
import { packProgram } from "../pack/pack-and-install.ts";
import type { Story, StoryFunction } from "./story.ts";
import { type County, cases, certify, dataOption, installCommand, renewLikeCertbot } from "./systemd-cases.ts";
import { checkNspawn, createGuest, type Guest } from "./systemd-guest.ts";

const mailServerFile = fileURLToPath(new URL("./systemd-mail-server.ts", import.meta.url));
const isPackage = (word: string): boolean => word.endsWith(".tgz");

export async function checkSystemd(words: readonly string[]): Promise<string[]> {
  const unknownCase = words.find((word) => !isPackage(word) && !Object.hasOwn(cases, word));
  if (unknownCase !== undefined) throw new Error(`The cases are ${Object.keys(cases).join(", ")}, not ${unknownCase}.`);
  if (words.includes("upgrade") && !words.some(isPackage)) throw new Error("Name the old release's .tgz file.");
  return checkNspawn();
}

export function createSystemdStory(words: readonly string[]): StoryFunction {
  const oldPackage = words.filter(isPackage).map((path) => resolve(process.env["INIT_CWD"] ?? ".", path))[0];
  const chosenNames = words.filter((word) => !isPackage(word));
  return async (story) => {
    const newPackage =
      process.env["ATTESTRY_TEST_PACKAGE"] ?? (await story.step("Pack", async () => packProgram(story.workFolder)));
    const guest = createGuest(story);
    await story.step("Boot a guest, with a CA of its own", () => setUpMachine(guest, newPackage));
    const county: County = { guest, newPackage, oldPackage, expectMail: startMailServer(story, guest) };
    story.addFailureSection("The guest's journal", () => guest.run("journalctl -n 40 --no-pager"));
    await story.step("Set up and install a notary, with certbot's files and a share", () => setUpNotary(guest));
    const failures: string[] = [];
    for (const [name, { title, run }] of Object.entries(cases)) {
      if (chosenNames.length > 0 && !chosenNames.includes(name)) continue;
      if (name === "upgrade" && oldPackage === undefined)
        story.addReportLine("Skipped upgrade: no .tgz file was named.");
      else
        await story
          .step(`${name}: ${title}`, async () => {
            await guest.runUntilSuccess("systemctl is-active county"); // a case that failed may have left it restarting
            await run(county);
          })
          .catch(async ({ message }: Error) => {
            story.signal.throwIfAborted();
            console.error(message);
            failures.push(`--- ${name}\n${message}\n${await guest.run("journalctl -n 25 --no-pager")}`);
          });
    }
    if (failures.length > 0) throw new Error(failures.join("\n\n"));
  };
}

async function setUpMachine(guest: Guest, packagePath: string): Promise<void> {
  guest.installPackage(packagePath);
  // The guest has no network, so it gets the Node that the launcher would download.
  const folderName = `node-${process.versions.node}-linux-${process.arch}`;
  cpSync(process.execPath, join(guest.root, `root/.cache/attestry/${folderName}/bin/node`));
  await guest.boot();
  await guest.run(`
    touch /etc/ssl/openssl.cnf
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=Kent -days 400 \\
      -addext basicConstraints=critical,CA:TRUE -keyout /root/ca.key -out /etc/ssl/certs/ca-certificates.crt
    ${certify("mail.kent.test", "/root/mail.pem", "/root/mail.key", 90)}
    install -d -m 700 /etc/letsencrypt/{live,archive}
    ${renewLikeCertbot(90)}
    mkdir /srv/nas /mnt/backup
    echo '/srv/nas /mnt/backup none bind,noauto 0 0' > /etc/fstab
    mount /mnt/backup`);
}

async function setUpNotary(guest: Guest): Promise<void> {
  await guest.run(`
    (umask 077; echo mail-secret > /etc/mail.secret)
    attestry init ${dataOption} --yes --name 'Kent County' --public-url records.kent.test --backup-to /mnt/backup/attestry \\
      --tls-cert /etc/letsencrypt/live/kent/fullchain.pem --tls-key /etc/letsencrypt/live/kent/privkey.pem \\
      --mail-server mail.kent.test:587 --mail-to duty@kent.test --mail-user notary --mail-password-file /etc/mail.secret \\
      > /root/recovery-sheet
    ${installCommand}
    if journalctl -u county | grep Ctrl-C; then false; fi`);
}

function startMailServer(story: Story, guest: Guest): County["expectMail"] {
  const [program, ...options] = guest.inNetwork;
  const files = ["root/mail.pem", "root/mail.key"].map((path) => join(guest.root, path));
  const server = spawn(program, [...options, process.execPath, mailServerFile, ...files], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  story.after(() => void server.kill());
  const mails: string[] = [];
  createInterface(server.stdout).on("line", (line) => mails.push(line));
  story.addFailureSection("Mails", async () => mails.map((mail) => mail.replace(/^.*?Subject:/, "")).join("\n"));
  return async (pattern, cause, timeoutMs = 90_000) => {
    const earlierCount = mails.length;
    await cause();
    const hasArrived = async (): Promise<boolean> => {
      story.signal.throwIfAborted();
      return mails.slice(earlierCount).some((mail) => pattern.test(mail));
    };
    if (!(await waitFor(hasArrived, timeoutMs))) throw new Error(`No mail matches ${pattern}.`);
  };
}
