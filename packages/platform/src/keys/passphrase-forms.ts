/** Keyboards and systems encode the same passphrase differently; it is normalized as NIST SP 800-63B §5.1.1.2 says. */

/** The form that new keys are encrypted with. */
export function normalizePassphrase(passphrase: string): string {
  return passphrase.normalize("NFKC");
}

/** The forms to try on a key: it may have been encrypted with the passphrase as it came, without normalizing. */
export function passphraseFormsOf(passphrase: string): string[] {
  return [
    ...new Set([normalizePassphrase(passphrase), passphrase, passphrase.normalize("NFC"), passphrase.normalize("NFD")]),
  ];
}
