/** A verdict with its texts, as the command, the library and the notary's route return it. */

import type { ManifestReport } from "../../document/manifest.ts";
import type { CameraSignature } from "../../recording/camera/index.ts";
import type { SegmentsReport } from "../../recording/segment-differences.ts";
import type { HolderBinding } from "../../register/credential/holder-binding.ts";
import type { ShownCredential } from "../../register/credential/record-credential.ts";
import type { ReadRowProof } from "../../row/row-proof.ts";
import type { OutdatedTrust } from "../../trust/compare-trust.ts";
import type { Check, Report } from "../../verify/verify-report.ts";
import type { PaperStep } from "../api-types.ts";
import type { CopiedRecord, InnerSeal, LesserClaim, Unchecked } from "../judge/judge-types.ts";
import type { Answer } from "../judge/reliance.ts";
import type { Withdrawal } from "../notary-entry-status.ts";
import type { ContainerReport } from "./container-report.ts";

/** One of the checks in core's report, or the check "proof", which says whether a proof exists. */
export type FileCheck = Omit<Check, "name"> & { readonly name: Check["name"] | "proof" };

export interface AskedNotary {
  readonly url: string;
  /** Who gave the address: the user, the trust file, or nobody, so that this machine's own notary was asked. */
  readonly source: "named" | "trust_file" | "default";
}

export interface FileReport extends Omit<Report, "checks">, Answer {
  readonly checks: readonly FileCheck[];
  /** SHA-256 of the file, as it was read. */
  readonly hash?: Uint8Array | undefined;
  /** The notary that the command or the library asked, whether or not it answered. */
  readonly asked?: AskedNotary | undefined;
  /** The notary publishes another trust file than the given one, which may be the cause of this verdict. */
  readonly outdatedTrust?: OutdatedTrust | undefined;
  /** The ledgers on which the entry's notary says that it anchors, if the command or the library has reached it. */
  readonly notaryLedgers?: readonly { readonly isBuiltIn: boolean; readonly chainId: number | undefined }[] | undefined;
  /** Source of the proof: its path, or the notary. */
  readonly proof?: string;
  /** The notary had an anchor or time stamp that the given proof lacks, and the verdict includes it. */
  readonly hasNewAnchor?: true | undefined;
  /** When and why the signer's enrollment was revoked. */
  readonly ended?: Withdrawal | undefined;
  /** The file's own entry, when the proof belongs to another file. */
  readonly ownEntry?: number | undefined;
  /** For a PDF that was appended to after its registration: the length in bytes of the registered revision. */
  readonly revisionLength?: number | undefined;
  /** The end of this PDF is missing. */
  readonly isCutShort?: true | undefined;
  /** The sealed documents that a PDF was made from. */
  readonly seals?: readonly InnerSeal[] | undefined;
  /** The parts of a recording in the file. */
  readonly segments?: SegmentsReport | undefined;
  /** The claims that a register's credential discloses. */
  readonly credential?: Pick<ShownCredential, "register" | "record" | "version" | "hidden"> & {
    readonly shown: ShownCredential["claims"];
    readonly binding: HolderBinding;
  };
  /** What the proof of a guarded row shows, if it is verified. */
  readonly row?: ReadRowProof["row"];
  /** The registered steps that have the file among their documents, if it has no entry of its own. */
  readonly behindSteps?: readonly PaperStep[] | undefined;
  /** Who registered those steps. */
  readonly registeredBy?: Report["issuedBy"] | undefined;
  /** If the file is a manifest: how its folder differs from it. */
  readonly manifest?: ManifestReport | undefined;
  /** For a mail or ZIP archive without a proof: the documents in it. */
  readonly contents?: readonly (FileReport & { readonly path: string })[] | undefined;
  /** For such a mail or archive: what was skipped, its signatures, or why it was not opened. */
  readonly container?: ContainerReport | undefined;
  /** For a PDF: the files that are attached to it. They do not bear on its verdict. */
  readonly attachments?: readonly (FileReport & { readonly name: string })[] | undefined;
  /** For a PDF without a proof: the records that it says it was made from. */
  readonly copyOf?: readonly CopiedRecord[] | undefined;
  /** Other claims on the content, which the one that decided has outranked. */
  readonly lesserClaims?: readonly LesserClaim[] | undefined;
  /** The checks that were impossible. */
  readonly unchecked?: readonly Unchecked[] | undefined;
  /** The camera's own signature in a video. */
  readonly camera?: CameraSignature | undefined;
  /** Path of the file's own proof, if the proof at the expected path belongs to another file. */
  readonly ownProof?: string | undefined;
  /** The file is verified, but the notary did not answer whether its entry was revoked or replaced. */
  readonly unanswered?: true | undefined;
  /** If a mirror answered: the time of its copy, in whole seconds since 1970. */
  readonly mirrorAsOf?: number | undefined;
  /** The verdict rests on a search that the log did not sign, so the server may have left out an entry. */
  readonly unsignedSearch?: true | undefined;
  /** Shown to the user whatever the verdict. */
  readonly warnings: readonly string[];
}
