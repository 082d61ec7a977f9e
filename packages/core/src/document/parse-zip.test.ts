import assert from "node:assert/strict";
import { test } from "node:test";
import { crc32, deflateRawSync } from "node:zlib";
import {
  type CraftedMember,
  craftZip,
  extraField,
  longs,
  unicodePathField,
  withZip64End,
} from "../../test-kit/crafted-zip.ts";
import { isAttestryError } from "../errors.ts";
import { parseZip } from "./parse-zip.ts";

const content = "Price: 250,000; or 1";
const deed = { name: "deed.pdf", content };
const packed = deflateRawSync(content);
const deflated = { ...deed, method: 8, data: packed };
const descriptor = longs(0x08074b50, crc32(content), packed.length, content.length);
const unknownYet = { checksum: 0, compressedLength: 0, length: 0 };
const streamed = { ...deflated, flags: 8, local: unknownYet, trailer: descriptor };
const markers = { compressedLength: 0xffffffff, length: 0xffffffff };
const wide = (...values: number[]): Buffer => extraField(1, longs(...values.flatMap((value) => [value, 0])));
const legacy = (name: string): Buffer => Buffer.from(name, "latin1");
const withUnicode = (name: string, unicode: string): CraftedMember => ({
  content,
  name: legacy(name),
  extra: unicodePathField(legacy(name), unicode),
});
const one = (member: CraftedMember): Buffer => craftZip([member]);
const named = (...names: string[]): Buffer => craftZip(names.map((name) => ({ name, content })));

function unpack(zip: Uint8Array): Promise<string[]> {
  return Promise.try(() =>
    Array.fromAsync(parseZip(zip), async ({ name, read }) => `${name}=${Buffer.from(await read())}`),
  );
}

const habits: Record<string, readonly [name: string, ...members: CraftedMember[]]> = {
  "a data descriptor, as from Finder and Java": ["deed.pdf", streamed],
  "a data descriptor without its signature": ["deed.pdf", { ...streamed, trailer: descriptor.subarray(4) }],
  "a length before a data descriptor, as from bsdtar": [
    "deed.pdf",
    { ...streamed, local: { checksum: 0, compressedLength: 0 } },
  ],
  "a wide data descriptor": [
    "deed.pdf",
    {
      ...streamed,
      local: { checksum: 0, ...markers, extra: wide(0, 0) },
      trailer: longs(0x08074b50, crc32(content), packed.length, 0, content.length, 0),
    },
  ],
  "lengths in ZIP64 fields": ["deed.pdf", { ...deed, ...markers, extra: wide(20, 20) }],
  "padding with zeros": ["deed.pdf", { ...deed, local: { extra: Buffer.alloc(11) } }],
  "a deflated folder, as from Java": ["deed.pdf", { name: "a/", method: 8, data: Buffer.of(3, 0) }, deed],
  "backslashes, as from PowerShell": ["a/deed.pdf", { name: "a\\" }, { content, name: "a\\deed.pdf" }],
  "a dot for the top, as from bsdtar": ["deed.pdf", { name: "./" }, { content, name: "./deed.pdf" }],
  "a slash for the top, as from Dropbox": ["deed.pdf", { name: "/" }, deed],
  "UTF-8 without its flag, as from Finder": ["Peña 10:30.pdf", { content, name: "Peña 10:30.pdf" }],
  "a folder's icon, as from Finder": ["a/Icon\r", { content, name: "a/Icon\r" }],
  "code page 437, as from Explorer": ["Peña.pdf", { content, name: legacy("Pe\xa4a.pdf") }],
  "a Unicode path beside code page 850": ["Ørsted.pdf", withUnicode("\x9drsted.pdf", "Ørsted.pdf")],
  "a Unicode path beside code page 866": ["дом.pdf", withUnicode("\xa4\xae\xac.pdf", "дом.pdf")],
  "a Unicode path beside Shift JIS": ["表.pdf", withUnicode("\x95\\.pdf", "表.pdf")],
  "a Unicode path beside substitutes": ["Łódź 表.pdf", withUnicode("L\xa2dz _.pdf", "Łódź 表.pdf")],
};
for (const [habit, [name, ...members]] of Object.entries(habits))
  test(`an archive opens with ${habit}`, async () => {
    assert.deepEqual(await unpack(craftZip(members, Buffer.from("a comment"))), [`${name}=${content}`]);
  });

const zip = one(deflated);
const directory = zip.lastIndexOf("PK\x01\x02");
const zip64 = withZip64End(zip);
/** The offsets of the ZIP64 end record and its locator, from the end. */
const [record64, locator64] = [-98, -42];

test("an archive opens with ZIP64 end records, also with the count of no disks that Windows writes", async () => {
  for (const bytes of [zip64, withZip64End(zip, false), zip64.with(locator64 + 16, 0)])
    assert.deepEqual(await unpack(bytes), [`deed.pdf=${content}`]);
});

const withInnerEnd = (checksum: number, length: number): Buffer => {
  const data = Buffer.concat([Buffer.from("a"), longs(0x08074b50, checksum, length, length)]);
  const trailer = longs(0x08074b50, crc32(data), data.length, data.length);
  return one({ name: "a", content: data, flags: 8, local: unknownYet, trailer });
};

const ambiguities: Record<string, readonly [message: RegExp, ...archives: Uint8Array[]]> = {
  "a Unicode path that is another name": [
    /two names/,
    one(withUnicode(".DS_Store", "deed.pdf")),
    one(withUnicode("Pe\xa4a.pdf", "Peöa.pdf")),
    one(withUnicode("abc.pdf", "契約書.pdf")),
    one({ ...deed, local: { extra: unicodePathField("deed.pdf", "lien.pdf") } }),
    one({ name: "é", flags: 0x800, extra: unicodePathField("é", "├⌐") }),
  ],
  "content under the name of its top": [/both a folder and a file/, one({ name: "/", content })],
  "a repeated field": [/repeats/, one({ ...deed, extra: Buffer.concat([wide(20), wide(20)]) })],
  "bytes outside its files": [
    /no listed file/,
    craftZip([{ ...deed, isUnlisted: true }, deed]),
    craftZip([deed, { ...deed, isUnlisted: true }]),
    craftZip([streamed, { ...deed, isUnlisted: true }]),
    one({ ...streamed, trailer: Buffer.of() }),
  ],
  "files that overlap": [
    /share their bytes/,
    craftZip([deed, { ...deed, localOffset: 0 }]),
    craftZip([{ ...deed, compressedLength: 21 }, { name: "b" }]),
  ],
  "a prefix, or a wrong size of its directory": [/not where it says/, Buffer.concat([zip, zip]), zip.with(-10, 1)],
  "an archive in its comment": [/comment/, craftZip([deed], zip), craftZip([deed], Buffer.concat([zip, Buffer.of(0)]))],
  "two counts": [/two numbers/, zip.with(-12, 0)],
  "end records that differ": [
    /two end records/,
    ...[-14, -12, -10, -6].map((at) => withZip64End(zip, false).with(at, 9)),
  ],
  "a ZIP64 end record that is longer, or elsewhere": [
    /ZIP64 end record is not/,
    ...[record64, record64 + 4, locator64 + 8].map((at) => zip64.with(at, 1)),
  ],
  "a count that is too low": [/more files than/, zip.with(-12, 0).with(-14, 0)],
  "headers that differ": [
    /two headers/,
    ...[
      { name: "lien.pdf" },
      { method: 0 },
      { flags: 1 },
      { flags: 8 },
      { flags: 0x800 },
      { checksum: 0 },
      { length: 0 },
      { compressedLength: 0 },
      markers,
      { extra: wide(20, 1) },
    ].map((local) => one({ ...deflated, local })),
    one({ ...streamed, local: { length: 1 } }),
    one({ ...withUnicode("_", "表"), local: { extra: unicodePathField("_", "д") } }),
  ],
  "a spare ZIP64 length that differs": [/two lengths/, one({ ...deed, extra: wide(1), local: { extra: Buffer.of() } })],
  "a wrong data descriptor": [
    /descriptor differs/,
    ...[4, 8, 12].map((at) => one({ ...streamed, trailer: descriptor.with(at, 1) })),
  ],
  "a data descriptor inside a file": [/two ends/, withInnerEnd(crc32("a"), 9), withInnerEnd(0, 1)],
  "false UTF-8": [
    /marked as UTF-8/,
    one({ name: legacy("\xa4"), flags: 0x800 }),
    one({ name: "a", extra: unicodePathField("a", legacy("\xa4")) }),
  ],
  "a control character": [/control/, ...["a.pdf\0.txt", "a\n", "\ufeffa.pdf"].map((name) => named(name))],
  "a path that programs repair": [
    /plain path/,
    ...["", "/a", "../a", "a\\..\\b", "a/./b", "a//b", "C:a", "a/.. /b"].map((name) => named(name)),
  ],
  "two names of one place": [
    /one place/,
    ...["é_/a", "É_/A", "e\u0301_/a", "é_./a ", "é?/a", "é_\\a", "./é_/a", "é_/a/b", "é_"].map((name) =>
      named("é_/a", name),
    ),
    named("a", "a b", "a/b"),
    craftZip([{ name: "a/" }, { name: "a" }]),
    craftZip([withUnicode("lien", "lién"), { name: "lien" }]),
    craftZip([{ name: "é" }, { name: "├⌐", flags: 0x800 }]),
  ],
  "a link or a label": [
    /symbolic link/,
    one({ ...deed, attributes: 0xa1ff0000 }),
    one({ ...deed, attributes: 8 }),
    one({ ...deed, extra: extraField(0x756e, longs(0, 0xa1ff)) }),
  ],
  "a folder with content": [
    /both a folder/,
    one({ name: "a/", content: "1" }),
    one({ name: "a/", method: 8, data: zip }),
    one({ ...deed, attributes: 0x10 }),
    one({ ...deed, attributes: 0x41ff0000 }),
  ],
};
for (const [fault, [message, ...archives]] of Object.entries(ambiguities))
  test(`an archive with ${fault} is refused as ambiguous`, async () => {
    for (const [index, bytes] of archives.entries())
      await assert.rejects(unpack(bytes), { message, data: { reason: "ambiguous" } }, `case ${index}`);
  });

test("a damaged or unsupported archive is refused", async () => {
  for (const [index, [reason, bytes]] of (
    [
      ["damaged", one({ ...deflated, length: 14 })],
      ["damaged", one({ ...deflated, length: 21 })],
      ["damaged", one({ ...deed, length: 21 })],
      ["damaged", one({ ...deed, checksum: 1 })],
      ["damaged", one({ ...deflated, data: Buffer.concat([packed, zip]) })],
      ["damaged", one({ ...deed, extra: wide(20).subarray(0, -1) })],
      ["damaged", zip.with(0, 0)],
      ["damaged", zip.with(directory, 0)],
      ["damaged", zip.subarray(0, -1)],
      ["damaged", Buffer.concat([zip, Buffer.of(0)])],
      ["unsupported", one({ ...deed, flags: 1 })],
      ["unsupported", one({ ...deed, method: 12 })],
      ["unsupported", one({ ...deed, extra: extraField(0x6c78, Buffer.of(0)) })],
      ["unsupported", zip.with(-18, 1)],
      ["unsupported", zip.with(directory + 34, 1)],
      ["unsupported", zip64.with(record64 + 16, 1)],
      ["unsupported", zip64.with(locator64 + 4, 1)],
      ["unsupported", zip64.with(locator64 + 16, 2)],
    ] as const
  ).entries())
    await assert.rejects(unpack(bytes), { code: "USAGE_FILE", data: { reason } }, `case ${index}`);
});

test("whichever byte of an archive is changed, it has the same file or is refused", async () => {
  for (const changed of [zip, zip64].flatMap((bytes) => Array.from(bytes.keys(), (at) => bytes.with(at, 0xff))))
    await unpack(changed).then(
      (files) => assert.deepEqual(files, [`deed.pdf=${content}`]),
      (error: unknown) => assert.ok(isAttestryError(error), String(error)),
    );
});
