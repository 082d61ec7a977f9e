/** Verifies the documents in a dropped mail or ZIP archive. It is loaded only for such a file. */
import { isAttestryError, maxContainerLength } from "@attestry/core";
import { type ContainerRefusal, listContents } from "@attestry/core/container";
import { hashFile } from "../../hash/hash-file.ts";
import type { Answer } from "../../verify/question.ts";
import { trustInput } from "../../verify/trust-store.ts";
import { ask } from "../../verify/verifier.ts";

export interface JudgedDocument {
  readonly name: string;
  /** The document, and its proof file if it has one. */
  readonly files: readonly File[];
  /** Undefined when only its proof is there. */
  readonly answer: Answer | undefined;
}

/** @throws the signal's reason; as `ask` */
export async function judgeContents(
  container: File,
  signal: AbortSignal,
): Promise<JudgedDocument[] | ContainerRefusal> {
  if (container.size > maxContainerLength) return "limit";
  const bytes = new Uint8Array(await container.arrayBuffer());
  const contents = await listContents(container.name, bytes).catch((error: unknown) => {
    if (isAttestryError(error)) return error.data["reason"] as ContainerRefusal;
    throw error;
  });
  if (typeof contents === "string") return contents;
  const judged: JudgedDocument[] = [];
  for (const { name, bytes: content, proof } of contents) {
    const short = name.slice(name.lastIndexOf("/") + 1);
    const file = content && new File([content as BlobPart], short);
    const hash = file && (await hashFile(file, { onBytes() {}, signal }));
    const question = { notary: location.origin, trust: trustInput(), ...(proof && { proof }) };
    const answer = file && hash ? await ask({ ...question, file, hash }, { signal }) : undefined;
    const files = [...(file ? [file] : []), ...(proof ? [new File([proof as BlobPart], `${short}.proof`)] : [])];
    judged.push({ name, files, answer });
  }
  return judged;
}
