import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { readNoticeConfig } from "../../../notary/src/access/notices/notice-config.ts";
import { readSignInConfig } from "../../../notary/src/access/sign-in-config.ts";
import { readAgency } from "../../../server/src/app/agency.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { readVaultConfig, setObjectStore, writeRecordClass } from "../../../vault/src/vault-config.ts";
import { type DataFolder, dataFolder } from "../folder/data-folder.ts";
import { loadSettings } from "./settings-file.ts";
import { settingsByName } from "./settings-schema.ts";

function folderWith(t: TestContext, content: string | Uint8Array): DataFolder {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "settings.yaml"), content);
  return dataFolder(folder);
}

test("the example of every setting is accepted", (t) => {
  const examples = [...settingsByName].filter(([, { example }]) => !example.startsWith("!file"));
  const { folder } = folderWith(t, examples.map(([name, { example }]) => `${name}: ${example}\n`).join(""));
  assert.equal(Object.keys(loadSettings(folder)?.readAllValues() ?? {}).length, examples.length);
});

test("values stay as they were typed, in every encoding that Windows saves", (t) => {
  const text = String.raw`# Año
port: 0443
contract: 0x5FbD
ledger: no
serveOnly: Yes
origin: C:\new\temp
member: '\\server\a #1'
trustProxy: 10.0.0.1, 10.1.0.0/16
tsa:
  - https://t.example/?a=b=roots.pem
pdfKey: pkcs11:token=a
securityLog: '-'
database: !file db.secret
host:
agency:
  name: Doña Ana County # a comment
  phone: +16165550100
`;
  const crlf = text.replaceAll("\n", "\r\n");
  const utf16 = Buffer.from(`\ufeff${crlf}`, "utf16le");
  for (const bytes of [text, `\ufeff${crlf}`, utf16, Buffer.from(utf16).swap16(), Buffer.from(crlf, "latin1")]) {
    const { folder, agency } = folderWith(t, bytes);
    writeFileSync(join(folder, "db.secret"), "postgres://a:b@c/d\r\n");
    assert.deepEqual(loadSettings(folder)?.readAllValues(), {
      port: "0443",
      contract: ["0x5FbD"],
      ledger: false,
      serveOnly: true,
      origin: String.raw`C:\new\temp`,
      member: String.raw`\\server\a #1`,
      trustProxy: "10.0.0.1,10.1.0.0/16",
      tsa: [`https://t.example/?a=b=${join(folder, "roots.pem")}`],
      pdfKey: "pkcs11:token=a",
      securityLog: "-",
      database: "postgres://a:b@c/d",
    });
    assert.deepEqual([readAgency(agency)?.name, readAgency(agency)?.phone], ["Doña Ana County", "+16165550100"]);
  }
});

test("a mistake is refused with its line and the cure, and without its value", async (t) => {
  const mistakes: [string, number, RegExp][] = [
    ["public-url: https://a.example", 1, /Did you mean "publicUrl"/],
    ["pasphraseFile: secret", 1, /Did you mean "passphraseFile"/],
    ["agency:\nname: secret", 2, /indent it/],
    ["port: secret", 1, /a whole number from 0 to 65535/],
    ["port: 1\nport: 2", 2, /twice/],
    ["```yaml\nport: 1\n```", 1, /Remove that line/],
    ["port = secret", 1, /name: value/],
    ["host: a\nport:secret\norigin: b", 2, /space after the colon/],
    ["host: a\n  secret", 1, /continues/],
    ["agency:\n\tname: secret", 2, /tab/],
    [String.raw`tlsCert: "D:\backup\new"`, 1, /single quotes/],
    [String.raw`tlsCert: "D:\secret"`, 1, /single quotes/],
    ["agency:\n  name: secret #4", 2, /begins a comment/],
    ["agency:\n  name: Clerk: secret", 2, /single quotes/],
    ["agency:\n  name: “secret”", 2, /curly/],
    ["agency:\n  name: A\n  phon: secret", 3, /unknown member "phon"; allowed are name/],
    ["agency: secret", 1, /not an object/],
    ["ledger:\n  - https://a.example\n  - secret", 3, /ledger\[1\]: it is not a URL/],
    ["database: !file lost", 1, /lost is missing/],
    ["notices:\n  mail:\n    server: smtp://a\n    from: a@b\n    to: secret", 5, /an address such as/],
    ["vault:\n  recordClasses:\n    deeds: 1e9", 3, /number of days/],
  ];
  for (const [text, line, hint] of mistakes) {
    const { folder, agency, notices, vaultConfig } = folderWith(t, `# first\n${text}\n`);
    const read = async () => [
      loadSettings(folder)?.readAllValues(),
      readAgency(agency),
      readVaultConfig(vaultConfig),
      await readNoticeConfig(notices),
    ];
    await assert.rejects(read, ({ message }: Error) => {
      assert.ok(message.includes(`settings.yaml, line ${line + 1}: `), `${text}: ${message}`);
      assert.match(message, hint);
      return !message.includes("secret");
    });
  }
});

test("the sections hold what the JSON files hold, and share with them", async (t) => {
  const { folder, notices, portal, vaultConfig } = folderWith(
    t,
    `notices:
  mail: { server: "smtp://mail.example", from: a@b.example, to: c@b.example, alerts: true }
portal:
  providers:
    - { id: a, label: A, issuer: "https://a.example", clientId: 12345, roleClaim: groups, roles: { 7: [auditor] } }
vault:
  # as the schedule says
  recordClasses:
    deeds: forever
    video: 90.5
  objects: { kind: s3, url: "s3://bucket" }
# the end
`,
  );
  writeFileSync(notices, '{ "webhook": "https://chat.example/a" }');
  const { mail, webhook } = await readNoticeConfig(notices);
  assert.deepEqual([mail?.sendsAlerts, webhook?.host], [true, "chat.example"]);
  assert.equal((await readSignInConfig(portal)).providers[0]?.clientId, "12345");
  writeFileSync(notices, '{ "webhook": 1 }');
  await assert.rejects(readNoticeConfig(notices), /notices\.json: webhook: it is not text/);
  writeFileSync(notices, '{ "mail": {} }');
  await assert.rejects(readNoticeConfig(notices), /line 2: .*notices\.json also has "mail"/);

  await writeRecordClass(vaultConfig, "mail", 86_400);
  await setObjectStore(vaultConfig, undefined);
  const { recordClasses, objects } = readVaultConfig(vaultConfig);
  const kept = ["deeds", "video", "mail"].map((name) => recordClasses.get(name));
  assert.deepEqual([...kept, objects, existsSync(vaultConfig)], ["forever", 90.5 * 86_400, 86_400, undefined, false]);
  assert.match(readFileSync(join(folder, "settings.yaml"), "utf8"), /# as the schedule says.*# the end/s);
});
