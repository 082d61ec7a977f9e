/** English words of the section `people` of the page `admin`. */
import { words as work } from "./register-work.ts";

export const words = {
  work: work as typeof work,
  intro:
    "Staff sign in with a passkey. A role sets what they may see and do here. A position lets them approve changes in a register.",
  noPasskeys:
    "No one can be invited yet: passkeys need a public URL with a host name and HTTPS, not a bare IP address or plain HTTP. Ask the operator to set one.",
  passkeysHelpLink: "How to do that",
  localhostOnly: "This site has no public URL, so links open only on the server itself.",
  oneAdministrator: "Only one administrator has a passkey. Invite a second, who can help if that passkey is lost.",
  none: "No one has been invited yet.",
  unnamed: "First administrator",
  you: "you",
  invite: "Invite a person",
  name: "Name",
  nameHint: "As colleagues know them.",
  roles: "Roles",
  rolesHint: "No role is needed to certify files, or to approve changes (as a judge does).",
  jobs: {
    registrar: "For a clerk or recorder",
    custodian: "For someone who manages evidence or archives",
    reader: "For a detective or prosecutor",
    creator: "For someone who scans or uploads",
    auditor: "For an auditor or inspector",
    administrator: "For IT staff or the head of the agency",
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
    text: "Give the link only to this person, because the first person to use it gets the access. It is not shown again, and works once, until",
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
  invitedPeople: "This person invited the people below, who keep their access. Check that you know them:",
  readmit: {
    label: "Has returned",
    title: "May this person sign in again?",
    text: "Single sign-on gives their roles at the next sign-in. Anything revoked when they left stays revoked.",
  },
  officeStates: {
    held: "appointed",
    joining: "appointment awaits approval",
    leaving: "removal awaits approval",
    stale: "a revoked passkey is still appointed",
  },
  changeRoles: {
    label: "Change roles",
    title: "Change the roles?",
    text: "The new roles apply immediately, even in open sessions.",
  },
  newLink: { label: "New link", title: "Create a new link?", text: "The earlier link stops working." },
  lostPasskey: {
    label: "Lost passkey",
    title: "Revoke this passkey?",
    text: "It can no longer sign in, read or approve. You get a link for a new one, which is then proposed for the same positions. Make sure that the request comes from this person.",
  },
  leave: {
    label: "Has left",
    title: "Has this person left?",
    text: "Their sessions, roles, signing keys and unused invitations are revoked immediately. Their removal from each position is proposed for approval.",
    keys: "These keys are revoked; what they signed before stays valid:",
    issuers:
      "A key stays in force if it does not have their name and was not requested on their “Certify a file” page. If they have such a key, revoke it under Signers.",
  },
  theft: {
    question: "Could the lost passkey have been stolen?",
    no: "No. Their tokens and links to evidence keep working.",
    yes: "Yes, or I am not sure. Revoke anything that a thief could have created.",
  },
  successor: {
    first: "First appoint a successor under “Change appointments”. This person can leave once that is approved.",
    urgent: "Their access must end now, without a successor",
    missing: "A register now needs this person’s approval, so they were not marked as having left.",
  },
  givenOut: {
    choose:
      "This person created the items below. Keep those that the agency’s cameras and programs use. You take over any that need a new owner. Anything that you keep works for anyone who has a copy.",
    keep: "Keep it working",
    end: "Revoke it permanently",
    hasNew:
      "Nothing was changed. This person has created a new token or link. Choose whether to keep it, and confirm again.",
    cannotKeep:
      "Nothing was changed. You cannot keep a token while you give up your own rights. Ask another administrator to make this change.",
    takenOver:
      "Someone else has taken these over, so they are not revoked. If this person may misuse a copy, revoke the token under Roles and tokens:",
    invitations: "These are always revoked:",
    kinds: {
      token: "Token",
      certificate: "Certificate",
      "disclosure-link": "Link to disclosed evidence",
      invitation: "Invitation for",
      "enrollment-code": "Code for the device",
    },
  },
  requiredApprover: {
    active:
      "no change of appointments can be approved without this passkey. While it can still sign, appoint a deputy.",
    ended: "no successor can be approved, because this passkey was revoked.",
    waits: {
      holder: "To replace a revoked passkey, the operator needs 7 days and the other officers’ approval.",
      key: "To replace a revoked passkey, the operator needs 7 days and the recovery key.",
      announcement: "To replace a revoked passkey, the operator must give 30 days of public notice.",
      impossible: "A revoked passkey can never be replaced, because this register is on a ledger.",
      unknown: "To replace a revoked passkey, the operator may need 30 days.",
    },
  },
  formerMembers: (count: number): string => `Have left (${count})`,
  offices: {
    heading: (register: string): string => `Positions: ${register}`,
    firstAppointment: (offices: string): string =>
      `Your appointments take effect immediately until these positions are filled: ${offices}. After that, their holders approve each change, so choose a deputy for each.`,
    approvalNeeded: (offices: string): string =>
      `Each change needs the approval of: ${offices}. They see the request when they sign in.`,
    noApprovalNeeded: "Your appointments take effect immediately.",
    nobody: "No one",
    add: (office: string): string => `Add a person: ${office}`,
    choose: "Choose…",
    formerKeyOf: (name: string): string => `${name} (revoked passkey)`,
    key: (start: string): string => `Someone who is not on the staff list (key ${start}…)`,
    edit: "Change appointments",
    publicNotice: "The names of appointed people are public, and appear on certificates.",
    appoint: "Appoint",
    propose: "Propose the change",
    pending: "Awaiting approval",
    approveAt: "Someone who cannot sign in, such as a holder who approves their own removal after leaving, approves at",
    errors: {
      POLICY_LOCK_OUT:
        "No change could ever be approved, because approval requires different people. Add another person.",
      POLICY_TOO_LARGE: "Too many changes await approval. They must be approved or refused first.",
    },
  },
  errors: {
    MALFORMED_REQUEST: "Enter a name of up to 64 characters, without colons or brackets.",
    CONFLICT_EXISTS: "Someone has this name already, or someone else made a change just now. Reload this page.",
    POLICY_LOCK_OUT:
      "This is the last administrator. First give the administrator role to someone else who has a passkey.",
    POLICY_PASSKEY_ADDRESS: "Passkeys do not work at this site’s URL.",
  },
};
