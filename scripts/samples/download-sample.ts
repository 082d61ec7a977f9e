/** Downloads a sample from its repository's pinned commit, and takes it out of the file that carries it. */
import { parseZip } from "../../packages/core/src/document/parse-zip.ts";
import type { Part, Sample, Source } from "./manifest.ts";
import type { SampleContent } from "./sample-content.ts";

/** The origins that serve a repository's single files, and its ZIP archives. */
export interface Hosts {
  readonly files: string;
  readonly archives: string;
}

const downloadTimeoutMs = 120_000;

export function addressOf({ repository, commit }: Source, { path, include }: Sample, hosts: Hosts): string {
  return include === undefined
    ? `${hosts.files}/${repository}/${commit}/${path}`
    : `${hosts.archives}/${repository}/archive/${commit}.zip`;
}

/** The caller compares the result with the sample's hash. */
export async function downloadSample(address: string, { path, include, member, part }: Sample): Promise<SampleContent> {
  const response = await fetch(address, { signal: AbortSignal.timeout(downloadTimeoutMs) });
  const bytes = await response.bytes();
  if (!response.ok) throw new Error(`the server answered ${response.status}`);
  if (include !== undefined) return extractFolder(bytes, path, include);
  const file = member === undefined ? bytes : await extractMember(bytes, member);
  return part === undefined ? file : extractPart(file, part);
}

async function extractFolder(archive: Uint8Array, folder: string, include: readonly string[]): Promise<SampleContent> {
  const files = new Map<string, Uint8Array>();
  for (const entry of parseZip(archive)) {
    const path = entry.name.slice(entry.name.indexOf("/") + 1); // the top folder is named for the commit
    if (include.some((prefix) => path.startsWith(`${folder}/${prefix}`)))
      files.set(path.slice(folder.length + 1), await entry.read());
  }
  return files;
}

function extractMember(archive: Uint8Array, member: string): Promise<Uint8Array> {
  const entry = parseZip(archive).find(({ name }) => name === member);
  if (entry === undefined) throw new Error(`the archive has no ${member}`);
  return entry.read();
}

function extractPart(file: Uint8Array, { start, length, encoding }: Part): Uint8Array {
  const bytes = Buffer.from(file.subarray(start, start + length));
  if (encoding === undefined) return bytes;
  return encoding === "json" ? Buffer.from(JSON.parse(bytes.toString())) : Buffer.from(bytes.toString(), encoding);
}
