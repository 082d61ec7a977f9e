/** `attestry verify --original`: checks that a redacted file differs from its original only as its recipe says. */
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { AttestryError, isAttestryError } from "@attestry/core";
import { formatSpan } from "@attestry/core/internal/report";
import { compareWithOriginal, openScratchFile } from "@attestry/evidence/internal/render";
import type { ExitCode } from "../command.ts";
import { withContent } from "../files/file-content.ts";
import { readProof } from "../files/read-proof.ts";
import { type Output, sanitize } from "../terminal/output.ts";

/** @param proof the path of the proof that has verified `path` @throws USAGE, USAGE_FILE, VERIFY_DIGEST */
export async function checkOriginal(
  path: string,
  proof: string | undefined,
  original: string,
  output: Output,
): Promise<ExitCode> {
  if (proof === undefined || !existsSync(proof))
    throw new AttestryError("USAGE", `--original needs the proof that came with ${path}. Name it with --proof.`);
  await using scratch = await openScratchFile(tmpdir());
  const originalProof = existsSync(`${original}.proof`) ? readProof(`${original}.proof`) : undefined;
  const comparison = await withContent(path, (releasedContent) =>
    withContent(original, (content) =>
      compareWithOriginal(
        { content: releasedContent, proof: readProof(proof) },
        { content, proof: originalProof, scratch, onProgress() {} },
      ),
    ),
  ).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "VERIFY_DIGEST") throw error;
    throw new AttestryError("VERIFY_DIGEST", `${original} is not the original that ${path} names, or it was changed.`);
  });
  output.printJson({ file: path, original, ...comparison });
  if (comparison.result === "differs") {
    const position = formatSpan({ from: comparison.at, to: comparison.at }, { unit: "seconds" });
    const difference =
      comparison.what === "tracks" ? "its tracks differ" : `its ${comparison.what} differs at ${position}`;
    output.line(
      `${output.style("red", "✗")} ${sanitize(path)} is not the stated redaction of ${sanitize(original)}: ${difference}.`,
    );
    return 1;
  }
  const qualifier =
    comparison.result === "same"
      ? "byte for byte. Nothing else differs."
      : "apart from the noise of another encoder. A change as faint as that noise would not be detected.";
  output.line(
    `${output.style("green", "✓")} ${sanitize(path)} is the stated redaction of ${sanitize(original)}, ${qualifier}`,
  );
  return 0;
}
