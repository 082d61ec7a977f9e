// The promises about stored evidence (docs/reference/promises.md), tried on random stories of a custodian's year.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { isAttestryError } from "@attestry/core";
import { createVaultClient, type VaultClient, type VaultObject } from "@attestry/core/client";
import * as fc from "fast-check";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../core/test-kit/promises.ts";
import { randomContent, startVaultServer, type VaultServer } from "../../../server/test-kit/http/vault.ts";
import { type CommandResult, run, temporaryHome } from "../../test-kit/program.ts";

interface ModelClass {
  readonly name: string;
  days: number;
}

interface ModelCase {
  readonly number: string;
  readonly holds: Set<string>;
  isOpen: boolean;
}

interface ModelFile {
  readonly name: string;
  readonly id: string;
  readonly content: Uint8Array;
  readonly storedOn: number;
  readonly original: ModelFile | undefined;
  readonly cases: Set<ModelCase>;
  readonly holds: Set<string>;
  recordClass: ModelClass;
  /** The period of its class when it was stored or reclassified. No later change of the class shortens that. */
  leastDays: number;
  isErased: boolean;
  /** Whether anybody has asked for its erasure. */
  mayGo: boolean;
  /** The day of an approval that nothing has disturbed since. */
  approvedOn: number | undefined;
}

interface Office {
  server: VaultServer;
  vault: VaultClient;
  today: number;
  restart(): Promise<void>;
  command(...args: string[]): Promise<CommandResult>;
}

interface World {
  readonly id: string;
  readonly office: Office;
  readonly classes: readonly [ModelClass, ModelClass];
  readonly cases: readonly [ModelCase, ModelCase];
  readonly files: ModelFile[];
}

const daySeconds = 86_400;
const graceDays = 7;
const purpose = ["--purpose", "casework"];
const anyOrder = fc.constantFrom("order 1", "order 2");
const firstOrSecond = oneIn(4).map((isSecond) => (isSecond ? 1 : 0));

async function openOffice(t: TestContext): Promise<Office> {
  const home = temporaryHome(t);
  let today = 0;
  const options = { data: `${home}/notary`, clock: () => Date.now() + today * daySeconds * 1000 };
  const connect = async () => {
    const server = await startVaultServer(t, options);
    return { server, vault: createVaultClient({ url: server.url, token: server.token }) };
  };
  const office: Office = {
    ...(await connect()),
    get today() {
      return today;
    },
    set today(day) {
      today = day;
    },
    async restart() {
      await office.server.close();
      Object.assign(office, await connect());
    },
    command: (...args) =>
      run(["vault", ...args, "--server", office.server.url], { home, env: { ATTESTRY_TOKEN: office.server.token } }),
  };
  return office;
}

const storedFiles = ({ files }: World) => files.filter(({ isErased }) => !isErased);
const periodOf = (file: ModelFile) => Math.max(file.leastDays, file.recordClass.days);
const isRetained = ({ office }: World, file: ModelFile) => office.today < file.storedOn + periodOf(file);
const redactedCopiesOf = (world: World, file: ModelFile) =>
  storedFiles(world).filter(({ original }) => original === file);

function findOrderOrCase({ holds, cases }: ModelFile): string | undefined {
  if (holds.size > 0) return "it has a hold";
  if ([...cases].some((modelCase) => modelCase.holds.size > 0)) return "its case has a hold";
  return [...cases].some(({ isOpen }) => isOpen) ? "its case is open" : undefined;
}

/** Why the file must not be erased today. */
function findProtection(world: World, file: ModelFile): string | undefined {
  const copies = redactedCopiesOf(world, file);
  if (findOrderOrCase(file) !== undefined) return findOrderOrCase(file);
  if (isRetained(world, file)) return `its period of ${periodOf(file)} days has not ended`;
  if (copies.some(findOrderOrCase)) return "a hold or a case keeps its redacted copy";
  const isNeeded = copies.some((copy) => isRetained(world, copy) && periodOf(copy) > periodOf(file));
  return isNeeded ? "its redacted copy has a longer period" : undefined;
}

/** The vault may also keep an original for a later copy whose period is not longer. */
const isFree = (world: World, file: ModelFile) =>
  findProtection(world, file) === undefined && !redactedCopiesOf(world, file).some((copy) => isRetained(world, copy));

/** The stored files that have the same content, or are connected to it by redactions. */
function listRemainingCopies(world: World, file: ModelFile): ModelFile[] {
  const family = new Set([file]);
  for (const member of family)
    for (const other of world.files)
      if (other.content === member.content || other.original === member || member.original === other) family.add(other);
  return storedFiles(world).filter((other) => other !== file && family.has(other));
}

function addFile(world: World, id: string, content: Uint8Array, recordClass: ModelClass, original?: ModelFile) {
  const file: ModelFile = {
    name: `file ${world.files.length + 1}`,
    id,
    content,
    storedOn: world.office.today,
    original,
    cases: new Set(original?.cases),
    holds: new Set(),
    recordClass,
    leastDays: recordClass.days,
    isErased: false,
    mayGo: false,
    approvedOn: undefined,
  };
  world.files.push(file);
  return file;
}

async function store(
  world: World,
  recordClass: ModelClass,
  content = randomContent(20),
  fileName = `clip-${world.files.length}.MP4`,
): Promise<ModelFile> {
  const subject = `${world.id}/${fileName}`;
  const { id } = await world.office.server.store(content, { subject, recordClass: recordClass.name });
  return addFile(world, id, content, recordClass);
}

async function fileInCase(world: World, file: ModelFile, modelCase: ModelCase): Promise<void> {
  // Staff spell a number in several ways.
  await world.office.vault.addCase(file.id, modelCase.number.toLowerCase().replace("-", " / "));
  file.cases.add(modelCase);
}

async function setOpen(world: World, modelCase: ModelCase, isOpen: boolean): Promise<void> {
  await world.office.vault.setCase(modelCase.number, { isOpen });
  modelCase.isOpen = isOpen;
}

/** Returns false if the vault refuses because something keeps the file. */
const succeeds = (request: Promise<unknown>): Promise<boolean> =>
  request.then(
    () => true,
    (error) => (isAttestryError(error) && error.code === "POLICY_RETAINED" ? false : Promise.reject(error)),
  );

async function approveDisposal(world: World, file: ModelFile): Promise<void> {
  const isApproved = await succeeds(world.office.vault.approveDisposal(file.id, "schedule 4"));
  assert.ok(isApproved || !isFree(world, file), `the disposal of ${file.name} was refused, though nothing keeps it`);
  if (!isApproved) return;
  file.mayGo = true;
  file.approvedOn ??= world.office.today;
}

async function passDays(world: World, days: number): Promise<void> {
  world.office.today += days;
  await world.office.vault.sweep();
}

const defineFileEvent = <Choices>(
  weight: number,
  choices: Parameters<typeof defineEvent<World, Choices>>[1],
  act: (world: World, file: ModelFile, choices: Choices) => Promise<string | undefined>,
) =>
  defineEvent(weight, { ...choices, file: anyOne }, (world: World, chosen) => {
    const file = pick(storedFiles(world), chosen.file as number);
    return file && act(world, file, chosen as Choices);
  });

const filingEvents = [
  defineEvent(5, { inCase: firstOrSecond, inClass: firstOrSecond }, async (world: World, { inCase, inClass }) => {
    const file = await store(world, world.classes[inClass]);
    await fileInCase(world, file, world.cases[inCase]);
    return `store ${file.name} as ${file.recordClass.name}, and file it in ${world.cases[inCase].number}`;
  }),

  defineFileEvent(2, {}, async (world, file) => {
    if (file.original !== undefined) return undefined;
    return `store ${file.name} again, as ${(await store(world, file.recordClass, file.content)).name}`;
  }),

  defineFileEvent(
    2,
    { extension: fc.constantFrom("pdf", "DOCX", "jpg", "txt", "srt") },
    async (world, file, { extension }) => {
      const fileName = `clip-${world.files.indexOf(file)}.${extension}`;
      const namesake = await store(world, file.recordClass, randomContent(20), fileName);
      return `store ${namesake.name}, a ${extension} file with the name of ${file.name}`;
    },
  ),

  defineFileEvent(3, { to: firstOrSecond, isOnlyRemoved: oneIn(3) }, async (world, file, { to, isOnlyRemoved }) => {
    const target = isOnlyRemoved ? undefined : world.cases[to === 0 ? 1 : 0];
    if (target !== undefined) await fileInCase(world, file, target);
    for (const modelCase of [...file.cases].filter((other) => other !== target)) {
      await world.office.vault.removeCase(file.id, modelCase.number);
      file.cases.delete(modelCase);
      for (const order of modelCase.holds) file.holds.add(order);
    }
    return `move ${file.name} to ${target?.number ?? "no case"}`;
  }),

  defineFileEvent(3, {}, async (world, file) => {
    if (file.original !== undefined) return undefined;
    const edited = await store(world, file.recordClass);
    const order = { file: edited.id, reason: "a minor", purpose: "discovery" };
    const id = await world.office.vault.fileRedactedCopy(file.id, order);
    const copy = addFile(world, id, edited.content, file.recordClass, file);
    return `file ${edited.name} as ${copy.name}, the redacted copy of ${file.name}`;
  }),

  defineEvent(3, { which: firstOrSecond }, async (world: World, { which }) => {
    const modelCase = world.cases[which];
    await setOpen(world, modelCase, !modelCase.isOpen);
    return `${modelCase.isOpen ? "reopen" : "close"} ${modelCase.number}`;
  }),
];

const holdEvents = [
  defineFileEvent(3, { order: anyOrder }, async (world, file, { order }) => {
    const action = file.holds.has(order) ? "release" : "hold";
    await world.office.vault[action](file.id, order, "litigation");
    file.holds[action === "hold" ? "add" : "delete"](order);
    return `${action} ${file.name} under ${order}`;
  }),

  defineEvent(6, { which: firstOrSecond, order: anyOrder }, async (world: World, { which, order }) => {
    const modelCase = world.cases[which];
    if (!storedFiles(world).some(({ cases }) => cases.has(modelCase))) return undefined;
    const action = modelCase.holds.has(order) ? "release" : "hold";
    const { code, stderr } = await world.office.command(
      action,
      "--case",
      modelCase.number,
      "--order",
      order,
      ...purpose,
    );
    assert.equal(code, 0, `${action} --case failed: ${stderr}`);
    modelCase.holds[action === "hold" ? "add" : "delete"](order);
    return `${action} ${modelCase.number} under ${order}`;
  }),
];

const retentionEvents = [
  defineEvent(4, { which: firstOrSecond, days: fc.constantFrom(730, 10, 90) }, async (world: World, choices) => {
    const recordClass = world.classes[choices.which];
    await world.office.vault.setRecordClass({ name: recordClass.name, retention: choices.days * daySeconds });
    recordClass.days = choices.days;
    return `keep ${recordClass.name} for ${choices.days} days`;
  }),

  defineFileEvent(3, { which: oneIn(2) }, async (world, file, { which }) => {
    const recordClass = world.classes[which ? 1 : 0];
    const isDone = await succeeds(world.office.vault.reclassify(file.id, recordClass.name, "new schedule"));
    assert.equal(isDone, recordClass.days >= periodOf(file), `${file.name} may get a longer period, and no shorter`);
    if (isDone) Object.assign(file, { recordClass, leastDays: recordClass.days });
    for (const changed of isDone ? [file, file.original] : []) if (changed) changed.approvedOn = undefined;
    return `reclassify ${file.name} as ${recordClass.name}: ${isDone ? "done" : "refused"}`;
  }),

  defineEvent(6, { days: fc.constantFrom(11, 3, 100) }, async (world: World, { days }) => {
    await passDays(world, days);
    return `${days} days pass`;
  }),

  defineEvent(1, { isDone: oneIn(2) }, async (world: World, { isDone }) => {
    if (!isDone) return undefined;
    await world.office.restart();
    return "restart the server";
  }),
];

const erasureEvents = [
  defineFileEvent(2, {}, async (world, file) => {
    await approveDisposal(world, file);
    return `dispose of ${file.name}`;
  }),

  defineFileEvent(1, {}, async (world, file) => {
    await world.office.vault.stopDisposal(file.id, "a mistake");
    Object.assign(file, { mayGo: false, approvedOn: undefined });
    return `take back the disposal of ${file.name}`;
  }),

  defineEvent(6, { waits: oneIn(2) }, async (world: World, { waits }) => {
    for (const modelCase of world.cases) await setOpen(world, modelCase, false);
    for (const file of storedFiles(world)) await approveDisposal(world, file);
    if (waits) await passDays(world, graceDays + 1);
    return `close the cases, and dispose of all that can go${waits ? ", and a week passes" : ""}`;
  }),

  defineFileEvent(6, {}, async (world, file) => {
    const { code, stdout, stderr } = await world.office.command("erase", file.id, "--order", "9", ...purpose, "--yes");
    assert.ok(code === 0 || !isFree(world, file), `${file.name} was not erased, though nothing keeps it: ${stderr}`);
    if (code !== 0) return `erase ${file.name}: refused`;

    file.mayGo = true;
    assert.equal((await world.office.vault.object(file.id)).state, "erased");
    for (const copy of listRemainingCopies(world, file))
      assert.ok((stdout + stderr).includes(copy.id), `the erasure of ${file.name} does not name its copy ${copy.name}`);
    return `erase ${file.name}`;
  }),
];

/** What staff read about a stored file is true. */
function checkDescription(file: ModelFile, { holds, storedAt, retainUntil = storedAt, disposalAt }: VaultObject): void {
  const orders = new Set([file, ...file.cases].flatMap((holder) => [...holder.holds]));
  assert.deepEqual(new Set(holds), orders, `${file.name} is shown with other holds than it has`);

  const shownDays = (Date.parse(retainUntil) - Date.parse(storedAt)) / (daySeconds * 1000);
  assert.equal(shownDays, periodOf(file), `${file.name} is shown with another period than it has`);

  if (disposalAt === undefined) return;
  const isKept = findOrderOrCase(file) !== undefined || disposalAt < retainUntil;
  assert.ok(!isKept, `${file.name} is kept, but its erasure is announced`);
}

async function checkPromises(world: World): Promise<void> {
  const { vault, today } = world.office;
  // A redacted copy is newer than its original, and may have been erased just before it.
  for (const file of storedFiles(world).reverse()) {
    const object = await vault.object(file.id);
    if (object.state === "erased") {
      assert.ok(file.mayGo, `${file.name} was erased, though nobody asked for that`);
      const protection = findProtection(world, file);
      assert.ok(protection === undefined, `${file.name} was erased, though ${protection}`);
      file.isErased = true;
      continue;
    }

    checkDescription(file, object);
    if (!isFree(world, file)) file.approvedOn = undefined;
    assert.ok(today <= (file.approvedOn ?? today) + graceDays, `the approved disposal of ${file.name} did not happen`);
  }
}

async function startStory(office: Office, id: string, isOld: boolean): Promise<World> {
  const createCase = (letter: string): ModelCase => ({ number: `${id}-${letter}`, holds: new Set(), isOpen: true });
  const world: World = {
    id,
    office,
    classes: [
      { name: `${id}-brief`, days: 10 },
      { name: `${id}-long`, days: 90 },
    ],
    cases: [createCase("A"), createCase("B")],
    files: [],
  };
  for (const { name, days } of world.classes) await office.vault.setRecordClass({ name, retention: days * daySeconds });
  for (const { number } of world.cases) await office.vault.setCase(number);
  await fileInCase(world, await store(world, world.classes[0]), world.cases[0]);

  if (isOld) {
    await setOpen(world, world.cases[0], false);
    await passDays(world, 11);
  }
  return world;
}

test("nothing is erased while a hold or its retention period keeps it, and an erasure names the copies that remain", async (t) => {
  const office = await openOffice(t);
  let storyCount = 0;
  await testPromises<World>({
    events: [...filingEvents, ...holdEvents, ...retentionEvents, ...erasureEvents],
    startStory: () => startStory(office, `story${++storyCount}`, storyCount % 3 !== 0),
    checkPromises,
    stories: 300,
    maxEvents: 40,
  });
});
