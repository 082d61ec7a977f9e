/** The library's `notarizeFolder`. */
import { basename } from "node:path";
import { type AttestryError, manifestName, tidyText } from "@attestry/core";
import { type FoundFile, walkFiles } from "../files/walk-files.ts";
import { checkClaimValues, connectIssuer } from "../notarize/connect-issuer.ts";
import type { FileOutcome } from "../notarize/file-outcome.ts";
import { notarizeFiles } from "../notarize/notarize-files.ts";
import { checkManifestFolder, startManifest } from "../notarize/notarize-manifest.ts";
import { notarizePages } from "../notarize/pages.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { checkText, dataFolder } from "../settings/cli-settings.ts";
import { resolveIdentity } from "../settings/identity.ts";
import { checkOptions, checkString, omitUndefined, requireKey, signingOptionKinds } from "./arguments.ts";
import { toNotarized } from "./notarize.ts";
import type { NotarizedFolder, NotarizeFolderOptions } from "./types.ts";

export async function notarizeFolder(folder: string, options: NotarizeFolderOptions): Promise<NotarizedFolder> {
  const key = requireKey(options);
  checkArguments(folder, options);
  const { out, force, addPage, chain, reason, exclude } = options;
  const [subject, issuer] = [options.subject, options.issuer].map((text) => text && tidyText(text));
  checkClaimValues({ subject, reason });
  checkText("--issuer", issuer);
  checkManifestFolder(folder);
  const server = chooseServer(options);
  const data = dataFolder(options.data);
  const connection = await connectIssuer({ server, data }, { subject }, (notary) =>
    resolveIdentity(key, { issuer, chain }, notary),
  );
  const notarizeOptions = {
    ...omitUndefined({ subject, out, force, addPage }),
    connection: Promise.resolve(connection),
    isIssuerNamed: true,
    isListed: true,
  } as const;
  const problems: AttestryError[] = [];
  const outcomes: [path: string, outcome: FileOutcome][] = [];
  const manifestRun = startManifest(folder, {
    walkEvents: { onProblem: (_path, error) => void problems.push(error), onSkipped() {} },
    fileEvents: { onBytes() {}, onOutcome: ({ path }, outcome) => void outcomes.push([path, outcome]) },
  });
  async function* walkDocuments(): AsyncGenerator<FoundFile> {
    for await (const file of walkFiles([folder], manifestRun.walkEvents, out, exclude))
      if (basename(file.path) === manifestName) manifestRun.addManifest(file);
      else yield file;
  }
  await notarizePages(notarizeFiles, walkDocuments(), notarizeOptions, manifestRun.fileEvents);
  await manifestRun.finish({ ...notarizeOptions, server, data, reason, exclude });
  if (problems[0] !== undefined) throw problems[0];

  const files = outcomes.flatMap(([path, outcome]) =>
    outcome.status === "withdrawn" ? [] : { path, ...toNotarized(outcome) },
  );
  const manifest = files.pop() as NotarizedFolder["manifest"]; // `finish` always reports the manifest, as the last file
  const withdrawn = outcomes.flatMap(([path, { status }]) => (status === "withdrawn" ? path : [])).sort();
  return {
    manifest,
    files: files.sort((a, b) => (a.path < b.path ? -1 : 1)),
    ...(withdrawn.length > 0 && { withdrawn }),
  };
}

/** @throws USAGE */
function checkArguments(folder: string, options: NotarizeFolderOptions): void {
  checkString(folder, "The folder's path");
  checkOptions(options, {
    ...signingOptionKinds,
    reason: "string",
    exclude: "string[]",
  });
}
