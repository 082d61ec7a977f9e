/** The simulation's recorded instruments: numbers are blacked out, names are shielded, and images are released again. */
import { createCounterClient, createRegisterClient } from "@attestry/core/client";
import PDFDocument from "pdfkit";
import { encode } from "uqr";
import { finishDocument } from "../../../../notary/src/pdf/pdf-document.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { isSuccess } from "./client.ts";
import { checkSecret } from "./law.ts";
import { createWord } from "./planted-words.ts";
import {
  type Caller,
  type Client,
  type Grant,
  hasRole,
  type Instrument,
  type Line,
  note,
  report,
  type Secret,
  type Withdrawal,
  type World,
} from "./world.ts";

const register = "instruments";
const registerPath = `/v1/registers/${register}`;

/** What else a clerk may type into a name. */
const nameEndings = ["", " JR.", " O'NEIL-ÑUÑEZ", " 李", " & SONS"];
const page = { width: 300, height: 500 };

export async function openCounter({ local }: World): Promise<void> {
  const client = createRegisterClient(local);
  const { rules = "", profile } = (await client.templates()).find(({ name }) => name === register) ?? {};
  await client.proposeRules(register, rules, profile);
}

function drawPaper(lines: readonly Line[]): Promise<Uint8Array> {
  const doc = new PDFDocument({ size: [page.width, page.height], margin: 0, info: { CreationDate: new Date(0) } });
  const moduleSize = 3;
  for (const { word, area } of lines) {
    const top = area.top * page.height + 10;
    for (const [y, row] of encode(word, { border: 0 }).data.entries())
      for (const [x, isDark] of row.entries())
        if (isDark) doc.rect(20 + x * moduleSize, top + y * moduleSize, moduleSize, moduleSize);
    doc.fill("black").text(word, 120, top + 20);
  }
  return finishDocument(doc);
}

const isStaff = (caller: Caller): boolean => hasRole(caller, "registrar", "auditor");

async function record(world: World): Promise<Instrument> {
  const { dice } = world;
  // Searches use the surname, since an answer may repeat what was asked.
  const surnames = [undefined, undefined, createWord(dice), createWord(dice)];
  const lines = surnames.map((surname, at): Line => {
    const word = createWord(dice);
    const area = { page: 1, left: 0, top: 0.25 + at * 0.18, width: 1, height: 0.17 };
    return { word, area, name: surname && `${surname}, ${word}${dice.pick(nameEndings)}`, isHidden: false };
  }) as unknown as Instrument["lines"];
  const counter = createCounterClient(register, world.local);
  const { scan } = await counter.storeScan(await drawPaper(lines));
  const names = lines.flatMap(({ name }) => (name === undefined ? [] : { role: "grantor", name }));
  const request = { scan, values: { kind: "mortgage" }, lines: [...names, { role: "grantee", name: "KENT BANK" }] };
  const { number } = await counter.record(request);
  note(world, `${number} is recorded`);
  const instrument: Instrument = { number, request, lines, secrets: [], areas: [], isWithheld: false };

  const { steps } = await createRegisterClient(world.local).record(register, number);
  const applications = [0, 1].map((later) => String((steps[0]?.application ?? 1) + later));
  const readCopy = async ({ post }: Client, word: string): Promise<boolean> =>
    (await post(`${registerPath}/records/${number}/certified-copy`)).words.has(word);
  for (const [at, line] of lines.entries()) {
    const surname = surnames[at] ?? "KENT BANK";
    const common = {
      word: line.word,
      mayShow: (caller: Caller) => !line.isHidden || isStaff(caller),
      parameters: () => ({
        register: [register],
        number: [number],
        record: [number],
        application: applications,
        scan: [scan],
        sha256: [scan],
        q: [surname],
        name: [surname],
      }),
    };
    instrument.secrets.push({
      ...common,
      kind: "image",
      name: `line ${at + 1} of ${number}`,
      mustShow: (caller) => caller.isValid() && !line.isHidden && !instrument.isWithheld,
      read: (client) => readCopy(client, line.word),
    });
    if (line.name !== undefined)
      instrument.secrets.push({
        ...common,
        kind: "name",
        name: `the name in line ${at + 1} of ${number}`,
        mustShow: (caller) => caller.isValid() && common.mayShow(caller),
        read: (client) => isFound(client, surname, number),
      });
  }
  world.instruments.push(instrument);
  world.secrets.push(...instrument.secrets);
  return instrument;
}

/** A hit would link the person to the instrument, also without the name. */
async function isFound({ get }: Client, surname: string, number: string): Promise<boolean> {
  let text = "";
  await waitUntil(async () => {
    text = (await get(`${registerPath}/search?q=${surname}`)).body.toString();
    return !text.includes('"incomplete":true');
  });
  return text.includes(number);
}

/** As the form does, it sends the earlier areas again. */
async function shield(world: World, instrument: Instrument, names: readonly string[]): Promise<void> {
  const { number, areas } = instrument;
  const { version } = await createRegisterClient(world.local).record(register, number);
  await createCounterClient(register, world.local).shield(number, { version, names, hidden: areas });
}

async function blackOutNumber(world: World, instrument: Instrument): Promise<void> {
  const [, line] = instrument.lines;
  note(world, `the number on ${instrument.number} is blacked out`);
  instrument.areas = [...new Set([...instrument.areas, line.area])];
  await shield(world, instrument, []);
  line.isHidden = true;
}

async function shieldName(world: World, line: Line): Promise<void> {
  const instrument = world.instruments.find(({ lines }) => lines.includes(line)) as Instrument;
  note(world, `${line.name} is shielded in ${instrument.number}`);
  await shield(world, instrument, [line.name ?? ""]);
  line.isHidden = true;
  instrument.isWithheld = true;
}

async function release(world: World, instrument: Instrument): Promise<void> {
  note(world, `the image of ${instrument.number} is released`);
  instrument.areas = instrument.lines.filter(({ isHidden }) => isHidden).map(({ area }) => area);
  const { number, areas: hidden } = instrument;
  const { version } = await createRegisterClient(world.local).record(register, number);
  await createCounterClient(register, world.local).release(number, { version, hidden });
  instrument.isWithheld = false;
  await checkSecret(world, instrument.secrets[0] as Secret, world.stranger);
}

async function restrictKind(world: World, instrument: Instrument): Promise<void> {
  const { number, lines } = instrument;
  note(world, `${number} turns out to be a military discharge`);
  const { version } = await createRegisterClient(world.local).record(register, number);
  const correction = { version, note: "Misread", values: { kind: "military-discharge" } };
  await createCounterClient(register, world.local).correct(number, correction);
  for (const line of lines) line.isHidden = true;
}

const listPublicNames = ({ instruments }: World): Line[] =>
  instruments.flatMap(({ lines }) => lines.filter(({ name, isHidden }) => name !== undefined && !isHidden));

export const counterWithdrawals: Readonly<Record<string, Withdrawal>> = {
  "blacked-out number": {
    ends: ["image"],
    listTargets: ({ instruments }) => instruments.filter(({ lines }) => !lines[1].isHidden),
    createTarget: record,
    run: blackOutNumber,
  },
  "shielded name": {
    ends: ["name", "image"],
    listTargets: listPublicNames,
    async createTarget(world) {
      await blackOutNumber(world, await record(world));
      return listPublicNames(world).at(-1);
    },
    run: shieldName,
  },
  "restricted kind": {
    ends: ["name", "image"],
    // Its image can never be released, so it is kept from the instruments that other acts pick from.
    listTargets: () => [],
    createTarget: (world) => record(world).then(() => world.instruments.pop()),
    run: restrictKind,
  },
  "second shielded name": {
    ends: ["name", "image"],
    listTargets: ({ instruments }) =>
      instruments.flatMap(({ lines }) => (lines[3].isHidden && !lines[2].isHidden ? lines[2] : [])),
    async createTarget(world) {
      const instrument = await record(world);
      await shieldName(world, instrument.lines[3]);
      await release(world, instrument);
      return listPublicNames(world).at(-1);
    },
    run: shieldName,
  },
};

export const counterGrants: Readonly<Record<string, Grant>> = {
  async "release of an image"(world) {
    const instrument = world.dice.pick(world.instruments.filter(({ isWithheld }) => isWithheld));
    if (instrument !== undefined) await release(world, instrument);
  },
  async "shielded name on another paper"(world) {
    const instrument = await record(world);
    const { name = "", area } = instrument.lines[2];
    await shieldName(world, instrument.lines[2]);
    note(world, `${name} is recorded again`);
    const paper = await drawPaper([{ word: createWord(world.dice), area, name, isHidden: false }]);
    const { scan } = await createCounterClient(register, world.local).storeScan(paper);
    const answer = await world.local.post(`${registerPath}/instruments`, { ...instrument.request, scan });
    if (!answer.body.includes("protected_name")) report(world, "the counter does not warn of a shielded name");
  },
  /** An answer of success would tell the clerk that the name is protected. */
  async "repetition with another body"(world) {
    const { request, number } = await record(world);
    note(world, `${number} is sent again with protected names, and a rejection with another reason`);
    const send = (path: string, body: object) => world.local.post(`${registerPath}/${path}`, body);
    const rejection = { request: `paper ${number}`, reason: "unsigned" };
    const lines = request.lines.map((line) => ({ ...line, isProtected: true }));
    for (const [path, body, change] of [
      ["instruments", request, { lines }],
      ["rejections", rejection, { reason: "illegible" }],
    ] as const) {
      if (!isSuccess(await send(path, body))) report(world, `the same request to ${path} is refused`);
      const { status } = await send(path, { ...body, ...change });
      if (status !== 409) report(world, `the same key with another body gets ${status} at ${path}`);
    }
  },
};
