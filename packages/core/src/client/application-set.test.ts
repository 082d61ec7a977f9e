import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "../errors.ts";
import { approveEach } from "./application-set.ts";

test("approving a set passes over a question and a decided application, but stops at any other error", async () => {
  const approved: string[] = [];
  async function approve(item: string | AttestryError): Promise<void> {
    if (typeof item !== "string") throw item;
    approved.push(item);
  }
  const question = new AttestryError("POLICY_QUESTION", "Why?");
  const decided = new AttestryError("CONFLICT_EXISTS", "It was registered.");
  const fullDisk = new AttestryError("UNAVAILABLE_STORAGE", "The disk is full.");

  assert.deepEqual(await approveEach(["a", question, decided, "b"], approve), [question, decided]);
  await assert.rejects(approveEach(["c", fullDisk, "d"], approve), fullDisk);
  assert.deepEqual(approved, ["a", "b", "c"]);
});
