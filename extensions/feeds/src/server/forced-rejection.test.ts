import assert from "node:assert/strict";
import { test } from "node:test";
import { startRecorder } from "../../test-kit/server/publishing-office.ts";

test("rejecting an alarm that cannot be accepted publishes no image until a clerk releases it", async (t) => {
  const { clerk, visitor, send, decideAll, stopRepeatingFiles } = await startRecorder(t);
  await stopRepeatingFiles();
  const shielded = { name: "CEDARS, IDA" };
  const hidden = [{ page: 1, left: 0, top: 0, width: 0.5, height: 0.5 }];
  await send({ 1: shielded, 2: {} });
  await clerk.shield("1", { version: 1, names: [shielded.name] });
  await clerk.release("1", { version: 2, hidden });
  await send({ 1: { ...shielded, image: "a number is blacked out" }, 2: { image: "blacked out too" } });
  // The correction outdates the alarm about the second image.
  await send({ 1: { ...shielded, image: "" }, 2: { name: "ALDER, MONNA", mark: "C", image: "" } });
  await decideAll("rejected");
  for (const number of ["1", "2"]) await assert.rejects(visitor.paper(number, "certified-copy"), /not public/);
  await clerk.release("1", { version: 3, hidden });
  await visitor.paper("1", "certified-copy");
});
