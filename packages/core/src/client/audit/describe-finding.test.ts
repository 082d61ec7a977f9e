import assert from "node:assert/strict";
import { test } from "node:test";
import { parseProfile } from "../../register/profile/parse-profile.ts";
import { toBoundedText } from "../../text/audit/bounded-text.ts";
import { createAuditLimit } from "../../text/audit/limits.ts";
import type { AuditFinding } from "../api-types.ts";
import { auditWords, describeFinding, describeLimits } from "./describe-finding.ts";

const namesIn = (template: string): string[] => [...new Set(template.match(/\{\w+\}/g))].sort();

test("each code has its own Spanish words, with the parameters of the English ones", () => {
  for (const [group, table] of Object.entries(auditWords.en))
    for (const [code, english] of Object.entries<string>(table)) {
      const spanish: string = Reflect.get(Reflect.get(auditWords.es, group), code);
      assert.notEqual(spanish, english, code);
      assert.deepEqual(namesIn(spanish), namesIn(english), code);
    }
});

test("findings are in an auditor's words, and in the Spanish of the United States", () => {
  const machinery = /\b(notary|logs?|tiles?|rows?|hash(es)?|roots?|heads?|tables?|vault|segments?|cosigned)\b|--/i;
  for (const text of Object.values({ ...auditWords.en.findings, ...auditWords.en.items }))
    assert.doesNotMatch(text, machinery);
  for (const table of Object.values(auditWords.es))
    for (const text of Object.values<string>(table))
      assert.doesNotMatch(text, /\b(cosas?|asientos?|libros? mayor\w*|censurad\w+|bóveda|ficheros?|bitácora)\b|«/i);
});

const finding: AuditFinding = {
  record: "record",
  problem: "changed",
  at: { register: "land", record: "{register}" },
  message: "",
  code: "record-changed",
};

test("a finding says whether a value cannot be known, or may not be shown", () => {
  const differences = [{ field: "holders", logged: { status: "withheld" }, stored: { status: "unknown" } }] as const;
  const described = describeFinding({ ...finding, differences }, "en");
  assert.equal(described.title, "Record {register} of the register “land”");
  assert.equal(described.text, "This record was changed outside Attestry.");
  assert.match(described.differences[0]?.values[0]?.text ?? "", /^Not shown/);
  assert.match(described.differences[0]?.values[1]?.text ?? "", /^Cannot be known/);
  assert.match(describeFinding(finding, "en").remark ?? "", /cannot be known/);
});

test("a finding uses the profile's labels, unless they would hide the difference", () => {
  const profile = parseProfile(
    JSON.stringify({
      register: "land",
      title: { en: "Land register", es: "Registro de la propiedad" },
      states: { open: { label: { en: "In force", es: "Vigente" } }, closed: { label: { en: "Closed" } } },
      fields: { use: { label: { en: "Use", es: "Uso" }, choices: { farm: { en: "Farmland", es: "Agrícola" } } } },
    }),
  );
  function describeChange(field: string, about: string | undefined, from: string, to: string): string {
    const values = { logged: { status: "shown", text: from }, stored: { status: "shown", text: to } } as const;
    const differences = [{ field, ...(about && { about }), ...values }];
    const [described] = describeFinding({ ...finding, differences }, "es", [profile]).differences;
    return `${described?.field}: ${described?.values.map(({ text }) => text).join(" -> ")}`;
  }
  assert.match(describeFinding(finding, "es", [profile]).title, /“Registro de la propiedad”$/);
  assert.equal(describeChange("state", undefined, "open", "closed"), "Estado: Vigente -> Closed");
  assert.equal(describeChange("state", undefined, "open", "Vigente"), "Estado: open -> Vigente");
  assert.equal(describeChange("fields", "use", "farm", "mine"), "Uso: Agrícola -> mine");
  assert.equal(describeChange("fields", "constructor", "a", "b"), "Campo: constructor: a -> b");
});

test("a report of an earlier version, and a code of a later one, are still described", () => {
  assert.equal(describeFinding({ ...finding, code: "constructor" }, "en").text, "This differs from the audit trail.");
  assert.deepEqual(describeLimits({ limits: ["Old."] }, "es"), [{ text: "Old.", language: "en" }]);
  const [limit] = describeLimits({ limits: [], notChecked: [createAuditLimit("retained", { count: 3 })] }, "es");
  assert.match(limit?.text ?? "", /^Documentos borrados .*: 3\.$/);
});

test("a stored value stays one short line", () => {
  assert.equal(toBoundedText("a\n\u202eb\u001b[2J"), "a\ufffd\ufffdb\ufffd[2J");
  assert.equal(toBoundedText("😀".repeat(5000)).length, 200);
  assert.ok(toBoundedText("😀".repeat(5000)).isWellFormed());
});
