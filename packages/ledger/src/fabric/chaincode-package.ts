/**
 * The chaincode as an organization installs it: a package that tells its peers where the chaincode listens (Fabric's
 * "chaincode as a service"), and the program itself, as source.
 */
import { createHash } from "node:crypto";
import { cp, mkdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { encodeUtf8 } from "@attestry/core";

export interface WrittenChaincode {
  /** For `peer lifecycle chaincode install`. */
  readonly package: string;
  /** The folder of the program. */
  readonly program: string;
  /** The package id: peers identify the package by it, and the program must be started with it. */
  readonly id: string;
}

const packageLabel = "attestry-anchors_1";

/** In place of an address: each peer fills in its own, so an organization approves one package for all its peers. */
export const addressPlaceholder = "{{.address}}";

/**
 * `createPackage(addressPlaceholder)` as it came out on Linux. Running networks have approved the hash of these bytes,
 * and another build of zlib may compress differently. So they must never change.
 */
const placeholderPackage = Buffer.from(
  "H4sIAAAAAAAAA8tNLUlMSSxJ1Msqzs9joA0wMDAwMDMxAdMGBgbotIGBqSmCDRI3NDAxMmBQMKCRe1BAaXFJYhGDAV3sGoSgWqmksiBV" +
    "yUopOTkxsVhJRyknMSk1R8lKKbGkJLW4pKhSNzEvOSO/qDjeUKl2oB07CqgOkvNTUvVKEov00qtoZgeh/G9kZI6e/w0MzEfzPz2AfDcH" +
    "hMH89vxGLmZFHrYE+aUpdn33i74cmG75ZEvCRq9ev0e7xW9deriN73rZh+i6STye1ySaYjd3J+4p4EniZyiYtcyd6Yaayr3N6fFJ8/of" +
    "NcSuu6kxp1Tox6l19iGe0pN1jDVXldaIrr3ocCxzf0r51o0pQSoHTQK+7VGp1taLdH61xvb2t9fyu9a93nX+LmOb6rfTDBwDHSijYBSM" +
    "glEwAgAAbdNVxgAMAAA=",
  "base64",
);

/**
 * @param address where the peers reach the program: host and port
 * @param outputFolder created if it does not exist
 */
export async function writeChaincode(outputFolder: string, address: string): Promise<WrittenChaincode> {
  const archive = address === addressPlaceholder ? placeholderPackage : createPackage(address);
  const program = join(outputFolder, "chaincode");
  await mkdir(outputFolder, { recursive: true });
  await cp(fileURLToPath(new URL("../../chaincode/", import.meta.url)), program, {
    recursive: true,
    filter: (from) => basename(from) !== "node_modules",
  });
  const path = join(outputFolder, "attestry-anchors.tgz");
  await writeFile(path, archive);
  return { package: path, program, id: `${packageLabel}:${createHash("sha256").update(archive).digest("hex")}` };
}

function createPackage(address: string): Uint8Array {
  const connection = { address, dial_timeout: "10s", tls_required: false };
  const code = createTarGz({ "connection.json": JSON.stringify(connection) });
  const metadata = JSON.stringify({ type: "ccaas", label: packageLabel });
  return createTarGz({ "metadata.json": metadata, "code.tar.gz": code });
}

/** The byte of gzip's header that names the operating system, and its value for Unix (RFC 1952, 2.3.1). */
const gzipSystem = { offset: 9, unix: 3 };

/** A reproducible compressed archive of those files (POSIX ustar). */
function createTarGz(files: Readonly<Record<string, string | Uint8Array>>): Uint8Array {
  const blocks = Object.entries(files).flatMap(([name, content]) => {
    const bytes = typeof content === "string" ? encodeUtf8(content) : content;
    return [createTarHeader(name, bytes.length), bytes, new Uint8Array((512 - (bytes.length % 512)) % 512)];
  });
  const archive = gzipSync(Buffer.concat([...blocks, new Uint8Array(1024)]));
  archive[gzipSystem.offset] = gzipSystem.unix;
  return archive;
}

function createTarHeader(name: string, length: number): Uint8Array {
  const header = Buffer.alloc(512);
  const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, "0");
  const fields = [[0, name], [100, "0000644"], [108, "0000000"], [116, "0000000"], [124, octal(length, 11)], [136, octal(0, 11)], [148, " ".repeat(8)], [156, "0"], [257, "ustar"], [263, "00"]] as const; // biome-ignore format: a table
  for (const [offset, text] of fields) header.write(text, offset, "latin1");
  const sum = header.reduce((total, byte) => total + byte, 0);
  header.write(`${octal(sum, 6)}\0 `, 148, "latin1");
  return header;
}
