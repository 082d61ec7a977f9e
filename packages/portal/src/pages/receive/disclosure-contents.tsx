/** What was disclosed: its list, its check in this browser, its download, and the receipt. */

import { AttestryError } from "@attestry/core";
import type { ReceivedFile, ReceivedPackage } from "@attestry/core/internal/disclosure";
import type { ExhibitFile } from "@attestry/core/internal/package";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { hashFile } from "../../hash/hash-file.ts";
import { Button, type ButtonProps } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { LabeledRows } from "../../parts/labeled-rows.tsx";
import { Progress } from "../../parts/progress.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { Time } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import { requestVerification } from "../../verify/verifier.ts";
import { type CheckedPackage, checkPackage } from "../package/check-package.ts";
import { PackageResult } from "../package/package-result.tsx";
import { type ReceiveProps, signInWithPasskey } from "./recipient-auth.tsx";

interface DisclosureContentsProps extends ReceiveProps {
  readonly receivedPackage: ReceivedPackage;
  /** The recipient's time is over, and they must show again who they are. */
  onExpired(): void;
}

export function DisclosureContents(props: DisclosureContentsProps): VNode {
  const { words, client, link, receivedPackage } = props;
  const { language } = useShell();
  const [progress, setProgress] = useState<{ readonly path: string; readonly fraction?: number }>();
  const [checkedPackage, setCheckedPackage] = useState<CheckedPackage>();
  const [receivedAt, setReceivedAt] = useState(receivedPackage.receivedAt);
  const [hasPasskey, setHasPasskey] = useState(false);
  const { busy, error, run } = useAction();
  useEffect(() => {
    if (error?.code === "POLICY_UNAUTHORISED") props.onExpired();
  }, [error]);

  /** The blob never gets a document's media type, since HTML at a URL of this origin could run as a part of the portal. */
  async function fetchFile(file: ReceivedFile): Promise<Blob> {
    const blob = await (await client.readFile(file)).blob().catch((cause: unknown) => {
      throw new AttestryError("USAGE_FILE", undefined, { cause });
    });
    return blob.slice(0, blob.size, "application/octet-stream");
  }

  async function verify(): Promise<void> {
    setCheckedPackage(undefined);
    const files = receivedPackage.files.map((file) => ({ path: file.path, open: () => fetchFile(file) }));
    setCheckedPackage(
      await checkPackage(files, {
        verify: requestVerification,
        notary: location.origin,
        hash: hashFile,
        onFile: (path, fraction) => setProgress({ path, fraction }),
      }),
    );
  }

  async function save({ path, hash }: ExhibitFile): Promise<void> {
    setProgress({ path });
    const blob = await fetchFile(receivedPackage.files.find((file) => file.path === path) as ReceivedFile);
    if ((await hashFile(blob)) !== hash) throw new AttestryError("VERIFY_DIGEST");
    saveFile(blob, fileNameOf(path));
  }

  const renderButton = (
    label: VNode | string,
    action: () => Promise<unknown>,
    look: ButtonProps["variant"] = "outline",
  ): VNode => (
    <Button
      variant={look}
      disabled={busy}
      onClick={() => void run(() => action().finally(() => setProgress(undefined)))}
    >
      {label}
    </Button>
  );
  const { facts, receipt, passkey } = words;
  return (
    <>
      <LabeledRows
        rows={[
          { label: facts.recipient, value: receivedPackage.recipient },
          { label: facts.sender, value: receivedPackage.sender },
          { label: facts.purpose, value: receivedPackage.purpose },
          { label: facts.availableUntil, value: <Time at={receivedPackage.expiresAt} /> },
        ]}
      />
      <p>{words.privacyNote}</p>
      <div class="receive__buttons">
        <a class="usa-button" href={client.packagePath} download>
          {words.download(formatSize(receivedPackage.size))}
        </a>
        {renderButton(words.verify, verify)}
      </div>
      <p>{words.downloadHint}</p>
      {progress && <Progress label={words.packageCheck.checking} fraction={progress.fraction} detail={progress.path} />}
      {error && <FailureAlert words={words} error={error} />}
      {checkedPackage && (
        <PackageResult
          words={words.packageCheck}
          language={language}
          checkedPackage={checkedPackage}
          basisText={words.basis}
        />
      )}
      <h2>{words.exhibits}</h2>
      <ol class="receive__list">
        {receivedPackage.list.exhibits.map(({ title, officer, files }) => (
          <li key={files[0]?.path}>
            <strong>
              <bdi>{title}</bdi>
            </strong>{" "}
            {officer && <bdi>({officer})</bdi>}
            {files.map((file) => (
              <p key={file.path}>
                {renderButton(`${words.save} ${fileNameOf(file.path)}`, () => save(file), "unstyled")}{" "}
                {formatSize(file.size)}
              </p>
            ))}
          </li>
        ))}
      </ol>
      <h2>{receipt.heading}</h2>
      <p role="status">
        {receivedAt === null ? (
          receipt.text
        ) : (
          <>
            {receipt.confirmed} <Time at={receivedAt} />.
          </>
        )}{" "}
        {hasPasskey && passkey.added}
      </p>
      <div class="receive__buttons">
        {receivedAt === null && renderButton(receipt.confirm, () => client.confirmReceipt().then(setReceivedAt))}
        {link.address !== undefined &&
          !hasPasskey &&
          renderButton(passkey.add, () => signInWithPasskey(props, true).then(() => setHasPasskey(true)))}
      </div>
    </>
  );
}

const fileNameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);
