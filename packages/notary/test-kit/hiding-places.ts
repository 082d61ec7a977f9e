/** One-page deeds, each of which holds a marker in one place that its page does not show. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { constants, deflateSync, inflateSync } from "node:zlib";

export const marker = "SSN078051120";
export const shownText = "Warranty Deed";

/** Entries to add to a dictionary, in PDF's syntax. */
export interface DeedParts {
  readonly catalog?: string;
  readonly page?: string;
  readonly resources?: string;
  readonly font?: string;
  readonly trailer?: string;
  /** Operators, after those that draw `shownText`. */
  readonly content?: string;
  /** They are numbered from 6. */
  readonly objects?: readonly string[];
  readonly kids?: string;
}

export const streamOf = (entries: string, data: string): string =>
  `<<${entries}/Length ${data.length}>>\nstream\n${data}\nendstream`;
const deflate = (data: string): string => deflateSync(Buffer.from(data, "latin1")).toString("latin1");
const compressed = (entries: string, data: string): string => streamOf(`${entries}/Filter/FlateDecode`, deflate(data));
export const textAt = (x: number, y: number, text: string): string => `BT /F1 12 Tf ${x} ${y} Td (${text}) Tj ET`;

function appendObjects(file: string, objects: readonly (readonly [number, string])[], trailer: string): string {
  let body = file;
  const rows = objects.map(([number, object]) => {
    const row = `${number} 1\n${String(body.length).padStart(10, "0")} 00000 n \n`;
    body += `${number} 0 obj\n${object}\nendobj\n`;
    return row;
  });
  const table = `xref\n0 1\n0000000000 65535 f \n${rows.join("")}`;
  return `${body}${table}trailer\n<</Size 20/Root 1 0 R${trailer}>>\nstartxref\n${body.length}\n%%EOF\n`;
}

export function createDeed(parts: DeedParts = {}): Buffer {
  const { catalog = "", page = "", resources = "", font = "", trailer = "", content = "", objects = [] } = parts;
  const { kids = "3 0 R" } = parts;
  const all = [
    `<</Type/Catalog/Pages 2 0 R${catalog}>>`,
    `<</Type/Pages/Kids[${kids}]/Count ${kids.split("R").length - 1}>>`,
    `<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 4 0 R/Resources<</Font<</F1 5 0 R>>${resources}>>${page}>>`,
    compressed("", `${textAt(72, 700, shownText)}\n${content}`),
    `<</Type/Font/Subtype/Type1/BaseFont/Helvetica${font}>>`,
    ...objects,
  ];
  const numbered = all.map((object, index) => [index + 1, object] as const);
  return Buffer.from(appendObjects("%PDF-1.7\n", numbered, trailer), "latin1");
}

function withReplacedText(earlier: Buffer): Buffer {
  const file = earlier.toString("latin1");
  const previous = `/Prev ${/(\d+)\n%%EOF\n$/.exec(file)?.[1]}`;
  return Buffer.from(appendObjects(file, [[4, compressed("", textAt(72, 700, shownText))]], previous), "latin1");
}

const secret = textAt(72, 600, marker);
const file = compressed("/Type/EmbeddedFile", marker);
const fileSpec = "<</Type/Filespec/F(loan.txt)/EF<</F 6 0 R>>>>";
const formOf = (content: string, entries = ""): string =>
  compressed(`/Subtype/Form/BBox[0 0 612 792]/Resources<</Font<</F1 5 0 R>>>>${entries}`, content);
const annotated = (entries: string): DeedParts => ({
  page: `/Annots[<</Type/Annot/Rect[0 0 612 792]${entries}>>]`,
  objects: [formOf(secret)],
});
const layers = "/OCProperties<</OCGs[6 0 R]/D<</OFF[6 0 R]>>>>";

/** Its pixels are the marker's bytes. */
const grayHead = `/Subtype/Image/Width ${marker.length}/Height 1/BitsPerComponent 8/ColorSpace/DeviceGray`;
const [secretPicture, plainPixels] = [compressed(grayHead, marker), "x".repeat(marker.length)];
const bilevelHead = "/Subtype/Image/Width 8/Height 8/BitsPerComponent 1/ColorSpace/DeviceGray";
const drawPicture = "q 120 0 0 20 72 500 cm /P Do Q";
export const pictured = (objects: readonly string[], content = drawPicture): DeedParts => ({
  resources: "/XObject<</P 6 0 R>>",
  content,
  objects,
});

const segment = (type: string, body: string): string => `\xff${type}\0${String.fromCharCode(body.length + 2)}${body}`;
/** One gray block (ITU-T T.81 annex B). */
function jpegWith({ before = "", after = "" }): string {
  const table = (name: string): string => segment("\xc4", `${name}\x01${"\0".repeat(16)}`);
  const head = segment("\xdb", `\0${"\x01".repeat(64)}`) + segment("\xc0", "\x08\0\x08\0\x08\x01\x01\x11\0");
  const scan = `${table("\0")}${table("\x10")}${segment("\xda", "\x01\x01\0\0\x3f\0")}\x3f`;
  const entries = "/Subtype/Image/Width 8/Height 8/BitsPerComponent 8/ColorSpace/DeviceGray/Filter/DCTDecode";
  return streamOf(entries, `\xff\xd8${before}${head}${scan}\xff\xd9${after}`);
}

/** Eight by eight gray pixels, with the marker as a comment and as metadata (ITU-T T.800 annexes A and I). */
export function createJpeg2000(space = "/ColorSpace/DeviceGray"): string {
  const fromHex = (hex: string): string => Buffer.from(hex, "hex").toString("latin1");
  const box = (type: string, body: string): string => `\0\0\0${String.fromCharCode(body.length + 8)}${type}${body}`;
  const header = box("ihdr", fromHex("0000000800000008000107070000")) + box("colr", fromHex("01000000000011"));
  const size = segment("Q", fromHex(`0000${"00000008000000080000000000000000".repeat(2)}0001070101`));
  const coding = segment("R", fromHex("00000001000004040001")) + segment("\\", "@@");
  const pixels = `\xffO${size}${coding}${segment("d", `\0\x01${marker}`)}${fromHex("ff90000a00000000000f0001ff9380ffd9")}`;
  const head = box("jP  ", "\r\n\x87\n") + box("ftyp", "jp2 \0\0\0\0jp2 ") + box("jp2h", header);
  const entries = `/Subtype/Image/Width 8/Height 8/BitsPerComponent 8${space}/Filter/JPXDecode`;
  return streamOf(entries, head + box("xml ", marker) + box("jp2c", pixels));
}

/** A page of white paper whose upper half has stripes, which stand for print. */
export const scannedPage = (content: string): DeedParts =>
  pictured(
    [
      compressed(
        "/Subtype/Image/Width 304/Height 2/BitsPerComponent 1/ColorSpace/DeviceGray",
        "U".repeat(38) + "\xff".repeat(38),
      ),
    ],
    `q 612 0 0 680 0 0 cm /P Do Q ${content}`,
  );

/** Page 1 has `firstPage`, with the font /F1 that is not embedded and the embedded font /F2. Page 2 uses only /F2. */
export function createDeedWithFont(firstPage: string): Buffer {
  const program = readFileSync(new URL(import.meta.resolve("@uswds/uswds/fonts/public-sans/PublicSans-Thin.ttf")));
  const descriptor = "<</Type/FontDescriptor/FontName/PublicSans/Flags 32/FontFile2 7 0 R>>";
  return createDeed({
    kids: "3 0 R 8 0 R",
    resources: "/Font<</F1 5 0 R/F2 6 0 R>>",
    content: firstPage,
    objects: [
      `<</Type/Font/Subtype/TrueType/BaseFont/PublicSans/Encoding/WinAnsiEncoding/FontDescriptor ${descriptor}>>`,
      compressed("", program.toString("latin1")),
      "<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 9 0 R/Resources<</Font<</F2 6 0 R>>>>>>",
      compressed("", "BT /F2 12 Tf 72 700 Td (Lot 1234567890) Tj ET"),
    ],
  });
}

const places: Readonly<Record<string, DeedParts>> = {
  "an attachment": { catalog: `/Names<</EmbeddedFiles<</Names[(loan)${fileSpec}]>>>>`, objects: [file] },
  "a file on the page": { page: `/Annots[<</Subtype/FileAttachment/Rect[9 9 29 29]/FS${fileSpec}>>]`, objects: [file] },
  "an associated file": { catalog: `/AF[${fileSpec}]`, page: `/AF[${fileSpec}]`, objects: [file] },
  "the data of a form": { catalog: "/AcroForm<</Fields[]/XFA[(datasets)6 0 R]>>", objects: [compressed("", marker)] },
  "the properties": { trailer: "/Info 6 0 R", objects: [`<</Author(${marker})>>`] },
  "the metadata": {
    catalog: "/Metadata 6 0 R",
    page: "/Metadata 6 0 R",
    objects: [compressed("/Type/Metadata", marker)],
  },
  "a program's private data": { page: `/PieceInfo<</App<</Private(${marker})>>>>` },
  "a thumbnail": { page: "/Thumb 6 0 R", objects: [secretPicture] },
  "a bookmark": { catalog: "/Outlines<</First 6 0 R/Last 6 0 R>>", objects: [`<</Title(${marker})>>`] },
  "a page's label": { catalog: `/PageLabels<</Nums[0<</P(${marker})>>]>>` },
  "the language": { catalog: `/Lang(${marker})` },
  "a script": { catalog: `/OpenAction<</S/JavaScript/JS(// ${marker})>>` },
  "a link": annotated(`/Subtype/Link/Border[0 0 0]/A<</S/URI/URI(https://example.org/${marker})>>`),
  "a note": { page: `/Annots[<</Subtype/Text/Rect[9 9 29 29]/Contents(${marker})>>]` },
  "a hidden stamp": annotated("/Subtype/Stamp/F 2/AP<</N 6 0 R>>"),
  "a stamp that only prints": annotated("/Subtype/Stamp/F 36/AP<</N 6 0 R>>"),
  "a hidden field": annotated(`/Subtype/Widget/FT/Tx/T(a)/F 2/V(${marker})/AP<</N 6 0 R>>`),
  "a hidden layer": {
    catalog: layers,
    resources: "/Properties<</L 6 0 R>>",
    content: `/OC /L BDC ${secret} EMC`,
    objects: ["<</Type/OCG/Name(Draft)>>"],
  },
  "a picture on a hidden layer": {
    catalog: layers,
    resources: "/XObject<</P 7 0 R>>",
    content: drawPicture,
    objects: ["<</Type/OCG/Name(Draft)>>", compressed(`${grayHead}/OC 6 0 R`, marker)],
  },
  "an unused resource": pictured([formOf(secret)], ""),
  "an unused object": { objects: [compressed("", marker)] },
  "a font's description": { font: `/Note(${marker})` },
  "a comment in a font's map": {
    font: "/ToUnicode 6 0 R",
    objects: [compressed("", `% ${marker}\n1 begincodespacerange <00> <ff> endcodespacerange`)],
  },
  "a form's private data": pictured([formOf(textAt(72, 600, "Lot 7"), `/PieceInfo<</App(${marker})>>`)], "/P Do"),
  "a mark's name": { content: `/${marker} BMC ${textAt(72, 600, "Lot 7")} EMC` },
  "a comment in the content": { content: `% ${marker}` },
  "a stray operand": { content: `(${marker}) q Q` },
  "replacement text": { content: `/Span <</ActualText(${marker})>> BDC ${textAt(72, 600, "Lot 7")} EMC` },
  "a tag's alternative text": {
    catalog: `/StructTreeRoot<</K<</S/Figure/Alt(${marker})/T(${marker})/Pg 3 0 R/K 0>>>>`,
    content: `/Figure <</MCID 0>> BDC ${textAt(72, 600, "Lot 7")} EMC`,
  },
  "text beyond the crop box": { page: "/CropBox[0 650 612 792]", content: secret },
  "clipped text": { content: `q 0 0 9 9 re W n ${secret} Q` },
  "invisible text": { content: `3 Tr ${secret}` },
  "invisible text on visible text": { content: `3 Tr ${textAt(72, 700, marker)}` },
  "invisible text on a scan's blank paper": scannedPage(`3 Tr ${textAt(72, 100, marker)}`),
  "white text": { content: `1 g ${secret}` },
  "transparent text": { resources: "/ExtGState<</G<</ca 0>>>>", content: `/G gs ${secret}` },
  "tiny text": { content: `BT /F1 0.01 Tf 72 600 Td (${marker}) Tj ET` },
  "text of size zero": { content: `BT /F1 0 Tf 72 600 Td (${marker}) Tj ET` },
  "text without a width": { content: `0 Tz ${secret}` },
  "text under a black bar": { content: `${secret} 70 595 120 20 re f` },
  "text whose tops stick out of a black bar": { content: `${secret} 70 595 120 12.5 re f` },
  "text whose feet stick out of a black marker's line": { content: `${secret} 10 w 70 606 m 190 606 l S` },
  "text in a form under a black bar": pictured([formOf(secret)], "/P Do 70 595 120 20 re f"),
  "text that was whited out and typed over": {
    content: `${secret} 1 g 70 595 120 20 re f 0 g ${textAt(72, 600, "MMMMMMMMMM")}`,
  },
  "text whose feet stick out of a bar over one letter": { content: `${secret} 95.5 602 8 9 re f` },
  "text under a black annotation": {
    content: secret,
    page: "/Annots[<</Subtype/Square/Rect[70 595 190 615]/IC[0 0 0]/C[0 0 0]>>]",
  },
  "a picture under a black bar": pictured([secretPicture], `${drawPicture} 100 490 60 40 re f`),
  "a picture under a black highlight": {
    ...pictured([secretPicture], `${drawPicture} /G gs 100 490 60 40 re f`),
    resources: "/XObject<</P 6 0 R>>/ExtGState<</G<</BM/Multiply>>>>",
  },
  "a cropped picture": pictured([secretPicture], `72 500 20 20 re W n ${drawPicture}`),
  "a picture beyond the page": pictured([secretPicture], `1 0 0 1 900 0 cm ${drawPicture}`),
  "transparent pixels": pictured([
    compressed(`${grayHead}/SMask 7 0 R`, marker),
    compressed(grayHead, "\0".repeat(marker.length)),
  ]),
  "rows beyond a picture's height": pictured([compressed(grayHead, plainPixels + marker)]),
  "bytes after a compressed picture": pictured([
    streamOf(`${grayHead}/Filter/FlateDecode`, deflate(plainPixels) + marker),
  ]),
  "a color profile": pictured([
    compressed(grayHead.replace("/DeviceGray", "[/ICCBased 7 0 R]"), plainPixels),
    compressed("/N 1", marker),
  ]),
  "the rest of a palette": pictured([
    compressed(grayHead.replace("/DeviceGray", `[/Indexed/DeviceGray 0(x${marker})]`), "\0".repeat(marker.length)),
  ]),
  "bytes after a fax": pictured([
    streamOf(`${bilevelHead}/Filter/CCITTFaxDecode/DecodeParms<</K -1/Columns 8>>`, `\xff\0\x10\x01${marker}`),
  ]),
  "a JBIG2 comment": pictured([streamOf(`${bilevelHead}/Filter/JBIG2Decode`, `\0\0\0\0\x3e\0\x01\0\0\0\x0c${marker}`)]),
  "a photo's EXIF": pictured([jpegWith({ before: segment("\xe1", `Exif\0\0${marker}`) })]),
  "a photo's thumbnail": pictured([
    jpegWith({ before: segment("\xe0", `JFIF\0\x01\x01\0\0\x01\0\x01\x04\x01${marker}`) }),
  ]),
  "a photo's comment": pictured([jpegWith({ before: segment("\xfe", marker) })]),
  "a JPEG 2000 scan's metadata": pictured([createJpeg2000()]),
  "bytes after a photo": pictured([jpegWith({ after: marker })]),
};

export const deedsByHidingPlace: Readonly<Record<string, Buffer>> = {
  ...Object.fromEntries(Object.entries(places).map(([name, parts]) => [name, createDeed(parts)])),
  "an earlier revision": withReplacedText(createDeed({ content: secret })),
  "a comment after the end": Buffer.concat([createDeed(), Buffer.from(`% ${marker}\n`)]),
};

/** Searches the file's bytes, each of its streams after decompressing it, and the text that Poppler extracts. */
export function holdsMarker(pdf: Uint8Array): boolean {
  const bytes = Buffer.from(pdf);
  const streams = Array.from(bytes.toString("latin1").matchAll(/(?<!end)stream\r?\n(?=x)/g), ({ index, 0: keyword }) =>
    inflateSync(bytes.subarray(index + keyword.length), { finishFlush: constants.Z_SYNC_FLUSH }),
  );
  const text = execFileSync("pdftotext", ["-q", "-raw", "-", "-"], { input: pdf });

  const encodings = [Buffer.from(marker), Buffer.from(marker, "utf16le").subarray(0, -1)];
  const forms = encodings.flatMap((form) => [form, form.toString("hex"), form.toString("hex").toUpperCase()]);
  return [bytes, ...streams, text].some((part) => forms.some((form) => part.includes(form)));
}
