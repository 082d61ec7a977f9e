/** Records for the browser tests to verify: files, their entries at a real notary, and their proof files. */
import { randomBytes } from "node:crypto";
import { leafHash, parseProofFile, type Relation, type StatementClaims, sha256 } from "@attestry/core";
import { bytesOf, type Issuer, type TestServer } from "../../server/test-kit/notary.ts";

/** A file in the form that Playwright accepts. */
export interface TestFile {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

export interface TestRecord {
  readonly index: number;
  readonly file: TestFile;
  /** The entry's proof file, as the notary returned it. */
  readonly proof: TestFile;
  /** The leaf hash, for a later statement about the entry. */
  readonly leaf: Uint8Array;
}

export interface RecordOptions {
  readonly name?: string;
  readonly content?: Uint8Array;
  readonly claims?: Partial<StatementClaims>;
  /** The issuer to use instead of the server's own. */
  readonly issuer?: Issuer;
}

/** Registers a file, and returns it with its proof. */
export async function register(server: TestServer, options: RecordOptions = {}): Promise<TestRecord> {
  const { name = "deed.pdf", content = randomBytes(2000), claims = {}, issuer = server.issuer } = options;
  const statement = await issuer.statement({ subject: "deed 4711", digest: sha256(content), ...claims });
  const { entries } = await server.batch([statement]);
  const index = entries[0]?.get("index");
  if (typeof index !== "number") throw new Error(`not registered: ${JSON.stringify(entries)}`);
  const proof = await proofOf(server, index, name);
  const leaf = leafHash(parseProofFile(proof.buffer).statement.entry);
  return { index, file: testFile(name, content), proof, leaf };
}

async function proofOf(server: TestServer, index: number, name: string): Promise<TestFile> {
  return testFile(`${name}.proof`, await bytesOf(await server.fetch(`/v1/entries/${index}/proof`)));
}

/** A later statement about a record. */
export function relationTo({ leaf }: TestRecord, kind: Relation["kind"], reason: string): Relation {
  return { kind, target: leaf, reason };
}

export function testFile(name: string, content: Uint8Array): TestFile {
  return { name, mimeType: "application/octet-stream", buffer: Buffer.from(content) };
}

/** The same file with one bit flipped. */
export function flipByte({ name, buffer }: TestFile, at: number): TestFile {
  const content = Uint8Array.from(buffer);
  content[at] = (content[at] ?? 0) ^ 1;
  return testFile(name, content);
}
