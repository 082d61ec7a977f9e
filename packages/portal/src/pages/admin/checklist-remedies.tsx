/** The button, page, setting or command for each item of the checklist. */
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { BackupState, Checklist, ChecklistItem } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { inputTimeZone } from "../../office.ts";
import { ActionForm } from "../../parts/action-form.tsx";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { HashText } from "../../parts/hash-text.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { useAction } from "../../use-action.ts";
import type { AdminContext } from "./admin-context.ts";
import { TrustedSigners } from "./trusted-signers.tsx";

export interface ChecklistItemProps extends Pick<Checklist, "items" | "trustFile" | "trustOmissions"> {
  readonly context: AdminContext;
  readonly item: ChecklistItem;
  readonly backups: BackupState;
  onChange(): void;
}

type ChecklistCode = ChecklistItem["code"];

const publicUrlSetting = "publicUrl: https://notary.example.gov";

/** The lines of settings.yaml that fix an item. */
const settingsByCode: Partial<Record<ChecklistCode, string>> = {
  "name-missing": "agency:\n  name: Example County",
  "zone-missing": `timeZone: ${inputTimeZone}`,
  "https-missing": publicUrlSetting,
  "https-unnamed": publicUrlSetting,
  "https-off": publicUrlSetting,
  "notices-missing":
    "notices:\n  mail:\n    server: smtp://mail.example.gov:587\n    from: notary@example.gov\n    to: it@example.gov",
};

const manualHrefByCheck: Partial<Record<ChecklistItem["check"], string>> = {
  https: "/manual/deploy#behind-a-proxy",
  recovery: "/manual/keys#create-the-recovery-key",
  "time-stamps": "/manual/trust#turn-on-the-public-authorities",
  witnesses: "/manual/witness#pair",
  notices: "/manual/operate#send-notices-by-email-or-webhook",
  backup: "/manual/backup#turn-it-on",
  restore: "/manual/backup#practice",
  "trust-file": "/manual/trust",
};

export function Remedy(props: ChecklistItemProps): VNode {
  const { context, item } = props;
  const { running, isSetUp, isIsolated = false } = props.backups;
  const canBackUp = isSetUp && !isIsolated;
  const settingsOf = ({ check, code, result }: ChecklistItem): string | undefined =>
    check === "backup" && result !== "pass" && !isSetUp ? "backupTo: FOLDER" : settingsByCode[code];
  // Each task shows all missing settings, so that one restart is enough.
  const missingSettings = [...new Set(props.items.flatMap((other) => settingsOf(other) ?? []))].join("\n");
  const { checklist: words } = context.words;
  const { check, code, result } = item;
  const isUnresolved = result !== "pass";
  const manualHref = code.startsWith("backup-lock-")
    ? "/manual/deployment#a-backup-stays-locked"
    : manualHrefByCheck[check];
  const areStampsOn = code === "outside-time-on" || code === "outside-time-failing";
  const toAction = (job: () => Promise<unknown>) => () => job().then(() => "");
  const sendTestNotice = async (): Promise<string> => {
    const problems = (await context.access.sendTestNotice()).flatMap(({ problem }) => problem ?? []);
    return problems.length === 0 ? words.tested : problems.join(" ");
  };
  return (
    <>
      {settingsOf(item) !== undefined && <CodeSample intro={words.setting} text={missingSettings} />}
      {code === "witness-missing" && (
        <a class="usa-button usa-button--outline" href="/admin/partners">
          {words.pair}
        </a>
      )}
      {isUnresolved && ["staff", "admins", "officers"].includes(check) && (
        <a class="usa-button usa-button--outline" href="/admin/people">
          {check === "officers" ? words.appoint : words.invite}
        </a>
      )}
      {code === "owners-missing" && (
        <a class="usa-button usa-button--outline" href="/admin/tokens">
          {words.reviewTokens}
        </a>
      )}
      {isUnresolved && check === "recovery" && (
        <a class="usa-button usa-button--outline" href="/staff/approvals#recovery">
          {words.openRecovery}
        </a>
      )}
      {check === "notices" && code !== "notices-missing" && code !== "not-checked" && !isIsolated && (
        <ActionButton {...props} label={words.test} action={sendTestNotice} />
      )}
      {(code === "outside-time-missing" || code === "outside-time-configured") && <p>{words.stamps.offer}</p>}
      {check === "time-stamps" && code !== "not-checked" && (
        <ActionButton
          {...props}
          label={areStampsOn ? words.stamps.turnOff : words.stamps.turnOn}
          action={toAction(() => context.access.choosePublicTimeStamps(!areStampsOn))}
        />
      )}
      {check === "backup" && canBackUp && (
        <ActionButton {...props} label={words.backUp} action={toAction(context.access.startBackup)} />
      )}
      {check === "restore" && canBackUp && (
        <ActionButton {...props} label={words.tryRestore} action={toAction(context.access.startRestoreTrial)} />
      )}
      {running !== undefined && check === (running === "backup" ? "backup" : "restore") && (
        <p role="status">{words.started}</p>
      )}
      {check === "trust-file" && <PublishTrustFile {...props} />}
      {isUnresolved && manualHref !== undefined && (
        <p>
          <a href={manualHref}>{words.manual(words.checks[check].title)}</a>
        </p>
      )}
    </>
  );
}

function CodeSample({ intro, text }: { readonly intro: string; readonly text: string }): VNode {
  return (
    <>
      <p>{intro}</p>
      <pre class="checklist__lines">{text}</pre>
    </>
  );
}

interface ActionButtonProps extends ChecklistItemProps {
  readonly label: string;
  /** Resolves to the message that the page then shows. */
  action(): Promise<string>;
}

function ActionButton({ context, label, action, onChange }: ActionButtonProps): VNode {
  const { busy, error, run } = useAction();
  const [message, setMessage] = useState("");
  const onClick = async (): Promise<void> => {
    setMessage("");
    if (await run(async () => setMessage(await action()))) onChange();
  };
  return (
    <>
      <Button label={label} disabled={busy} onClick={onClick} />
      {error && <FailureAlert words={{ errors: context.words.checklist.errors }} error={error} />}
      <p role="status">{message}</p>
    </>
  );
}

function PublishTrustFile({ context, item, trustFile, trustOmissions, onChange }: ChecklistItemProps): VNode {
  const { trust: words } = context.words.checklist;
  const fingerprint = encodeHex(sha256(encodeUtf8(trustFile)));
  const address = new URL("/trust.json", location.href).href;
  const hasOutdatedCopy = item.code === "trust-outdated" && URL.parse(item.about ?? "", address)?.href !== address;
  const isWhole = !trustOmissions?.some(({ reason }) => reason === "unavailable");
  const download = (): void => saveFile(new Blob([trustFile], { type: "application/json" }), "trust.json");
  return (
    <>
      <TrustedSigners words={words} trustFile={trustFile} trustOmissions={trustOmissions} />
      <p>
        {words.address} <code>{address}</code>
      </p>
      {hasOutdatedCopy && <p>{words.replaceCopy(item.about ?? "")}</p>}
      <Button label={words.download} onClick={download} />
      <p>
        {item.result === "pass" ? words.fingerprint : words.announce} <HashText hex={fingerprint} />
      </p>
      {item.result !== "pass" && isWhole && (
        <ActionForm
          words={words}
          label={words.mark}
          variant="outline"
          action={() => context.access.markTrustPublished(fingerprint)}
          onDone={onChange}
        />
      )}
    </>
  );
}
