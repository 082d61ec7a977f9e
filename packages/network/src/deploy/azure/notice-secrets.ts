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

/** @param files names like `mail-ca.secret`, whose parameter is `noticesMailCa` */
export function listNoticeSecrets(files: readonly string[] = []): NoticeSecret[] {
  return files.map((file) => {
    if (file === mailSecret.file) return mailSecret;
    const vaultName = `notices-${file.replace(/\.secret$/, "")}`;
    const parameter = vaultName.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    return { file, vaultName, parameter, description: `The content of ${file}, which the settings for notices name.` };
  });
}
