/** `attestry verify --original`: checks that a redacted file differs from its original only as its recipe says. */
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { AttestryError, isAttestryError } from "@attestry/core";
import { spanText } from "@attestry/core/internal/report";
import { compareWithOriginal, openScratch } from "@attestry/server/internal/render";
import type { ExitCode } from "../command.ts";
import { withContent } from "../files/content.ts";
import { readProof } from "../files/proof.ts";
import { type Output, plain } from "../terminal/output.ts";

/** @param proof the path of the proof that has verified `path` @throws USAGE, USAGE_FILE, VERIFY_DIGEST */
export async function checkOriginal(
  path: string,
  proof: string | undefined,
  original: string,
  output: Output,
): Promise<ExitCode> {
  if (proof === undefined || !existsSync(proof))
    throw new AttestryError("USAGE", `--original needs the proof that came with ${path}. Name it with --proof.`);
  await using scratch = await openScratch(tmpdir());
  const own = existsSync(`${original}.proof`) ? readProof(`${original}.proof`) : undefined;
  const compared = await withContent(path, (released) =>
    withContent(original, (content) =>
      compareWithOriginal(
        { content: released, proof: readProof(proof) },
        { content, proof: own, scratch, onProgress() {} },
      ),
    ),
  ).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "VERIFY_DIGEST") throw error;
    throw new AttestryError("VERIFY_DIGEST", `${original} is not the original that ${path} names, or it was changed.`);
  });
  output.value({ file: path, original, ...compared });
  if (compared.result === "differs") {
    const where = spanText({ from: compared.at, to: compared.at }, { unit: "seconds" });
    const what = compared.what === "tracks" ? "its tracks differ" : `its ${compared.what} differs at ${where}`;
    output.line(
      `${output.style("red", "✗")} ${plain(path)} is not what its recipe makes of ${plain(original)}: ${what}.`,
    );
    return 1;
  }
  const how =
    compared.result === "same"
      ? "byte for byte. Nothing else differs."
      : "but for the noise of another encoder. A change that is as faint as that noise would not be seen.";
  output.line(`${output.style("green", "✓")} ${plain(path)} is what its recipe makes of ${plain(original)}, ${how}`);
  return 0;
}
