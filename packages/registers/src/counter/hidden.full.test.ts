// Two notaries differ only in a protected person's name, and in what is blacked out. The public cannot tell which is which.
import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeHex, openSealedPdf, sha256 } from "@attestry/core";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { type Mail, startMailServer } from "../../../notary/test-kit/mail.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { officeAt, paper, secretArea, startInstruments } from "../../test-kit/counter.ts";

const names = ["QUILLFEATHER, INEZ", "ZORN, AL"] as const;
const time = Date.now();
const options = { publicUrl: "https://recorder.example.gov", clock: () => time };
const tokenIn = ({ body }: Mail): string => /#(?:confirm|stop)=(\S+)/.exec(body)?.[1] ?? "";

/** Everything that the public gets, in a world in which `name` is protected. */
async function observe(t: TestContext, base: string, token: string, name: string): Promise<string[]> {
  const [data, smtp] = [temporaryFolder(t), await startMailServer(t)];
  cpSync(base, data, { recursive: true });
  smtp.configure(data, { alerts: true });
  const server = await startTestServer(t, { ...options, data });
  const { clerk, stranger, anybody, staff, record } = officeAt(server.url, token);
  const files = await Promise.all(
    ["DEED", "LIEN", "LEASE", "LAST"].map((title) => paper(title, `${name} 078-05-1120`)),
  );
  const [deed, lien, lease, last] = files as [Uint8Array, Uint8Array, Uint8Array, Uint8Array];

  // This one was public, with a misspelling that was corrected, before the person asked for protection.
  const { number: later } = await record(deed, "deed", "BIRCH, EVA", `${name}X`);
  const ended = (await staff.record("instruments", later)).entries.slice(1).map(({ id }) => id);
  await clerk.correct(later, { version: 1, note: `It is ${name}`, ended, lines: [{ role: "grantee", name }] });
  await clerk.shield(later, { version: 2, names: [name, `${name}X`] });
  await assert.rejects(stranger.paper(later, "certified-copy"), { code: "POLICY_FORBIDDEN" });
  for (const _ of [1, 2]) await clerk.shield(later, { version: 3, names: [name], hidden: [secretArea] });
  await clerk.release(later, { version: 4 });

  for (const watched of [...names, "Eva Birch", "Eva Oak"]) {
    await anybody.followName("instruments", "watcher@example.org", watched);
    await anybody.confirmMail(tokenIn(smtp.received.at(-1) as Mail));
  }
  const lines = [
    { role: "grantor", name: "OAK, BEN" },
    { role: "grantee", name, isProtected: true },
  ];
  const { number: atOnce } = await record(lien, "lien", "", "", { lines, hidden: [secretArea] });
  await clerk.release(atOnce, { version: 1 });
  const { number: withheld } = await record(lease, "lease", "", "", { lines });
  const { number: redacted } = await record(last, "deed", "BIRCH, EVA M", "OAK, BEN", { hidden: [secretArea] });
  const queued = async (): Promise<unknown[]> => {
    using db = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
    return db.prepare("SELECT id FROM deliveries WHERE sent_at = 0").all();
  };
  await eventually(queued, ({ length }) => length === 0);
  const alerts = smtp.received.filter(({ body }) => body.includes("#stop="));
  assert.deepEqual(
    alerts.map(({ body }) => /\d{4}-\d{6}/.exec(body)?.[0]),
    [redacted],
  );
  assert.match(alerts[0]?.body ?? "", new RegExp(`Grantor: BIRCH, EVA M\\s+Deed ${redacted}:`));
  const found = async (client: typeof staff): Promise<string[]> =>
    (
      await eventually(
        () => client.lookUp("instruments", name),
        ({ incomplete }) => !incomplete,
      )
    ).records
      .map(({ number }) => number)
      .sort();
  assert.deepEqual([await found(staff), await found(anybody)], [[later, atOnce, withheld], []]);

  const seen: string[] = [];
  const numbers = [later, atOnce, withheld, redacted];
  const paths = [
    ...["news", "feed.atom", "applications", "day-book", "counts"],
    ...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10].flatMap((number) => [
      `applications/${number}`,
      `applications/${number}/documents`,
    ]),
    ...numbers.flatMap((number) => [`records/${number}`, `records/${number}/links`, `records/${number}/standing`]),
    ...[...names, "quill", "zorn", "birch", "oak"].map((q) => `search?${new URLSearchParams({ q })}`),
  ].map((path) => `/v1/registers/instruments/${path}`);
  for (const path of paths) {
    const response = await server.fetch(path);
    seen.push(`${path} ${response.status} ${await response.text()}`);
  }
  const hashes = files.map((file) => encodeHex(sha256(file)));
  for (const hash of hashes) {
    assert.ok(!seen.join().includes(hash));
    const ask = async (headers = {}): Promise<unknown> =>
      (await (await server.fetch(`/v1/papers/${hash}`, { headers })).json()).steps.length;
    assert.deepEqual([await ask(), await ask({ authorization: `Bearer ${token}` })], [0, 1]);
  }
  for (const number of [later, atOnce, redacted]) {
    const copy = Buffer.from(openSealedPdf(await stranger.paper(number, "certified-copy"))?.original ?? []);
    assert.match(copy.toString("latin1"), /\/AttestrySalt <[0-9a-f]{32}>/);
    seen.push(copy.toString("latin1").replaceAll(/<[0-9a-f]{32}>/g, ""));
  }
  await server.close();
  for (const hash of hashes)
    for (const file of readdirSync(data).filter((one) => /\.db/.test(one)))
      for (const encoding of ["hex", "utf8"] as const)
        assert.ok(!readFileSync(join(data, file)).includes(Buffer.from(hash, encoding)), `${file} has a plain hash`);
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
  // Salts, salted hashes and the steps that contain them are random, and count only by their lengths.
  return seen.map((text) => text.replaceAll(/[\w-]{40,}|"salt":"[^"]*"/g, ({ length }) => `(${length})`));
}

test("neither a page, a hash, a search, a copy nor an alert gives away what is hidden", async (t) => {
  const first = await startTestServer(t, options);
  const token = await startInstruments(first);
  await first.close();
  const [one, other] = [await observe(t, first.data, token, names[0]), await observe(t, first.data, token, names[1])];
  assert.deepEqual(one, other);
  assert.match(one.join(), /BIRCH, EVA M/);
});
