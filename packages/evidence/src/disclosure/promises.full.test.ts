// The promise "What leaves" (docs/reference/promises.md) for videos and memory cards. Every place that can hide content
// has a marker, and whatever leaves the agency is searched for the markers that nobody chose.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import * as fc from "fast-check";
import { withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { launch, run, temporaryHome } from "../../../cli/test-kit/program.ts";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../core/test-kit/promises.ts";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { enterByCode, holderOf, linkMailedTo, startDiscloser, wishFor } from "../../test-kit/disclosure.ts";
import {
  type Container,
  containers,
  cueWith,
  findMarkers,
  markerFor,
  neighborContents,
  withTrailingData,
  writePlantedVideo,
} from "../../test-kit/planted-card.ts";

type Office = Awaited<ReturnType<typeof openOffice>>;

interface CardFile {
  readonly name: string;
  readonly content: Buffer;
}

/** A stored file that a custodian can choose. */
interface Exhibit {
  readonly name: string;
  readonly id: string;
  /** The markers that leave if it is chosen: those in its own bytes, and in a video's subtitles. */
  readonly markers: readonly string[];
  /** The names that the preview must show. */
  readonly fileNames?: readonly string[];
  isErased: boolean;
}

interface Take {
  readonly name: string;
  readonly folder: string;
  readonly video: Exhibit;
  readonly container: Container;
  /** Whether its frames cannot be read as they are, so that a copy must be encoded anew. */
  readonly isIrregular: boolean;
  /** Whether a device has signed it, and has left its proof in the folder `proofs`. */
  readonly hasProof: boolean;
}

interface World {
  readonly office: Office;
  readonly takes: Take[];
  readonly exhibits: Exhibit[];
  /** What has left since the last check, with the markers that were chosen. */
  readonly released: { readonly name: string; readonly bytes: Uint8Array; readonly markers: readonly string[] }[];
}

const extensions = ["txt", "md", "xlsx", "csv", "json", "vtt", "gpx", "xml", "THM", "tlog", "DAT", "ass", "pdf"];
const hashOf = (content: Uint8Array): string => encodeHex(sha256(content));

async function openOffice(t: TestContext) {
  const [home, mail] = [temporaryHome(t), await startMailServer(t)];
  const data = join(home, "notary");
  mkdirSync(data, { mode: 0o700 });
  mail.configure(data);
  const server = await startDiscloser(t, { data });
  const vault = createVaultClient({ url: server.url, token: server.token });
  const where = ["--server", server.url, "--data", data];
  async function command(folder: string, ...args: string[]): Promise<void> {
    const { code, stderr } = await run([...args, ...where], { home: folder });
    assert.equal(code, 0, stderr);
  }
  let count = 0;
  return { home, mail, server, vault, where, command, nextNumber: () => ++count };
}

const deviceOptions = ["--store", "--name", "unit", "--out", "proofs"];

/** Each stores the files of `folder/card`. The video is the first. */
const waysIn = {
  async dock({ vault, where }, folder, files) {
    const dock = launch(["record", "card", ...deviceOptions, ...where], { home: folder });
    const isStored = ({ content }: CardFile) =>
      vault.object(hashOf(content)).then(Boolean, fallbackIf(hasCode("NOT_FOUND"), false));
    try {
      for (const file of files) assert.ok(await waitFor(() => isStored(file), 120_000), `${file.name} is stored`);
    } finally {
      dock.process.kill("SIGINT");
      await dock.ended;
    }
  },
  async record({ command }, folder, files) {
    for (const { name } of files) await command(folder, "record", join("card", name), ...deviceOptions);
  },
  async notarize({ command }, folder, files) {
    for (const { name } of files)
      await command(folder, "notarize", join("card", name), "--store", "--subject", `unit/${name}`);
  },
  async portal({ vault }, _folder, files) {
    for (const { name, content } of files) {
      const id = await vault.beginUpload({ size: content.length });
      await vault.append(id, 0, content);
      await vault.labelUpload(id, { file: { name } });
      await vault.storeUpload(id, { sha256: hashOf(content), recording: hashOf(files[0]?.content ?? content) });
    }
  },
  async http({ server }, _folder, files) {
    for (const { name, content } of files) await server.store(content, { subject: `unit/${name}` });
  },
} satisfies Record<string, (office: Office, folder: string, files: readonly CardFile[]) => Promise<void>>;

type WayIn = keyof typeof waysIn;

interface CardChoices {
  readonly way: WayIn;
  readonly container: Container;
  readonly hasTrailingData: boolean;
  /** Chooses which content gets which extension. */
  readonly shift: number;
}

async function storeCard(world: World, { way, container, hasTrailingData, shift }: CardChoices): Promise<Take> {
  const { office } = world;
  const name = `take ${office.nextNumber()}`;
  const folder = join(office.home, name);
  mkdirSync(join(folder, "card"), { recursive: true });

  // A record number is public. Otherwise the file's name is private, and is a marker too.
  const hasRecordNumber = way === "notarize" || way === "http";
  const stem = hasRecordNumber ? name.replace(" ", "-") : markerFor(`${name} file name`).replace(/ .*/, "");
  const planted = writePlantedVideo(folder, container, name);
  const video = { name: `${stem}.${container}`, content: hasTrailingData ? withTrailingData(planted, name) : planted };
  const subtitles = { name: `${stem}.srt`, content: Buffer.from(cueWith(markerFor(`${name} subtitles`))) };
  const neighbors = Object.entries(neighborContents).map(([kind, contentWith], index) => ({
    name: `${stem}.${extensions[(index + shift) % extensions.length]}`,
    content: Buffer.from(contentWith(markerFor(`${name} ${kind}`))),
  }));
  const files = [video, subtitles, ...neighbors];
  for (const file of files) writeFileSync(join(folder, "card", file.name), file.content);
  await waysIn[way](office, folder, files);

  async function addExhibit(main: CardFile, ...sidecars: CardFile[]): Promise<Exhibit> {
    const { id } = await office.vault.object(hashOf(main.content));
    const markers = await findMarkers(Buffer.concat([main, ...sidecars].map(({ content }) => content)));
    const fileNames = [main, ...sidecars].map((file) => file.name);
    const exhibit = { name: main.name, id, markers, fileNames, isErased: false };
    world.exhibits.push(exhibit);
    return exhibit;
  }
  for (const neighbor of neighbors) await addExhibit(neighbor);
  const take = {
    name,
    folder,
    container,
    video: await addExhibit(video, subtitles),
    isIrregular: container === "mkv" || (container === "ts" && hasTrailingData),
    hasProof: way === "dock" || way === "record",
  };
  world.takes.push(take);
  return take;
}

async function handOver({ office, released }: World, exhibit: Exhibit, isByLink: boolean): Promise<void> {
  const { server, mail } = office;
  const address = `counsel-${office.nextNumber()}@defense.example`;
  const request = wishFor([exhibit.id], address);
  const { key, exhibits, purpose } = request;

  async function download(): Promise<Response> {
    if (!isByLink)
      return server.ask("GET", `/v1/packages/${(await server.sender.export({ key, exhibits, purpose })).id}`);
    const { disclosure } = await server.sender.disclose(request);
    const counsel = holderOf(server.url, await linkMailedTo(mail, address));
    await enterByCode(mail, counsel);
    const contents = Buffer.from(JSON.stringify([await counsel.readContents(), mail.received.slice(-2)]));
    released.push({ name: `the page and mails about ${exhibit.name}`, bytes: contents, markers: [] });
    const response = new Response(await (await counsel.download()).bytes());
    await server.sender.withdraw(disclosure.id);
    return response;
  }
  const bytes = await (await download()).bytes();
  released.push({ name: `the package of ${exhibit.name}`, bytes, markers: exhibit.markers });
  assert.deepEqual((await findMarkers(bytes)).sort(), exhibit.markers.toSorted(), "exactly what was chosen leaves");

  const [{ files = [] } = assert.fail()] = (await server.sender.preview({ exhibits })).exhibits;
  const shownNames = files.map(({ name }) => name.slice(name.lastIndexOf("/") + 1));
  if (exhibit.fileNames !== undefined) assert.deepEqual(shownNames, exhibit.fileNames);
}

async function redactOnServer(world: World, { name, video, isIrregular }: Take): Promise<Exhibit> {
  const { vault } = world.office;
  const recipe = { boxes: [], mutes: [{ reason: "a name", from: 0, to: 1 }], isConverted: isIrregular };
  const id = await vault.redact(video.id, { purpose: "release", recipe });
  const bytes = Buffer.concat(await Array.fromAsync(await vault.read(id, "checking the copy")));
  const copy = { name: `a redacted copy of ${name}`, id, markers: [], isErased: false };
  world.released.push({ ...copy, bytes });
  world.exhibits.push(copy);
  return copy;
}

/** The frames of an unredacted clip are the device's own bytes, with what the camera wrote into them. */
async function clip({ office, released }: World, take: Take, isRedacted: boolean): Promise<void> {
  const out = `part-${office.nextNumber()}.${take.container}`;
  const options = isRedacted ? ["--box", "10,10,20,20", "--reason", "a minor"] : ["--from", "0s", "--to", "2s"];
  await office.command(
    take.folder,
    "clip",
    join("card", take.video.name),
    "--proof",
    "proofs",
    ...options,
    "--out",
    out,
  );
  const markers = isRedacted ? [] : [`${take.name} video stream`];
  for (const name of [out, `${out}.proof`])
    released.push({ name: `${name} of ${take.name}`, bytes: readFileSync(join(take.folder, name)), markers });
}

async function erase({ office }: World, exhibit: Exhibit): Promise<void> {
  await office.vault.erase(exhibit.id, "order 7", "expunging");
  exhibit.isErased = true;
}

async function checkPromises({ office, exhibits, released }: World): Promise<void> {
  for (const { name, bytes, markers } of released.splice(0)) {
    const unchosen = (await findMarkers(bytes)).filter((marker) => !markers.includes(marker));
    assert.deepEqual(unchosen, [], `${name} has what nobody chose: ${unchosen.join(", ")}`);
  }
  for (const { name, id, isErased } of exhibits) {
    const { state, partOf } = await office.vault.object(id);
    assert.deepEqual({ name, state, partOf }, { name, state: isErased ? "erased" : "whole", partOf: undefined });
  }
}

const pickWhole = (world: World, choice: number): Exhibit | undefined =>
  pick(
    world.exhibits.filter(({ isErased }) => !isErased),
    choice,
  );

const cardChoices = {
  // A dock waits to see whether a file still grows, which is too slow for random stories.
  way: fc.constantFrom(...(Object.keys(waysIn) as WayIn[]).filter((way) => way !== "dock")),
  container: fc.constantFrom(...containers),
  hasTrailingData: oneIn(2),
  shift: anyOne,
};

const events = [
  defineEvent(2, cardChoices, async (world: World, choices) => {
    const { name } = await storeCard(world, choices);
    return `store ${name}: ${JSON.stringify(choices)}`;
  }),
  defineEvent(3, { choice: anyOne, isByLink: oneIn(2) }, async (world: World, { choice, isByLink }) => {
    const exhibit = pickWhole(world, choice);
    return exhibit && handOver(world, exhibit, isByLink).then(() => `hand over ${exhibit.name}`);
  }),
  defineEvent(2, { choice: anyOne }, async (world: World, { choice }) => {
    const take = pick(world.takes, choice);
    if (take === undefined || take.video.isErased) return undefined;
    return `store ${(await redactOnServer(world, take)).name}`;
  }),
  defineEvent(2, { choice: anyOne, isRedacted: oneIn(2) }, async (world: World, { choice, isRedacted }) => {
    const take = pick(world.takes, choice);
    if (take === undefined || !take.hasProof || take.isIrregular) return undefined;
    return clip(world, take, isRedacted).then(() => `clip ${take.name}`);
  }),
  defineEvent(1, { choice: anyOne }, async (world: World, { choice }) => {
    const exhibit = pickWhole(world, choice);
    return exhibit && erase(world, exhibit).then(() => `erase ${exhibit.name}`);
  }),
];

test("only what was chosen leaves with a video", { skip: withoutFfmpeg }, async (t) => {
  const office = await openOffice(t);
  const startStory = (): World => ({ office, takes: [], exhibits: [], released: [] });

  const cards: readonly (readonly [WayIn, Container, hasTrailingData: boolean])[] = [
    ["dock", "mp4", true],
    ["record", "ts", false],
    ["notarize", "mov", true],
    ["portal", "mkv", true],
    ["http", "ts", true],
  ];
  for (const [shift, [way, container, hasTrailingData]] of sampleCases([...cards.entries()], 2))
    await t.test(`of a card with ${container} that came in by ${way}`, async () => {
      const world = startStory();
      const take = await storeCard(world, { way, container, hasTrailingData, shift: 3 * shift });
      await handOver(world, take.video, shift % 2 === 0);
      await handOver(world, await redactOnServer(world, take), false);
      for (const isRedacted of take.hasProof ? [false, true] : []) await clip(world, take, isRedacted);
      await erase(world, take.video);
      await checkPromises(world);
    });

  await t.test("in random stories", () =>
    testPromises({ events, startStory, checkPromises, stories: 12, maxEvents: 6 }),
  );
});
