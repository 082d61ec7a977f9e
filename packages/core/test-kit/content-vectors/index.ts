/** `vectors/content.json`: good and bad cases of every kind of content (docs/format/verification.md). */
import { archiveVectors } from "./archives.ts";
import { authorityVectors } from "./authority.ts";
import type { ContentVector } from "./case.ts";
import { credentialVectors } from "./credentials.ts";
import { containerVectors, pdfVectors } from "./documents.ts";
import { extractVectors, factsVectors } from "./extracts.ts";
import { laterVectors, plainVectors, quotingVectors, statusVectors, witnessVectors } from "./files.ts";
import { certificateVectors, keyChangeVectors, renewalVectors, rsaVectors } from "./keys.ts";
import { copyVectors, rankingVectors } from "./ranking.ts";
import { recordingVectors } from "./recordings.ts";
import { rowVectors } from "./rows.ts";
import { standingVectors } from "./standing.ts";
import { anchorVectors, timeStampVectors } from "./times.ts";
import { versionVectors } from "./versions.ts";

export async function makeContentVectors(): Promise<ContentVector[]> {
  const groups = [
    ...[plainVectors, witnessVectors, laterVectors, statusVectors, authorityVectors, quotingVectors],
    ...[anchorVectors, timeStampVectors, rsaVectors, certificateVectors, keyChangeVectors, renewalVectors],
    ...[pdfVectors, extractVectors, credentialVectors, rowVectors, recordingVectors, containerVectors, factsVectors],
    ...[archiveVectors, versionVectors, rankingVectors, copyVectors, standingVectors],
  ];
  return (await Promise.all(groups.map((make) => make()))).flat();
}
