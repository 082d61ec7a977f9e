// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// What a register's contract is told. docs/format/register.md says what each member means.

struct Holder {
    bytes32 party;
    uint256 parts;
}

struct Entry {
    bytes32 party;
    uint256 id;
    uint256 kind;
    uint256 rank;
    uint256 amount;
    uint256 until;
}

/// @notice Its head is the SHA-256 of its ABI encoding.
struct Record {
    bytes32 name;
    uint256 version;
    bytes32 made;
    bytes32 steps;
    uint256 state;
    uint256 whole;
    Holder[] holders;
    Entry[] rights;
    Entry[] stops;
}

/// @notice What everybody who approves a step signs the hash of.
struct Change {
    bytes32 rules;
    uint256 step;
    bytes32 applicant;
    bytes32 replaced;
    uint256 keeps;
    uint256 notice;
    uint256 lapse;
    uint256[] ended;
    Record[] later;
}

/// @notice What holds for all steps: the hash of the rules' terms, the log whose key lets steps in, and keccak256 of the host's SHA-256 and the
/// origin of the page where passkeys sign.
struct Terms {
    bytes32 rules;
    bytes32 log;
    bytes32 page;
}

/// @notice `log`: the place of the log's own among the approvals. `until`: how long its signature is good, in seconds of Unix time. `pageHash`: as in
/// `Terms`. `dropped`: stops that are over, and reservations that have served. `lifts`: entries that the court lets the step pass, which its
/// signature says too. `rest`: the signed step's bytes behind what it says to the contract. The last three are empty where no passkey has signed: the
/// hash of the page's host, its origin, and for each approval nothing for a plain key, or the 5 bytes of flags and counter and what the client
/// data say behind the origin.
struct Sent {
    uint256 log;
    uint256 until;
    bytes32 pageHash;
    uint256[] dropped;
    uint256[] lifts;
    bytes rest;
    bytes32 host;
    string page;
    bytes[] devices;
}

/// @notice A P-256 key and its signature, with s in the lower half of its range. `place`: 0 for who acts in no office, 1 for an official, and
/// 2 more than its place among the rule's needs for who fills that one.
struct Approval {
    bytes32 x;
    bytes32 y;
    bytes32 r;
    bytes32 s;
    uint256 place;
}

/// @dev All that is known of a step while it is decided.
struct StepContext {
    Change change;
    Record[] before;
    uint256[] dropped;
    uint256[] lifts;
    uint256 rule;
    bytes32 hash;
    bytes32[] signers;
    uint256[] offices;
    uint256[] places;
    bool isOrdered;
    bool hasLosers; // who have not signed
    bool hasTakers; // who have not signed
}
