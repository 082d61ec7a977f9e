/** Made-up exports in the layouts of real offices, and a notary with a feed. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { TestContext } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import {
  createFeedClient,
  createRegisterClient,
  type FeedClient,
  type FeedCounts,
  type FeedNightReport,
  type FeedState,
  type PaperStep,
  type RegisterClient,
} from "@attestry/core/client";
import type { FeedMapping } from "@attestry/intake/feed";
import { tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import type { ServerOptions } from "../../../../packages/server/src/app/server.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";

/** A page whose dots depend on the text. Its width is a multiple of 16. */
export function tiffOf(
  text: string,
  { width, height }: { width: number; height: number } = { width: 16, height: 16 },
): Uint8Array {
  const dotBytes = (width * height) / 8;
  const tags = Object.entries({ 256: width, 257: height, 258: 1, 259: 1, 262: 0, 273: 8, 278: height, 279: dotBytes });
  const tagsOffset = 8 + dotBytes;
  const file = Buffer.alloc(tagsOffset + 6 + 12 * tags.length);
  file.write("II*\0");
  file.writeUInt32LE(tagsOffset, 4);
  file.fill(sha256(Buffer.from(text)), 8, tagsOffset);
  file.writeUInt16LE(tags.length, tagsOffset);
  for (const [index, [tag, value]] of tags.entries()) {
    const offset = tagsOffset + 2 + 12 * index;
    file.writeUInt16LE(Number(tag), offset);
    file.writeUInt16LE(4, offset + 2);
    file.writeUInt32LE(1, offset + 4);
    file.writeUInt32LE(value, offset + 8);
  }
  return file;
}

export type ExportFiles = Readonly<Record<string, string | Uint8Array>>;

export function writeExport(folder: string, files: ExportFiles): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

/** Broward County's layout: no headers, and bars between the cells. */
export const browardMapping: FeedMapping = {
  scope: "full",
  tables: [
    {
      file: "*cfn.txt",
      separator: "|",
      hasHeader: false,
      width: 12,
      number: "{1}",
      correction: { from: "{11}", codes: { C: "yes" }, otherwise: "" },
      fields: {
        recorded: "{2|date}",
        kind: { from: "{4}", codes: { D: "deed", M: "mortgage", FJ: "lien", AST: "assignment" }, otherwise: "other" },
        "old-kind": "{4}",
        price: "{5|nonzero}",
        book: "{6}/{7}",
        "legal-description": "{9}",
      },
      entries: [{ kind: "parcel", name: "{10}" }],
      files: ["images/{1}.tif"],
    },
    {
      file: "*nme.txt",
      separator: "|",
      hasHeader: false,
      width: 5,
      id: "{1}",
      entries: [{ kind: { from: "{3}", codes: { D: "grantor", R: "grantee" } }, name: "{2}" }],
    },
  ],
};

export interface BrowardDocument {
  readonly number: string;
  readonly grantor?: string;
  readonly kind?: string;
  readonly day?: string;
  readonly price?: string;
  readonly isCorrection?: boolean;
  /** What its image is made from. Default: its number. Empty for none. */
  readonly image?: string;
}

export function browardExport(documents: readonly BrowardDocument[]): ExportFiles {
  const rows = documents.map(
    ({ number, kind = "M", day = "01/02/1996", price = "1000.00", isCorrection }) =>
      `${number}|${day}|133703|${kind}|${price}|20000|${number.slice(-3)}|O|PINE GLEN LOT 1|50${number}|${isCorrection ? "C" : ""}|\r\n`,
  );
  const names = documents.map(
    ({ number, grantor = "ESPARZA,MONA A" }) => `${number}|${grantor}|D|1|\r\n${number}|HERON SAVINGS BANK|R|1|\r\n`,
  );
  const images = documents.flatMap(({ number, image = number }) =>
    image === "" ? [] : [[`images/${number}.tif`, tiffOf(image)]],
  );
  return { "night-cfn.txt": rows.join(""), "night-nme.txt": names.join(""), ...Object.fromEntries(images) };
}

/** The counts that are not zero. */
export const countsOf = ({ night }: Pick<FeedNightReport, "night">): Partial<FeedCounts> =>
  Object.fromEntries(Object.entries(night.counts).filter(([, count]) => count > 0));

export interface FeedOffice {
  readonly server: TestServer;
  /** The notary's folder for feeds. */
  readonly root: string;
  readonly registrarToken: string;
  readonly admin: FeedClient;
  readonly registrar: FeedClient;
  readonly staff: RegisterClient;
  readonly anybody: RegisterClient;
  /** Sets up the register's feed, from a folder of its name. Until its offices are filled, that needs no approval. By default it publishes its records, and has no sealed order. */
  setUp(register: string, mapping: FeedMapping, publishes?: "proofs" | "records"): Promise<FeedState>;
  /** The steps that name this file, as the public sees them. */
  findSteps(file: Uint8Array): Promise<PaperStep[]>;
  /** Writes the next export, has it taken, and returns the last night as a registrar sees it. */
  deliver(register: string, files: ExportFiles): Promise<FeedNightReport>;
}

export async function startFeedOffice(t: TestContext, options: Partial<ServerOptions> = {}): Promise<FeedOffice> {
  const root = options.feedsFolder ?? temporaryFolder(t);
  const server = await startTestServer(t, { registers: ["instruments"], ...options, feedsFolder: root });
  const { url } = server;
  const registrarToken = await tokenWith(server, "registrar");
  const admin = createFeedClient({ url, token: await tokenWith(server, "administrator") });
  const registrar = createFeedClient({ url, token: registrarToken });
  let nightCount = 0;
  return {
    server,
    root,
    registrarToken,
    admin,
    registrar,
    staff: createRegisterClient({ url, token: registrarToken }),
    anybody: createRegisterClient({ url }),
    setUp: (register, mapping, publishes = "records") =>
      admin.propose(register, {
        target: "register",
        folder: register,
        repeatsFiles: mapping.scope === "full",
        mapping: register === "court-orders" ? { seal: "none", ...mapping } : mapping,
        publishes,
      }),
    findSteps: async (file) => (await (await server.fetch(`/v1/papers/${encodeHex(sha256(file))}`)).json()).steps,
    async deliver(register, files) {
      writeExport(join(root, register, `night-${++nightCount}`), files);
      let feed = await admin.takeNow(register);
      while (feed.lastNight?.state === "running") feed = await admin.takeNow(register);
      return registrar.getNight(register, feed.lastNight?.id ?? "");
    },
  };
}
