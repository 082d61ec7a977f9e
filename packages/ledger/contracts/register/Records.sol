// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// The inputs of a register's contract. docs/format/register.md explains each member.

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

/// @notice A record. Its head is the SHA-256 of its ABI encoding.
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

/// @notice The change of a step. Every approver signs its hash.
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

/// @notice The terms common to all steps: the hash of the rules' terms, the log whose key admits steps, and keccak256
/// of the host's SHA-256 and the origin of the page where passkeys sign.
struct Terms {
    bytes32 rules;
    bytes32 log;
    bytes32 page;
}

/// @notice What the sender adds to a step. `log`: the index of the log's approval. `until`: when the log's signature
/// expires, in seconds of Unix time. `pageHash`: as in `Terms`. `dropped`: blocking entries that have expired, and
/// reservations that were used. `lifts`: blocking entries that the court overrides, which its signature covers too.
/// `rest`: the signed step's bytes after the part for the contract. The last three members are empty if no passkey has
/// signed: the hash of the page's host, its origin, and for each approval either nothing (a plain key) or the 5 bytes
/// of flags and counter followed by the client data after the origin.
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

/// @notice A P-256 key and its signature, with s in the lower half of its range. `place` is 0 for a party that acts in
/// no office, 1 for an official, and 2 + n for the official who fills the rule's need number n.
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
    bool hasLosers; // whether anybody who loses has not signed
    bool hasTakers; // whether anybody who gains has not signed
}
