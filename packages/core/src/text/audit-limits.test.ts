import assert from "node:assert/strict";
import { test } from "node:test";
import { type AuditLimitTexts, auditLimitTemplates, describeAuditLimit, translateAuditLimit } from "./audit-limits.ts";

/** A language whose every text is the code with its values. */
const echo = new Proxy({} as AuditLimitTexts, { get: (_, code) => (values: object) => JSON.stringify([code, values]) });

test("each sentence is found again, with its values", () => {
  for (const [code, template] of Object.entries(auditLimitTemplates)) {
    const names = [...template.matchAll(/\{(\w+)\}/g)].map(([, name]) => name);
    const values = Object.fromEntries(names.map((name) => [name, `$& (a.b),\n{${name}}`]));
    const sentence = describeAuditLimit(code as "retained", values as { count: string });
    assert.equal(translateAuditLimit(sentence, echo), JSON.stringify([code, values]));
  }
});

test("a sentence that says more or something else is not translated", () => {
  const sentence = describeAuditLimit("no-anchors");
  for (const other of [`${sentence} And more.`, `Not so: ${sentence}`, sentence.replace(".", "!")])
    assert.equal(translateAuditLimit(other, echo), undefined);
});
