/** Sends a version's content through the senders, and checks each answer against the model. */
import assert from "node:assert/strict";
import { addVersion, type Version } from "./model.ts";
import type { Sender, SendRequest, Sent } from "./senders.ts";
import { isFirstTime, isOrdinary, noteNotarized, noteStored, type World } from "./world.ts";

/** Leaves out the options that the sender does not have. */
export const fitRequest = ({ options }: Sender, request: SendRequest): SendRequest =>
  Object.fromEntries(options.map((name) => [name, request[name]]));

export async function sendVersion(world: World, sender: Sender, version: Version, request: SendRequest): Promise<Sent> {
  const sent = await sender.send(version.bytes, request);
  if (isOrdinary(world, version, request))
    assert.notEqual(sent.status, "refused", `${sender.name} refused ${version.name}: ${sent.message}`);
  noteSent(world, version, sent, request);
  return sent;
}

/** Updates the model. A program that stores the same content for the same record again must get the same file. */
export function noteSent(world: World, version: Version, sent: Sent, request: SendRequest): void {
  if (sent.proof === undefined) return;
  noteNotarized(world, version, sent.proof, request);
  noteStored(version, sent, request);
  if (sent.object === undefined) return;
  const first = version.sentObjects.getOrInsert(request.subject, sent.object);
  assert.equal(sent.object, first, `${version.name} is stored twice for one record`);
}

/**
 * Every way in follows the same rules. So once in a story, each sender tries each thing that the model forbids: withdrawn
 * content, erased content, and a second file under a record number.
 */
export async function tryWhatIsForbidden(world: World): Promise<void> {
  const { versions, issuer } = world;
  async function tryEachSender(version: Version, request: SendRequest, needs?: keyof SendRequest): Promise<void> {
    for (const sender of issuer.senders)
      if (needs === undefined || sender.options.includes(needs))
        await sendVersion(world, sender, version, fitRequest(sender, request));
  }

  const withdrawn = versions.find(({ state }) => state === "withdrawn");
  if (withdrawn !== undefined && isFirstTime(world, "withdrawn content"))
    await tryEachSender(withdrawn, { subject: withdrawn.number, store: withdrawn.storage === "stored" });

  const erased = versions.find(({ storage }) => storage === "erased");
  if (erased !== undefined && isFirstTime(world, "erased content"))
    await tryEachSender(erased, { subject: erased.number, store: true }, "store");

  const [subject] = versions.flatMap(({ numbers }) => [...numbers]);
  if (subject !== undefined && isFirstTime(world, "a taken number")) {
    const stranger = addVersion({ ...world, id: `a stranger in ${world.id}`, versions: [] });
    await tryEachSender(stranger, { subject, store: true }, "subject");
  }
}
