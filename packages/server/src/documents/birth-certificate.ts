/** A birth certificate: one framed page with the birth's facts, and the office and the officer who certify them. */
import { encode } from "uqr";
import { birthWords } from "./birth-words.ts";
import type { ExtractOptions } from "./extract.ts";
import { extractLink } from "./extract-code.ts";
import { drawLetterhead, drawOpening, rosette } from "./opening.ts";
import { collect, colour, createWriter, type Document, openDocument, page, type Writer, width } from "./paper.ts";
import { ownCharacters } from "./type/typesetter.ts";
import { spellDate } from "./words.ts";

export interface BirthCertificateOptions
  extends Pick<ExtractOptions, "record" | "title" | "language" | "base" | "fragment" | "now" | "agency" | "timeZone"> {
  /** When the birth was registered: seconds of Unix time. Undefined for a record from an older register. */
  readonly registeredAt: number | undefined;
  readonly certifier: Certifier;
}

/** The official who approved the certificate. */
export interface Certifier {
  /** As the rule file has it: "clerk". */
  readonly office: string;
  readonly name: string | undefined;
  readonly party: string;
  /** Seconds of Unix time. */
  readonly at: number;
}

/** @throws UNAVAILABLE_FONT */
export async function createBirthCertificate(options: BirthCertificateOptions): Promise<Uint8Array> {
  const { record, language, base, fragment, agency, certifier, registeredAt } = options;
  const words = birthWords[language];
  const office = agency?.name ?? (options.title === birthWords.en.register ? words.register : options.title);
  const doc = await openDocument({
    title: `${words.title}, ${words.number(record.number)}`,
    language,
    subject: `${record.register}/${record.number}`,
    author: office,
    at: new Date(options.now * 1000),
  });
  const root = doc.struct("Document");
  doc.addStructure(root);
  const write = createWriter(doc);
  drawFrame(write);
  const line = (tag: string, text: string, size: number, tone: string = colour.ink, gap = 4): void => {
    // The fonts for other characters have no bold form, and a name must not be half bold.
    const isBold = tag !== "P" && ownCharacters.test(text);
    write.room(doc.font(isBold ? "bold" : "regular").fontSize(size).heightOfString(text, { width })); // biome-ignore format: one line
    write.add(root, tag, () => doc.fillColor(tone).text(text, page.left, doc.y, { width, align: "center" }));
    doc.y += gap;
  };
  const fact = (label: string, value: string | undefined): void => {
    if (value === undefined) return;
    line("P", label, 8.5, colour.quiet, 0);
    line("P", value, 13, colour.ink, 7);
  };
  const given = (field: string): string | undefined => record.fields.find(({ name }) => name === field)?.value;

  doc.y = page.top + 10;
  if (agency?.seal === undefined) line("P", office, 14, colour.navy, 10);
  else drawLetterhead(write, root, agency);
  line("H1", words.title, 30, colour.navy, 2);
  line("P", words.number(record.number), 10.5, colour.quiet, 8);
  drawRule(write);
  line("P", words.certifies, 10.5, colour.ink, 6);
  line("H2", given("name") ?? words.unnamed, 22, colour.ink, 10);
  for (const [field, label] of Object.entries(words.facts)) {
    const value = given(field);
    if (field === "date-of-birth") fact(label, value && spellDay(value, language));
    else fact(label, field === "sex" ? (words.sexes.get(value?.toLowerCase() ?? "") ?? value) : value);
  }
  const date = (seconds: number): string => spellDate(seconds, options);
  line("P", registeredAt === undefined ? words.takenOver : words.registered(date(registeredAt)), 9.5, colour.quiet, 6);

  doc.y = Math.max(doc.y, page.height - page.bottom - 215);
  write.room(205);
  drawRule(write);
  const link = extractLink(base, record, language);
  const post = words.offices.get(certifier.office) ?? certifier.office;
  const heading = certifier.name === undefined ? post : `${certifier.name}, ${post}`;
  drawOpening(write, root, {
    intro: words.proof,
    boxes: [
      {
        tone: "good",
        heading: words.certified,
        text: words.signed(heading, office, date(certifier.at), certifier.party.slice(0, 16)),
      },
    ],
    qr: encode(fragment === undefined ? link : `${link}#${fragment}`, { ecc: "M", border: 0 }).data,
    qrAlt: words.qrAlt(link),
    caption: words.checkHere,
    link,
  });
  root.end();
  return collect(doc);
}

/** "2026-11-02" in words. An older register's date in another form stays as it is. */
function spellDay(day: string, language: BirthCertificateOptions["language"]): string {
  const time = /^\d{4}-\d\d-\d\d$/.test(day) ? Date.parse(day) : Number.NaN;
  const isReal = !Number.isNaN(time) && new Date(time).toISOString().startsWith(day);
  return isReal ? spellDate(time / 1000, { language }) : day;
}

/** A double border, with a guilloche behind the text. */
function drawFrame({ doc, artifact }: Writer): void {
  const border = (inset: number): Document => doc.rect(inset, inset, page.width - 2 * inset, page.height - 2 * inset);
  artifact(() => {
    doc.path(rosette(page.width / 2, 330, 170)).lineWidth(0.4).stroke("#e4ebf4"); // biome-ignore format: one line
    border(24).lineWidth(3).stroke(colour.navy);
    border(30).lineWidth(0.6).stroke(colour.navyLine);
  });
}

function drawRule({ doc, artifact }: Writer): void {
  const y = doc.y;
  artifact(() => doc.moveTo(page.left, y).lineTo(page.left + width, y).lineWidth(0.6).stroke(colour.navyLine)); // biome-ignore format: one line
  doc.y = y + 12;
}
