/**
 * A guest with a real systemd, under systemd-nspawn. Its /usr is an overlay on this machine's, it has a network of its
 * own that leads nowhere, and nothing is installed outside it.
 */
import { type ChildProcess, execFile, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { waitFor } from "@attestry/core/internal/every";
import { runNpm } from "../pack/pack-and-install.ts";
import type { Story } from "./story.ts";

export interface Guest {
  /** Its root folder on this machine. */
  readonly root: string;
  /** The start of a command line that runs a program of this machine in the guest's network. */
  readonly inNetwork: readonly [string, ...string[]];
  /** Runs a script as the guest's root, and returns its output with its errors. @throws unless it ends with 0 */
  run(script: string): Promise<string>;
  /** Like `run`, for a script that must fail. */
  runFailing(script: string): Promise<string>;
  /** Repeats a script until it ends with 0. @throws after a minute */
  runUntilSuccess(script: string): Promise<void>;
  /** As `npm install --global` does. */
  installPackage(path: string): void;
  boot(): Promise<void>;
  powerOff(): Promise<void>;
}

export async function checkNspawn(): Promise<string[]> {
  const { stdout, status } = spawnSync("systemd-nspawn", ["--version"], { encoding: "utf8" });
  if (status === 0 && process.getuid?.() === 0 && existsSync("/etc/debian_version")) return stdout.split("\n", 1);
  throw new Error("This needs root on Debian or Ubuntu, with systemd-container, dbus, iproute2, curl and openssl.");
}

const buildScript = `
mkdir -p upper work guest/{usr,etc/systemd/system,etc/ssl/certs,var/{lib,log,tmp,cache},root,mnt,opt,srv,tmp,run,proc,sys,dev}
mount -t overlay overlay -o lowerdir=/usr,upperdir=upper,workdir=work guest/usr
cd guest
chmod 700 root; chmod 1777 tmp var/tmp
for name in bin sbin lib lib64; do ln -s usr/$name $name; done; ln -s ../run var/run
cp /usr/share/base-passwd/passwd.master etc/passwd; cp /usr/share/base-passwd/group.master etc/group
cp -a /etc/{os-release,login.defs,nsswitch.conf,ld.so.*,alternatives,pam.d,security,default} etc/
systemd-id128 new > etc/machine-id # without it, the first boot enables every installed unit
echo '127.0.0.1 localhost records.kent.test archive.kent.test witness.kent.test mail.kent.test' > etc/hosts
systemd-sysusers --root "$PWD"
`;

export function createGuest(story: Story): Guest {
  const folder = mkdtempSync("/var/tmp/attestry-guest-"); // an overlay needs a real disk
  const root = join(folder, "guest");
  const network = `attestry-${process.pid}`;
  let nspawn: ChildProcess | undefined;
  story.after(() => {
    spawnSync("ip", ["netns", "delete", network]);
    if (existsSync(join(root, "usr/bin"))) execFileSync("umount", [join(root, "usr")]);
    rmSync(folder, { recursive: true });
  });
  story.after(powerOff);
  const networkScript = `ip netns add ${network}; ip -n ${network} link set lo up`;
  execFileSync("bash", ["-ec", `umask 022; ${buildScript}${networkScript}`], { cwd: folder, stdio: "pipe" });

  const readInitPid = (): string => readFileSync(`/proc/${nspawn?.pid}/task/${nspawn?.pid}/children`, "utf8").trim();

  async function execute(script: string): Promise<{ readonly isSuccess: boolean; readonly output: string }> {
    const args = [
      "-t",
      readInitPid(),
      "-m",
      "-u",
      "-i",
      "-n",
      "-p",
      "-C",
      "-r",
      "-w",
      "bash",
      "-ec",
      `exec 2>&1\n${script}`,
    ];
    const env = { PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin", HOME: "/root" };
    return promisify(execFile)("nsenter", args, { env, signal: story.signal, timeout: 300_000 }).then(
      ({ stdout }) => ({ isSuccess: true, output: stdout }),
      ({ stdout, stderr }) => ({ isSuccess: false, output: `${stdout}${stderr}` }),
    );
  }

  async function expectResult(script: string, mustSucceed: boolean): Promise<string> {
    const { isSuccess, output } = await execute(script);
    if (isSuccess === mustSucceed) return output.trim();
    throw new Error(`This ${isSuccess ? "succeeded" : "failed"} in the guest: ${script}\n${output}`);
  }

  async function runUntilSuccess(script: string): Promise<void> {
    if (!(await waitFor(async () => (await execute(script)).isSuccess, 60_000, 1000))) await expectResult(script, true);
  }

  async function powerOff(): Promise<void> {
    if (nspawn === undefined || nspawn.exitCode !== null) return;
    const exited = once(nspawn, "exit");
    nspawn.kill("SIGTERM"); // an orderly shutdown
    await exited;
  }

  return {
    root,
    inNetwork: ["nsenter", `--net=/run/netns/${network}`],
    run: (script) => expectResult(script, true),
    runFailing: (script) => expectResult(script, false),
    runUntilSuccess,
    installPackage: (path) => void runNpm(folder, "install", "--global", "--prefix", join(root, "usr/local"), path),
    async boot() {
      const options = ["--boot", "--register=no", "--keep-unit", "--console=passive", "--link-journal=no"];
      const isolation = [`--network-namespace-path=/run/netns/${network}`, "--resolv-conf=off", "--timezone=off"];
      nspawn = spawn(
        "systemd-nspawn",
        ["--quiet", "--directory", root, "--machine", network, ...options, ...isolation],
        {
          env: { ...process.env, SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: "1" },
          stdio: ["ignore", "ignore", "inherit"],
        },
      );
      // Until then, the child is not inside the guest, and a script would run on this machine.
      const isInit = async (): Promise<boolean> =>
        /^\d+$/.test(readInitPid()) &&
        spawnSync("cat", [`/proc/${readInitPid()}/comm`]).stdout.toString() === "systemd\n";
      if (!(await waitFor(isInit, 60_000))) throw new Error("The guest did not boot.");
      await runUntilSuccess("systemctl is-active basic.target");
    },
    powerOff,
  };
}
