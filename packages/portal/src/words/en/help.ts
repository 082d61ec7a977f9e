/** English words of the pages for help, accessibility and privacy. */
export interface HelpSection {
  readonly heading: string;
  readonly steps?: readonly string[];
  readonly points?: readonly string[];
  readonly text?: string;
  readonly link?: string;
}

interface Topic<Name extends string> {
  readonly title: string;
  readonly intro: string;
  readonly sections: Readonly<Record<Name, HelpSection>>;
  contactText(agency: string): string;
}

interface HelpWords {
  readonly title: string;
  readonly contact: string;
  /** In place of the agency's name, if none is configured. */
  readonly agency: string;
  readonly updates: Readonly<Record<"heading" | "text" | "pause", string>>;
  readonly topics: {
    readonly help: Topic<"getCopy" | "check" | "answers" | "paper" | "lookUp" | "apply" | "passkeys" | "staff">;
    readonly accessibility: Topic<"works" | "limits" | "tested">;
    readonly privacy: Topic<"files" | "public" | "registers" | "visits" | "device">;
  };
}

export const words: HelpWords = {
  title: "Help",
  contact: "Ask a person",
  agency: "the agency that runs this site",
  updates: {
    heading: "Lists that refresh themselves",
    text: "Lists of applications and lists for staff refresh themselves. If you pause that, reload a page to see what is new.",
    pause: "Pause automatic updates in this browser",
  },
  topics: {
    help: {
      title: "Help",
      intro:
        "Here you can check that a document is genuine, and look up what this agency has registered. You need no account.",
      sections: {
        getCopy: {
          heading: "Get a certificate or copy",
          text: "Choose the document that you need. Its page says who can get it, and what to do if the agency does not know you yet. Documents are issued in English, and you can add a Spanish translation.",
          link: "Choose a certificate or copy",
        },
        check: {
          heading: "Check a document or recording",
          steps: [
            "Save the file exactly as you got it. A scan, a photo or a copy from a messaging app is a different file.",
            "Drop it on the start page. If a file ending in .proof came with it, drop both together.",
            "Read the answer, and see whether the signer is the one you expected.",
          ],
          link: "Check a file now",
        },
        answers: {
          heading: "What the answers mean",
          points: [
            "Verified: the file is exactly what was signed, and existed at the time shown. This does not prove that its content is true.",
            "Altered: the file does not match its proof. For a recording, you see which seconds differ.",
            "Not found: this exact file was not registered here. Ask the sender for the original and its proof.",
            "Replaced or revoked: it was genuine, but is no longer in force.",
            "Cannot tell: something that the check needs is missing. This does not mean that anything is wrong with the file.",
          ],
        },
        paper: {
          heading: "If you have only a paper copy",
          text: "Scan the QR code on the certificate or extract. The page that opens shows whether that record exists and is still in force. For an extract it also shows the names and other facts that the register signed. The page cannot see your paper copy, so compare the two yourself.",
        },
        lookUp: {
          heading: "Look up a record",
          text: "Choose the register, and enter the number, parcel or place. You see its current state, pending applications and history. Some registers are not public.",
          link: "Look up a record now",
        },
        apply: {
          heading: "Apply for a change",
          steps: [
            "Look up the record, and choose “Apply for a change”.",
            "Choose what should happen, such as a sale, and fill in the form.",
            "Approve it with your passkey, and send the application’s link to the others who must approve.",
            "The change is registered when everyone required has approved. The link shows the progress.",
          ],
          text: "If your passkey is not on the record yet, the agency first checks your identity and adds the passkey.",
          link: "Find your record",
        },
        passkeys: {
          heading: "Passkeys",
          text: "A passkey is a key on your phone or computer. You unlock it the same way that you unlock the device. It takes the place of your signature. If you lose it, tell the agency at once.",
          link: "Create a passkey, or see what awaits your approval",
        },
        staff: {
          heading: "For staff and developers",
          text: "The manual explains how to certify files, keep registers and run this system.",
          link: "Open the manual",
        },
      },
      contactText: (agency) => `For questions about a document or a record, contact ${agency}.`,
    },
    accessibility: {
      title: "Accessibility",
      intro:
        "This site is built to meet WCAG 2.1 at level AA, and Section 508. It does not yet meet every requirement.",
      sections: {
        works: {
          heading: "What you can expect",
          points: [
            "You can use the pages with a keyboard. Wherever you can drop a file, you can also choose it with a button.",
            "The pages fit a phone’s screen, and you can enlarge their text.",
            "An answer is always given in words, never by color alone.",
            "Certificates are tagged PDF files, for screen readers.",
          ],
        },
        limits: {
          heading: "Known barriers",
          points: [
            "Stored pictures and recordings are shown as they are, without descriptions or captions.",
            "In a copy of a scanned document, a screen reader can read the certificate and the stamp, but not the scanned pages.",
            "A staff session ends after 12 hours, even while it is used. You then sign in on the same page, and lose no input.",
            "The manual is in English only.",
          ],
        },
        tested: {
          heading: "How it was tested",
          text: "Automated tests check the pages against these standards and operate them by keyboard. Such tests find only some barriers. No one has tested the site with a screen reader yet.",
          link: "The conformance report",
        },
      },
      contactText: (agency) =>
        `If you run into a barrier, or need a record in another format, contact ${agency}. Say which page it was.`,
    },
    privacy: {
      title: "Privacy",
      intro: "What this site learns about you and your files. The agency may have its own privacy notice as well.",
      sections: {
        files: {
          heading: "Your files",
          text: "A file that you check is read in your browser, and is never sent. This site learns only which digital fingerprint or registration you ask about; the file cannot be rebuilt from that. A file is sent only when staff store it, and it is then encrypted.",
        },
        public: {
          heading: "What is public",
          text: "Anyone can read the list of registrations. For each registered file it has the digital fingerprint, the signer, the time, and what the signer added, such as a record number or the reason for a revocation. Nothing can be removed from it.",
        },
        registers: {
          heading: "Registers",
          text: "Names, addresses and prices are stored encrypted, and each register’s rules say who sees them. They can be erased on a lawful order. A record’s changes, the parties’ public keys, and the texts of objections and refusals are kept forever. An email address for alerts is stored encrypted until you stop the alerts.",
          link: "What registers store, in detail",
        },
        visits: {
          heading: "Your visit",
          text: "This site has no advertising and no analytics, and loads nothing from other sites. It sees your IP address, and its operator may keep that, with the time and the kind of request. Sign-ins and refused requests are always recorded.",
        },
        device: {
          heading: "What your browser keeps",
          points: [
            "Your language and currency, whether updates are paused, this site’s public keys, and a trust file if you install one.",
            "A copy of these pages, so that they work offline.",
            "That your passkey has asked for alerts by email, but not the email address.",
            "Which passkeys you used here. Their secret part stays on your device.",
            "Other people’s cards, if you chose to keep them.",
            "A key that hides your searches in the browser’s history, until you close the tab.",
            "For staff: cookies for signing in, a signing key, and the list of files being certified.",
            "For staff: what they typed or attached and have not sent, encrypted, until they sign out or close the tab.",
          ],
          text: "To remove all this, clear this site’s data in your browser. Staff then need to have a new key enrolled.",
        },
      },
      contactText: (agency) =>
        `To see or correct what is stored about you, or to ask for its erasure, contact ${agency}.`,
    },
  },
};
