/** The secrets of a notary's notices. Each goes from a parameter into the key vault, and from there into a file. */
export interface NoticeSecret {
  /** In the notary's data folder. */
  readonly file: string;
  readonly vaultName: string;
  readonly parameter: string;
  readonly description: string;
}

const mailSecret: NoticeSecret = {
  file: "mail.secret",
  vaultName: "mail",
  parameter: "mailPassword",
  description: "The password at the mail server, or with OAuth the application's client secret.",
};

export interface NoticeSettings {
  /** The members of the notices' `mail`, without a password. Left out if `settings.yaml` has them. */
  readonly mail?: Readonly<Record<string, string>> | undefined;
  /** The files that the section `notices` of `settings.yaml` names. The parameter for `mail-ca.secret` is `noticesMailCa`. */
  readonly secretFiles?: readonly string[] | undefined;
}

export function listNoticeSecrets({ mail, secretFiles = [] }: NoticeSettings = {}): NoticeSecret[] {
  const files = mail?.["user"] ? [mailSecret.file] : secretFiles;
  return files.map((file) => {
    if (file === mailSecret.file) return mailSecret;
    const vaultName = `notices-${file.replace(/\.secret$/, "")}`;
    const parameter = vaultName.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    return { file, vaultName, parameter, description: `The content of ${file}, which the settings for notices name.` };
  });
}
