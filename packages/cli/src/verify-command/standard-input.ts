/** Verifies standard input. `judgeContent` needs more than the hash of a PDF, a credential or a row's proof. */
import { maxSealedPdfLength } from "@attestry/core";
import type { Exhibit } from "@attestry/core/client/judge";
import { contentOf, mayEmbedProof } from "@attestry/core/internal/judge";
import { headerSearchBytes } from "@attestry/core/internal/proofs";
import type { ExitCode } from "../command.ts";
import { hashStandardInput } from "../files/hash-file.ts";
import { standardInput } from "../files/walk-files.ts";
import { verifyHashedFile } from "../library/verify-hashed-file.ts";
import type { HeldOutput } from "../terminal/check-marks.ts";
import { createVerdictPrinter } from "./verdict-printer.ts";
import type { VerifyRequest } from "./verify-files.ts";

interface StandardInput extends Pick<Exhibit, "content"> {
  readonly digest: Uint8Array;
  /** Empty if the bytes were not kept, which tells the judge that it need not read them. */
  readonly firstBytesHex?: string;
}

export async function verifyStandardInput(
  { options, locateProof, context }: VerifyRequest,
  output: HeldOutput,
): Promise<ExitCode> {
  const input = { ...(await readStandardInput()), path: undefined, nonce: options.nonce, audience: options.audience };
  const report = await verifyHashedFile(input, locateProof(undefined), context);

  const printer = createVerdictPrinter(options, context, output);
  printer.printVerdict(standardInput, report, "brief");
  return printer.summary.exitCode();
}

/** Keeps the bytes only if `judgeContent` would read them from a file. */
async function readStandardInput(): Promise<StandardInput> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  let isBuffering = true;
  const { digest } = await hashStandardInput((chunk) => {
    if (!isBuffering) return;
    chunks.push(chunk);
    size += chunk.length;
    isBuffering =
      size < headerSearchBytes ||
      (size <= maxSealedPdfLength &&
        mayEmbedProof(Buffer.concat(chunks.slice(0, headerSearchBytes), headerSearchBytes)));
  });
  return isBuffering
    ? { digest, content: contentOf(new Uint8Array(Buffer.concat(chunks))) }
    : { digest, firstBytesHex: "" };
}
