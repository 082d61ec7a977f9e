// biome-ignore-all format: generated
/**
 * The types of the members of some answers. A later notary may add members and codes, so those are not checked.
 * Do not edit: `npm run api-types` writes this file from the server's schemas.
 */
import { v } from "../json/json-schema.ts";

export const membersOfApplicationDocument = (): v.ObjectEntries => ({
  sha256: v.string(),
  size: v.number(),
  addedAt: v.string(),
  signed: v.boolean(),
  state: v.string(),
  name: v.optional(v.string()),
  object: v.optional(v.string()),
});

export const membersOfApplicationPage = (): v.ObjectEntries => ({
  applications: v.array(v.object({
    application: v.number(),
    record: v.string(),
    name: v.string(),
    about: v.optional(v.array(v.string())),
    state: v.string(),
    reason: v.optional(v.string()),
    message: v.string(),
    missing: v.optional(v.array(v.object({
      as: v.string(),
      party: v.optional(v.string()),
      entry: v.optional(v.string()),
      name: v.optional(v.string()),
    }))),
    objections: v.optional(v.array(v.object({
      party: v.string(),
      reason: v.string(),
      lodgedAt: v.string(),
    }))),
    requests: v.optional(v.array(v.object({
      text: v.string(),
      askedAt: v.string(),
      answeredAt: v.optional(v.string()),
    }))),
    reapproval: v.optional(v.object({
      since: v.string(),
      signedVersion: v.number(),
      hasNewRules: v.boolean(),
    })),
    ledgerWait: v.optional(v.object({
      members: v.array(v.string()),
      needed: v.number(),
      command: v.string(),
      message: v.string(),
    })),
    officesTurn: v.optional(v.boolean()),
    until: v.optional(v.string()),
    lodgedAt: v.string(),
    set: v.optional(v.number()),
    signedByApplicant: v.optional(v.boolean()),
    withheld: v.optional(v.boolean()),
    warnings: v.optional(v.array(v.object({
      code: v.string(),
      message: v.string(),
      records: v.optional(v.array(v.string())),
    }))),
  })),
  next: v.optional(v.number()),
  behind: v.optional(v.string()),
});

export const membersOfApplicationState = (): v.ObjectEntries => ({
  application: v.number(),
  record: v.string(),
  name: v.string(),
  about: v.optional(v.array(v.string())),
  state: v.string(),
  reason: v.optional(v.string()),
  message: v.string(),
  missing: v.optional(v.array(v.object({
    as: v.string(),
    party: v.optional(v.string()),
    entry: v.optional(v.string()),
    name: v.optional(v.string()),
  }))),
  objections: v.optional(v.array(v.object({
    party: v.string(),
    reason: v.string(),
    lodgedAt: v.string(),
  }))),
  requests: v.optional(v.array(v.object({
    text: v.string(),
    askedAt: v.string(),
    answeredAt: v.optional(v.string()),
  }))),
  reapproval: v.optional(v.object({
    since: v.string(),
    signedVersion: v.number(),
    hasNewRules: v.boolean(),
  })),
  ledgerWait: v.optional(v.object({
    members: v.array(v.string()),
    needed: v.number(),
    command: v.string(),
    message: v.string(),
  })),
  officesTurn: v.optional(v.boolean()),
  until: v.optional(v.string()),
  lodgedAt: v.string(),
  set: v.optional(v.number()),
  signedByApplicant: v.optional(v.boolean()),
  withheld: v.optional(v.boolean()),
  warnings: v.optional(v.array(v.object({
    code: v.string(),
    message: v.string(),
    records: v.optional(v.array(v.string())),
  }))),
  behind: v.optional(v.string()),
  answers: v.optional(v.array(v.object({
    question: v.string(),
    text: v.string(),
    party: v.string(),
    answeredAt: v.string(),
  }))),
  affects: v.optional(v.array(v.object({
    application: v.number(),
    name: v.string(),
  }))),
  step: v.string(),
  names: v.optional(v.array(v.object({
    party: v.string(),
    name: v.string(),
  }))),
  officialNames: v.optional(v.array(v.string())),
  facts: v.optional(v.array(v.object({
    name: v.string(),
    value: v.string(),
  }))),
  nameAccess: v.optional(v.string()),
  buildsOn: v.optional(v.string()),
  values: v.optional(v.array(v.object({
    salt: v.string(),
    field: v.string(),
    value: v.string(),
  }))),
});

export const membersOfCourtOrder = (): v.ObjectEntries => ({
  number: v.string(),
  hash: v.string(),
  order: v.optional(v.string()),
  state: v.string(),
  records: v.array(v.string()),
  until: v.optional(v.string()),
  reason: v.optional(v.string()),
  resting: v.array(v.string()),
  applications: v.array(v.object({
    application: v.number(),
    record: v.string(),
    name: v.string(),
    about: v.optional(v.array(v.string())),
    state: v.string(),
    reason: v.optional(v.string()),
    message: v.string(),
    missing: v.optional(v.array(v.object({
      as: v.string(),
      party: v.optional(v.string()),
      entry: v.optional(v.string()),
      name: v.optional(v.string()),
    }))),
    objections: v.optional(v.array(v.object({
      party: v.string(),
      reason: v.string(),
      lodgedAt: v.string(),
    }))),
    requests: v.optional(v.array(v.object({
      text: v.string(),
      askedAt: v.string(),
      answeredAt: v.optional(v.string()),
    }))),
    reapproval: v.optional(v.object({
      since: v.string(),
      signedVersion: v.number(),
      hasNewRules: v.boolean(),
    })),
    ledgerWait: v.optional(v.object({
      members: v.array(v.string()),
      needed: v.number(),
      command: v.string(),
      message: v.string(),
    })),
    officesTurn: v.optional(v.boolean()),
    until: v.optional(v.string()),
    lodgedAt: v.string(),
    set: v.optional(v.number()),
    signedByApplicant: v.optional(v.boolean()),
    withheld: v.optional(v.boolean()),
    warnings: v.optional(v.array(v.object({
      code: v.string(),
      message: v.string(),
      records: v.optional(v.array(v.string())),
    }))),
    behind: v.optional(v.string()),
    answers: v.optional(v.array(v.object({
      question: v.string(),
      text: v.string(),
      party: v.string(),
      answeredAt: v.string(),
    }))),
    affects: v.optional(v.array(v.object({
      application: v.number(),
      name: v.string(),
    }))),
    step: v.string(),
    names: v.optional(v.array(v.object({
      party: v.string(),
      name: v.string(),
    }))),
    officialNames: v.optional(v.array(v.string())),
    facts: v.optional(v.array(v.object({
      name: v.string(),
      value: v.string(),
    }))),
    nameAccess: v.optional(v.string()),
    buildsOn: v.optional(v.string()),
    values: v.optional(v.array(v.object({
      salt: v.string(),
      field: v.string(),
      value: v.string(),
    }))),
  })),
  behind: v.optional(v.string()),
});

export const membersOfCustody = (): v.ObjectEntries => ({
  issuer: v.string(),
  earlier: v.optional(v.array(v.object({
    issuer: v.string(),
    until: v.number(),
  }))),
  events: v.array(v.object({
    action: v.string(),
    objectId: v.string(),
    who: v.string(),
    purpose: v.string(),
    time: v.string(),
    entryIndex: v.number(),
    inLog: v.boolean(),
    event: v.string(),
    order: v.optional(v.string()),
    recordClass: v.optional(v.string()),
  })),
  withheld: v.optional(v.array(v.object({
    objectId: v.string(),
    sequence: v.number(),
    time: v.string(),
    entryIndex: v.number(),
    hash: v.string(),
  }))),
});

export const membersOfRegisterProfile = (): v.ObjectEntries => ({
  register: v.string(),
  version: v.number(),
  hash: v.string(),
  text: v.string(),
});

export const membersOfRegisterRecord = (): v.ObjectEntries => ({
  register: v.string(),
  number: v.string(),
  version: v.number(),
  since: v.number(),
  state: v.string(),
  isUnderReview: v.optional(v.boolean()),
  expiredFrom: v.optional(v.string()),
  holders: v.array(v.object({
    name: v.optional(v.string()),
    share: v.string(),
    party: v.string(),
    joint: v.optional(v.number()),
  })),
  entries: v.array(v.object({
    id: v.string(),
    kind: v.string(),
    party: v.optional(v.string()),
    name: v.optional(v.string()),
    text: v.optional(v.string()),
    rank: v.optional(v.number()),
    order: v.optional(v.string()),
    amount: v.optional(v.number()),
    currency: v.optional(v.string()),
    until: v.optional(v.string()),
  })),
  parcels: v.array(v.object({
    number: v.string(),
    area: v.optional(v.number()),
    statedArea: v.optional(v.string()),
  })),
  fields: v.array(v.object({
    name: v.string(),
    digest: v.string(),
    value: v.optional(v.string()),
  })),
  links: v.optional(v.array(v.object({
    kind: v.string(),
    record: v.string(),
    frozen: v.optional(v.boolean()),
    application: v.optional(v.number()),
  }))),
  outline: v.optional(v.unknown()),
  applications: v.array(v.object({
    application: v.number(),
    record: v.string(),
    name: v.string(),
    about: v.optional(v.array(v.string())),
    state: v.string(),
    reason: v.optional(v.string()),
    message: v.string(),
    missing: v.optional(v.array(v.object({
      as: v.string(),
      party: v.optional(v.string()),
      entry: v.optional(v.string()),
      name: v.optional(v.string()),
    }))),
    objections: v.optional(v.array(v.object({
      party: v.string(),
      reason: v.string(),
      lodgedAt: v.string(),
    }))),
    requests: v.optional(v.array(v.object({
      text: v.string(),
      askedAt: v.string(),
      answeredAt: v.optional(v.string()),
    }))),
    reapproval: v.optional(v.object({
      since: v.string(),
      signedVersion: v.number(),
      hasNewRules: v.boolean(),
    })),
    ledgerWait: v.optional(v.object({
      members: v.array(v.string()),
      needed: v.number(),
      command: v.string(),
      message: v.string(),
    })),
    officesTurn: v.optional(v.boolean()),
    until: v.optional(v.string()),
    lodgedAt: v.string(),
    set: v.optional(v.number()),
    signedByApplicant: v.optional(v.boolean()),
    withheld: v.optional(v.boolean()),
    warnings: v.optional(v.array(v.object({
      code: v.string(),
      message: v.string(),
      records: v.optional(v.array(v.string())),
    }))),
  })),
  steps: v.array(v.object({
    version: v.number(),
    name: v.string(),
    application: v.number(),
    lodgedAt: v.string(),
    registeredAt: v.string(),
    entryIndex: v.number(),
    instruments: v.array(v.string()),
    changes: v.optional(v.array(v.object({
      verb: v.string(),
      role: v.string(),
      from: v.optional(v.string()),
      to: v.optional(v.string()),
      share: v.optional(v.string()),
      amount: v.optional(v.number()),
      currency: v.optional(v.string()),
      text: v.optional(v.string()),
      correctedAt: v.optional(v.string()),
    }))),
    corrects: v.optional(v.object({
      application: v.number(),
      isCanceled: v.boolean(),
      set: v.optional(v.number()),
    })),
    canceledBy: v.optional(v.number()),
    represented: v.optional(v.object({
      ground: v.string(),
      office: v.optional(v.string()),
      party: v.optional(v.string()),
    })),
    closed: v.optional(v.array(v.string())),
    opened: v.optional(v.array(v.string())),
  })),
  rules: v.string(),
  behind: v.optional(v.string()),
  decidedBy: v.string(),
  ledger: v.optional(v.object({
    chainId: v.number(),
    contract: v.string(),
    state: v.string(),
    block: v.optional(v.number()),
    made: v.optional(v.string()),
    encoded: v.optional(v.string()),
  })),
});

export const membersOfRegisterRules = (): v.ObjectEntries => ({
  register: v.string(),
  version: v.number(),
  hash: v.string(),
  text: v.string(),
});

export const membersOfRulesChange = (): v.ObjectEntries => ({
  inForce: v.object({
    register: v.string(),
    version: v.number(),
    hash: v.string(),
    text: v.string(),
  }),
  proposal: v.optional(v.object({
    id: v.string(),
    version: v.number(),
    text: v.string(),
    changes: v.array(v.string()),
    approvedBy: v.array(v.string()),
    approvals: v.optional(v.array(v.object({
      key: v.string(),
      signature: v.string(),
      authenticator: v.optional(v.string()),
      client: v.optional(v.string()),
    }))),
    missing: v.array(v.object({
      as: v.string(),
    })),
    ledgerWait: v.optional(v.object({
      members: v.array(v.string()),
      needed: v.number(),
      command: v.string(),
      message: v.string(),
    })),
    proposedAt: v.string(),
    until: v.string(),
  })),
});

export const membersOfRulesProposal = (): v.ObjectEntries => ({
  id: v.string(),
  version: v.number(),
  text: v.string(),
  changes: v.array(v.string()),
  approvedBy: v.array(v.string()),
  approvals: v.optional(v.array(v.object({
    key: v.string(),
    signature: v.string(),
    authenticator: v.optional(v.string()),
    client: v.optional(v.string()),
  }))),
  missing: v.array(v.object({
    as: v.string(),
  })),
  ledgerWait: v.optional(v.object({
    members: v.array(v.string()),
    needed: v.number(),
    command: v.string(),
    message: v.string(),
  })),
  proposedAt: v.string(),
  until: v.string(),
});

export const membersOfUnidentifiedParties = (): v.ObjectEntries => ({
  parties: v.array(v.object({
    record: v.string(),
    party: v.string(),
    name: v.string(),
    sameName: v.boolean(),
    holder: v.boolean(),
    entries: v.array(v.string()),
    place: v.optional(v.string()),
    pending: v.optional(v.number()),
  })),
  more: v.optional(v.boolean()),
  incomplete: v.optional(v.boolean()),
  behind: v.optional(v.string()),
});

export const membersOfVaultObject = (): v.ObjectEntries => ({
  id: v.string(),
  state: v.string(),
  hash: v.string(),
  size: v.number(),
  subject: v.string(),
  privateName: v.optional(v.string()),
  contentType: v.optional(v.string()),
  recordClass: v.string(),
  entryIndex: v.number(),
  storedAt: v.string(),
  retainUntil: v.optional(v.string()),
  holds: v.array(v.string()),
  caseHolds: v.optional(v.array(v.string())),
  erasedAt: v.optional(v.string()),
  isDamaged: v.optional(v.boolean()),
  parts: v.optional(v.array(v.object({
    id: v.string(),
    subject: v.string(),
    privateName: v.optional(v.string()),
    role: v.string(),
  }))),
  paper: v.optional(v.object({
    records: v.array(v.object({
      register: v.string(),
      number: v.string(),
    })),
    isWithheld: v.optional(v.boolean()),
  })),
  partOf: v.optional(v.string()),
  cases: v.optional(v.array(v.object({
    number: v.string(),
    isOpen: v.boolean(),
  }))),
  source: v.optional(v.string()),
  releases: v.optional(v.array(v.string())),
  newerCopy: v.optional(v.string()),
  hasRedactedCopy: v.optional(v.boolean()),
  remaining: v.optional(v.object({
    copies: v.array(v.object({
      id: v.string(),
      subject: v.string(),
      privateName: v.optional(v.string()),
      relation: v.string(),
    })),
    isComplete: v.boolean(),
  })),
  disposalAt: v.optional(v.string()),
  keptByStorage: v.optional(v.boolean()),
});
