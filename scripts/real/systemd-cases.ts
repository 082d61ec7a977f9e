/** What happens to a county's notary under systemd. Each case leaves it running, so any can run alone. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Guest } from "./systemd-guest.ts";

export interface County {
  readonly guest: Guest;
  readonly newPackage: string;
  readonly oldPackage: string | undefined;
  /** Resolves when such a mail has come after `cause` began. */
  expectMail(pattern: RegExp, cause: () => Promise<unknown>, timeoutMs?: number): Promise<void>;
}

interface Case {
  readonly title: string;
  run(county: County): Promise<void>;
}

const data = "/var/lib/county";
export const dataOption: string = `--data ${data}`;
export const installCommand: string = `attestry service install --name county ${dataOption}`;
const restart = "systemctl restart county";
const curl = "curl --silent --show-error --fail-with-body";
const health = `${curl} https://records.kent.test/healthz`;
const backupsApi = `${curl} -H "authorization: Bearer $(cat ${data}/admin.token)" https://records.kent.test/v1/backups`;
const enrollFile = fileURLToPath(new URL("./systemd-enroll.ts", import.meta.url));
/** The notary checks every five minutes, and tells what it has found twice. */
const twoRoundsMs = 660_000;
const liveFolder = "/etc/letsencrypt/live/kent";

/** A certificate for 90 days, of which `daysLeft` remain. Before OpenSSL 3.4, only `ca` can set its start. */
export const certify = (hosts: string, cert: string, key: string, daysLeft: number): string => `
  ca=$(mktemp -d); touch $ca/index
  printf '%s\\n' '[ca]' database=$ca/index new_certs_dir=$ca rand_serial=yes copy_extensions=copy policy=names \\
    '[names]' commonName=supplied > $ca/config
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=kent -out $ca/request -keyout ${key} \\
    -addext subjectAltName=DNS:${hosts.replaceAll(" ", ",DNS:")}
  openssl ca -batch -notext -config $ca/config -name ca -md sha256 -in $ca/request -out ${cert} \\
    -startdate $(date -ud '${90 - daysLeft} days ago' +%y%m%d%H%M%SZ) -days ${daysLeft} \\
    -cert /etc/ssl/certs/ca-certificates.crt -keyfile /root/ca.key`;

/** New files for root alone, and new links to them. */
export const renewLikeCertbot = (daysLeft: number): string => `
  n=$(date +%s%N); archive=/etc/letsencrypt/archive/kent; mkdir -p $archive ${liveFolder}
  ${certify("records.kent.test archive.kent.test localhost", "$archive/fullchain$n.pem", "$archive/privkey$n.pem", daysLeft)}
  for name in fullchain privkey; do rm -f ${liveFolder}/$name.pem; ln -s ../../archive/kent/$name$n.pem ${liveFolder}/$name.pem; done`;

const servesLiveCertificate = `test "$(openssl s_client -connect records.kent.test:443 </dev/null 2>/dev/null | openssl x509 -noout -serial)" = \\
  "$(openssl x509 -noout -serial -in ${liveFolder}/fullchain.pem)"`;

/** As the portal's buttons do. @returns why it failed, if it did */
async function runOwnJob(guest: Guest, job: "backup" | "trial"): Promise<string | undefined> {
  await guest.run(`${backupsApi}${job === "trial" ? "/trial" : ""} -X POST`);
  await guest.runUntilSuccess(`${backupsApi} | grep -v '"running"'`);
  const { failure, trial } = JSON.parse(await guest.run(backupsApi));
  return job === "trial" ? trial.problem : failure?.message;
}

/** Runs the action while the settings are changed by these arguments of sed. */
async function withSettings(guest: Guest, sedArgs: string, action: () => Promise<void>): Promise<void> {
  await guest.run(`cp ${data}/settings.yaml /root; sed -E ${sedArgs} /root/settings.yaml > ${data}/settings.yaml`);
  await action().finally(() => guest.run(`cat /root/settings.yaml > ${data}/settings.yaml`));
}

export const cases: Readonly<Record<string, Case>> = {
  root: {
    title: "root's commands leave nothing of root's; what earlier ones left is named and mended",
    async run({ guest }) {
      const findRoots = `find ${data} /mnt/backup/attestry ! -user county`;
      const commands = ["backup", "restore --trial", "audit", "staff invite Ana --role administrator"];
      await guest.run(commands.map((command) => `attestry ${command} ${dataOption}`).join("\n"));
      assert.equal(await guest.run(findRoots), "");
      assert.deepEqual([await runOwnJob(guest, "backup"), await runOwnJob(guest, "trial")], [undefined, undefined]);
      await guest.run(`chown -R root /mnt/backup/attestry/snapshots ${data}/trial.tmp`);
      for (const job of ["backup", "trial"] as const)
        assert.match(String(await runOwnJob(guest, job)), /belongs to root.*chown -R/);
      await guest.run(installCommand);
      assert.deepEqual([await guest.run(findRoots), await runOwnJob(guest, "backup")], ["", undefined]);
    },
  },

  paths: {
    title: "a path that the account cannot use is refused, and the service keeps running",
    async run({ guest }) {
      await guest.run("install -d -m 700 /srv/closed; touch /srv/nas/other");
      const refusal = await guest.runFailing(`${installCommand} -- --backup-to /srv/closed/backups`);
      assert.match(refusal, /county cannot write \/srv\/closed\/backups.*chmod o\+x \/srv\/closed/);
      await guest.run(health);
      assert.match(await guest.runFailing("attestry init --data /srv/new --yes --backup-to /mnt/backup"), /of its own/);
    },
  },

  share: {
    title: "it boots without its share, leaves the mount point empty, and uses the share later",
    async run({ guest }) {
      await guest.powerOff();
      await guest.boot();
      await guest.runUntilSuccess(health);
      assert.match(String(await runOwnJob(guest, "backup")), /not mounted/);
      assert.match(await guest.runFailing(`attestry backup ${dataOption}`), /not mounted/);
      assert.match(await guest.run(installCommand), /not mounted/);
      assert.equal(await guest.run("ls -A /mnt/backup; mount /mnt/backup"), "");
      assert.equal(await runOwnJob(guest, "backup"), undefined);
      await guest.run(`${restart}; umount /mnt/backup; mv /etc/fstab /etc/fstab.off`);
      const failure = await runOwnJob(guest, "backup");
      await guest.run("mv /etc/fstab.off /etc/fstab; mount /mnt/backup");
      assert.match(String(failure), /not mounted/);
      assert.equal(await runOwnJob(guest, "backup"), undefined);
    },
  },

  runtime: {
    title: "it starts without root's cache and npm's folder, and again after kill -9",
    async run({ guest }) {
      const folders = "/root/.cache /usr/local/lib/node_modules/attestry";
      await guest.run(`for f in ${folders}; do mv $f $f.off; done`);
      await guest
        .run(`${restart}; ${health}; kill -9 $(systemctl show -P MainPID county)`)
        .then(() => guest.runUntilSuccess(`${health} && systemctl is-active county`))
        .finally(() => guest.run(`for f in ${folders}; do mv $f.off $f; done`));
    },
  },

  start: {
    title: "a unit that cannot start tells somebody, even without its data folder, and again when it runs",
    async run({ guest, expectMail }) {
      for (const [path, reason] of [
        [`${data}.passphrase`, /does not start.*passphrase is missing/],
        [data, /does not start.*has no keys/],
      ] as const) {
        const breakIt = () =>
          guest.run(`systemctl stop county; mv ${path} ${path}.off; systemctl start --no-block county`);
        await expectMail(reason, breakIt).finally(() => guest.run(`mv ${path}.off ${path}`));
        await expectMail(/runs again/, () => guest.runUntilSuccess(health));
      }
    },
  },

  renewal: {
    title: "certbot's renewals are served; a broken one is told, and does not stop the next start",
    async run({ guest, expectMail }) {
      await guest.run(renewLikeCertbot(90));
      await guest.runUntilSuccess(servesLiveCertificate);
      await expectMail(/renewed TLS certificate cannot be used/, () =>
        guest.run(`cat /root/mail.key > ${liveFolder}/privkey.pem`),
      );
      await guest.run(`${restart}; ${health}`);
      await expectMail(/can be used again/, () => guest.run(renewLikeCertbot(90)));
      await guest.runUntilSuccess(servesLiveCertificate);
    },
  },

  checks: {
    title: "an expiring certificate and failing backups are mailed, and named by the doctor",
    async run({ guest, expectMail }) {
      await expectMail(/TLS certificate[^.]*expires/i, () =>
        expectMail(
          /\/mnt\/backup is not mounted/,
          async () => {
            await guest.run(`${renewLikeCertbot(2)}; umount /mnt/backup`);
            await guest.runUntilSuccess(servesLiveCertificate);
            await runOwnJob(guest, "backup");
            const report = await guest.runFailing(`attestry doctor --strict ${dataOption}`);
            for (const finding of [/[!✗] .*TLS certificate.*expires/, /not mounted/]) assert.match(report, finding);
          },
          twoRoundsMs,
        ),
      ).finally(() => guest.run(`${renewLikeCertbot(90)}; mount /mnt/backup`));
      await guest.runUntilSuccess(servesLiveCertificate);
    },
  },

  host: {
    title: "a new host name that would end passkeys is refused at the start, and that is told",
    async run({ guest, expectMail }) {
      const link = await guest.run("grep -o 'https://[^ ]*#[^ ]*' /root/recovery-sheet");
      const [program, ...options] = guest.inNetwork;
      const env = { ...process.env, NODE_EXTRA_CA_CERTS: join(guest.root, "etc/ssl/certs/ca-certificates.crt") };
      execFileSync(program, [...options, process.execPath, enrollFile, "https://localhost", link], { env });
      await withSettings(guest, "'/^publicUrl/s/records/archive/'", () =>
        expectMail(/does not start.*Passkeys work only at/, () => guest.runFailing(restart)),
      );
      await expectMail(/runs again/, () => guest.runUntilSuccess(health));
    },
  },

  mail: {
    title: "a retired password and a refused recipient fail with the server's code; OAuth works",
    async run({ guest, expectMail }) {
      const sendTest = `attestry notices test ${dataOption}`;
      await withSettings(guest, "'s/^( +user:).*/\\1 retired/'", async () => {
        assert.match(await guest.runFailing(sendTest), /535 5\.7\.139/);
        assert.match(await guest.runFailing(`attestry status --check ${dataOption}`), /5\.7\.139|mail/);
      });
      await withSettings(guest, "'s/^( +to:).*/\\1 [duty@kent.test, gone@kent.test]/'", async () =>
        assert.match(await guest.runFailing(sendTest), /gone@kent\.test.*550 5\.1\.1/),
      );
      const oauth = "{ clientId: a, secretFile: /etc/mail.secret, tokenUrl: http://127.0.0.1:2580, scope: mail }";
      await withSettings(guest, `'s|^( +)passwordFile:.*|\\1oauth: ${oauth}|'`, () =>
        expectMail(/a test notice/, () => guest.run(sendTest)),
      );
      await guest.run(sendTest);
    },
  },

  witness: {
    title: "a witness runs as a service, and cosigns with a certificate from the system's CA",
    async run({ guest }) {
      const [url, witnessData] = ["https://witness.kent.test:8443", "--data /var/lib/witness"];
      await guest.run(`
        ${certify("witness.kent.test", "/root/witness.pem", "/root/witness.key", 90)}
        (umask 077; echo 'a long passphrase' > /etc/witness.passphrase)
        attestry service install --witness ${witnessData} --passphrase-file /etc/witness.passphrase \\
          --tls-cert /root/witness.pem --tls-key /root/witness.key -- --port 8443 --name witness.kent.test
        fingerprint() { sed -n 's/^ *fingerprint *//p'; }
        attestry witness accept https://records.kent.test ${witnessData} --fingerprint "$(fingerprint < /root/recovery-sheet)"
        attestry witness add ${url} ${dataOption} --fingerprint "$(journalctl -u attestry-witness -o cat | fingerprint)"`);
      await guest.runUntilSuccess(`${curl} https://records.kent.test/log/checkpoint | grep '^— witness.kent.test'`);
      await guest.run(`attestry witness remove ${url} ${dataOption}; attestry service uninstall --witness`);
      assert.equal(
        await guest.run(
          "find /opt/attestry /etc/systemd /var/lib/attestry.services -maxdepth 3 -name 'attestry-witness*'",
        ),
        "",
      );
    },
  },

  copied: {
    title: "the unit of deploy/systemd, and the backup timer of earlier releases, are taken over",
    async run({ guest }) {
      await guest.run(`
        units=/usr/local/lib/node_modules/attestry/deploy/systemd
        useradd --system attestry; install -d -o attestry /var/cache/attestry /srv/old-backups
        cp -r /root/.cache/attestry/node-* /var/cache/attestry
        install -d -m 700 /etc/attestry; echo 'a long passphrase' > /etc/attestry/passphrase
        sed 's| --backup-to .*||' $units/attestry.env > /etc/attestry/attestry.env
        echo 'BACKUP_OPTIONS=--to /srv/old-backups --keep 168' >> /etc/attestry/attestry.env
        cp $units/attestry.service /etc/systemd/system
        printf '%s\\n' '[Service]' ExecStart=true > /etc/systemd/system/attestry-backup.service
        printf '%s\\n' '[Timer]' OnCalendar=hourly '[Install]' WantedBy=timers.target > /etc/systemd/system/attestry-backup.timer
        systemctl enable --now attestry.service attestry-backup.timer`);
      await guest.runUntilSuccess(`${curl} http://127.0.0.1:8080/healthz`);
      await guest.run("attestry service install --data /var/lib/attestry");
      assert.match(await guest.run(`${curl} http://127.0.0.1:8080/log/checkpoint`), /^notary\.example\.gov\/log\n/);
      assert.match(
        await guest.run("systemctl show -P ExecStart attestry"),
        /\/opt\/attestry.*--backup-to \/srv\/old-backups/,
      );
      assert.equal(await guest.runFailing("systemctl is-enabled attestry-backup.timer"), "disabled");
      await guest.run("attestry service uninstall");
    },
  },

  upgrade: {
    title: "an installed release is upgraded: its options and proofs stay, and its spoiled backup is mended",
    async run({ guest, oldPackage = "", newPackage }) {
      const install = "attestry service install --name old --data /var/lib/old";
      const findRoots = "find /var/lib/old /var/lib/old-backups ! -user old";
      guest.installPackage(oldPackage);
      await guest
        .run(`
          attestry init --data /var/lib/old --yes --port 8090
          ${install} -- --audit-every 5
          cd /root; echo deed > deed.txt; attestry notarize deed.txt --data /var/lib/old
          attestry backup --data /var/lib/old`)
        .finally(() => guest.installPackage(newPackage));
      assert.notEqual(await guest.run(findRoots), "");
      assert.match(await guest.run(install), /keeps the installed service's options: --audit-every 5/);
      assert.equal(await guest.run(findRoots), "");
      assert.match(await guest.run("systemctl show -P ExecStart old"), /path=\/opt\/attestry\/old\//);
      await guest.run(`
        attestry verify /root/deed.txt --data /var/lib/old
        attestry backup --data /var/lib/old; attestry restore --trial --data /var/lib/old
        attestry service uninstall --name old`);
    },
  },
};
