/** The button, page, setting or command for each item of the checklist. */
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { BackupState, ChecklistItem } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { typedZone } from "../../office.ts";
import { Failure } from "../../parts/failure.tsx";
import { TextField } from "../../parts/field.tsx";
import { Hash } from "../../parts/hash.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { useAction } from "../../use-action.ts";
import type { AdminContext } from "./context.ts";

export interface ItemProps {
  readonly context: AdminContext;
  readonly item: ChecklistItem;
  /** The text of the trust file. */
  readonly trustFile: string;
  readonly backups: BackupState;
  onChange(): void;
}

type Code = ChecklistItem["code"];

const address = "publicUrl: https://notary.example.gov";

/** The lines of settings.yaml that mend an item. */
const settings: Partial<Record<Code, string>> = {
  "name-missing": "agency:\n  name: Example County",
  "zone-missing": `timeZone: ${typedZone}`,
  "https-missing": address,
  "https-unnamed": address,
  "https-off": address,
  "notices-missing":
    "notices:\n  mail:\n    server: smtp://mail.example.gov:587\n    from: notary@example.gov\n    to: it@example.gov",
};

const manual: Partial<Record<ChecklistItem["check"], string>> = {
  https: "deploy",
  witnesses: "witness",
  notices: "notices",
  backup: "restore",
  restore: "restore",
  "trust-file": "trust",
};

export function Remedy(props: ItemProps): VNode {
  const { context, item } = props;
  const { running, isSetUp } = props.backups;
  const { checklist: words } = context.words;
  const { check, code, result } = item;
  const isOpen = result !== "pass";
  const start = (job: () => Promise<unknown>) => () => job().then(() => "");
  const test = async (): Promise<string> => {
    const problems = (await context.access.sendTestNotice()).flatMap(({ problem }) => problem ?? []);
    return problems.length === 0 ? words.tested : problems.join(" ");
  };
  return (
    <>
      {settings[code] !== undefined && <Lines intro={words.setting} text={settings[code]} />}
      {check === "backup" && isOpen && !isSetUp && <Lines intro={words.setting} text="backupTo: FOLDER" />}
      {code === "witness-missing" && (
        <Lines intro={words.command} text="attestry witness add https://witness.example.gov --data DATA_FOLDER" />
      )}
      {isOpen && ["staff", "admins", "officers"].includes(check) && (
        <a class="usa-button usa-button--outline" href="/admin/people">
          {check === "officers" ? words.appoint : words.invite}
        </a>
      )}
      {check === "notices" && code !== "notices-missing" && <Button {...props} label={words.test} act={test} />}
      {check === "backup" && <Button {...props} label={words.backUp} act={start(context.access.startBackup)} />}
      {check === "restore" && (
        <Button {...props} label={words.tryRestore} act={start(context.access.startRestoreTrial)} />
      )}
      {running !== undefined && check === (running === "backup" ? "backup" : "restore") && (
        <p role="status">{words.started}</p>
      )}
      {check === "trust-file" && <Publish {...props} />}
      {isOpen && manual[check] !== undefined && (
        <p>
          <a href={`/manual/${manual[check]}`}>{words.manual(words.checks[check].title)}</a>
        </p>
      )}
    </>
  );
}

function Lines({ intro, text }: { readonly intro: string; readonly text: string }): VNode {
  return (
    <>
      <p>{intro}</p>
      <pre class="checklist__lines">{text}</pre>
    </>
  );
}

interface ButtonProps extends ItemProps {
  readonly label: string;
  /** Resolves to what the page then says. */
  act(): Promise<string>;
}

function Button({ context, label, act, onChange }: ButtonProps): VNode {
  const { busy, error, run } = useAction();
  const [said, setSaid] = useState("");
  const press = async (): Promise<void> => {
    setSaid("");
    if (await run(async () => setSaid(await act()))) onChange();
  };
  return (
    <>
      <button type="button" class="usa-button usa-button--outline" disabled={busy} onClick={press}>
        {label}
      </button>
      {error && <Failure words={{ errors: context.words.checklist.errors }} error={error} />}
      <p role="status">{said}</p>
    </>
  );
}

function Publish({ context, item, trustFile, onChange }: ItemProps): VNode {
  const { trust: words } = context.words.checklist;
  const { busy, error, run } = useAction();
  const [typed, setTyped] = useState(item.about ?? "");
  const [isWrong, setWrong] = useState(false);
  /** What was downloaded here, which may be older than what the page has since read. */
  const [saved, setSaved] = useState<string>();
  const fingerprint = encodeHex(sha256(encodeUtf8(saved ?? trustFile)));
  const download = (): void => {
    setSaved(trustFile);
    saveFile(new Blob([trustFile], { type: "application/json" }), "trust.json");
  };
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    const url = URL.parse(typed.trim());
    setWrong(url?.protocol !== "https:");
    if (url?.protocol !== "https:") return document.getElementById("trust-address")?.focus();
    if (await run(() => context.access.markTrustPublished(fingerprint, url.href))) onChange();
  };
  return (
    <>
      <button type="button" class="usa-button usa-button--outline" onClick={download}>
        {words.download}
      </button>
      {saved !== undefined && (
        <p>
          {words.fingerprint} <Hash hex={fingerprint} />
        </p>
      )}
      {item.result !== "pass" && (
        <form onSubmit={submit}>
          <TextField
            id="trust-address"
            label={words.address}
            hint={words.addressHint}
            error={isWrong ? words.addressWrong : undefined}
            value={typed}
            onInput={setTyped}
          />
          {error && <Failure words={words} error={error} />}
          <button type="submit" class="usa-button usa-button--outline" disabled={busy}>
            {words.mark}
          </button>
        </form>
      )}
    </>
  );
}
