// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StepContext, Entry, Holder, Record} from "./Records.sol";
import {RegisterRules} from "./RegisterRules.sol";

/// @title Compares records before and after a step: who loses, who gains, and whether the step's rule allows that
/// change.
abstract contract Comparison is RegisterRules {
    /// @notice The step is refused. The reasons are those of docs/format/register.md, plus LOG and SIGNATURE.
    error Refused(bytes32 reason);

    uint256 private constant UNKNOWN_AMOUNT = type(uint64).max;
    uint256 private constant MIXED = type(uint256).max;

    function _hasSigned(StepContext memory context, bytes32 party) internal pure returns (bool) {
        for (uint256 i = 0; i < context.signers.length; i++) {
            if (context.signers[i] == party) return true;
        }
        return false;
    }

    function _includes(uint256[] memory ids, uint256 id) internal pure returns (bool) {
        for (uint256 i = 0; i < ids.length; i++) {
            if (ids[i] == id) return true;
        }
        return false;
    }

    function _isHeld(StepContext memory context, uint256 state) internal pure returns (bool) {
        return (context.rule >> (88 + state)) & 1 == 1;
    }

    /// @dev Compares each old record with its next version, and with the successors that the step opens.
    function _compare(StepContext memory context) internal view {
        Record[] memory later = context.change.later;
        uint256 existing = context.before.length;
        for (uint256 i = 0; i < existing; i++) {
            bool isGone = _isHeld(context, context.before[i].state);
            for (uint256 j = i; j < later.length; j = j < existing ? existing : j + 1) {
                if (_isHeld(context, later[j].state)) isGone = false;
                _compareHolders(context, i, j);
                _compareEntries(context, i, j, true);
                _compareEntries(context, i, j, false);
            }
            if (isGone) _loseAll(context, i);
        }
        for (uint256 j = 0; j < later.length; j++) {
            _checkAdded(context, j, true);
            _checkAdded(context, j, false);
        }
    }

    function _entries(Record memory record, bool areRights) internal pure returns (Entry[] memory) {
        return areRights ? record.rights : record.stops;
    }

    /// @dev Whether the entry is still in force. Removing an expired entry is no loss to anybody.
    function _counts(StepContext memory context, Entry memory entry, bool isRight) internal view returns (bool) {
        if (entry.until != 0 && entry.until <= block.timestamp) return false;
        if (!isRight) for (uint256 i = 0; i < context.dropped.length; i++) if (context.dropped[i] == entry.id) return false;
        return true;
    }

    /// @dev The entry's index in the list, or the list's length if it is not there.
    function _find(Entry[] memory list, uint256 id) internal pure returns (uint256 place) {
        while (place < list.length && list[place].id != id) place++;
    }

    function _lose(StepContext memory context, bytes32 party) private pure {
        if (party != 0 && !context.hasLosers && !_hasSigned(context, party)) context.hasLosers = true;
    }

    function _loseAll(StepContext memory context, uint256 i) private view {
        _loseHolders(context, i);
        for (uint256 list = 0; list < 2; list++) {
            Entry[] memory entries = _entries(context.before[i], list == 0);
            for (uint256 k = 0; k < entries.length; k++) {
                if (_counts(context, entries[k], list == 0)) _lose(context, entries[k].party);
            }
        }
    }

    function _loseHolders(StepContext memory context, uint256 i) private pure {
        Holder[] memory holders = context.before[i].holders;
        for (uint256 k = 0; k < holders.length; k++) _lose(context, holders[k].party);
    }

    /// @dev Walks through both lists together; each is sorted by party.
    function _compareHolders(StepContext memory context, uint256 i, uint256 j) private pure {
        (Record memory old, Record memory next) = (context.before[i], context.change.later[j]);
        (Holder[] memory a, Holder[] memory b) = (old.holders, next.holders);
        (uint256 k, uint256 l) = (0, 0);
        while (k < a.length || l < b.length) {
            bool isOld = l == b.length || (k < a.length && a[k].party <= b[l].party);
            bytes32 party = isOld ? a[k].party : b[l].party;
            uint256 had = isOld ? a[k++].parts * next.whole : 0;
            uint256 has = l < b.length && b[l].party == party ? b[l++].parts * old.whole : 0;
            if (had == has) continue;
            if (i == j) _checkMove(context, party, has < had);
            if (has < had) _lose(context, party);
            else if (!_hasSigned(context, party)) context.hasTakers = true;
        }
    }

    function _checkMove(StepContext memory context, bytes32 party, bool isLess) private pure {
        uint256 rule = context.rule;
        if (context.change.keeps != 0 || rule & MOVES == 0) revert Refused("CHANGE");
        bytes32 mover = isLess ? context.change.replaced : context.change.applicant;
        if (rule & REPLACES != 0 && party != mover) revert Refused("PARTY");
        if (rule & LEAVES_JOINT != 0) revert Refused("JOINT");
    }

    function _compareEntries(StepContext memory context, uint256 i, uint256 j, bool areRights) private view {
        Entry[] memory a = _entries(context.before[i], areRights);
        Entry[] memory b = _entries(context.change.later[j], areRights);
        bool areRightsFixed = areRights && context.change.keeps != 0;
        for (uint256 k = 0; k < a.length; k++) {
            Entry memory entry = a[k];
            uint256 place = _find(b, entry.id);
            if (place < b.length) {
                _checkSame(context, entry, b[place], areRightsFixed);
                bool isSunk = entry.rank != 0 && (context.before.length > 1 || _hasMoreAhead(a, entry, b, b[place].rank));
                if (isSunk && _counts(context, entry, areRights)) _lose(context, entry.party);
            } else if (_counts(context, entry, areRights)) {
                if (areRightsFixed || (context.rule >> (48 + entry.kind)) & 1 == 0) revert Refused("CHANGE");
                _lose(context, entry.party);
            }
        }
        for (uint256 k = 0; k < b.length; k++) {
            bool isNew = _find(a, b[k].id) == a.length;
            if (isNew && kinds[b[k].kind] & (BURDENS | STOPS_ALL) != 0) _loseHolders(context, i);
        }
    }

    function _checkSame(StepContext memory context, Entry memory old, Entry memory next, bool areRightsFixed) private pure {
        bool isReplaced = context.change.replaced != 0 && old.party == context.change.replaced && next.party == context.change.applicant;
        bool isRanked = old.rank == next.rank || (!areRightsFixed && (context.rule & RANKS != 0 || (context.rule >> 24) & 0xff != 0));
        bool isSame = old.kind == next.kind && old.amount == next.amount && old.until == next.until;
        if (!isSame || !isRanked || (old.party != next.party && !isReplaced)) revert Refused("CHANGE");
    }

    /// @dev Whether the charges that now rank ahead of this one add up to more than those that did before.
    function _hasMoreAhead(Entry[] memory a, Entry memory entry, Entry[] memory b, uint256 rank) private view returns (bool) {
        (uint256 had, uint256 has, uint256 currency, bool isNew) = (0, 0, 0, false);
        for (uint256 k = 0; k < b.length; k++) {
            if (b[k].rank == 0 || b[k].rank >= rank) continue;
            has += b[k].amount & UNKNOWN_AMOUNT;
            currency = _together(currency, b[k].amount);
            uint256 place = _find(a, b[k].id);
            if (place == a.length || a[place].rank >= entry.rank) isNew = true;
        }
        if (!isNew) return false;
        for (uint256 k = 0; k < a.length; k++) {
            if (a[k].rank == 0 || a[k].rank >= entry.rank) continue;
            if (a[k].until != 0 && a[k].until <= block.timestamp) continue;
            had += a[k].amount & UNKNOWN_AMOUNT;
            currency = _together(currency, a[k].amount);
        }
        return currency == MIXED || has > had;
    }

    /// @dev Returns the common currency plus 1, or MIXED if the amounts cannot be compared: one is not public, or their
    /// currencies differ.
    /// @param currency The currency of the amounts so far, plus 1; 0 if there were none.
    function _together(uint256 currency, uint256 amount) private pure returns (uint256) {
        uint256 own = (amount >> 64) + 1;
        return amount & UNKNOWN_AMOUNT == UNKNOWN_AMOUNT || (currency != 0 && currency != own) ? MIXED : own;
    }

    /// @dev Checks the entries that were on none of the records before. Only the step's own record may get new entries.
    function _checkAdded(StepContext memory context, uint256 j, bool areRights) private view {
        Entry[] memory entries = _entries(context.change.later[j], areRights);
        uint256 existing = context.before.length;
        for (uint256 k = 0; k < entries.length; k++) {
            if (_isRepeated(entries, k)) revert Refused("CHANGE");
            bool isKnown = false;
            for (uint256 i = j < existing ? j : 0; i < (j < existing ? j + 1 : existing); i++) {
                Entry[] memory old = _entries(context.before[i], areRights);
                if (_find(old, entries[k].id) < old.length) isKnown = true;
            }
            if (isKnown) continue;
            bool areRightsFixed = areRights && context.change.keeps != 0;
            if (j > 0 || areRightsFixed || !_canAdd(context, entries[k], areRights)) revert Refused("CHANGE");
        }
    }

    /// @dev Whether entry `k` has the id of an earlier entry, or the rank of an earlier charge.
    function _isRepeated(Entry[] memory entries, uint256 k) private pure returns (bool) {
        for (uint256 i = 0; i < k; i++) {
            if (entries[i].id == entries[k].id) return true;
            if (entries[i].rank == entries[k].rank && entries[k].rank != 0) return true;
        }
        return false;
    }

    /// @dev Whether the rule allows adding entries of that kind, and the entry is in the right list.
    function _canAdd(StepContext memory context, Entry memory entry, bool isRight) private view returns (bool) {
        if (entry.kind >= MOST_KINDS || (context.rule >> (32 + entry.kind)) & 1 == 0) return false;
        uint256 kind = kinds[entry.kind];
        bool isStop = kind & BURDENS == 0 && kind & (STOPS_ALL | RESERVES | type(uint128).max) != 0;
        return isStop != isRight && entry.amount >> 88 == 0;
    }
}
