/** English words of the public notice of a recovery of offices. */
export const words = {
  headings: {
    announced: "its officers are to be replaced",
    objected: "a replacement of its officers was stopped",
    unacknowledged: "its officers were replaced without approval",
    acknowledged: "a replacement of its officers was acknowledged",
  },
  texts: {
    announced: (names: string, time: string): string =>
      `The operator of this website says that the officers’ passkeys are lost. Unless an officer objects, the operator can appoint new passkeys starting ${time}, under these names: ${names}.`,
    objected: (names: string, _time: string): string =>
      `An officer has objected, so the new passkeys under these names will not be appointed: ${names}.`,
    unacknowledged: (names: string, time: string): string =>
      `On ${time}, the operator of this website appointed new passkeys under these names: ${names}. No one else has acknowledged that. Ask the agency before you rely on a later change.`,
    acknowledged: (names: string, time: string): string =>
      `On ${time}, the operator of this website appointed new passkeys under these names: ${names}. A second person has acknowledged that.`,
  },
  unreached: (names: string): string => `No email address was known for: ${names}.`,
  objection: {
    link: "If you hold a position here, you can object",
    intro:
      "If you hold a position and did not expect this, object. Use your old passkey, even if it no longer signs you in.",
    button: "Object with my passkey",
    errors: { POLICY_FORBIDDEN: "This passkey held no position in the register. Choose the one that you had before." },
  },
  acknowledgment: {
    link: "Former officers and long-serving staff can acknowledge it",
    intro:
      "Acknowledge it only if you have asked these people in person, and they hold the new passkeys. Every later audit names you.",
    button: "Acknowledge with my passkey",
    errors: {
      POLICY_FORBIDDEN:
        "This passkey cannot acknowledge it. The passkey must belong to a former officer, or to a long-serving staff member who was never an administrator.",
    },
  },
};
