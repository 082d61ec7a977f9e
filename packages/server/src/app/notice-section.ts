/**
 * The section `notices` of a notary that runs elsewhere. It is checked here and passed on whole, so a new setting needs
 * no way of its own into a template or chart. The files that it names are that place's secrets, and are not read.
 */
import { AttestryError } from "@attestry/core";
import { noticeFileSchema } from "@attestry/notary/internal/notices";
import { fileTag, parseSettingsDocument, readSettingsText } from "@attestry/platform/internal/settings";
import { isMap, isScalar, parseDocument, visit } from "yaml";

export interface NoticeSection {
  /** YAML that begins with `notices:`. It has no secret. Undefined if the section has no member left. */
  readonly text: string | undefined;
  /** The files in the data folder that `text` names. Each name ends in `.secret`. */
  readonly secretFiles: readonly string[];
  /** Whether the section has a webhook, even if `text` leaves it out. */
  readonly hasWebhook: boolean;
  readonly firstRecipient: string | undefined;
}

/** File names that suit both a Kubernetes secret and a Key Vault secret. */
const secretFilePattern = /^[a-z][a-z\d]{0,30}(-[a-z][a-z\d]{0,30}){0,3}\.secret$/;
/** The deployments use these for other secrets. */
const takenFiles = ["database.secret", "entra.secret"];

/**
 * @param omitsWebhook for a place that has its own way for the webhook
 * @throws USAGE with the line, and without the value; USAGE_FILE
 */
export function readNoticeSection(
  path: string,
  { omitsWebhook = false }: { omitsWebhook?: boolean } = {},
): NoticeSection {
  const text = readSettingsText(path);
  if (text === undefined)
    throw new AttestryError(
      "USAGE_FILE",
      `${path} does not exist. See docs/reference/operations.md#on-azure-or-kubernetes.`,
    );
  const settings = parseSettingsDocument(text, path, { omitsFileValues: true });
  const refuse = (keyPath: string, problem: string): never => {
    throw new AttestryError("USAGE", `${settings.locate(keyPath)}: ${problem}`);
  };
  const names = settings.listNames();
  if (names.join() !== "notices")
    refuse(
      names.find((name) => name !== "notices") ?? "",
      'the file must have the section "notices:", and nothing else. See docs/reference/operations.md#on-azure-or-kubernetes.',
    );
  const { mail, webhook } = settings.read("notices", noticeFileSchema);
  if (webhook !== undefined)
    refuse("notices.webhook", `a webhook's address is a secret. Write "webhook: ${fileTag} webhook.secret".`);

  const document = parseDocument(text, { schema: "failsafe", customTags: [{ tag: fileTag, resolve: String }] });
  const members = settings.listNames("notices");
  if (omitsWebhook) document.deleteIn(["notices", "webhook"]);
  // The text becomes a part of settings.yaml, even if it was JSON.
  if (isMap(document.contents)) document.contents.flow = false;
  document.directives.docStart = null;
  document.directives.docEnd = false;
  document.comment = null;
  document.commentBefore = null;
  const secretFiles = new Set<string>();
  visit(document, {
    // Comments are removed, since a comment may hold something that is not allowed in a value, such as a secret.
    Node(_, node) {
      node.comment = null;
      node.commentBefore = null;
    },
    Pair(_, { key, value }, parents) {
      if (!isScalar(value) || !value.value || !(value.tag === fileTag || String(key).endsWith("File"))) return;
      const file = String(value.value);
      const keys = [...parents.flatMap((parent) => ("key" in parent ? [parent.key] : [])), key];
      if (!secretFilePattern.test(file) || takenFiles.includes(file))
        refuse(
          keys.join("."),
          `there, each file is a secret of its own. Name it like mail.secret or mail-ca.secret, without a folder, and not ${takenFiles.join(" or ")}.`,
        );
      secretFiles.add(file);
    },
  });
  const isEmpty = omitsWebhook && members.every((member) => member === "webhook");
  return {
    text: isEmpty ? undefined : document.toString({ lineWidth: 0 }),
    secretFiles: [...secretFiles],
    hasWebhook: members.includes("webhook"),
    firstRecipient: mail?.to[0],
  };
}
