/** Checks the vocabulary of the portal's texts and of the PDF certificate. */
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { en } from "../../../server/src/pdf/words/en.ts";
import { es } from "../../../server/src/pdf/words/es.ts";

/** Every text by its key. For a function, the string literals in its source. */
function textsOf(value: unknown, key: string): [key: string, text: string][] {
  if (typeof value === "string") return [[key, value]];
  if (typeof value !== "function")
    return Object.entries(value ?? {}).flatMap(([name, inner]) => textsOf(inner, `${key}.${name}`));
  const literals = String(value).match(/"[^"]*"|`[^`]*`/g) ?? [];
  return [[key, literals.join(" ").replaceAll(/\$\{[^}"]*\}/g, "")]];
}

async function read(language: "en" | "es"): Promise<Map<string, string>> {
  const files = readdirSync(new URL(language, import.meta.url));
  const pages = await Promise.all(files.map(async (file) => textsOf(await import(`./${language}/${file}`), file)));
  return new Map([...pages.flat(), ...textsOf({ en, es }[language], "certificate")]);
}

const english = await read("en");
const spanish = await read("es");
const matching = (texts: Map<string, string>, pattern: RegExp) => [...texts].filter(([, text]) => pattern.test(text));

test("the English is American", () => {
  const british = /\b(enrol(s|ment)?|(notar|organ|author|recogn)is\w+|cancelled|metres?|colour|licence|for ever)\b/i;
  assert.deepEqual(matching(english, british), []);
});

test("texts for citizens avoid the terms 'entry', 'thumbprint' and a bare 'fingerprint'", () => {
  const found = matching(english, /thumbprint|\bentr(y|ies)\b|(?<!digital )fingerprint/i);
  assert.deepEqual(
    found.filter(([key]) =>
      /^(common|verify|entry|entry-list|search(?!.*\.registers\.)|status|certificate)\./.test(key),
    ),
    [],
  );
});

/** Files for those who run the system. Every other file, also a new one, is read by citizens, clerks or custodians. */
const expertFiles = /^(admin|checklist|guards|restore|status|certificate)/;
/** What a lay page shows only under Details, or under More. */
const expertKeys = [
  /verdicts\.checks\.(names|pass|trust|onLedger)/,
  /verdicts\.facts\.(quotes|sources|entry|notary|unconfirmedNotary|fileHash|signedHash)\b/,
  /entry(\.ts\.words)?\.(chain|statement|issuer|receipt|witnesses|anchors|later)\./,
  /verify(\.ts\.words)?\.trust\./,
  /^(search|vault)\.ts\.words\.((find|facts)\.)?hash$/,
];
const isLay = ([key]: [string, string]): boolean =>
  !expertFiles.test(key) && !expertKeys.some((pattern) => pattern.test(key));

test("lay people read of the agency, never of the machinery", () => {
  const machinery =
    /\b(notar(y|ies|iz\w+)|log(s|ged)?|issuers?|hash(es)?|SHA-256|checkpoints?|rules engine|sidecars?|(un)?tick(ed)?|mend)\b/i;
  assert.deepEqual(matching(english, machinery).filter(isLay), []);
  const maquinaria = /\b(servicio|bitácora|emisor|hash(es)?|SHA-256|punto de control|motor de reglas|grabadora?)\b/i;
  assert.deepEqual(matching(spanish, maquinaria).filter(isLay), []);
});

test("the status page and the audit, which outsiders read, call the log the audit trail", () => {
  const isForOutsiders = ([key]: [string, string]): boolean => /^(status\.|admin\.ts\.words\.audit\.)/.test(key);
  assert.deepEqual(matching(english, /\b(notary|logs?|tiles?)\b/i).filter(isForOutsiders), []);
  assert.deepEqual(matching(spanish, /\b(servicio|bitácora|mosaicos?)\b/i).filter(isForOutsiders), []);
});

test("the Spanish texts avoid 'notario', which means a lawyer, and never call the log 'registro'", () => {
  assert.deepEqual(matching(spanish, /\bnotar[ií]/i), []);
  const isOfRegisters = (key: string): boolean => /regist(er|ration)s?\b/i.test(`${key} ${english.get(key)}`);
  assert.deepEqual(
    matching(spanish, /\bregistros?\b/i).filter(([key]) => !isOfRegisters(key)),
    [],
  );
});
