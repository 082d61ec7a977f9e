// Neither side can tell two worlds apart that differ only in what it must not know.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { pino } from "pino";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { enterByCode, holderOf, linkMailedTo, startDiscloser, unpack, wishFor } from "../../test-kit/disclosure.ts";

const address = "counsel@defense.example";
/** Without what is random, or follows from the time or from the log's size. */
const shapeOf = (text: string): string => text.replaceAll(/[\w-]{43}|[a-z2-7]{26}|[0-9a-f]{6,}|\d+/g, "#");

/** One exhibit is disclosed. @param hasMore whether the case has another, which goes to somebody else */
async function openWorld(t: TestContext, hasMore: boolean) {
  const [data, mail, lines] = [temporaryFolder(t), await startMailServer(t), [] as string[]];
  mail.configure(data);
  const logger = pino({ level: "trace" }, { write: (line) => void lines.push(line) });
  const server = await startDiscloser(t, { data, logger });
  const shown = await server.store(encodeUtf8("the stop"), { subject: "stop" });
  const hidden = hasMore ? await server.store(encodeUtf8("the informant"), { subject: "informant" }) : undefined;
  for (const { id } of hidden ? [shown, hidden] : [shown])
    assert.ok((await server.ask("POST", `/v1/objects/${id}/cases`, { body: { number: "26-1147" } })).ok);
  const other =
    hidden && (await server.sender.disclose({ ...wishFor([hidden.id]), recipient: "The informant's counsel" }));
  await server.sender.disclose(wishFor([shown.id], address));
  const link = await linkMailedTo(mail, address);
  const [hiddenId, otherId] = [hidden?.id ?? "a".repeat(26), other?.disclosure.id ?? "a".repeat(20)];
  return { server, mail, lines, link, shown, hiddenId, otherId, counsel: holderOf(server.url, link) };
}

type World = Awaited<ReturnType<typeof openWorld>>;

async function seenByRecipient({ server, mail, counsel, link, shown, hiddenId, otherId }: World): Promise<unknown> {
  await enterByCode(mail, counsel);
  const files = await unpack(await (await counsel.download()).bytes());
  const texts = [...files].filter(([path]) => /\.(html|json|txt)$/.test(path) && path !== "trust.json");
  for (const [path, bytes] of files) assert.ok(!bytes.includes("informant") && !bytes.includes(hiddenId), path);
  const { browser } = counsel.member;
  for (const [name, { value }] of [...browser.cookies(server.url)])
    browser.setCookie(server.url, name.replace(/[0-9a-f]{20}$/, otherId), value);
  const paths = [
    ...[shown.id, hiddenId].flatMap((id) =>
      ["", "/content", "/custody", "/label"].map((part) => `/v1/objects/${id}${part}`),
    ),
    ...["/v1/objects", "/v1/disclosures?case=26-1147", `/v1/packages/${otherId}`],
    ...[`/receive/${otherId}/contents`, `/receive/${otherId}/package.zip`],
  ];
  const answers = await Array.fromAsync(paths, async (path) => {
    const answer = await counsel.member.fetch(server.url + path);
    assert.equal(answer.status, 401, path);
    return answer.text();
  });
  const elsewhere = await holderOf(server.url, link.replace(/#\w+/, `#${otherId}`))
    .readLink()
    .catch(String);
  const { files: listed, ...contents } = await counsel.readContents();
  const seen = [JSON.stringify(contents), listed.map(({ path }) => path), answers, elsewhere];
  return shapeOf(JSON.stringify([...seen, texts.map(([path, bytes]) => [path, String(bytes)])]));
}

test("a recipient cannot tell whether the case has more, or whether others got anything", async (t) => {
  const [one, other] = [await openWorld(t, true), await openWorld(t, false)];
  assert.deepEqual(await seenByRecipient(one), await seenByRecipient(other));
});

test("the agency cannot tell whether the recipient has looked, and no file has the link's secret", async (t) => {
  const { server, mail, lines, link, shown, counsel } = await openWorld(t, false);
  async function seenByAgency(): Promise<unknown> {
    const paths = [
      `/v1/objects/${shown.id}`,
      `/v1/objects/${shown.id}/custody`,
      "/v1/disclosures?case=26-1147",
      "/v1/actions",
      "/log/checkpoint",
    ];
    const answers = await Array.fromAsync(paths, async (path) => {
      const answer = await server.ask("GET", path);
      assert.equal(answer.status, 200, path);
      return answer.text();
    });
    const metrics = await server.notary.metrics.registry.getMetricsAsJSON();
    const counted = metrics.filter(({ name, type }) => name.startsWith("attestry_") && String(type) !== "gauge");
    assert.ok(counted.some(({ name }) => name === "attestry_refusals_total"));
    using database = new DatabaseSync(join(server.data, "access.db"), { readOnly: true });
    const rows = ["disclosures", "sessions", "packages where kind <> 'passkey'"].map((table) =>
      database.prepare(`select * from ${table}`).all(),
    );
    return structuredClone({
      answers,
      counted,
      rows,
      security: readFileSync(join(server.data, "security.log"), "utf8"),
    });
  }
  const before = await seenByAgency();

  await (await counsel.member.fetch(`${server.url}/receive`)).text();
  await assert.rejects(counsel.readContents(), { code: "POLICY_UNAUTHORISED" });
  await assert.rejects(counsel.signIn(await counsel.sendCode(), "wrong"), { code: "POLICY_SIGN_IN" });
  await enterByCode(mail, counsel);
  await counsel.signInWithPasskey(counsel.member.sign, true);
  for (const file of (await counsel.readContents()).files) await (await counsel.readFile(file)).bytes();
  await (await counsel.download()).body?.cancel();
  assert.deepEqual(await seenByAgency(), before);
  assert.ok(lines.some((line) => line.includes("/v1/disclosures")));
  assert.deepEqual(
    lines.filter((line) => /receive|premature/.test(line)),
    [],
  );

  await counsel.confirmReceipt();
  assert.notDeepEqual(await seenByAgency(), before, "only the receipt shows");
  await server.close();
  const secret = link.slice(-43);
  assert.ok(!lines.join("").includes(secret));
  for (const file of globSync("**/*", { cwd: server.data, withFileTypes: true }))
    if (file.isFile()) assert.ok(!readFileSync(join(file.parentPath, file.name)).includes(secret), file.name);
});
