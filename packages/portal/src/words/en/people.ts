/** English words of the section `people` of the page `admin`. */
import { words as work } from "./register-work.ts";

export const words = {
  work: work as typeof work,
  intro:
    "Staff sign in with a passkey. A role says what they may see and do here; an office lets them approve changes in a register.",
  noPasskeys:
    "Nobody can be invited yet: passkeys need a public address with a host name and HTTPS, not a bare IP address or plain HTTP. Ask the operator to set one.",
  passkeysHelpLink: "How to do that",
  localhostOnly: "This site has no public address, so links open only on its own machine.",
  oneAdministrator: "Only one administrator has a passkey. Invite a second, who can help if that passkey is lost.",
  none: "Nobody has been invited yet.",
  unnamed: "First administrator",
  you: "you",
  invite: "Invite a person",
  name: "Name",
  nameHint: "As colleagues know them.",
  roles: "Roles",
  rolesHint: "Somebody who only certifies files, or only approves, such as a judge, needs none.",
  jobs: {
    registrar: "For a clerk or recorder",
    custodian: "For whoever manages evidence or archives",
    reader: "For a detective or prosecutor",
    creator: "For whoever scans or uploads",
    auditor: "For an auditor or inspector",
    administrator: "For IT staff or the head of the office",
  },
  limitToRegister: (role: string): string => `${role} for only some registers`,
  caseNumber: "Only one case: its number",
  caseHint: "They see that case’s exhibits, and no others. Repeat this for more cases.",
  caseWrong: "Enter the case number, with at most 60 characters.",
  caseUnused: "Choose what they may do in this case with a button below, or clear the number.",
  addInCase: { reader: "Let them read it", custodian: "Let them work on it" },
  limitedRole: (role: string, register: string): string => `${role}, only: ${register}`,
  submit: "Create the link",
  link: {
    heading: "Invitation",
    text: "Give it to this person alone: whoever uses it first gets their access. It is not shown again, and works once, until",
    label: "QR code with the invitation",
    done: "I have passed it on",
  },
  states: {
    invited: "Has no passkey yet. The link works until",
    expired: "Has no passkey, and needs a new link.",
    active: "Has a passkey. Invited on",
    left: "Left on",
  },
  providerUser: "Uses single sign-on, which gives the roles. First signed in on",
  invitedPeople: "This person let these people in, who keep their access. Check that you know them:",
  readmit: {
    label: "Is back",
    title: "May this person sign in again?",
    text: "Single sign-on gives their roles at the next sign-in. What ended when they left stays ended.",
  },
  officeStates: {
    held: "in office",
    joining: "appointment awaits approval",
    leaving: "removal awaits approval",
    stale: "an ended passkey is still in office",
  },
  changeRoles: {
    label: "Change roles",
    title: "Change the roles?",
    text: "They count at once, also in open sessions.",
  },
  newLink: { label: "New link", title: "Create a new link?", text: "The earlier link stops working." },
  lostPasskey: {
    label: "Lost passkey",
    title: "End this passkey?",
    text: "It can no longer sign in, read or approve. You get a link for a new one, which is then proposed for the same offices. Make sure that the request comes from this person.",
  },
  leave: {
    label: "Has left",
    title: "Has this person left?",
    text: "Their sessions, roles, signing keys and unused invitations end at once, and their removal from each office is proposed.",
    keys: "These keys are withdrawn; what they signed before stays valid:",
    issuers:
      "A key that neither bears their name nor was asked for on their “Certify a file” page stays in force. If they have one, withdraw it under Signers.",
  },
  theft: {
    question: "Could the lost passkey have been stolen?",
    no: "No. Their tokens and links to evidence keep working.",
    yes: "Yes, or I am not sure. End what a thief could have made.",
  },
  successor: {
    first: "First appoint a successor under “Change who is in office”. This person can leave once that is approved.",
    urgent: "Their access must end now, without a successor",
    missing: "A register now needs this person’s approval, so they have not left.",
  },
  givenOut: {
    choose:
      "This person gave these out. Keep those that the office’s cameras and programs use: you take over any that need a new owner. What you keep works for anybody with a copy.",
    keep: "Keep it working",
    end: "End it for good",
    hasNew:
      "Nothing was changed. This person has made a new token or link. Choose what becomes of it, and confirm again.",
    cannotKeep:
      "Nothing was changed. You cannot keep a token while you give up your own rights. Ask another administrator to make this change.",
    takenOver:
      "Somebody else has taken these over, so they do not end. If this person may misuse a copy, revoke the token under Roles and tokens:",
    invitations: "These end in any case:",
    kinds: {
      token: "Token",
      certificate: "Certificate",
      "disclosure-link": "Link to disclosed evidence",
      invitation: "Invitation for",
      "enrollment-code": "Code for the device",
    },
  },
  requiredApprover: {
    active: "no change of its offices can be approved without this passkey. While it can still sign, appoint a deputy.",
    ended: "no successor can be approved, because this passkey has ended.",
    waits: {
      holder: "To replace an ended passkey, the operator needs 7 days and the other officers’ approval.",
      key: "To replace an ended passkey, the operator needs 7 days and the recovery key.",
      announcement: "To replace an ended passkey, the operator must give 30 days of public notice.",
      impossible: "An ended passkey can never be replaced, since this register is on a ledger.",
      unknown: "To replace an ended passkey, the operator may need 30 days.",
    },
  },
  formerMembers: (count: number): string => `Have left (${count})`,
  offices: {
    heading: (register: string): string => `Offices: ${register}`,
    firstAppointment: (offices: string): string =>
      `Your appointments count at once, until these are filled: ${offices}. From then on they approve each change, so choose a deputy for each.`,
    approvalNeeded: (offices: string): string =>
      `Each change needs the approval of: ${offices}. They find it when they sign in.`,
    noApprovalNeeded: "Your appointments count at once.",
    nobody: "Nobody",
    add: (office: string): string => `Add a person: ${office}`,
    choose: "Choose…",
    formerKeyOf: (name: string): string => `${name} (ended passkey)`,
    key: (start: string): string => `Somebody who is not on the staff list (key ${start}…)`,
    edit: "Change who is in office",
    publicNotice: "The names of office holders are public, and appear on certificates.",
    appoint: "Appoint",
    propose: "Propose the change",
    pending: "Awaiting approval",
    approveAt:
      "Somebody who cannot sign in, such as a holder who approves their own removal after leaving, approves at",
    errors: {
      POLICY_LOCK_OUT: "Then nobody could ever approve a change: that takes different people. Add another person.",
      POLICY_TOO_LARGE: "Too many changes await approval. Have them decided first.",
    },
  },
  errors: {
    MALFORMED_REQUEST: "Enter a name of up to 64 characters, without colons or brackets.",
    CONFLICT_EXISTS: "Somebody has this name already, or somebody else made a change just now. Reload this page.",
    POLICY_LOCK_OUT: "This is the last administrator. First make somebody else an administrator who has a passkey.",
    POLICY_PASSKEY_ADDRESS: "Passkeys do not work at this site’s address.",
  },
};
