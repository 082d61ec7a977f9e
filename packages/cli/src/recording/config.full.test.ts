/** `attestry record --config`: several sources at once, listed in a configuration file. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import type { MqttLibrary } from "@attestry/agent";
import { findAddOn, loadAddOn } from "@attestry/platform/internal/add-ons";
import { hasBroker, startBroker } from "../../../agent/test-kit/broker.ts";
import { type Json, run, runJson, start, startSuite } from "../../test-kit/program.ts";

const { suite, home, notary } = await startSuite(["--no-ledger"]);
let fetched = 0;
/** The second answer is a proxy's page, with status 200. */
const feed = createServer((_request, response) =>
  response.end(++fetched === 2 ? "<!DOCTYPE html>\n<title>Maintenance</title>" : "as fetched;"),
);
await once(feed.listen(0, "127.0.0.1"), "listening");
suite.after(() => void feed.close());
const feedUrl = `http://127.0.0.1:${(feed.address() as AddressInfo).port}/positions.pb`;

function configured(name: string, sources: readonly unknown[], more = {}): string {
  const path = join(home, `${name}.json`);
  const place = { server: notary.url, data: notary.data, out: name };
  writeFileSync(path, JSON.stringify({ ...place, health: "0", sources, ...more }));
  return path;
}

/** Starts the recorder; returns the address of its status page once that is up. */
async function startRecorder(path: string) {
  const child = start(["record", "--config", path], { home });
  suite.after(() => void child.kill("SIGKILL"));
  let said = "";
  for await (const text of child.stderr ?? []) {
    said += text;
    const url = /Device status: (\S+)\n/.exec(said)?.[1];
    if (url !== undefined) return { child, url };
  }
  throw new Error(said);
}

async function healthWhen(url: string, isReached: (health: Json) => boolean): Promise<Json> {
  for (;;) {
    const health = (await (await fetch(`${url}/health`)).json()) as Json;
    if (isReached(health)) return health;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function verified(folder: string, name: string): Promise<{ content: string; answer: Json }> {
  const file = readdirSync(join(home, folder)).find((one) => one.startsWith(`${name}-`) && !one.endsWith(".proof"));
  const path = join(home, folder, file ?? "none");
  const { values } = await runJson(["verify", path, "--offline", "--data", notary.data], { home });
  return { content: readFileSync(path, "utf8"), answer: values[0] };
}

test("a feed's answers are segments, one source that fails leaves the others running, and the page says so", async () => {
  const path = configured("feeds", [
    { name: "bus-positions", source: feedUrl, every: "1s" },
    { name: "not-there", source: "card" },
  ]);
  const { child, url } = await startRecorder(path);
  const { problems } = await healthWhen(url, ({ sources }) => sources[0].segments >= 2 && sources[1].trouble);
  assert.match(problems.join(), /^not-there is not recording: .*card cannot be recorded: the file does not exist\.$/);
  assert.equal((await fetch(`${url}/health`)).status, 503);
  assert.match(await (await fetch(url)).text(), />bus-positions<\/td>/);
  assert.match(await (await fetch(`${url}/metrics`)).text(), /^attestry_recorder_recording\{source="not-there"\} 0$/m);
  assert.match(await (await fetch(url)).text(), /Error pages from bus-positions<\/th><td>1</);
  child.kill("SIGINT");
  assert.deepEqual(await once(child, "exit"), [0, null]);
  const { content, answer } = await verified("feeds", "bus-positions");
  assert.equal(answer.verdict, "verified");
  assert.equal(content, "as fetched;".repeat(answer.segments.total));
  assert.ok(answer.segments.gaps.length > 0, "the error page left a gap");
});

test("a source that answers, but delivers nothing, needs attention; a folder without files does not", async () => {
  const empty = createServer((_request, response) => response.end());
  await once(empty.listen(0, "127.0.0.1"), "listening");
  suite.after(() => void empty.close());
  mkdirSync(join(home, "empty-dock"));
  const source = `http://127.0.0.1:${(empty.address() as AddressInfo).port}/`;
  const { child, url } = await startRecorder(
    configured("silent", [
      { name: "empty", source, every: "1s", maxSilence: "1s" },
      { name: "dock", source: "empty-dock", maxSilence: "1s" },
    ]),
  );
  const { problems } = await healthWhen(url, (health) => health.problems.length > 0);
  assert.match(problems.join(), /^empty is not recording: no message has arrived in its first \d+ s\.[^:]*$/);
  child.kill("SIGINT");
  await once(child, "exit");
});

const missing = hasBroker()
  ? findAddOn("mqtt", "mqtt")
    ? false
    : "attestry install mqtt"
  : "mosquitto is not installed";

test("messages of MQTT topics are kept in order, also those that came while the recorder was offline", {
  skip: missing,
}, async () => {
  const broker = await startBroker();
  suite.after(broker.stop);
  const library = loadAddOn<MqttLibrary & { connectAsync(url: string): Promise<Json> }>("mqtt", "mqtt");
  const sender = await library.connectAsync(broker.url);
  suite.after(() => sender.endAsync(true));
  const send = async (from: number, to: number): Promise<void> => {
    for (let at = from; at < to; at++) await sender.publishAsync("bus/9/position", `${at}`, { qos: 1 });
  };
  const source = { name: "bus-9", source: `${broker.url}/bus/9/#`, segment: "3 messages" };
  const path = configured("topics", [source]);
  const first = await startRecorder(path);
  await broker.subscribed("attestry-bus-9");
  await send(0, 6);
  await healthWhen(first.url, ({ sources }) => sources[0].segments >= 2);
  first.child.kill("SIGKILL");
  await once(first.child, "exit");
  await send(6, 9);
  const second = await startRecorder(path);
  await healthWhen(second.url, ({ sources }) => sources[0].segments >= 1);
  second.child.kill("SIGINT");
  await once(second.child, "exit");
  const files = readdirSync(join(home, "topics")).filter((name) => name.endsWith(".jsonl"));
  const lines = files.flatMap((name) =>
    readFileSync(join(home, "topics", name), "utf8")
      .trim()
      .split("\n"),
  );
  const texts = lines.map((line) => Number(JSON.parse(line).text));
  assert.deepEqual([...new Set(texts)].sort(), [0, 1, 2, 3, 4, 5, 6, 7, 8]);
  assert.equal((await verified("topics", "bus-9")).answer.verdict, "verified");
});

test("after a topic is corrected, only that topic is recorded, once, including what was queued", {
  skip: missing,
}, async () => {
  const broker = await startBroker();
  suite.after(broker.stop);
  const library = loadAddOn<{ connectAsync(url: string, options?: object): Promise<Json> }>("mqtt", "mqtt");
  const session = { protocolVersion: 5, clean: false, properties: { sessionExpiryInterval: 600 } };
  const earlierVersion = await library.connectAsync(broker.url, { ...session, clientId: "attestry-bus-7" });
  await earlierVersion.subscribeAsync("bus/#", { qos: 1 });
  await earlierVersion.endAsync();
  const sender = await library.connectAsync(broker.url);
  suite.after(() => sender.endAsync(true));
  const send = async (text: string): Promise<void> => {
    for (const bus of [12, 7]) await sender.publishAsync(`bus/${bus}/gps`, text, { qos: 1 });
  };

  await send("queued");
  const source = { name: "bus-7", source: `${broker.url}/bus/7/#`, segment: "1 messages" };
  const { child, url } = await startRecorder(configured("corrected", [source]));
  await broker.subscribed("attestry-bus-7", 2);
  for (const text of ["same", "same", "last"]) await send(text);
  await healthWhen(url, ({ sources }) => sources[0].segments >= 4);
  child.kill("SIGINT");
  await once(child, "exit");

  const lines = (await verified("corrected", "bus-7")).content.trim().split("\n");
  assert.deepEqual(
    lines.map((line) => JSON.parse(line)).map(({ topic, text }) => `${topic} ${text}`),
    ["queued", "same", "same", "last"].map((text) => `bus/7/gps ${text}`),
  );
});

test("an error in the file is reported with its location before anything is recorded", async () => {
  const wrong: [string, RegExp][] = [
    [configured("a", []), /a\.json: sources: it lists no source like/],
    [configured("b", [{ name: "x", source: "-" }]), /sources\[0\]\.source: standard input cannot be a source here/],
    [configured("c", [{ name: "x", sorce: "y" }]), /sources\[0\]: unknown member "sorce"; allowed are name, source/],
    [configured("d", [{ name: "x", source: "y", every: "5s" }]), /sources\[0\]: "every" requires a URL/],
    [
      configured("e", [
        { name: "x", source: "y" },
        { name: "x", source: "z" },
      ]),
      /two sources have the name "x"/,
    ],
    [configured("h", [{ name: "x", source: "y", allowRepeats: true }]), /"allowRepeats" requires "every"/],
    [configured("f", [{ name: "x", source: "y" }], { bandwidth: "fast" }), /"bandwidth" takes bytes, such as/],
    [configured("g", [{ name: "x", source: "mqtt://broker" }]), /sources\[0\]: Name a broker and a topic/],
  ];
  for (const [path, expected] of wrong) {
    const { code, stderr } = await run(["record", "--config", path], { home });
    assert.match(stderr, expected);
    assert.equal(code, 2);
  }
});

test("a damaged spool is renamed, and the recorder continues", async () => {
  const path = configured("damaged", [{ name: "bus", source: feedUrl, every: "1s" }]);
  mkdirSync(join(home, "damaged"));
  writeFileSync(join(home, "damaged/.bus.spool"), "this is no database".repeat(100));
  const { child, url } = await startRecorder(path);
  await healthWhen(url, ({ sources }) => sources[0].segments >= 1);
  child.kill("SIGINT");
  assert.deepEqual(await once(child, "exit"), [0, null]);
  assert.ok(readdirSync(join(home, "damaged")).some((name) => name.startsWith(".bus.spool.damaged-")));
  assert.equal((await verified("damaged", "bus")).answer.verdict, "verified");
});
