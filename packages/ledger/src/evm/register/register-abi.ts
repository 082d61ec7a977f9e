/** The part of the `AttestryRegister` contract's ABI that the driver uses, typed. */
import { type ParseAbi, parseAbi } from "viem";

const signatures = [
  "constructor(address consortium_)",
  "struct Holder { bytes32 party; uint256 parts; }",
  "struct Entry { bytes32 party; uint256 id; uint256 kind; uint256 rank; uint256 amount; uint256 until; }",
  "struct Record { bytes32 name; uint256 version; bytes32 made; bytes32 steps; uint256 state; uint256 whole; Holder[] holders; Entry[] rights; Entry[] stops; }",
  "struct Terms { bytes32 rules; bytes32 log; bytes32 page; }",
  "struct Sent { uint256 log; uint256 until; bytes32 pageHash; uint256[] dropped; uint256[] lifts; bytes rest; bytes32 host; string page; bytes[] devices; }",
  "struct Approval { bytes32 x; bytes32 y; bytes32 r; bytes32 s; uint256 place; }",
  "struct Official { bytes32 party; uint256 offices; }",
  "struct Rules { uint256 version; Terms terms; uint256[] steps; uint256[] kinds; Official[] officials; }",
  "function take(bytes signedChange, bytes[] records, Sent sent, Approval[] approvals)",
  "function takeAll(bytes[] calls)",
  "function adopt(Record[] records, Terms terms, Approval log)",
  "function announce(bytes32 name, bytes32 step)",
  "function approveRules(Rules rules)",
  "function rootAt(bytes32 name, uint256 version) view returns (bytes32)",
  "function rootsAt(bytes32[] names, uint256[] versions) view returns (bytes32[] found)",
  "function rulesHash() view returns (bytes32)",
  "function rulesVersion() view returns (uint256)",
  "function consortium() view returns (address)",
  "event Taken(bytes32 indexed name, uint256 version, bytes32 step, bytes32 head)",
  "event RulesInForce(uint256 version, Rules rules)",
  "error Refused(bytes32 reason)",
  "error NotAMember(address account)",
  "error RulesNotNewer(uint256 version)",
  "error RulesAltered()",
] as const;

export const abi: ParseAbi<typeof signatures> = parseAbi(signatures);
