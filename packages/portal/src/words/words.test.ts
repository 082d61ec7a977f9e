/** Checks the vocabulary of the portal, the papers, the mails, the demo and the guides. docs/reference/glossary.md has the choices. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import { en } from "../../../notary/src/pdf/words/en.ts";
import { es } from "../../../notary/src/pdf/words/es.ts";

/** Every text by its key. For a function, the string literals in its source. */
function textsOf(value: unknown, key: string): [key: string, text: string][] {
  if (typeof value === "string") return [[key, value]];
  if (typeof value !== "function")
    return Object.entries(value ?? {}).flatMap(([name, inner]) => textsOf(inner, `${key}.${name}`));
  const literals = String(value).match(/"[^"]*"|`[^`]*`/g) ?? [];
  return [[key, literals.join(" ").replaceAll(/\$\{[^}"]*\}/g, "")]];
}

const repository = new URL("../../../../", import.meta.url);

/** The pattern for the dictionaries of the portal and of its extensions. */
const featureFolders = "{packages/{vault,registers,evidence}/src,packages/server/src/features,extensions/*/src/server}";
const dictionariesOf = (language: "en" | "es"): string => `{packages/portal,extensions/*}/src/words/${language}/*.ts`;

async function read(language: "en" | "es"): Promise<Map<string, string>> {
  const files = globSync(dictionariesOf(language), { cwd: repository });
  const pages = await Promise.all(
    files.map(async (file) => textsOf(await import(new URL(file, repository).href), basename(file))),
  );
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

/** Each line of the files that match, by "path:line". Tests and released profiles keep the words that they have. */
function readLines(...patterns: string[]): Map<string, string> {
  const paths = globSync(patterns, { cwd: repository }).filter((path) => !/\.test\.|[\\/]released[\\/]/.test(path));
  assert.notEqual(paths.length, 0, `no file matches ${patterns}`);
  const linesOf = (path: string): string[] => readFileSync(new URL(path, repository), "utf8").split("\n");
  return new Map(paths.flatMap((path) => linesOf(path).map((line, index) => [`${path}:${index + 1}`, line] as const)));
}

/** Only the quoted sentences and labels of source lines, since names and comments keep the formats' terms. */
function onlyQuotedTexts(lines: Map<string, string>): Map<string, string> {
  const quotedTextOf = (line: string): string =>
    (line.replaceAll(/^\s*(\/\*|\*|\/\/).*|\$\{[^}]*\}/g, "").match(/"[^"]*"|`[^`]*`/g) ?? [])
      .filter((text) => /^.[A-Z]| /.test(text))
      .join(" ");
  const texts = [...lines].map(([place, line]) => [place, quotedTextOf(line)] as const);
  return new Map(texts.filter(([, text]) => text !== ""));
}

/** A retired word, and what to write instead. */
type RetiredWords = readonly (readonly [retired: RegExp, instead: string])[];

function findRetired(texts: Map<string, string>, retiredWords: RetiredWords): string[] {
  return retiredWords.flatMap(([retired, instead]) =>
    matching(texts, retired).map(([place, text]) => `${place}: "${retired.exec(text)?.[0]}", write ${instead}`),
  );
}

const retiredEverywhere: RetiredWords = [
  [/\bseal (a |the first )?(files?|PDF)\b|\bbeing sealed\b/i, "certify"],
  [/\bsealed (PDF|document|file)s?\b/i, "PDF with proof, or certified document"],
  [/\b(the|notary['’]s) \[?vault\b/i, "stored files"],
  [/\bhardware evidence\b/i, "hardware attestation"],
  [/\b(and|other) charges\b|\bCharges\b/, "liens"],
  [/(?<!ok, )\bmend(s|ed|ing)?\b/i, "fix"], // "ok, mended" lists released members of JSON
  [/\b(un)?tick(s|ed)?\b/i, "check, or select"],
];

test("pages, papers, mails and profiles use none of the retired English words", () => {
  const sources = readLines(
    dictionariesOf("en"),
    "packages/demo/src/page/**/*.{ts,tsx}",
    "packages/notary/src/pdf/*.ts",
    "packages/notary/src/pdf/words/en.ts",
    `${featureFolders}/**/{*-messages,*-texts,*-mails,describe-*}.ts`,
    "packages/registers/templates/*/{profile,changes,comparisons}.json",
    "packages/core/src/register/profile/profile-labels.ts",
  );
  const retiredInPages: RetiredWords = [
    ...retiredEverywhere,
    [/"Evidence"/, "Stored files"],
    [/"(Holders?|(Current|Former) holder)"/, "owner"],
    [/\bchanged hands\b/, "was transferred"],
    [/\bParticulars\b/, "Details"],
  ];
  assert.deepEqual(findRetired(onlyQuotedTexts(sources), retiredInPages), []);
});

test("the portal, the emails and the server's checks use the glossary's vocabulary", () => {
  const sources = readLines(
    dictionariesOf("en"),
    "packages/server/src/app/checks/codes/*.ts",
    "extensions/*/src/server/{*-codes,alarm-notices}.ts",
    "packages/server/src/features/staff/recovery-recorder.ts",
    `${featureFolders}/**/{*-messages,*-texts,*-mails}.ts`,
  );
  const retiredInPortal: RetiredWords = [
    [/(?<!signed |on )\bpapers?\b(?! copy)/i, 'document, or "paper copy"'],
    [/(?<!\/)\boffices?\b/i, "agency, position or server"],
    [/(?<!Corda, |signed by its |-)\bnotar(y|ies)\b/i, "server"],
    [/\b(later|next|each|every|whole) step\b|\bsteps\b/i, "change, or change type"],
    [/\bcounters?\b/i, "recording desk"],
    [/\bstill holds\b|\bno longer holds?\b/i, "in force"],
    [/\bended passkey\b|\b(keys?|enrollment|signer) (was|is|are) withdrawn\b/i, "revoked"],
    [/\bmails?\b(?! server)/i, "email"],
    [/\b(public|web) address\b/i, "URL"],
    [/\b(whoever|(some|any|no|every)body)\b/i, "anyone, someone, no one, everyone, or the role"],
    [/\bstand-ins?\b/i, "placeholder"],
    [/\bgo(es)? on\b/i, "continue"],
    [/\banew\b/i, "again"],
    [/\bfor good\b/i, "permanently"],
  ];
  assert.deepEqual(findRetired(onlyQuotedTexts(sources), retiredInPortal), []);
});

test("the guides and the commands' help use none of the retired English words", () => {
  // The glossary explains the older words. The other three pages quote released names and messages.
  const isGuide = ([place]: [string, string]): boolean =>
    !/(glossary|errors|library-reference|settings)\.md/.test(place);
  const guides = new Map([...readLines("README.md", "docs/README.md", "docs/!(format)/*.md")].filter(isGuide));
  assert.deepEqual(findRetired(guides, [...retiredEverywhere, [/\*\*Evidence\*\*/, "Stored files"]]), []);
});

/** Matches whole words. `\b` would take an accented letter for the end of a word. */
const spanishWord = (forms: string): RegExp => new RegExp(`(?<![\\p{L}-])(${forms})(?![\\p{L}-])`, "iu");

test("the Spanish is that of the United States", () => {
  const retiredSpanish: RetiredWords = [
    [/[«»]/, "“ and ”"],
    [spanishWord("tasas?"), "cuota"],
    [spanishWord("asientos?|asent(ar|ó|ad[oa]s?)"), "entrada or anotación, and registrar"],
    [spanishWord("libros? mayor(es)?"), "cadena de bloques"],
    [spanishWord("censur\\p{L}+"), "con partes ocultas"],
    [spanishWord("se fíe|fiarse"), "confiar en"],
    [spanishWord("añad\\p{L}+"), "agregar"],
    [spanishWord("pulse|pulsar"), "presionar"],
    [spanishWord("rellen(e|ar)"), "llenar"],
    [spanishWord("(el|un|su|los) importes?"), "monto"],
    [spanishWord("fincas?"), "propiedad"],
    [spanishWord("catastro"), "tasador"],
    [spanishWord("de transmisión"), "de transferencia"],
    [spanishWord("organismos?"), "agencia"],
    [spanishWord("bóveda"), "archivos guardados"],
    [spanishWord("sellar (un |el primer )?archivos?|documentos sellados"), "certificar"],
    [spanishWord("ordenador(es)?|ficheros?|vídeos?|costes?|céntimos?"), "computadora, archivo, video, costo, centavo"],
    [/\+Intro\b|\bMayús(?!c)|\bSupr\b/, "Enter, Shift, Delete"],
    [/vosotros|vuestr[oa]|(?<!diecis|veintis)[áé]is\b/i, "usted"],
    [spanishWord("sesión ha terminado|le hemos enviado"), "the simple past"],
  ];
  const sources = readLines(
    "packages/{portal,platform,notary,vault,registers,evidence,server,demo}/src/**/*.{ts,tsx}",
    "extensions/*/src/{server,pages,words}/**/*.{ts,tsx}",
    "packages/core/src/{text,register}/**/*.ts",
    "packages/registers/templates/*/*.json",
  );
  const hasSpanish = /[áéíóúñ¿«]|\bes\b/;
  const fileOf = (place: string): string => place.replace(/:\d+$/, "");
  const spanishFiles = new Set(matching(sources, hasSpanish).map(([place]) => fileOf(place)));
  const lines = new Map([...sources].filter(([place]) => spanishFiles.has(fileOf(place))));
  assert.deepEqual(findRetired(onlyQuotedTexts(lines), retiredSpanish), []);
});

test("pages format numbers and days for the United States, since the bare language 'es' means Spain", () => {
  const sources = readLines("packages/{portal,demo}/src/**/*.{ts,tsx}", "extensions/*/src/{pages,words}/**/*.{ts,tsx}");
  const bareLanguage = /(toLocale\w*String|Intl\.(Number|DateTime|RelativeTime)Format)\((language\b|"es")/;
  assert.deepEqual(findRetired(sources, [[bareLanguage, "localeOf(language)"]]), []);
});
