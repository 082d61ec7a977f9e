/** `verify.html`, which comes in every package: it checks the unpacked folder, opened from disk, without a network. */
import "../../polyfills/polyfills.ts";
import { isAttestryError } from "@attestry/core";
import { render, type VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { hashBlob } from "../../hash/hash-blob.ts";
import { currentLanguage } from "../../language.ts";
import { verifyInput } from "../../verify/verify-input.ts";
import { words as en } from "../../words/en/package.ts";
import { words as es } from "../../words/es/package.ts";
import { type CheckedPackage, checkPackage } from "./check-package.ts";
import { PackageResult } from "./package-result.tsx";

type Stage =
  | { readonly path: string; readonly fraction: number }
  | { readonly checked: CheckedPackage }
  | { readonly failure: "trust" | "reading" };

/** The page's policy allows requests only in a package that lacks a confirmation, and only to its notary. */
const policy = document.querySelector<HTMLMetaElement>('meta[http-equiv="Content-Security-Policy"]')?.content ?? "";
const notary = /connect-src ([^;]+)/.exec(policy)?.[1];

function OfflineVerifier(): VNode {
  const [language, setLanguage] = useState(currentLanguage);
  const [files, setFiles] = useState<readonly File[]>();
  const [externalTrustFile, setExternalTrustFile] = useState<File>();
  const [askCount, setAskCount] = useState(0);
  const [stage, setStage] = useState<Stage>();
  const words = { en, es }[language];
  const labels = words.offline;
  useEffect(() => {
    document.documentElement.lang = language;
  }, [language]);
  useEffect(() => {
    if (files === undefined) return;
    let isCurrent = true;
    const show = (next: Stage): unknown => isCurrent && setStage(next);
    const packageFiles = files.map((file) => ({ path: file.webkitRelativePath, open: async () => file }));
    const onFile = (path: string, fraction: number): unknown => show({ path, fraction });
    checkPackage(packageFiles, {
      externalTrustFile,
      notary: askCount > 0 ? notary : undefined,
      onFile,
      verify: verifyInput,
      hash: (file) => hashBlob(file, () => {}),
    }).then(
      (checked) => show({ checked }),
      (error: unknown) =>
        show({ failure: isAttestryError(error) && error.code === "MALFORMED_TRUST_FILE" ? "trust" : "reading" }),
    );
    return () => {
      isCurrent = false;
    };
  }, [files, externalTrustFile, askCount]);
  const choose = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void => {
    setAskCount(0);
    setFiles([...(currentTarget.files ?? [])]);
  };
  const remedy =
    notary === undefined ? (
      <p>{labels.cannotAsk}</p>
    ) : (
      <>
        <p>{labels.askHint(notary)}</p>
        <p>
          <button type="button" onClick={() => setAskCount(askCount + 1)}>
            {labels.ask}
          </button>
        </p>
      </>
    );
  return (
    <>
      <button
        type="button"
        lang={language === "en" ? "es" : "en"}
        onClick={() => setLanguage(language === "en" ? "es" : "en")}
      >
        {labels.otherLanguage}
      </button>
      <h1>{labels.title}</h1>
      <p>{labels.intro}</p>
      <label for="folder">{labels.folder}</label>
      <input id="folder" type="file" {...{ webkitdirectory: true }} onChange={choose} />
      <label for="trust">{labels.trust}</label>
      <input id="trust" type="file" onChange={({ currentTarget }) => setExternalTrustFile(currentTarget.files?.[0])} />
      <p>{labels.pageTrustNote}</p>
      {stage && "path" in stage && (
        <p>
          {words.checking} <bdi>{stage.path}</bdi>
          <progress value={stage.fraction} aria-label={words.checking} />
        </p>
      )}
      {stage && "failure" in stage && (
        <p role="alert">
          <strong>{labels.failures[stage.failure]}</strong>
        </p>
      )}
      {stage && "checked" in stage && (
        <PackageResult
          words={words}
          language={language}
          checkedPackage={stage.checked}
          remedy={remedy}
          basisText={externalTrustFile ? labels.externalKeys : labels.enclosedKeys}
        />
      )}
    </>
  );
}

render(<OfflineVerifier />, document.querySelector("main") as HTMLElement);
