// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {P256} from "@openzeppelin/contracts/utils/cryptography/P256.sol";
import {Approvals} from "./register/Approvals.sol";
import {Needs} from "./register/Needs.sol";
import {Approval, Change, StepContext, Entry, Holder, Record, Sent, Terms} from "./register/Records.sol";
import {Consortium, RegisterRules} from "./register/RegisterRules.sol";

/// @title A register (of land, of births, of court orders) whose records change only with the approvals that its rules
/// require.
/// @notice For each version of a record the contract stores only its hash, called its head. The sender of a step
/// supplies the current records, which must match their heads, and the `Change` with the new records, which the parties
/// have signed. Anybody may send a step. The log's own key must sign too, so every step here is also in the log.
/// @dev `takeStep` in packages/core/src/register/contract is a model of this contract. One test suite compares both
/// with the rules engine.
contract AttestryRegister is Needs {
    /// @dev In the storage slot where `AttestryAnchors` has its roots, so that the same kind of storage proof shows a
    /// record's head.
    /// @custom:storage-location erc7201:attestry.anchors.v1
    struct Heads {
        mapping(bytes32 name => mapping(uint256 version => bytes32 head)) roots;
    }

    bytes32 private constant HEADS_SLOT =
        keccak256(abi.encode(uint256(keccak256("attestry.anchors.v1")) - 1)) & ~bytes32(uint256(0xff));
    bytes32 private constant ADOPTION_TAG = "attestry/register-adoption/v1";
    bytes32 private constant ADMISSION_TAG = "attestry/register-admission/v1";
    bytes32 private constant LIFT_TAG = "attestry/register-lift/v1";

    /// @notice When a step with a notice period was announced, by `keccak256(abi.encode(name, step))`.
    mapping(bytes32 => uint256) public announced;
    /// @dev The applied steps that changed only blocking entries (`stops`), to prevent their replay. Any other step
    /// sets the record's `made` to its own hash, and so no longer matches the record when it is sent again.
    mapping(bytes32 step => bool) private _taken;

    event Taken(bytes32 indexed name, uint256 version, bytes32 step, bytes32 head);
    event Announced(bytes32 indexed name, bytes32 step);

    /// @param consortium_ The `AttestryAnchors` contract, whose members decide about the rules.
    constructor(Consortium consortium_) RegisterRules(consortium_) {}

    /// @notice Checks and applies a step.
    /// @param signedChange The ABI encoding of the `Change` that everybody has signed.
    /// @param records The ABI encodings of the current `Record`s: the step's own, if it exists, and others that the
    /// step closes.
    /// @param approvals Sorted by party, without duplicates.
    function take(
        bytes calldata signedChange,
        bytes[] calldata records,
        Sent calldata sent,
        Approval[] calldata approvals
    ) external {
        StepContext memory context;
        context.before = new Record[](records.length);
        bytes32[] memory heads = new bytes32[](records.length);
        for (uint256 i = 0; i < records.length; i++) {
            Record memory record = abi.decode(records[i], (Record));
            heads[i] = sha256(records[i]);
            if (_heads().roots[record.name][record.version] != heads[i]) revert Refused("VERSION");
            context.before[i] = record;
        }
        (context.change, context.dropped, context.lifts) = (abi.decode(signedChange, (Change)), sent.dropped, sent.lifts);
        context.rule = steps[context.change.step];
        context.hash = _hashOf(sha256(signedChange), sent.rest);
        _readApprovals(context, sent, approvals, heads);
        if (context.rule == 0) revert Refused("STEP");
        _checkStates(context);
        _settle(context);
        _compare(context);
        _checkNeeds(context);
        _checkNotice(context);
        Record[] memory later = context.change.later;
        for (uint256 i = 0; i < later.length; i++) _put(later[i].name, later[i].version, _headOf(later[i]), context.hash);
    }

    /// @notice Runs many calls of this contract. A refused call has no effect, and does not stop the others.
    function takeAll(bytes[] calldata calls) external {
        for (uint256 i = 0; i < calls.length; i++) {
            bytes calldata data = calls[i];
            assembly ("memory-safe") {
                let start := mload(0x40) // scratch memory, which the next call overwrites
                calldatacopy(start, data.offset, data.length)
                let isTaken := call(gas(), address(), 0, start, data.length, 0, 0)
                // A refusal returns a reason. A call that fails without one ran out of gas, so the whole batch reverts.
                if iszero(or(isTaken, returndatasize())) { revert(0, 0) }
            }
        }
    }

    /// @notice Imports records as the log has them. Each is imported once, before its first step here.
    /// @param log The log's signature over `adoptionMessage` of their heads.
    function adopt(Record[] memory records, Terms calldata given, Approval calldata log) external {
        if (uint256(_hashOf(given) ^ terms) >> 64 != 0) revert Refused("RULES");
        bytes32[] memory heads = new bytes32[](records.length);
        for (uint256 i = 0; i < records.length; i++) {
            if (records[i].version != 1 || records[i].made != 0 || records[i].steps != 0) revert Refused("VERSION");
            heads[i] = _headOf(records[i]);
            _put(records[i].name, 1, heads[i], 0);
        }
        if (Approvals.partyOf(log) != given.log) revert Refused("LOG");
        if (!P256.verify(sha256(adoptionMessage(heads)), log.r, log.s, log.x, log.y)) revert Refused("SIGNATURE");
    }

    function adoptionMessage(bytes32[] memory heads) public view returns (bytes memory) {
        return abi.encode(ADOPTION_TAG, block.chainid, address(this), heads);
    }

    /// @notice Announces a step that has a notice period for objections. The period starts now.
    function announce(bytes32 name, bytes32 step) external {
        bytes32 id = keccak256(abi.encode(name, step));
        if (announced[id] != 0) return;
        announced[id] = block.timestamp;
        emit Announced(name, step);
    }

    /// @notice The head of a record's version, or zero.
    function rootAt(bytes32 name, uint256 version) external view returns (bytes32) {
        return _heads().roots[name][version];
    }

    function rootsAt(bytes32[] calldata names, uint256[] calldata versions) external view returns (bytes32[] memory found) {
        found = new bytes32[](names.length);
        for (uint256 i = 0; i < names.length; i++) found[i] = _heads().roots[names[i]][versions[i]];
    }

    /// @dev The hash of the step's CBOR encoding, which is rebuilt here. The constant opens a map of ten members, whose
    /// first has the key "TX" and 60 bytes: chain id (8), contract (20) and the change's hash (32). `rest` is the other
    /// nine members.
    function _hashOf(bytes32 change, bytes calldata rest) private view returns (bytes32) {
        return sha256(abi.encodePacked(hex"aa625458583c", uint64(block.chainid), address(this), change, rest));
    }

    /// @dev Verifies all signatures, and notes the signers in `context`. The log signs an admission: its permission to
    /// apply this step under these rules, to these versions of the records, until `sent.until`. After that time the
    /// outcome cannot change, even if somebody sends the same call again.
    function _readApprovals(StepContext memory context, Sent calldata sent, Approval[] calldata approvals, bytes32[] memory heads) private view {
        uint256 count = approvals.length;
        if (sent.log >= count || block.timestamp > sent.until) revert Refused("LOG");
        (context.signers, context.offices, context.places) = (new bytes32[](count), new uint256[](count), new uint256[](count));
        bytes32 inForce = terms;
        uint256 court = _courtOf(context);
        bytes32 message = Approvals.messageOf(context.hash);
        bool isAdmitted;
        bool isForged;
        bytes32 last;
        for (uint256 i = 0; i < count; i++) {
            Approval calldata approval = approvals[i];
            bytes32 party = Approvals.partyOf(approval);
            if (i > 0 && party <= last) revert Refused("SIGNATURE");
            context.signers[i] = last = party;
            if (approval.place != 0) {
                (context.offices[i], context.places[i]) = (officials[party], approval.place);
                if (context.offices[i] & court != 0) context.isOrdered = true;
            }
            if (i == sent.log) {
                bytes32 admission = sha256(abi.encode(ADMISSION_TAG, context.hash, inForce, sent.until, context.dropped, heads));
                isAdmitted = Approvals.isGood(approval, admission);
            } else if (!_hasApproved(context, sent, approval, i, message)) {
                isForged = true;
            }
        }
        bytes32 given = _hashOf(Terms(context.change.rules, context.signers[sent.log], sent.pageHash));
        if (uint256(given ^ inForce) >> 64 != 0) revert Refused("RULES");
        if (isForged) revert Refused("SIGNATURE");
        if (!isAdmitted) revert Refused("LOG");
    }

    /// @dev The bit of the court's office; 0 if the rules have no court.
    function _courtOf(StepContext memory context) private pure returns (uint256) {
        uint256 office = (context.rule >> 104) & 0xff;
        return office == 0 ? 0 : 1 << office;
    }

    /// @dev A court that overrides blocking entries (`lifts`) includes them in what it signs.
    function _hasApproved(StepContext memory context, Sent calldata sent, Approval calldata approval, uint256 i, bytes32 message) private view returns (bool) {
        bytes32 hash = context.hash;
        if (context.lifts.length > 0 && context.offices[i] & _courtOf(context) != 0) {
            hash = sha256(abi.encode(LIFT_TAG, hash, context.lifts));
            message = Approvals.messageOf(hash);
        }
        if (sent.devices.length > 0 && sent.devices[i].length > 0) {
            message = Approvals.passkeyMessage(hash, sent.devices[i], sent);
            if (message == 0) return false;
        }
        return Approvals.isGood(approval, message);
    }

    function _checkStates(StepContext memory context) private pure {
        (uint256 rule, Record[] memory later, uint256 existing) = (context.rule, context.change.later, context.before.length);
        (uint256 to, uint256 opens) = ((rule >> 16) & 0xff, (rule >> 24) & 0xff);
        if (existing == 0 && rule & 1 == 0) revert Refused("RECORD");
        if (later.length < existing || later.length == 0 || (existing > 1 && later.length == existing)) revert Refused("CHANGE");
        for (uint256 i = 0; i < later.length; i++) {
            uint256 state = existing == 0 && i == 0 ? to : opens;
            if (i < existing) {
                Record memory old = context.before[i];
                if (later[i].name != old.name || later[i].made != old.made) revert Refused("VERSION");
                if ((rule >> old.state) & 1 == 0) revert Refused("STATE");
                state = to == 0 ? old.state : to;
            }
            if (later[i].state != state || state == 0) revert Refused("CHANGE");
        }
        bytes32 replaced = context.change.replaced;
        bool isReplaceable = rule & REPLACES != 0 && (rule & BY_NAME == 0 || uint256(replaced) >> 224 == 0);
        if (replaced != 0 && !isReplaceable) revert Refused("PARTY");
        if (context.change.keeps != 0 && (to | opens | uint256(replaced)) != 0) revert Refused("CHANGE");
    }

    /// @dev Fills in the fields of the new records that the ledger computes: version, step hashes and blocking entries.
    function _settle(StepContext memory context) private {
        Change memory change = context.change;
        if (change.keeps != 0) {
            if (_taken[context.hash]) revert Refused("VERSION");
            _taken[context.hash] = true;
        }
        for (uint256 i = 0; i < change.later.length; i++) {
            Record memory next = change.later[i];
            bool isNew = i >= context.before.length;
            if (isNew) {
                (next.version, next.steps) = (0, 0);
            } else {
                next.version = context.before[i].version;
                next.steps = context.before[i].steps;
                if (context.before[i].stops.length > 0) next.stops = _stopsOf(context, i);
            }
            next.version++;
            if (isNew || change.keeps == 0) next.made = context.hash;
            next.steps = sha256(abi.encode(next.steps, context.hash));
            _checkShares(context, next);
        }
    }

    function _stopsOf(StepContext memory context, uint256 place) private view returns (Entry[] memory stops) {
        (Change memory change, Entry[] memory old) = (context.change, context.before[place].stops);
        Entry[] memory added = change.later[place].stops;
        stops = new Entry[](old.length + added.length);
        uint256 count = 0;
        for (uint256 i = 0; i < old.length; i++) {
            Entry memory entry = old[i];
            if (place == 0 && _includes(change.ended, entry.id)) continue;
            bool isOver = entry.until != 0 && entry.until <= block.timestamp;
            bool canDrop = isOver || kinds[entry.kind] & RESERVES != 0;
            if (_includes(context.dropped, entry.id)) {
                if (!canDrop) revert Refused("ENTRY");
                continue;
            }
            if (change.replaced != 0 && entry.party == change.replaced) {
                entry = Entry(change.applicant, entry.id, entry.kind, entry.rank, entry.amount, entry.until);
            }
            stops[count++] = entry;
        }
        for (uint256 i = 0; i < added.length; i++) stops[count++] = added[i];
        assembly ("memory-safe") {
            mstore(stops, count)
        }
    }

    function _checkShares(StepContext memory context, Record memory record) private pure {
        Holder[] memory holders = record.holders;
        (uint256 sum, bytes32 last) = (0, 0);
        for (uint256 i = 0; i < holders.length; i++) {
            if (holders[i].party <= last) revert Refused("PARTY");
            if (holders[i].parts == 0) revert Refused("SHARES");
            last = holders[i].party;
            sum += holders[i].parts;
        }
        // `whole` is the shares' denominator. `_compareHolders` multiplies by it, so 0 would hide a holder's loss.
        if (record.whole == 0 || record.whole >> 128 != 0) revert Refused("SHARES");
        if (sum != record.whole && (sum != 0 || _isHeld(context, record.state))) revert Refused("SHARES");
    }

    /// @dev Uses the ledger's own clock, so that a compromised notary cannot shorten the time to object.
    function _checkNotice(StepContext memory context) private view {
        if (block.timestamp < context.change.notice) revert Refused("NOTICE");
        uint256 notice = ((context.rule >> 72) & 0xffff) * 1 days;
        if (notice == 0) return;
        uint256 since = announced[keccak256(abi.encode(context.change.later[0].name, context.hash))];
        if (since == 0 || block.timestamp < since + notice) revert Refused("NOTICE");
    }

    function _headOf(Record memory record) private pure returns (bytes32) {
        return sha256(abi.encode(record));
    }

    function _put(bytes32 name, uint256 version, bytes32 head, bytes32 step) private {
        mapping(uint256 => bytes32) storage history = _heads().roots[name];
        if (history[version] != 0) revert Refused(version == 1 ? bytes32("NUMBER") : bytes32("VERSION"));
        history[version] = head;
        emit Taken(name, version, step, head);
    }

    function _heads() private pure returns (Heads storage heads) {
        bytes32 slot = HEADS_SLOT;
        assembly ("memory-safe") {
            heads.slot := slot
        }
    }
}
