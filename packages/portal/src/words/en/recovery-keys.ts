/** English words of the registers' recovery keys, and of the officers' addresses. */
export const recoveryKeys = {
  heading: "Recovery keys",
  intro:
    "If a register’s officers lose their passkeys, its printed recovery key approves their successors. Without one, the server’s operator can replace them alone, after 30 days of public notice.",
  none: "It has no recovery key.",
  present: (label: string, names: string): string => `Its recovery key is sheet ${label}, signed by ${names}.`,
  make: "Create a recovery key",
  replace: "Create a new recovery key",
  sheet: {
    heading: (register: string, label: string): string => `Recovery key of ${register}: sheet ${label}`,
    advice: (site: string): string =>
      `Keep this sheet in a safe that the server’s operator cannot open. It is the only copy. If all officers lose their passkeys, nothing else can replace them. To use it, open ${site}.`,
    print: "Print the sheet",
    printed: "I have printed it",
    sign: "Sign with my passkey",
  },
  code: "Recovery key, from the printed sheet",
  codeWrong: "That is not the key on the sheet. Check each group.",
  proposed: (label: string, names: string): string =>
    `${names} signed sheet ${label}. It takes effect once a second person has signed it, and each approving position has a signature. Sign only after you have seen that sheet go into the safe.`,
  second: (label: string): string => `Sign sheet ${label}`,
  use: "Use the recovery key",
  useIntro: "Approve only if you have asked these people in person, and they hold the new passkeys.",
  approve: "Approve with the recovery key",
  approved: "Approved. The operator can now repeat the recovery.",
  addressHeading: "Get an email if you are to be replaced",
  address: "Your email address",
  addressHint:
    "Choose a mailbox that the server’s operator cannot read. Auditors see the address, and it cannot be erased.",
  saveAddress: "Save with my passkey",
  addressSaved: "Your address is saved.",
  errors: {
    POLICY_FORBIDDEN:
      "This passkey cannot sign that. It must hold a position in this register, and must not be revoked.",
    MALFORMED_REQUEST: "Enter an email address such as name@example.gov.",
  },
};
