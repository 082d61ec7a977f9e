/** What an extract prints, as poppler reads it back. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { builtInNames, extractOf, furtherNames } from "../../../server/test-kit/names.ts";
import { createExtract } from "./extract.ts";
import { createRecordCertificate } from "./record-certificate.ts";
import { loadFontsAddOn } from "./type/fonts-add-on.ts";
import { createMultiscriptDocument } from "./type/multiscript-document.ts";

const skip = spawnSync("pdftotext", ["-v"]).error ? "pdftotext is not installed: apt-get install poppler-utils" : false;
const addOn = await loadFontsAddOn();
const noAddOn = addOn === undefined && "the fonts are not installed: attestry install fonts";

const poppler = (program: string, pdf: Uint8Array, ...args: string[]): string =>
  spawnSync(program, args, { input: pdf, encoding: "utf8" }).stdout;
/** The PDF's text, without the direction marks that poppler inserts. */
const textOf = (pdf: Uint8Array): string => poppler("pdftotext", pdf, "-", "-").replaceAll(/\p{Bidi_Control}/gu, "");

test("Latin with all its marks, Greek and Cyrillic can be copied, under the agency's name and seal", {
  skip,
}, async () => {
  const pdf = await createExtract(extractOf([...builtInNames, "Zoe\u0308 \u202e😀"]));
  const text = textOf(pdf);
  for (const name of [...builtInNames, "Zoë [U+202E][U+1F600]", "Kent County Register of Deeds & Births"])
    assert.ok(text.includes(name), name);
  assert.match(Buffer.from(pdf).toString("latin1"), /<rdf:li>Kent County Register of Deeds &amp; Births</);
  assert.match(poppler("pdfimages", pdf, "-list", "-"), /\bimage\b/);
});

test("a seal that cannot be printed is left out", { skip }, async () => {
  const options = extractOf(["A. Moreau"]);
  const png = options.agency?.seal?.bytes ?? new Uint8Array();
  for (const bytes of [png.with(45, 0xff), Buffer.from("<svg/>")]) {
    const pdf = await createExtract({ ...options, agency: { name: "Kent", seal: { type: "image/png", bytes } } });
    assert.doesNotMatch(poppler("pdfimages", pdf, "-list", "-"), /\bimage\b/);
  }
});

test("a birth is shown by its labeled fields, without the sections of a land title", { skip }, async () => {
  const fields = ["mother", "date-of-birth", "name", "own"].map((name) => ({ name, digest: "", value: "x" }));
  const text = textOf(await createExtract(extractOf([], { register: "births", fields })));
  assert.match(text, /The birth.*Child’s full name.*Date of birth.*Mother.*Own.*History/s);
  assert.doesNotMatch(text, /Owners|Mortgages/);
});

test("steps are named in words, with who acted for whom; a step of an office's own is named by its rule file", {
  skip,
}, async () => {
  const at = "2026-05-04T10:00:00Z";
  const about = { version: 1, application: 7, lodgedAt: at, registeredAt: at, entryIndex: 9, instruments: [] };
  const represented = { ground: "power of attorney", office: "conveyancer" };
  const steps = [
    { ...about, name: "register" },
    { ...about, name: "dealing-by-attorney", represented },
    { ...about, name: "re-survey", represented: { ground: "a decree", office: "bailiff" } },
    { ...about, name: "constructor" },
  ];
  const pending = [{ application: 8, name: "charge", lodgedAt: at }];
  const printed = async (register: string, language: "en" | "es"): Promise<string> =>
    textOf(await createExtract({ ...extractOf([], { register, steps }), pending, language })).replaceAll(/\s+/g, " ");
  const land = await printed("land", "en");
  for (const text of [
    "Mortgage or easement: application 8",
    "First registration: application 7",
    "Sale, mortgage or release by power of attorney: application 7",
    "The conveyancer acted for those without a passkey, on a power of attorney.",
    "Re survey: application 7",
    "Bailiff acted for those without a passkey, on a decree.",
    "Constructor: application 7",
  ])
    assert.ok(land.includes(text), text);
  assert.match(
    await printed("land", "es"),
    /Venta, hipoteca o cancelación mediante poder: .*El agente de cierre actuó por .* con un poder\./,
  );
  assert.match(await printed("births", "en"), /Registration of the birth: /);
});

test("a holder's key is on the last page, and a holder who is known by name only has none", { skip }, async () => {
  const holders = [
    { name: "Ana Moreau", party: `00000000${"83".repeat(28)}`, share: "1/2", joint: 1 },
    { name: "Ben Brook", party: "ab".repeat(32), share: "1/2" },
  ];
  const text = textOf(await createExtract(extractOf([], { holders })));
  assert.match(text, /Ana Moreau\s+held jointly.*Technical details.*Key of Ben Brook.*abab/s);
  assert.doesNotMatch(text, /0000|8383/);
});

test("a child's name on a certificate is never half bold", { skip }, async () => {
  const fields = [{ name: "name", digest: "", value: "Nguyễn Thị Hoa" }];
  const certifier = { office: "clerk", party: "1".repeat(64), name: undefined, approvedAt: 0 };
  const pdf = await createRecordCertificate({
    ...extractOf([], { register: "births", fields }),
    kind: "certificate",
    types: {},
    certifier,
    registeredAt: undefined,
  });
  const xml = poppler("pdftohtml", pdf, "-xml", "-i", "-stdout", "-", "unused");
  assert.deepEqual([/<b>Birth Certificate/.test(xml), /Hoa/.test(xml), /<b>[^<]*Hoa/.test(xml)], [true, true, false]);
});

test("without the add-on other scripts are refused, and the error names the command that installs it", () => {
  const doc = createMultiscriptDocument({}, undefined);
  for (const name of furtherNames)
    assert.throws(() => doc.text(name), { code: "UNAVAILABLE_FONT", message: /attestry install fonts$/ }, name);
});

test("with the add-on every script can be copied", { skip: skip || noAddOn }, async () => {
  const text = textOf(await createExtract(extractOf(furtherNames)));
  assert.deepEqual(
    furtherNames.filter((name) => !text.includes(name)),
    ["މުހައްމަދު"],
    "from right to left, poppler puts marks before their letters",
  );
  await assert.rejects(createExtract(extractOf(["\u{10fffd}"])), {
    code: "UNAVAILABLE_FONT",
    message: /U\+10FFFD.*fonts-noto-core.*ATTESTRY_FONTS/,
  });
});

const noNoto =
  !existsSync("/usr/share/fonts/truetype/noto/NotoSansYi-Regular.ttf") && "needs apt-get install fonts-noto-core";

test("the system's fonts print the scripts that the add-on lacks", { skip: skip || noAddOn || noNoto }, async () => {
  const names = ["ꆈꌠ", "ꕙꔤ", "ꓡꓲꓢꓴ", "ᠮᠣᠩᠭᠣᠯ", "ꦗꦮ", "𐓏𐓘𐓻𐓘𐓻𐓟", "𑄌𑄇𑄟"];
  const text = textOf(await createExtract(extractOf(names)));
  assert.deepEqual(
    names.filter((name) => !text.includes(name)),
    [],
  );
});

test("Arabic letters are joined, and words run from right to left", { skip: skip || noAddOn }, async () => {
  const font = addOn?.fonts.find((path) => path.includes("Arabic")) ?? "";
  const glyphs = addOn?.shape(font, "ححح", true).map((cluster) => cluster.glyphs[0]?.id);
  assert.equal(new Set(glyphs).size, 3, "an initial, a medial and a final form");
  const boxes = poppler("pdftotext", await createExtract(extractOf(["Ms. אאא בבב 12"])), "-bbox", "-", "-");
  const [title = 0, first = 0, second = 0, number = 0] = ["Ms\\.", "אאא", "בבב", "12"].map((word) =>
    Number(new RegExp(`xMin="([\\d.]+)"[^>]*>${word}<`).exec(boxes)?.[1]),
  );
  assert.ok(title < number && number < second && second < first, String([title, number, second, first]));
});
