/** The verdict on a package: on the whole, on each exhibit, and what it rests on. */
import { manifestName } from "@attestry/core";
import type { ComponentChildren, VNode } from "preact";
import type { Language } from "../../language.ts";
import { describeRecipe } from "../../parts/recording/recipe-lines.ts";
import type { words as en } from "../../words/en/package.ts";
import { headlineOf } from "../verify/headline.ts";
import { SkippedFiles } from "../verify/skipped-files.tsx";
import type { CheckedPackage } from "./check-package.ts";

export interface PackageResultProps {
  readonly words: typeof en;
  readonly language: Language;
  readonly checkedPackage: CheckedPackage;
  /** What the check rests on, in a sentence or two. */
  readonly basisText: string;
  /** How to get a missing confirmation. */
  readonly remedy?: ComponentChildren;
}

export function PackageResult({ words, language, checkedPackage, basisText, remedy }: PackageResultProps): VNode {
  const {
    outcome,
    differences,
    resultsByPath,
    packageList,
    trustHash,
    skipped = [],
    unconfirmedPaths,
    contact,
  } = checkedPackage;
  const signer = resultsByPath.get(manifestName)?.report?.issuedBy;
  return (
    <section class="checked" data-outcome={outcome}>
      <div class="checked__verdict" role="status">
        <h2>{words.outcomes[outcome].title}</h2>
        <p>{words.outcomes[outcome].sentence}</p>
        {outcome === "unconfirmed" && (
          <>
            {packageList?.unconfirmedBy && <p>{words.unconfirmed.names(packageList.unconfirmedBy.join(", "))}</p>}
            {contact !== undefined && contact !== "not_asked" && <p>{words.unconfirmed.contacts[contact]}</p>}
            {remedy}
          </>
        )}
        <ul>
          {(["missing", "added", "changed"] as const).flatMap((kind) =>
            differences[kind].map((path) => (
              <li key={`${kind} ${path}`}>
                <strong>{words.container.differences[kind]}</strong> <bdi>{path}</bdi>
              </li>
            )),
          )}
        </ul>
        {packageList && signer && <p>{words.madeBy(signer.name ?? signer.origin, packageList.id)}</p>}
      </div>
      {trustHash !== undefined && (
        <>
          <h3>{words.basisHeading}</h3>
          <p>
            {basisText} {words.limitations}
          </p>
          <p>
            {words.trustHash} <code>{trustHash}</code>
          </p>
        </>
      )}
      <ol class="checked__exhibits">
        {packageList?.exhibits.map(({ title, files }) => (
          <li key={files[0]?.path}>
            <h3>
              <bdi>{title}</bdi>
            </h3>
            {files.map(({ path, standing }) => {
              const result = resultsByPath.get(path);
              const headline = result && headlineOf(words.verify, result, language);
              const recipe = result?.verdict === "verified" && result.report?.statement?.recipe;
              const warning = standing === "in_force" ? unconfirmedPaths?.has(path) && "unconfirmed" : standing;
              const isWarned = warning && result?.verdict === "verified";
              return (
                <p key={path} data-verdict={isWarned ? warning : (result?.verdict ?? "missing")}>
                  <bdi>{path}</bdi>
                  <br />
                  <strong>{isWarned ? words.standings[warning] : (headline?.title ?? words.notChecked)}</strong>{" "}
                  {!isWarned && headline?.sentence}
                  {recipe &&
                    describeRecipe(words.recording, recipe, language).map(([text, reason], index) => (
                      <span key={index}>
                        <br />
                        {text}{" "}
                        {reason !== undefined && (
                          <>
                            {words.recording.recipe.reason} <q>{reason}</q>
                          </>
                        )}
                      </span>
                    ))}
                </p>
              );
            })}
          </li>
        ))}
      </ol>
      <SkippedFiles words={words.container} files={skipped} />
    </section>
  );
}
