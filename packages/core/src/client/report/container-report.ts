/** What a report says of a mail or archive itself, beside the verdicts on its documents (docs/format/archives.md). */
import type { ContainerSignature } from "../../document/check-asic.ts";
import type { SkippedMember, SkipReason } from "../../document/container-member.ts";
import type { ContainerRefusal } from "../../document/container-refusal.ts";

export interface ContainerReport {
  /** The path of the mail or archive. The paths in the other members are below it. */
  readonly file: string;
  /** Why it was not opened. */
  readonly refusal?: ContainerRefusal | undefined;
  readonly skipped: readonly SkippedMember[];
  readonly signatures: readonly ContainerSignature[];
}

const skipTexts: Readonly<Record<SkipReason, string>> = {
  system_file: "a file of the system or of an office program",
  unused_proof: "a proof that no verdict needed",
  under_manifest: "only compared with its folder's manifest",
  container_part: "a part of the signed container itself",
  mail_text: "the email's text",
  mail_picture: "a picture in the email's text",
  mail_signature: "the email's signature, which is not checked",
  not_a_file: "a link or an embedded object; save it as a file, and verify that",
};

/** One line for each signer, each difference from what was signed, and each skipped member. */
export function describeContainer({ file, skipped, signatures }: ContainerReport): string[] {
  return [
    ...signatures.flatMap((signature) => describeSignature(file, signature)),
    ...skipped.map(({ name, reason }) => `${file}/${name} is skipped (${reason}): ${skipTexts[reason]}.`),
  ];
}

function describeSignature(file: string, signature: ContainerSignature): string[] {
  const { container, status, signer } = signature;
  if (signer === undefined) return [];
  const path = container === "" ? file : `${file}/${container}`;
  const finding = status === "intact" ? "matches" : "differs from";
  return [
    `${path} ${finding} its own signature. That does not show who packed it: anyone can create a certificate that ` +
      `names ${JSON.stringify(signer.subject)}. This one has the SHA-256 ${signer.certificateHash}.`,
    ...(["missing", "added", "changed"] as const).flatMap((kind) =>
      signature[kind].map((name) => `  ${kind.padEnd(8)} ${name}`),
    ),
  ];
}
