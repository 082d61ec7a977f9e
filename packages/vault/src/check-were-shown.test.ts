import assert from "node:assert/strict";
import { test } from "node:test";
import { bulkPurposes, previewPurpose, sourceFilingOrder } from "@attestry/core/internal/orders";
import type { Principal } from "@attestry/notary/internal/access";
import type { FoundEntry } from "@attestry/notary/internal/log";
import { checkWereShown } from "./check-were-shown.ts";
import type { CustodyRecord } from "./custody-record.ts";
import type { VaultObject } from "./vault.ts";

type Event = readonly [action: string, who: string, purpose?: string];

const sam: Principal = { kind: "person", id: "1", name: "Sam", roles: new Set() };
const program: Principal = { ...sam, kind: "token", name: "records" };
const refusal = { data: { fault: "unseen", names: ["copy.mp4"] } };

/** @param kind `linked`: filed with its original. `signed`: only a statement about its content says that it is redacted. */
function check(
  events: readonly Event[],
  sender = sam,
  kind: "linked" | "signed" | "original" = "linked",
): Promise<void> {
  const link = { action: "held", order: sourceFilingOrder("a".repeat(26)) };
  const all = [
    ...events.map(([action, who, purpose]) => ({ action, who, purpose })),
    ...(kind === "linked" ? [link] : []),
  ];
  const statements = [{}, ...(kind === "signed" ? [{ redaction: {} }] : [])];
  const deps = {
    vault: { readCustodyEvents: async () => all.map((event) => ({ event }) as CustodyRecord) },
    notary: {
      find: async () => ({ entries: statements.map((statement) => ({ statement }) as FoundEntry), next: undefined }),
    },
  };
  return checkWereShown(deps, [{ id: "c", subject: "copy.mp4", state: "whole" } as VaultObject], sender);
}

test("a person hands a redacted copy over only after its maker or they themselves have read it", async () => {
  const stored = ["stored", "Lee"] as const;
  await assert.rejects(check([stored, ["exported", "Lee"], ["read", "Kim"]]), refusal);
  await assert.rejects(check([stored, ["read", "Lee", previewPurpose]]), refusal);
  await check([stored, ["read", "Lee"]]);
  await check([stored, ["read", "Sam"]]);
  await assert.rejects(check([stored], sam, "signed"), refusal);
  await check([stored], sam, "original");
});

test("a program's copy needs a person too, and no program's reading counts", async () => {
  const events: Event[] = [
    ["stored", "records (token)"],
    ["read", "records (token)"],
    ["read", "administrator", bulkPurposes.renewal],
  ];
  for (const sender of [sam, program]) await assert.rejects(check(events, sender), refusal);
  await check([...events, ["read", "Kim"]], program);
});
