// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Terms} from "./Records.sol";

interface Consortium {
    function getMembers() external view returns (address[] memory);
}

/// @title A register's rules, loaded from its rule file, and who may change them: more than half of the anchors' members.
abstract contract RegisterRules {
    struct Official {
        bytes32 party;
        uint256 offices;
    }

    /// @notice A rule file as 256-bit words, as `ruleTable` in packages/ledger/src/evm/register encodes it.
    struct Rules {
        uint256 version;
        Terms terms;
        uint256[] steps;
        uint256[] kinds;
        Official[] officials;
    }

    // The bits of a step's word. 0-15: the states that it starts from (bit 0: a new record). 16-23: its next state.
    // 24-31: the state of the records that it opens. 32-47: the kinds of entries that it adds. 48-63: the kinds that it
    // ends. 64-71: the flags below. 72-87: days of notice. 88-103: the states in which a record has holders. 104-111:
    // the court's office (0: none). From 128: two bytes for each need.
    uint256 internal constant MOVES = 1 << 64;
    uint256 internal constant RANKS = 1 << 65;
    uint256 internal constant REPLACES = 1 << 66;
    uint256 internal constant BY_NAME = 1 << 67;
    uint256 internal constant LEAVES_JOINT = 1 << 68;

    uint256 internal constant MOST_KINDS = 16;

    // The word of a kind of entry: a bit for each step that it blocks, and flags.
    uint256 internal constant STOPS_ALL = 1 << 128;
    uint256 internal constant BURDENS = 1 << 129;
    uint256 internal constant RESERVES = 1 << 130;
    uint256 internal constant UNLESS_HOLDER = 1 << 131;
    uint256 internal constant UNLESS_ORDER = 1 << 132;

    /// @notice The contract whose members decide about the rules.
    Consortium public consortium;
    /// @notice The version of the rule file in force; 0 before the first.
    uint256 public rulesVersion;
    /// @notice Identifies the rules in force: the first 24 bytes of the keccak256 of their `Terms`, and their version.
    bytes32 public terms;
    /// @notice keccak256 of the `Rules` in force.
    bytes32 public rulesHash;
    mapping(uint256 step => uint256) public steps;
    mapping(uint256 kind => uint256) public kinds;
    /// @notice The offices that somebody holds, a bit for each.
    mapping(bytes32 party => uint256) public officials;
    bytes32[] private _parties;
    uint256 private _steps;
    /// @dev A signature made for these terms is valid whenever they are in force, so their table must never differ.
    mapping(bytes32 terms => bytes32 words) private _words;
    mapping(bytes32 proposal => mapping(address member => bool)) private _approved;

    event RulesApproved(bytes32 indexed proposal, address indexed member, uint256 version);
    event RulesInForce(uint256 version, Rules rules);

    error NotAMember(address account);
    error RulesNotNewer(uint256 version);
    /// @notice The same terms were in force before with a different table.
    error RulesAltered();

    constructor(Consortium consortium_) {
        consortium = consortium_;
    }

    /// @notice Approves rules for the sending member; they are in force once more than half of the present members have.
    function approveRules(Rules calldata rules) external {
        if (rules.version <= rulesVersion || rules.version > type(uint64).max) revert RulesNotNewer(rules.version);
        bytes32 proposal = keccak256(abi.encode(rules));
        _approved[proposal][msg.sender] = true;
        emit RulesApproved(proposal, msg.sender, rules.version);
        address[] memory members = consortium.getMembers();
        uint256 approvals;
        bool isMember;
        for (uint256 i = 0; i < members.length; i++) {
            if (members[i] == msg.sender) isMember = true;
            if (_approved[proposal][members[i]]) approvals++;
        }
        if (!isMember) revert NotAMember(msg.sender);
        if (approvals * 2 > members.length) _load(rules);
    }

    function _hashOf(Terms memory given) internal pure returns (bytes32) {
        return keccak256(abi.encode(given)) & ~bytes32(uint256(type(uint64).max));
    }

    function _load(Rules calldata rules) private {
        bytes32 words = keccak256(abi.encode(rules.steps, rules.kinds));
        bytes32 known = _words[rules.terms.rules];
        if (known != 0 && known != words) revert RulesAltered();
        _words[rules.terms.rules] = words;
        rulesVersion = rules.version;
        rulesHash = keccak256(abi.encode(rules));
        terms = _hashOf(rules.terms) | bytes32(uint256(uint64(rules.version)));
        for (uint256 i = rules.steps.length; i < _steps; i++) delete steps[i];
        _steps = rules.steps.length;
        for (uint256 i = 0; i < rules.steps.length; i++) steps[i] = rules.steps[i];
        for (uint256 i = 0; i < rules.kinds.length; i++) kinds[i] = rules.kinds[i];
        for (uint256 i = 0; i < _parties.length; i++) delete officials[_parties[i]];
        delete _parties;
        for (uint256 i = 0; i < rules.officials.length; i++) {
            _parties.push(rules.officials[i].party);
            officials[rules.officials[i].party] = rules.officials[i].offices;
        }
        emit RulesInForce(rules.version, rules);
    }
}
