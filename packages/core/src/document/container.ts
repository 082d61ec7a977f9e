/** `@attestry/core/container`: the documents in a mail (RFC 5322, RFC 2045) or a ZIP archive, each with its proof file. */
import { whyLitter } from "../litter.ts";
import { isContainerName, maxContainerLength } from "./container-name.ts";
import { belowManifest, isManifestPath } from "./manifest-name.ts";
import { pairWithProofs } from "./pair.ts";
import { containerRefusal, parseZip, type ZipEntry } from "./zip.ts";

export { pairWithProofs } from "./pair.ts";
export type { ContainerRefusal } from "./zip.ts";

export interface Contained {
  /**
   * Its path below the outermost container: `scans.zip/deed.pdf`. The sender chose it, so it is not safe as a file
   * name.
   */
  readonly name: string;
  /** Undefined when only its proof is there. */
  readonly bytes: Uint8Array | undefined;
  /** The file NAME.proof beside it or in its bag's folder of proofs, as it was saved. */
  readonly proof: Uint8Array | undefined;
}

const maxDepth = 3;

/**
 * A mail or archive inside is opened too, unless it has a proof file or a manifest covers it: then it is a document
 * itself. A mail's text, the pictures in that text, and an archive's system files are left out.
 * @param name the file's name, which shows whether it is a mail or an archive
 * @throws USAGE_FILE with a `ContainerRefusal`
 */
export function listContents(name: string, bytes: Uint8Array): Promise<Contained[]> {
  return open(name, bytes, 1, { files: 1000, bytes: maxContainerLength });
}

/** @param left the remaining budget of files and bytes to unpack, shared by all nesting levels */
async function open(
  name: string,
  bytes: Uint8Array,
  depth: number,
  left: { files: number; bytes: number },
): Promise<Contained[]> {
  if (depth > maxDepth || bytes.length > maxContainerLength) throw containerRefusal("limit");
  const entries = /\.zip$/i.test(name) ? parseZip(bytes).filter((one) => !isLitter(one.name)) : await parseMail(bytes);
  left.files -= entries.length;
  left.bytes -= entries.reduce((sum, { length }) => sum + length, 0);
  if (left.files < 0 || left.bytes < 0) throw containerRefusal("limit");
  const contents: Contained[] = [];
  const pairs = pairWithProofs(entries);
  const manifests = pairs.filter((pair) => isManifestPath(pair.name));
  for (const { name: own, ...pair } of pairs) {
    const file = { name: own, bytes: await pair.file?.read(), proof: await pair.proof?.read() };
    const isListed = manifests.some((manifest) => belowManifest(manifest.name, own) !== undefined);
    const isOpened = file.proof === undefined && !isListed && isContainerName(own);
    const inside = file.bytes !== undefined && isOpened ? await open(own, file.bytes, depth + 1, left) : [];
    if (inside.length === 0) contents.push(file);
    else contents.push(...inside.map((one) => ({ ...one, name: `${own}/${one.name}` })));
  }
  return contents;
}

function isLitter(path: string): boolean {
  return path.split("/").some((part, at, all) => whyLitter(part, at < all.length - 1) !== undefined);
}

async function parseMail(bytes: Uint8Array): Promise<ZipEntry[]> {
  const { default: PostalMime } = await import("postal-mime");
  const { attachments } = await PostalMime.parse(bytes, { forceRfc822Attachments: true }).catch((cause: unknown) => {
    throw containerRefusal("damaged", cause);
  });
  const isInText = ({ related, mimeType }: (typeof attachments)[number]): boolean =>
    related === true && mimeType.startsWith("image/");
  return attachments
    .filter((one) => !isInText(one))
    .map(({ filename, mimeType, content }, at) => {
      const data = new Uint8Array(content as ArrayBuffer); // never a string with the default `attachmentEncoding`
      const name = filename || `attachment ${at + 1}`;
      const isUnnamedMail = mimeType === "message/rfc822" && !/\.eml$/i.test(name);
      return { name: isUnnamedMail ? `${name}.eml` : name, length: data.length, read: async () => data };
    });
}
