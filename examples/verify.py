#!/usr/bin/env python3
"""A second verifier of Attestry's proofs, written from docs/format/ alone. It needs Python 3.9, and no network.

    python3 verify.py FILE --trust TRUST.json [--proof FILE.proof] [--now SECONDS] [--in-force] [--json]
    python3 verify.py FOLDER --trust TRUST.json       (a folder that `attestry export` wrote)

It covers plain proofs, witnesses, later statements, status, authority, copies, sealed PDFs, rows, ZIP archives, EVM
anchors, and what is too new in these. Of anything else it says "cannot tell": search for CannotTell.
It skips today's status, as `attestry verify --offline` does. Exit codes: 0 genuine, and nothing in the proof shows that
it has ended; 1 not genuine, or ended; 3 could not be checked; 2 misuse. An archive gets that of its worst document.
With --in-force, a file also needs a recent status proof to get 0.

Parts 1 to 3 are public standards and the reading of bytes. Parts 4 to 7 decide the verdict, in the order of
docs/format/verification.md, part 8 opens archives, and part 9 checks an exported folder.
Bytes that break a rule raise ValueError. No secret is handled, so timing does not matter.
"""

from __future__ import annotations

import argparse
import base64
import functools
import hashlib
import json
import math
import os
import re
import struct
import sys
import time
import unicodedata
import zlib
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable, Iterable, NamedTuple, Tuple, TypeVar

T = TypeVar("T")


class CannotTell(Exception):
    """The verdict depends on something that this program does not cover."""


class TooNew(Exception):
    """versions.md: bytes that are proven have an addition that this program does not know. It names their format."""


def require(condition: object, complaint: str) -> None:
    if not condition:
        raise ValueError(complaint)


def typed(value: object, kind: type[T], size: int | None = None) -> T:
    """The value, if it is exactly of that type and length. Numbers must not be negative."""
    if type(value) is not kind or not isinstance(value, kind):
        raise ValueError(f"expected {kind.__name__}, found {type(value).__name__}")
    require(not isinstance(value, int) or value >= 0, "a number is negative")
    require(size is None or isinstance(value, (bytes, list)) and len(value) == size, f"expected a length of {size}")
    return value


def list_of(value: object, kind: type[T], least: int = 0, most: int = sys.maxsize) -> list[T]:
    require(least <= len(typed(value, list)) <= most, "a list is too short or too long")
    return [typed(item, kind) for item in typed(value, list)]


def pieces(data: bytes, size: int) -> list[bytes]:
    require(len(data) % size == 0, f"expected pieces of {size} bytes")
    return [data[at : at + size] for at in range(0, len(data), size)]


def number(data: bytes) -> int:
    return int.from_bytes(data, "big")


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


# ---- 1. Cryptography ----

Point = Tuple[int, int, int]  # (x, y, z) stands for (x/z, y/z), which spares a division at each step


def multiply(add: Callable[[Point, Point], Point], neutral: Point, factor: int, point: Point) -> Point:
    result = neutral
    for bit in bin(factor)[2:]:
        result = add(result, result)
        if bit == "1":
            result = add(result, point)
    return result


class Curve:
    """y^2 = x^3 + ax + b modulo p, with the generator (x, y) of order n (SEC 1 and SEC 2)."""

    def __init__(self, p: int, a: int, n: int, x: int, y: int) -> None:
        self.p, self.a, self.b, self.n, self.generator = p, a, (y * y - x**3 - a * x) % p, n, (x, y, 1)

    def has(self, x: int, y: int) -> bool:
        return x < self.p and y < self.p and (x**3 + self.a * x + self.b - y * y) % self.p == 0

    def add(self, one: Point, two: Point) -> Point:
        """The formulas that have no special cases (Renes, Costello and Batina, 2016, section 3)."""
        (x1, y1, z1), (x2, y2, z2), p, a, b = one, two, self.p, self.a, self.b
        xx, yy, zz, xy, xz, yz = x1 * x2, y1 * y2, z1 * z2, x1 * y2 + x2 * y1, x1 * z2 + x2 * z1, y1 * z2 + y2 * z1
        s, t, u = (a * xz + 3 * b * zz) % p, (a * xx + 3 * b * xz - a * a * zz) % p, 3 * xx + a * zz
        return (xy * (yy - s) - yz * t) % p, (u * t + (yy + s) * (yy - s)) % p, (yz * (yy + s) + xy * u) % p

    def combine(self, u: int, v: int, x: int, y: int) -> tuple[int, int] | None:
        """u times the generator, plus v times (x, y). None is the point at infinity."""
        one, two = (multiply(self.add, (0, 1, 0), k % self.n, q) for k, q in ((u, self.generator), (v, (x, y, 1))))
        x, y, z = self.add(one, two)
        return (x * pow(z, -1, self.p) % self.p, y * pow(z, -1, self.p) % self.p) if z else None


P256 = Curve(
    2**256 - 2**224 + 2**192 + 2**96 - 1,
    -3,
    0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551,
    0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296,
    0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5,
)
P384 = Curve(
    2**384 - 2**128 - 2**96 + 2**32 - 1,
    -3,
    0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFC7634D81F4372DDF581A0DB248B0A77AECEC196ACCC52973,
    0xAA87CA22BE8B05378EB1C71EF320AD746E1D3B628BA79B9859F741E082542A385502F25DBF55296C3A545E3872760AB7,
    0x3617DE4A96262C6F5D9E98BF9292DC29F8F41DBD289A147CE9DA3113B5F0B8C00A60B1CE1D7E819D7A431D7C90EA0E5F,
)
SECP256K1 = Curve(
    2**256 - 2**32 - 977,
    0,
    0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141,
    0x79BE667EF9DCBBAC55A06295CE870B07029BFCDB2DCE28D959F2815B16F81798,
    0x483ADA7726A3C4655DA4FBFC0E1108A8FD17B448A68554199C47D08FFB10D4B8,
)


@functools.lru_cache(maxsize=256)  # the proofs of a folder share their checkpoints
def ecdsa_holds(curve: Curve, key: bytes, digest: bytes, signature: bytes) -> bool:
    """SEC 1, 4.1.4. The key is x and y, the signature r and s, each as long as the digest."""
    size = len(digest)
    x, y, r, s = number(key[:size]), number(key[size:]), number(signature[:size]), number(signature[size:])
    if len(signature) != 2 * size or not (curve.has(x, y) and 0 < r < curve.n and 0 < s < curve.n):
        return False
    inverse = pow(s, -1, curve.n)
    point = curve.combine(number(digest) * inverse, r * inverse, x, y)
    return point is not None and point[0] % curve.n == r


def recover_address(digest: bytes, seal: bytes) -> bytes | None:
    """SEC 1, 4.1.6: the Ethereum address of the key that made the signature r, s, v."""
    curve, r, s = SECP256K1, number(seal[:32]), number(seal[32:64])
    y = pow(r**3 + 7, (curve.p + 1) // 4, curve.p)
    if len(seal) != 65 or seal[64] > 1 or not (0 < r < curve.n and 0 < s < curve.n and curve.has(r, y)):
        return None
    inverse = pow(r, -1, curve.n)
    key = curve.combine(-number(digest) * inverse, s * inverse, r, y if y % 2 == seal[64] else curve.p - y)
    return None if key is None else keccak(key[0].to_bytes(32, "big") + key[1].to_bytes(32, "big"))[12:]


@functools.lru_cache(maxsize=256)  # the proofs of a folder share their checkpoints
def ed25519_holds(key: bytes, message: bytes, signature: bytes) -> bool:
    """RFC 8032, 5.1.7."""
    p, order = 2**255 - 19, 2**252 + 27742317777372353535851937790883648493
    d = -121665 * pow(121666, -1, p) % p

    def add(one: Point, two: Point) -> Point:
        (x1, y1, z1), (x2, y2, z2) = one, two
        xx, yy, zz = x1 * x2 % p, y1 * y2 % p, z1 * z2 % p
        f, g = (zz * zz - d * xx * yy) % p, (zz * zz + d * xx * yy) % p
        return zz * f * (x1 * y2 + x2 * y1) % p, zz * g * (yy + xx) % p, f * g % p

    def decode(data: bytes) -> Point | None:  # 5.1.3
        sign, y = divmod(int.from_bytes(data, "little"), 2**255)
        square = (y * y - 1) * pow(d * y * y + 1, -1, p) % p
        x = pow(square, (p + 3) // 8, p)
        if x * x % p != square:
            x = x * pow(2, (p - 1) // 4, p) % p
        if y >= p or x * x % p != square or (x == 0 and sign):
            return None
        return (x if x % 2 == sign else p - x), y, 1

    base, a, r = decode(b"\x58" + b"\x66" * 31), decode(key), decode(signature[:32])
    s = int.from_bytes(signature[32:], "little")
    if len(signature) != 64 or base is None or a is None or r is None or s >= order:
        return False
    k = int.from_bytes(hashlib.sha512(signature[:32] + key + message).digest(), "little") % order
    (x1, y1, z1), (x2, y2, z2) = multiply(add, (0, 1, 1), s, base), add(r, multiply(add, (0, 1, 1), k, a))
    return (x1 * z2 - x2 * z1) % p == 0 and (y1 * z2 - y2 * z1) % p == 0


Q = 8380417  # the modulus of ML-DSA
ZETAS = [pow(1753, int(f"{i:08b}"[::-1], 2), Q) for i in range(256)]


def ntt(polynomial: list[int], inverse: bool = False) -> list[int]:
    """FIPS 204, algorithms 41 and 42."""
    w, zetas = list(polynomial), iter(ZETAS[::-1] if inverse else ZETAS[1:])
    for length in sorted((2**i for i in range(8)), reverse=not inverse):
        for start in range(0, 256, 2 * length):
            zeta = next(zetas)
            for j in range(start, start + length):
                a, b = w[j], w[j + length]
                a, b = (a + b, zeta * (b - a)) if inverse else (a + zeta * b, a - zeta * b)
                w[j], w[j + length] = a % Q, b % Q
    return [x * 8347681 % Q for x in w] if inverse else w  # 8347681 is 1/256


@functools.lru_cache(maxsize=256)  # the proofs of a folder share their checkpoints
def ml_dsa_44_holds(key: bytes, message: bytes, signature: bytes) -> bool:
    """FIPS 204, algorithms 3 and 8, with an empty context."""
    gamma1, gamma2, beta, tau, omega = 2**17, (Q - 1) // 88, 78, 39, 80

    def unpack(data: bytes, bits: int) -> list[int]:
        whole = int.from_bytes(data, "little")
        return [(whole >> i * bits) % 2**bits for i in range(len(data) * 8 // bits)]

    if len(signature) != 2420:
        return False
    challenge, hints, ends = signature[:32], signature[2336:2416], [0, *signature[2416:]]
    z = [[gamma1 - x for x in unpack(part, 18)] for part in pieces(signature[32:2336], 576)]
    hinted = [list(hints[ends[i] : ends[i + 1]]) for i in range(4)]  # algorithm 21
    if ends != sorted(ends) or ends[4] > omega or any(hints[ends[4] :]) or any(h != sorted(set(h)) for h in hinted):
        return False
    if any(abs(x) >= gamma1 - beta for part in z for x in part):
        return False
    c, stream = [0] * 256, hashlib.shake_256(challenge).digest(1024)  # algorithm 29
    signs, places = unpack(stream[:8], 1), iter(stream[8:])
    for i in range(256 - tau, 256):
        j = next(place for place in places if place <= i)
        c[i], c[j] = c[j], 1 - 2 * signs[i + tau - 256]
    c, z, w1 = ntt(c), [ntt(part) for part in z], 0
    for row, t1 in enumerate(pieces(key[32:], 320)):  # w = A z - c t1 2^13
        w = [-x * y * 2**13 for x, y in zip(c, ntt(unpack(t1, 10)))]
        for column in range(4):
            drawn = unpack(hashlib.shake_128(key[:32] + bytes([column, row])).digest(1008), 24)  # algorithm 30
            a = [x % 2**23 for x in drawn if x % 2**23 < Q]
            w = [w[i] + a[i] * z[column][i] for i in range(256)]
        for i, x in enumerate(ntt(w, inverse=True)):  # algorithms 36, 40 and 28
            high = (x + gamma2 - 1) // (2 * gamma2)
            if i in hinted[row]:
                high += 1 if x > high * 2 * gamma2 else -1
            w1 |= (high % 44) << 6 * (256 * row + i)
    mu = hashlib.shake_256(hashlib.shake_256(key).digest(64) + b"\0\0" + message).digest(64)
    return hashlib.shake_256(mu + w1.to_bytes(768, "little")).digest(32) == challenge


def keccak(data: bytes) -> bytes:
    """Ethereum's Keccak-256: the permutation of FIPS 202, with the padding 01 in place of SHA-3's 06."""

    def rotate(lane: int, by: int) -> int:
        return (lane << by % 64 | lane >> 64 - by % 64) & 0xFFFFFFFFFFFFFFFF

    padded = bytearray(data + b"\x01" + bytes(-(len(data) + 1) % 136))
    padded[-1] |= 0x80
    a = [0] * 25  # lane (x, y) is at x + 5y
    for block in pieces(bytes(padded), 136):
        a, register = [x ^ y for x, y in zip(a, struct.unpack("<25Q", block + bytes(64)))], 1
        for _ in range(24):
            c = [a[x] ^ a[x + 5] ^ a[x + 10] ^ a[x + 15] ^ a[x + 20] for x in range(5)]  # theta
            a = [a[i] ^ c[(i - 1) % 5] ^ rotate(c[(i + 1) % 5], 1) for i in range(25)]
            x, y, moved = 1, 0, a[1]
            for t in range(24):  # rho and pi
                x, y = y, (2 * x + 3 * y) % 5
                moved, a[x + 5 * y] = a[x + 5 * y], rotate(moved, (t + 1) * (t + 2) // 2)
            a = [a[y + x] ^ ~a[y + (x + 1) % 5] & a[y + (x + 2) % 5] for y in range(0, 25, 5) for x in range(5)]  # chi
            for j in range(7):  # iota
                a[0] ^= (register & 1) << 2**j - 1
                register = (register << 1 ^ (register >> 7) * 0x71) % 256
    return struct.pack("<4Q", *a[:4])


# ---- 2. Encodings and trees ----


@dataclass(frozen=True)
class Wrapped:
    """A CBOR tag, float or simple value. Bare, Python would take 1.0 and true for 1."""

    kind: int | str  # a tag's number, "float" or "simple"
    value: Any


def cbor(value: Any) -> bytes:
    """Deterministic CBOR (RFC 8949, 4.2.1) of the types that proofs have."""

    def head(major: int, n: int) -> bytes:
        if n < 24:
            return bytes([major << 5 | n])
        width = next(i for i in range(4) if n < 256 ** 2**i)
        return bytes([major << 5 | 24 + width]) + n.to_bytes(2**width, "big")

    if isinstance(value, int):
        return head(0, value) if value >= 0 else head(1, -1 - value)
    if isinstance(value, bytes):
        return head(2, len(value)) + value
    if isinstance(value, str):
        return head(3, len(value.encode())) + value.encode()
    if isinstance(value, list):
        return head(4, len(value)) + b"".join(map(cbor, value))
    if isinstance(value, dict):
        return head(5, len(value)) + b"".join(sorted(cbor(key) + cbor(item) for key, item in value.items()))
    if value is None or value.kind == "simple":
        return head(7, 22 if value is None else value.value)
    return head(6, value.kind) + cbor(value.value)


def read_cbor(data: bytes, deterministic: bool = True, floats: bool = False) -> Any:
    """One item and nothing after it. Only a COSE_Sign1 and its headers need not be deterministic."""
    at = 0

    def take(count: int) -> bytes:
        nonlocal at
        at += count
        require(at <= len(data), "the CBOR is cut short")
        return data[at - count : at]

    def item(depth: int) -> Any:
        major, info = divmod(take(1)[0], 32)
        require(depth < 64 and (info < 28 or (info == 31 and major in (4, 5))), "this is no CBOR of a proof")
        argument = take(2 ** (info - 24)) if 24 <= info < 28 else bytes([info])
        n = number(argument)
        if major < 2:
            return -1 - n if major else n
        if major < 4:
            return take(n) if major == 2 else take(n).decode()
        if major == 6:
            return Wrapped(n, item(depth + 1))
        if major == 7 and floats and info > 24:
            return Wrapped("float", struct.unpack(">" + "efd"[info - 25], argument)[0])
        if major == 7:
            require(info in (20, 21, 22), "a CBOR value is not allowed here")
            return None if info == 22 else Wrapped("simple", info)
        items: list[Any] = []
        while data[at : at + 1] != b"\xff" if info == 31 else len(items) < n:
            items.append(item(depth + 1) if major == 4 else (item(depth + 1), item(depth + 1)))
        take(1 if info == 31 else 0)
        return items if major == 4 else without_repeats(items)

    value = item(0)
    require(at == len(data), "bytes follow the CBOR")
    require(not deterministic or cbor(value) == data, "the CBOR is not deterministic")
    return value


def without_repeats(pairs: list[tuple[Any, Any]]) -> dict[Any, Any]:
    require(all(type(key) in (int, str) for key, _ in pairs), "a label is neither a number nor a text")
    require(len(dict(pairs)) == len(pairs), "a name or label is repeated")
    return dict(pairs)


def read_json(data: bytes) -> dict[str, Any]:
    return typed(json.loads(data, object_pairs_hook=without_repeats, parse_constant=int), dict)  # int refuses NaN


def members(value: object, required: str, optional: str = "") -> dict[str, Any]:
    """A map with all the required names, and no others than the optional ones."""
    found = typed(value, dict)
    for name in required.split():
        require(name in found, f"the member {name} is missing")
    for name in found:
        require(name in f"{required} {optional}".split(), f"the member {name} is unknown")
    return found


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def read_base64(text: object, url: bool = False) -> bytes:
    data = (base64.urlsafe_b64decode if url else base64.b64decode)(typed(text, str) + "==")
    require(text == (base64url(data) if url else base64.b64encode(data).decode()), "this is not base64")
    return data


def rlp(value: bytes | list[Any]) -> bytes:
    """Ethereum's encoding of bytes and lists (Yellow Paper, appendix B)."""
    if isinstance(value, bytes) and len(value) == 1 and value[0] < 0x80:
        return value
    base, body = (0x80, value) if isinstance(value, bytes) else (0xC0, b"".join(map(rlp, value)))
    length = len(body).to_bytes(8, "big").lstrip(b"\0")
    return (bytes([base + len(body)]) if len(body) < 56 else bytes([base + 55 + len(length)]) + length) + body


def read_rlp(data: bytes) -> Any:
    def items(rest: bytes, depth: int) -> list[Any]:
        require(depth < 64, "the RLP is nested too deeply")
        found: list[Any] = []
        while rest:
            start, length = (0, 1) if rest[0] < 0x80 else (1, rest[0] % 64)
            if length > 55:
                start, length = length - 54, number(rest[1 : length - 54])
            body = rest[start : start + length]
            found.append(body if rest[0] < 0xC0 else items(body, depth + 1))
            rest = rest[start + length :]
        return found

    found = items(data, 0)
    require(len(found) == 1 and rlp(found[0]) == data, "this is not RLP")
    return found[0]


def log_root(leaf: bytes, index: int, size: int, path: list[bytes]) -> bytes | None:
    """RFC 9162, 2.1.3.2: the root to which an inclusion path leads, if it is one for that index and size."""
    if index >= size:
        return None
    node, last = leaf, size - 1
    for sibling in path:
        if last == 0:
            return None
        if index % 2 or index == last:
            node = sha256(b"\x01" + sibling + node)
            while index and index % 2 == 0:
                index, last = index // 2, last // 2
        else:
            node = sha256(b"\x01" + node + sibling)
        index, last = index // 2, last // 2
    return node if last == 0 else None


def map_proves(root: bytes, key: bytes, value: bytes | None, path: bytes) -> bool:
    """map.md, "The tree": whether the path shows that the key has this value. None means that it is absent."""
    if len(path) < 64 or (len(path) - 64) % 33:
        return not path and value is None and root == sha256(b"")
    node, below = sha256(b"\0" + path[:64]), 256
    for step in pieces(path[64:], 33):
        bit, leaf_bit = (number(k) >> 255 - step[0] & 1 for k in (key, path[:32]))
        if step[0] >= below or bit != leaf_bit:
            return False
        node, below = sha256(b"\x01" + step[:1] + (step[1:] + node if bit else node + step[1:])), step[0]
    return node == root and (path[:32] != key if value is None else path[:64] == key + sha256(value))


def trie_value(root: bytes, key: bytes, nodes: list[bytes]) -> Any:
    """What Ethereum's trie has under the hash of the key (Yellow Paper, appendix D; EIP-1186)."""
    rest, left, child = keccak(key).hex(), list(nodes), root
    while True:
        node: Any = child  # a node below 32 bytes stands in its parent; any other is named by its hash
        if isinstance(child, bytes):
            require(left and keccak(left[0]) == child, "a trie node is missing or wrong")
            node = typed(read_rlp(left.pop(0)), list)
        if len(node) == 17 and rest:
            child, rest = node[int(rest[0], 16)], rest[1:]
            continue
        digits, child = typed(typed(node, list, 2)[0], bytes).hex(), node[1]
        shared = digits[1:] if digits.startswith(("1", "3")) else digits[2:]
        require(digits.startswith(("00", "1", "20", "3")) and rest.startswith(shared), "the trie lacks the key")
        rest = rest[len(shared) :]
        if digits[0] in "23":  # a leaf
            require(not rest and not left, "the trie lacks the key, or a node is left over")
            return read_rlp(typed(child, bytes))


# ---- 3. The formats (README.md) ----

KEY_URI = "urn:ietf:params:oauth:ckt:sha-256:"
SCAN_TYPE = "application/vnd.attestry.guard-scan+json"
ALGORITHMS = {-7: 1, -9: 1, -35: 2, -51: 2, -8: 6, -19: 6}  # each with its COSE curve: P-256, P-384, Ed25519
NOT_COVERED: dict[int | str, str] = {  # labels, in any header
    **dict.fromkeys([33, 34], "certificates"),
    **dict.fromkeys(["attestry/extract", -70001, -70006], "extracts from registers"),
    **dict.fromkeys(["attestry/recording", "attestry/frames", "attestry/redaction"], "recordings"),
    **dict.fromkeys(["attestry/recording-part", "attestry/frames-part"], "clips"),
    **dict.fromkeys([-65601, -65602, -65603, -65604, -65609], "recordings"),
    "attestry/time-stamps": "RFC 3161 time stamps",
    -65620: "changes of a log's keys",
    -65621: "renewals",
}
UNPROTECTED = ["attestry/later", "attestry/anchors", -65630, -65631, -65640, -70007, *NOT_COVERED]
UNPROTECTED += ["c2sp.org/checkpoint", "c2sp.org/checkpoint-after", "c2sp.org/verifier-keys"]
SELECTORS = "[\u180b-\u180d\u180f\ufe00-\ufe0f\U000e0100-\U000e01ef]"
BLANKS = "[\u034f\u115f\u1160\u17b4\u17b5\u2800\u3164\uffa0]|" + SELECTORS  # invisible, though of a visible category


def visible(value: object, most: int = 512, selectors: bool = False) -> str:
    text = typed(value, str)
    rest = re.sub(SELECTORS, "", text) if selectors else text
    categories = set(map(unicodedata.category, rest))
    require(1 <= len(text.encode("utf-16-le")) // 2 <= most, "a text is empty or too long")
    require(not categories & {"Cc", "Cf", "Co", "Cs", "Zl", "Zp"} and not re.search(BLANKS, rest), "invisible text")
    if "Cn" in categories:
        raise CannotTell(f"characters that Unicode {unicodedata.unidata_version} lacks")
    return text


def key_uri(thumbprint: object) -> str:
    return KEY_URI + base64url(typed(thumbprint, bytes, 32))


class Key:
    """A public key, as it is attached under the label 14."""

    def __init__(self, attached: object) -> None:
        key = typed(typed(typed(attached, dict).get(8), dict).get(1), dict)
        if key.get(1) == 3:
            raise CannotTell("RSA keys")
        require((key.get(1), key.get(-1)) in ((2, 1), (2, 2), (1, 6)), "a key is of an unknown kind")
        coordinates = [-2] if key[1] == 1 else [-2, -3]
        self.curve: int = key[-1]
        self.point = b"".join(typed(key.get(label), bytes, 48 if self.curve == 2 else 32) for label in coordinates)
        self.uri = key_uri(sha256(cbor({label: key[label] for label in [1, -1, *coordinates]})))  # RFC 9679


class Signed:
    """A COSE_Sign1 (RFC 9052, 4.2). What is too new in it means nothing until its bytes are proven (versions.md)."""

    understood: list[int | str] = []  # the labels that "crit" may list

    def __init__(self, data: bytes) -> None:
        tagged = read_cbor(data, deterministic=False)
        require(isinstance(tagged, Wrapped) and tagged.kind == 18, "this is no COSE_Sign1")
        protected, unprotected, self.payload, signature = typed(tagged.value, list, 4)
        self.signed_header, self.signature = typed(protected, bytes), typed(signature, bytes)
        self.protected = typed(read_cbor(protected, deterministic=False, floats=True), dict)
        self.unprotected = typed(unprotected, dict)
        require(not self.protected.keys() & self.unprotected.keys(), "a label is in both headers")
        for label in self.unprotected:
            if label not in UNPROTECTED:  # a label that was damaged must not hide what it labels
                differences = [number(cbor(label)) ^ number(cbor(n)) for n in UNPROTECTED if type(n) is int and n < 0]
                require(type(label) is int and all(bin(d).count("1") > 1 for d in differences), "an unknown label")
        for label in [*self.protected, *self.unprotected]:
            if label in NOT_COVERED:
                raise CannotTell(NOT_COVERED[label])
        if self.protected.get(1) in (-257, -37):
            raise CannotTell("RSA signatures")
        self.curve = next((curve for alg, curve in ALGORITHMS.items() if alg == self.protected.get(1)), None)
        critical = typed(self.protected.get(2, []), list)
        require(critical or 2 not in self.protected, "the list of critical labels is empty")
        require(all(label in list(self.protected) for label in critical), "a critical label is missing")
        self.is_too_new = any(label not in self.understood for label in critical)
        self.key = Key(self.unprotected[14]) if 14 in self.unprotected else None

    def is_signed_by(self, key: Key, payload: bytes) -> bool:
        message = cbor(["Signature1", self.signed_header, b"", payload])
        if key.curve != self.curve:
            return False
        if key.curve == 6:
            return ed25519_holds(key.point, message, self.signature)
        curve, digest = (P256, sha256(message)) if key.curve == 1 else (P384, hashlib.sha384(message).digest())
        return ecdsa_holds(curve, key.point, digest, self.signature)


def seconds(value: object) -> int:
    if isinstance(value, Wrapped) and value.kind == "float" and math.isfinite(value.value):
        value = math.floor(value.value)
    return typed(value, int)


class Receipt(Signed):
    """See "Receipt" (RFC 9942)."""

    def __init__(self, data: bytes) -> None:
        super().__init__(data)
        require(self.payload is None and self.curve == 1 and self.protected.get(395) == 1, "this is no receipt")
        claims, header = typed(self.protected.get(15), dict), self.unprotected
        self.kid, self.origin, self.iat = key_uri(self.protected.get(4)), visible(claims.get(1)), seconds(claims.get(6))
        [inclusion] = list_of(typed(header.get(396), dict).get(-1), bytes, 1, 1)
        size, index, path = typed(read_cbor(inclusion), list, 3)
        self.size, self.index = typed(size, int), typed(index, int)
        self.path = [typed(node, bytes, 32) for node in typed(path, list)]
        self.note = Note(header["c2sp.org/checkpoint"]) if "c2sp.org/checkpoint" in header else None
        self.verifier_keys = [read_verifier_key(key) for key in typed(header.get("c2sp.org/verifier-keys", []), list)]
        self.anchors = list_of(header.get("attestry/anchors", []), bytes, 0, 16)


def read_receipts(signed: Signed) -> list[Receipt]:
    """The receipts of a proof file, without those of a later kind of tree or algorithm."""

    def is_later(receipt: Signed) -> bool:
        tree, algorithm = receipt.protected.get(395), receipt.protected.get(1)
        return (type(tree) is int and tree != 1) or (type(algorithm) is int and receipt.curve is None)

    attached = list_of(signed.unprotected[394], bytes, 1, 16) if 394 in signed.unprotected else []
    return [Receipt(data) for data in attached if not is_later(Signed(data))]


def leaf_hash(signed: Signed, signature: bytes) -> bytes:
    """See "Entry"."""
    entry = cbor(Wrapped(18, [signed.signed_header, {}, signed.payload, signature]))
    require(len(entry) < 2**16, "the entry is too long")
    return sha256(b"\0" + entry)


class Statement(Signed):
    """See "Signed statement"."""

    understood = [1, 4, 15, 258, 259, "attestry/relation", "attestry/after", "attestry/hidden"]

    def __init__(self, data: bytes) -> None:
        super().__init__(data)
        header, attached, claims = self.protected, self.unprotected, typed(self.protected.get(15), dict)
        require(self.curve, "the algorithm is unknown")
        require(header.get(258) == -16 and 3 not in header and 3 not in attached, "this is no statement of a SHA-256")
        require(4 not in claims and 5 not in claims, "a statement may not have exp or nbf")
        self.digest, self.kid = typed(self.payload, bytes, 32), key_uri(header.get(4))
        closed = "register:*" if "attestry/hidden" in header else None
        self.iss, self.sub = visible(claims.get(1), 8192), visible(claims.get(2, closed), selectors=True)
        self.iat = seconds(claims[6]) if 6 in claims else None
        content_type = header.get(259, 0)  # a number, like none, is nobody's own
        self.content_type = "" if type(content_type) is int and 0 <= content_type < 2**16 else visible(content_type)
        self.relation, self.target, self.reason = "", b"", ""
        if "attestry/relation" in header:
            try:
                kind, target, reason = typed(header["attestry/relation"], list, 3)
                require(kind in ("supersedes", "revokes") and self.iat is not None, "the relation is unknown")
                self.relation, self.target, self.reason = kind, typed(target, bytes, 32), visible(reason, selectors=True)
            except ValueError:
                self.is_too_new = True
        map_root, also = header.get("attestry/map-root"), header.get("attestry/also")
        self.is_too_new |= isinstance(map_root, list) and len(map_root) > 3
        self.also: list[str] = also if isinstance(also, list) and all(isinstance(x, str) for x in also) else []
        self.after: Tree | None = None
        if "attestry/after" in header:
            origin, size, root = typed(header["attestry/after"], list, 3)
            self.after = Tree(visible(origin), typed(size, int), typed(root, bytes, 32))
            require(size > 0, "the quoted tree is empty")


class Proof(Statement):
    """See "Proof file"."""

    def __init__(self, data: bytes) -> None:
        require(len(data) <= 4 * 2**20, "the proof is larger than 4 MiB")
        super().__init__(data)
        attached, quoted = self.unprotected, "c2sp.org/checkpoint-after"
        self.after_note = Note(attached[quoted]) if quoted in attached else None
        require(self.after or not self.after_note, "there is a note, and no checkpoint is quoted")
        self.is_hidden = "attestry/hidden" in self.protected and -70007 not in attached
        if -70007 in attached:  # register.md, "Papers of closed registers"
            opening = typed(attached[-70007], bytes)
            require(hashlib.sha256(opening).digest() == self.protected.get("attestry/hidden"), "the opening is another's")
            _, subject, also, extract = typed(read_cbor(opening), list, 4)
            if extract is not None:
                raise CannotTell(NOT_COVERED["attestry/extract"])
            self.sub, self.also = visible(subject, selectors=True), [typed(item, str) for item in typed(also, list)]
        self.receipts = read_receipts(self)
        self.is_too_new |= 394 in attached and not self.receipts
        self.later = list_of(attached["attestry/later"], bytes, 1, 16) if "attestry/later" in attached else []
        self.is_listed = -65680 in attached or -65680 in self.protected or bool(re.match(r"Package [0-9a-f]{20}/", self.sub))
        self.status = typed(attached[-65630], bytes) if -65630 in attached else None
        self.operator = typed(attached[-65640], bytes) if -65640 in attached else None

        # The entry's leaf hash and, for ECDSA, that of its twin (r, n - s).
        signatures, half = [self.signature], len(self.signature) // 2
        if self.curve != 6:
            twin = ((P256 if self.curve == 1 else P384).n - number(self.signature[half:])) % 256**half
            signatures.append(self.signature[:half] + twin.to_bytes(half, "big"))
        self.leaves = [leaf_hash(self, signature) for signature in signatures]


class Operator(NamedTuple):
    """A list of the keys with which a notary signs entries."""

    source: str  # the origin in a trust file, or the key that signed an operator statement
    name: str | None
    keys: list[str]


def read_operator(data: bytes) -> Operator:
    """authority.md, "Operator statement"."""
    signed = Signed(data)
    require(signed.protected.get(3) == "application/vnd.attestry.operator+cbor", "this is no operator statement")
    require(list(signed.unprotected) == [14], "the operator statement must have its key attached, and nothing else")
    if signed.key is None or not signed.is_signed_by(signed.key, typed(signed.payload, bytes)):
        raise ValueError("the operator statement is not rightly signed")
    try:
        require(not signed.is_too_new, "a critical label is unknown")
        name, keys = typed(read_cbor(signed.payload), list, 2)
        return Operator(signed.key.uri, None if name is None else visible(name), list(map(key_uri, typed(keys, list))))
    except ValueError as error:
        raise TooNew("operator statement") from error


class Tree(NamedTuple):
    origin: str
    size: int
    root: bytes | None  # None where a receipt's path leads nowhere


class VerifierKey(NamedTuple):
    name: str
    id: bytes
    type: int
    public: bytes


def read_verifier_key(text: object) -> VerifierKey:
    require(typed(text, str).count("+") >= 2, "a verifier key is not NAME+ID+BASE64")
    name, key_id, encoded = typed(text, str).split("+", 2)
    data = read_base64(encoded)
    require((data[:1], len(data)) in ((b"\x01", 33), (b"\x04", 33), (b"\x06", 1313)), "a key's type is unknown")
    require(sha256(visible(name).encode() + b"\n" + data)[:4].hex() == key_id, "a verifier key's ID is wrong")
    return VerifierKey(name, bytes.fromhex(key_id), data[0], data[1:])


class Note:
    """See "Checkpoint" (C2SP tlog-checkpoint, signed-note and tlog-cosignature)."""

    def __init__(self, data: object) -> None:
        line = "[^\x00-\x1f]+\n"
        form = f"(({line})(0|[1-9][0-9]*)\n({line})(?:{line})*)\n((?:\u2014 [^\\s+]+ \\S+\n){{1,64}})"
        match = re.fullmatch(form, typed(data, bytes).decode())
        if match is None or len(typed(data, bytes)) >= 2**16 or int(match[3]) >= 2**64:
            raise ValueError("a checkpoint is malformed")
        self.text, self.root = match[1].encode(), typed(read_base64(match[4][:-1]), bytes, 32)
        self.tree = Tree(visible(match[2][:-1]), int(match[3]), self.root)
        self.lines = [(visible(n), read_base64(s)) for n, s in re.findall("\u2014 (\\S+) (\\S+)\n", match[5])]
        require(all(len(signature) > 4 for _, signature in self.lines), "a checkpoint's signature is empty")

    def signatures(self, key: VerifierKey) -> list[bytes]:
        return [data[4:] for name, data in self.lines if (name, data[:4]) == (key.name, key.id)]

    def signers(self, keys: Iterable[VerifierKey]) -> dict[VerifierKey, float]:
        """Those of the keys that signed, each with its time: infinity if it states none. A wrong line is an error."""
        times: dict[VerifierKey, float] = {}
        for key in keys:
            for signature in self.signatures(key):
                stamp, signature = (b"", signature) if key.type == 1 else (signature[:8], signature[8:])
                if key.type == 6:
                    name, origin = (bytes([len(t.encode())]) + t.encode() for t in (key.name, self.tree.origin))
                    tree = origin + struct.pack(">QQ", 0, self.tree.size) + self.root
                    holds = ml_dsa_44_holds(key.public, b"subtree/v1\n\0" + name + stamp + tree, signature)
                else:
                    prefix = b"cosignature/v1\ntime %d\n" % number(stamp) if key.type == 4 else b""
                    holds = ed25519_holds(key.public, prefix + self.text, signature)
                require(holds, f"the signature of {key.name} is wrong")
                times[key] = min(times.get(key, math.inf), number(stamp) or math.inf)
        return times


class Log(NamedTuple):
    origin: str
    verifier_keys: list[VerifierKey]
    receipt_keys: list[str]
    last_size: float


def same_log(one: Log | None, two: Log | None) -> bool:
    if one is None or two is None:
        return False
    return one.origin == two.origin or any(key in two.receipt_keys for key in one.receipt_keys)


class Trust:
    """See "Trust file". Of members that serve only what is not covered here, no more than the name is read."""

    def __init__(self, data: bytes) -> None:
        require(read_json(data).get("version", 1) == 1, "it is of a later version; get a newer verifier")
        names = "version logs witnesses quorum issuers issuerRoots operators guards revokers maxStatusAge ledgers"
        file = members(read_json(data), "", names + " registers timeStampRoots cameraRoots evidence renewals")

        def entries(name: str, required: str, optional: str = "") -> list[dict[str, Any]]:
            return [members(entry, required, optional) for entry in typed(file.get(name, []), list)]

        def uris(value: object, least: int = 1) -> list[str]:
            keys = list_of(value, str, least)
            require(all(re.fullmatch(KEY_URI + "[A-Za-z0-9_-]{43}", key) for key in keys), "a key is no thumbprint URI")
            return keys

        self.logs: list[Log] = []
        for log in entries("logs", "origin verifierKeys receiptKeys", "lastSize stolenSince"):
            if "stolenSince" in log:
                raise CannotTell("a trust file that names stolen keys")
            keys = [read_verifier_key(key) for key in list_of(log["verifierKeys"], str, 1)]
            last_size = typed(log["lastSize"], int) if "lastSize" in log else math.inf
            self.logs.append(Log(visible(log["origin"]), keys, uris(log["receiptKeys"]), last_size))
        if file.get("renewals", []) != []:
            raise CannotTell("a trust file that asks for renewals")

        self.witnesses = [read_verifier_key(key) for key in typed(file.get("witnesses", []), list)]
        owners = {key.public: "" for log in self.logs for key in log.verifier_keys}
        for key in self.witnesses:
            require(key.type != 1, "a witness's key is of type 01")
            require(owners.setdefault(key.public, key.name) == key.name, "a witness's key is also somebody else's")
        everybody = sorted({key.name for key in self.witnesses})
        quorum = file.get("quorum", len(everybody))
        self.quorum = quorum if type(quorum) is dict else {"threshold": quorum, "members": everybody}
        counted = self.keys_of(self.quorum)
        require(len(set(counted)) == len(counted), "a key counts twice in the quorum")

        self.names_issuers = "issuers" in file or "issuerRoots" in file
        self.issuers: dict[str, list[str]] = {}
        for entry in entries("issuers", "issuer keys"):
            self.issuers.setdefault(typed(entry["issuer"], str), []).extend(uris(entry["keys"], 0))
        self.operators: list[Operator] = []
        for entry in entries("operators", "origin keys", "name"):
            require(entry["origin"] in [log.origin for log in self.logs], "an operator's origin is none of the logs'")
            name = visible(entry["name"]) if "name" in entry else None
            self.operators.append(Operator(entry["origin"], name, uris(entry["keys"])))
        self.guards = [(typed(g["name"], str), typed(g["issuer"], str)) for g in entries("guards", "name issuer")]
        self.revokers = list_of(file.get("revokers", []), str)
        self.max_status_age = typed(file["maxStatusAge"], int) if "maxStatusAge" in file else None
        ledgers = list_of(file.get("ledgers", []), dict)
        require(all(entry.get("kind") in ("evm", "fabric", "corda") for entry in ledgers), "a ledger's kind is unknown")
        self.ledgers = [Ledger(entry) for entry in ledgers if entry["kind"] == "evm"]

    def keys_of(self, member: object) -> list[VerifierKey]:
        """The keys of a member of the quorum: a witness's name, NAME+ID, or a group."""
        if isinstance(member, str):
            keys = {key for key in self.witnesses if member in (key.name, f"{key.name}+{key.id.hex()}")}
            require(keys, f"the quorum names {member}, who is no witness")
            return list(keys)
        group = members(member, "threshold members")
        require(typed(group["threshold"], int) <= len(typed(group["members"], list)), "the quorum cannot be reached")
        return [key for inner in group["members"] for key in self.keys_of(inner)]

    def has_cosigned(self, member: Any, signers: list[VerifierKey]) -> bool:
        if isinstance(member, str):
            return any(key in signers for key in self.keys_of(member))
        return sum(self.has_cosigned(inner, signers) for inner in member["members"]) >= int(member["threshold"])


class Ledger:
    """An entry of a trust file's ledgers, of the kind evm (anchors.md)."""

    def __init__(self, entry: dict[str, Any]) -> None:
        def unhex(text: object, size: int) -> bytes:
            require(typed(text, str).startswith("0x"), "an address or hash lacks its 0x")
            return typed(bytes.fromhex(typed(text, str)[2:]), bytes, size)

        members(entry, "kind name chainId contract", "validators blockHashes consensus")
        self.name, self.chain_id = typed(entry["name"], str), typed(entry["chainId"], int)
        self.contract, self.consensus = unhex(entry["contract"], 20), entry.get("consensus")
        require(self.consensus in (None, "qbft", "ibft", "istanbul"), "a ledger's consensus is unknown")
        self.validators = {unhex(address, 20) for address in typed(entry.get("validators", []), list)}
        self.block_hashes = [unhex(block, 32) for block in typed(entry.get("blockHashes", []), list)]


# ---- 4. Verdicts, receipts and anchors ----

# The verdicts, worst first. Only a notary can give issuer_revoked, and this program asks none.
VERDICTS = ["invalid", "untrusted", "altered", "not_found", "revoked", "superseded", "incomplete", "verified"]
PASS, UNKNOWN = "pass", "unknown"


class Check(NamedTuple):
    """The result is PASS, UNKNOWN for a check that is not needed, or the verdict that the check gives."""

    name: str
    result: str
    detail: str


def check(name: str, holds: object, otherwise: str, claim: str) -> Check:
    """Passes if the claim holds. None means that this is not known, though it is needed."""
    if holds is None:
        return Check(name, "incomplete", f"not shown: {claim}")
    return Check(name, PASS, claim) if holds else Check(name, otherwise, f"not so: {claim}")


def too_new(name: str, format_name: object) -> Check:
    return Check(name, "incomplete", f"the {format_name} is too new for this program: get a newer verifier")


def worst(checks: Iterable[Check]) -> str:
    return min((c.result for c in checks if c.result in VERDICTS), key=VERDICTS.index, default="verified")


def date(moment: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(moment)) if moment < 2**34 else f"{moment} seconds"


class CheckedReceipt:
    """See "Receipts": the five checks of one receipt, and its anchors."""

    def __init__(self, receipt: Receipt, leaf: bytes, trust: Trust) -> None:
        root, key, note = log_root(leaf, receipt.index, receipt.size, receipt.path), receipt.key, receipt.note
        self.receipt, self.tree = receipt, Tree(receipt.origin, receipt.size, root)
        self.times: list[tuple[float, str]] = []  # what others than the log say, each with who says it

        def fit(log: Log) -> tuple[bool, bool]:
            return receipt.kid in log.receipt_keys, all(note and note.signatures(k) for k in log.verifier_keys)

        log = max((log for log in trust.logs if log.origin == receipt.origin), key=fit, default=None)
        signed = None if key is None or root is None else key.uri == receipt.kid and receipt.is_signed_by(key, root)
        is_trusted = key and log is not None and key.uri in log.receipt_keys and receipt.size <= log.last_size
        self.checks = [
            check("inclusion", root is not None, "invalid", f"it is entry {receipt.index} in a tree of {receipt.size}"),
            too_new("receipt", "receipt")
            if signed and receipt.is_too_new
            else check("receipt", signed, "invalid", "the receipt's key signed that tree's root"),
            self.check_checkpoint(log.verifier_keys if log else receipt.verifier_keys),
            check("log", is_trusted, "untrusted", f"the trust file names {receipt.origin} with this key"),
        ]
        self.log = log if worst(self.checks) == "verified" else None  # set if it is "in a trusted log"
        self.checks.append(self.check_witnesses(note, trust))
        self.passes = worst(self.checks) == "verified"
        self.anchors: list[Check] = []
        for anchor in receipt.anchors if root else []:
            result, moment = check_anchor(anchor, self.tree, trust)
            self.anchors.append(result)
            self.times += [] if moment is None else [(moment, "a ledger")]

    def check_checkpoint(self, keys: list[VerifierKey]) -> Check:
        note, claim = self.receipt.note, "each of the log's verifier keys signed a checkpoint of that tree"
        if note is None or self.tree.root is None:
            return check("checkpoint", None, "invalid", claim)
        try:
            require(note.tree == self.tree, "the checkpoint is of another tree")
            signers = note.signers(keys)
        except ValueError as error:
            return Check("checkpoint", "invalid", str(error))
        return check("checkpoint", keys and set(signers) == set(keys), "invalid" if signers else "untrusted", claim)

    def check_witnesses(self, note: Note | None, trust: Trust) -> Check:
        try:
            times = note.signers(trust.witnesses) if note else {}
        except ValueError as error:
            return Check("witnesses", "invalid", str(error))
        if trust.has_cosigned(trust.quorum, []):
            return Check("witnesses", PASS, "the trust file asks for none")
        signers = sorted(times, key=times.__getitem__)
        for count, last in enumerate(signers, 1):
            if trust.has_cosigned(trust.quorum, signers[:count]):
                self.times += [(times[last], "witnesses")] if times[last] < math.inf else []
                return Check("witnesses", PASS, "cosigned by " + ", ".join(sorted({key.name for key in signers})))
        return Check("witnesses", "incomplete", "too few of the trust file's witnesses have cosigned")


class Block:
    """anchors.md, "Seals": a block's header, its hash, and who sealed it."""

    def __init__(self, header: bytes) -> None:
        fields = list_of(read_rlp(header), bytes, 15)
        self.state_root, self.time = typed(fields[3], bytes, 32), number(fields[11])
        self.hash, self.consensus = keccak(header), ""
        self.listed: list[bytes] = []
        self.sealers: list[bytes | None] = []
        if fields[13] != b"ctical byzantine fault tolerance":
            return
        extra = fields[12]
        try:
            vanity, listed, vote, round_, seals = typed(read_rlp(extra), list, 5)
            start, round_ = [typed(vanity, bytes, 32), listed, vote], typed(round_, bytes)
            if isinstance(vote, list) and not round_.startswith(b"\0"):
                self.consensus, for_seals, for_hash = "qbft", rlp([*start, round_, []]), rlp([*start, b"", []])
            else:
                require(len(round_) == 4 and vote != [] and (vote == b"" or isinstance(vote, list)), "not IBFT 2.0")
                self.consensus, for_seals, for_hash = "ibft", rlp([*start, round_]), rlp(start)
        except ValueError:  # then it must be in the third form
            listed, proposer, seals = typed(read_rlp(extra[32:]), list, 3)
            self.consensus, for_seals = "istanbul", extra[:32] + rlp([listed, typed(proposer, bytes), []])
            for_hash = for_seals
        signed = keccak(rlp([*fields[:12], for_seals, *fields[13:]]))
        signed = keccak(signed + b"\x02") if self.consensus == "istanbul" else signed
        self.listed = [typed(address, bytes, 20) for address in typed(listed, list)]
        self.sealers = [recover_address(signed, seal) for seal in list_of(seals, bytes)]
        if number(fields[8]) > 0:
            self.hash = keccak(rlp([*fields[:12], for_hash, *fields[13:]]))

    def is_vouched_by(self, ledger: Ledger) -> bool:
        sealers, validators = set(self.sealers), ledger.validators
        return self.hash in ledger.block_hashes or (
            ledger.consensus in (None, self.consensus)
            and len(sealers) == len(self.sealers)
            and sealers <= validators
            and 3 * len(sealers) >= 2 * len(validators) > 0
            and sorted(self.listed) in ([], sorted(validators))
        )


def check_anchor(data: bytes, tree: Tree, trust: Trust) -> tuple[Check, int | None]:
    """The table in "Anchors and time stamps", row by row. An anchor that passes gives a time."""
    failure = "invalid"  # what a ValueError means at this point of the table
    try:
        anchor = typed(read_cbor(data), dict)
        require(re.fullmatch("[a-z0-9-]+", typed(anchor.get("kind"), str)), "an anchor's kind is malformed")
        if anchor["kind"] in ("fabric", "fabric-2", "corda", "corda-2"):
            raise CannotTell("anchors on Fabric and Corda")
        if anchor["kind"] != "evm":
            return Check("anchors", UNKNOWN, "an anchor is of an unknown kind"), None
        members(anchor, "kind chain-id contract origin size root-hash header account-proof storage-proof")
        chain_id, contract = typed(anchor["chain-id"], int), typed(anchor["contract"], bytes, 20)
        accounts, storage = (list_of(anchor[name], bytes, 0, 64) for name in ("account-proof", "storage-proof"))
        require(len(typed(anchor["header"], bytes)) <= 32768, "a block's header is too long")
        require(all(len(node) <= 1024 for node in accounts + storage), "a trie node is too long")
        require((anchor["origin"], anchor["size"], anchor["root-hash"]) == tree, "an anchor is of another checkpoint")

        failure = "untrusted"
        block = Block(anchor["header"])
        alike = [ledger for ledger in trust.ledgers if ledger.contract == contract]
        named = [x for x in alike if x.chain_id == chain_id and (x.validators or x.block_hashes)]
        vouching = [ledger for ledger in named if block.is_vouched_by(ledger)]
        require(vouching or not named, "the ledger in the trust file does not vouch for the anchor's block")

        failure = "invalid"
        base = keccak((number(keccak(b"attestry.anchors.v1")) - 1).to_bytes(32, "big"))[:31] + b"\0"
        slot = keccak(tree.size.to_bytes(32, "big") + keccak(sha256(tree.origin.encode()) + base))
        account = list_of(trie_value(block.state_root, contract, accounts), bytes, 4, 4)
        require(trie_value(account[2], slot, storage) == anchor["root-hash"].lstrip(b"\0"), "another root is anchored")
    except ValueError as error:
        return Check("anchors", failure, str(error)), None
    if vouching:
        return Check("anchors", PASS, f"{vouching[0].name} had the checkpoint at {date(block.time)}"), block.time
    if any(block.is_vouched_by(ledger) for ledger in alike):
        return Check("anchors", "untrusted", "the anchor's block is of another chain than it says"), None
    return Check("anchors", UNKNOWN, f"the trust file does not vouch for a block of chain {chain_id}"), None


# ---- 5. The checks of a proof ----


class Entry:
    """The checks from "format" to "evidence", without "content". A malformed proof raises ValueError."""

    def __init__(self, data: bytes, trust: Trust) -> None:
        proof = self.proof = Proof(data)
        self.receipts = [CheckedReceipt(receipt, proof.leaves[0], trust) for receipt in proof.receipts]

        def rank(r: CheckedReceipt) -> int:  # which receipt decides; min() takes the first of equals
            return 1 if worst(r.checks) == "invalid" else 2 if r.passes else 3 if r.log else 4

        self.deciding = min(self.receipts, key=rank, default=None)
        self.log = self.deciding.log if self.deciding else None
        key = proof.key if proof.key and proof.key.uri == proof.kid else None
        self.checks = [
            check("issuer_key", proof.key and key is not None, "invalid", f"the attached key is {proof.kid}"),
            check("signature", key and proof.is_signed_by(key, proof.digest), "invalid", "that key signed it"),
            *(self.deciding.checks if self.deciding else [Check("inclusion", "incomplete", "there is no receipt")]),
            self.check_issuer(trust),
            *self.check_time(trust),
            *(anchor for receipt in self.receipts for anchor in receipt.anchors),
        ]
        self.operator: Operator | None = None
        self.checks.insert(0, self.check_format())

    def check_format(self) -> Check:
        """versions.md: what is proven and not understood is too new."""
        proof = self.proof
        require(not proof.is_too_new or self.log or self.result("signature") == PASS, "nothing proves its additions")
        try:
            self.operator = None if proof.operator is None else read_operator(proof.operator)
        except TooNew as error:
            return too_new("format", error)
        return too_new("format", "statement") if proof.is_too_new else Check("format", PASS, "the proof is well-formed")

    def result(self, name: str) -> str | None:
        return next((c.result for c in self.checks if c.name == name), None)

    def check_issuer(self, trust: Trust) -> Check:
        """See "Issuer". Its third case is of certificates, which are not covered."""
        iss, kid = self.proof.iss, self.proof.kid
        if iss.startswith(KEY_URI) and iss != kid:
            return Check("issuer", "untrusted", "the issuer's name is that of another key")
        if trust.names_issuers:
            return check("issuer", kid in trust.issuers.get(iss, []), "untrusted", "the trust file names the issuer")
        vouches = self.deciding is not None and self.deciding.passes
        return check("issuer", vouches or None, "untrusted", "the log vouches for the issuer, whom it enrolled")

    def check_time(self, trust: Trust) -> list[Check]:
        """See "Time" and "A quoted checkpoint"."""
        trusted, origin = [r for r in self.receipts if r.log], self.deciding.tree.origin if self.deciding else None
        independent = [moment for r in trusted for moment in r.times]
        own = [(r.receipt.iat, "the log's own clock") for r in trusted if r.tree.origin == origin]
        proven, quoted = min(independent or own, default=None), []
        if self.proof.after:
            try:
                log, earliest = date_quoted_checkpoint(self.proof, trust)
            except ValueError as error:
                quoted = [Check("not_before", "invalid", str(error))]
            else:
                if log is None:
                    quoted = [Check("not_before", UNKNOWN, "no trusted log dates the quoted checkpoint")]
                elif proven and earliest > proven[0] + 300:
                    quoted = [Check("not_before", UNKNOWN, "a clock was wrong: the quoted checkpoint is the later")]
                    if not independent:
                        proven = (earliest, proven[1]) if same_log(log, self.log) else None
                else:
                    bound = min(earliest, proven[0]) if proven else earliest
                    quoted = [Check("not_before", PASS, f"it was signed after {date(bound)}")]
        if proven is None:
            return [Check("time", "incomplete", "nothing that is trusted gives a time"), *quoted]
        return [Check("time", PASS, f"it existed at {date(proven[0])}, according to {proven[1]}"), *quoted]


def check_unreadable(data: bytes, digest: bytes | None, trust: Trust) -> list[Check] | None:
    """versions.md: a statement that cannot be read at all is too new if a log signed it. None means that it is damaged."""
    try:
        signed = Signed(data)
        receipts = [CheckedReceipt(r, leaf_hash(signed, signed.signature), trust) for r in read_receipts(signed)]
    except ValueError:
        return None
    signing = [r for r in receipts if any(c[:2] == ("receipt", PASS) for c in r.checks)]
    if not signing or any(worst(r.checks) == "invalid" for r in receipts) or is_readable(Statement, data):
        return None
    matches = None if digest is None or signed.protected.get(258) != -16 else digest == signed.payload
    content = check("content", matches, "altered", "the content's SHA-256 is the statement's")
    return [too_new("format", "statement"), content, *next((r for r in signing if r.log), signing[0]).checks]


def is_readable(read: Callable[[bytes], object], data: bytes) -> bool:
    try:
        read(data)
    except ValueError:
        return False
    return True


def date_quoted_checkpoint(proof: Proof, trust: Trust) -> tuple[Log | None, float]:
    """The trusted log that signed and dated the quoted checkpoint, if any, and the earliest time in its note."""
    note = proof.after_note
    if note is None:
        return None, math.inf
    require(note.tree == proof.after, "the attached note is not of the quoted checkpoint")
    witnessed = note.signers(trust.witnesses).values()
    signed = [(log, note.signers(log.verifier_keys)) for log in trust.logs if log.origin == note.tree.origin]
    whole = [(log, times) for log, times in signed if set(times) == set(log.verifier_keys)]
    require(whole or not any(times for _, times in signed), "only some of the log's keys signed the quoted checkpoint")
    for log, times in whole:
        if note.tree.size <= log.last_size and min(times.values()) < math.inf:
            return log, min([*times.values(), *witnessed])
    return None, math.inf


def check_later(entry: Entry, revokers: list[str], trust: Trust) -> tuple[list[Check], list[Proof]]:
    """See "Later statements": the checks, and the statements that count."""
    checks, counting = [], []
    for data in entry.proof.later:
        try:
            later = Entry(data, trust)
        except ValueError as error:
            malformed = Check("later", "invalid", f"a later statement is malformed: {error}")
            checks.append(too_new("later", "later statement") if check_unreadable(data, None, trust) else malformed)
            continue
        proof, verdict = later.proof, worst(later.checks)
        is_same_party = later.result("issuer") != "untrusted" and (proof.iss == proof.kid or trust.names_issuers)
        if verdict == "invalid":
            checks.append(Check("later", "invalid", "a later statement is damaged or forged"))
        elif proof.iss not in [entry.proof.iss, *revokers]:
            continue
        elif proof.is_too_new and not proof.relation and later.result("log") != "untrusted":
            checks.append(too_new("later", "later statement"))  # it may be about this entry
        elif proof.target not in entry.proof.leaves:
            continue
        elif later.log and not same_log(later.log, entry.log) and not is_same_party:
            continue
        elif verdict == "verified":
            ending = "revoked" if proof.relation == "revokes" else "superseded"
            checks.append(Check("later", ending, f"{ending} by {proof.iss}: {proof.reason}"))
            counting.append(proof)
        else:
            checks.append(Check("later", "incomplete", f"a statement that {proof.relation} it is not fully proved"))
    return checks or [Check("later", UNKNOWN, "no later statement that counts is attached")], counting


class Status:
    """map.md, "Status proofs". One that is malformed, or does not hold, raises ValueError. It may be TooNew."""

    def __init__(self, data: bytes, entry: Entry, trust: Trust) -> None:
        root_file, place, answers = typed(read_cbor(data), list, 3)
        root = Proof(typed(root_file, bytes))
        require(root.receipts, "the root statement has no receipt")
        checked, receipt = CheckedReceipt(root.receipts[0], root.leaves[0], trust), root.receipts[0]
        require(receipt.note and worst(checked.checks) != "invalid", "the root's receipt is invalid")
        require(receipt.key and root.is_signed_by(receipt.key, root.digest), "the receipt's key did not sign the root")
        require(
            root.kid == root.iss == receipt.kid
            and (root.sub, root.content_type) == ("current-state", "application/vnd.attestry-map-root")
            and root.after is not None
            and root.after[:2] == (receipt.origin, receipt.index),
            "this is no root statement",
        )
        if (root.is_too_new or receipt.is_too_new) and worst(checked.checks) != "untrusted":
            raise TooNew("map root")
        keys, registers, loss = typed(typed(root.protected.get("attestry/map-root"), list)[:3], list, 3)
        list_of(registers, str)
        self.keys = [key_uri(key) for key in typed(keys, list)]

        leaves, (index, path) = entry.proof.leaves, typed(place, list, 2)
        reached = log_root(leaves[0], typed(index, int), receipt.size, pieces(typed(path, bytes), 32))
        require(reached == checked.tree.root and index < receipt.index, "the status is not of this entry")
        self.ids: list[bytes] = []  # of the issuers who revoked or superseded the entry
        for leaf, answer in zip(leaves, typed(answers, list, len(leaves))):
            value, path = typed(answer, list, 2)
            self.ids += [] if value is None else pieces(typed(value, bytes), 32)
            require(map_proves(root.digest, sha256(b"\x01" + leaf), value, typed(path, bytes)), "a map's path is wrong")

        self.is_trusted = checked.passes and same_log(checked.log, entry.log)
        lost_index, lost_time = (0, 0) if loss is None else list_of(loss, int, 2, 2)
        self.is_before_loss = index < lost_index or (entry.proof.iat or 0) < lost_time
        self.as_of = min([typed(root.iat, int), receipt.iat, *(moment for moment, _ in checked.times)])


def check_status(status: Status | None, revokers: list[str], trust: Trust, now: int) -> Check:
    """The table in "Status", from its second row. The revokers include the entry's own issuer."""
    age = trust.max_status_age
    unknown = UNKNOWN if age is None else "incomplete"
    if status is None or not status.is_trusted:
        return Check("status", unknown, "there is no status proof that the entry's trusted log vouches for")
    if any(sha256(iss.encode()) in status.ids for iss in revokers):
        return Check("status", "incomplete", "a statement that revokes or supersedes it was left out of the proof")
    if status.is_before_loss:
        return Check("status", unknown, "the log has lost entries since")
    if status.as_of > now + 300 or (age is not None and status.as_of < now - age):
        return Check("status", "incomplete", f"the status of {date(status.as_of)} is too old, or in the future")
    return Check("status", PASS, f"current as of {date(status.as_of)}")


# ---- 6. Authority (authority.md), and the verdict on a proof ----

LOOK_ALIKES = """
a 0410 0430 0391 03B1 0251 1D00                                  o 041E 043E 039F 03BF 03C3 1D0F 0585 00F8
b 0412 0432 042C 044C 0392 03B2 0299                             p 0420 0440 03A1 03C1 1D18
c 0421 0441 03C2 1D04                                            q 051A 051B
d 0500 0501 1D05 0111                                            r 0433 0280
e 0415 0435 0395 03B5 1D07                                       s 0405 0455 A731
f 03DC A730                                                      t 0422 0442 03A4 03C4 1D1B
g 050C 0261 0262 0581                                            u 03C5 1D1C 057D
h 041D 043D 04BA 04BB 0397 029C 0570                             v 0474 0475 03BD 1D20
j 0408 0458 03F3 1D0A                                            w 051C 051D 1D21
k 041A 043A 039A 03BA 1D0B                                       x 0425 0445 03A7 03C7
l 0406 0456 04C0 04CF 0399 03B9 0131 0269 026A 01C0 029F 0142    y 0423 0443 04AE 04AF 03A5 03B3 028F
m 041C 043C 039C 1D0D                                            z 0396 1D22
n 043F 039D 03B7 0274 0578                                       : 02D0 02F8 0589 05C3 2236 A789
"""
LATIN = {int(c, 16): to for to, codes in re.findall(r"([a-z:])((?: \w{4})+)", LOOK_ALIKES) for c in codes.split()}
NOTARY_LABELS = ["attestry/extract", "attestry/also", "attestry/hidden", "attestry/facts", "attestry/map-root"]
NOTARY_SUBJECTS = ["administration", "clock", "current-state", "custody key", "log-keys", "predecessor"]
NOTARY_SUBJECTS += ["register names", "registers adopted", "registers' secret", "subscriptions sealed"]


def skeleton(text: str) -> str:
    text = "".join(c for c in unicodedata.normalize("NFKD", text) if unicodedata.category(c)[0] not in "MZC")
    return re.sub("[i1|]", "l", text.translate(LATIN).lower()).replace("0", "o").replace("rn", "m").replace("vv", "w")


def owner_of(proof: Proof) -> str | None:
    subject, content_type = skeleton(proof.sub), skeleton(proof.content_type)
    if (
        any(label in proof.protected for label in NOTARY_LABELS)
        or subject.startswith((skeleton("register:"), skeleton("Certificate of entry ")))
        or proof.sub in NOTARY_SUBJECTS
        or (content_type.startswith(skeleton("application/vnd.attestry")) and proof.content_type != SCAN_TYPE)
    ):
        return "notary"
    return "guard" if subject.startswith(skeleton("guard:")) or proof.content_type == SCAN_TYPE else None


def notary_lists(entry: Entry, trust: Trust) -> list[Operator]:
    """The first two lists of the notary's keys: from the trust file, and from the operator statement."""
    logs, stated = [log for log in trust.logs if same_log(log, entry.log)], entry.operator
    lists = [operator for operator in trust.operators if any(log.origin == operator.source for log in logs)]
    if stated and entry.deciding:
        is_deciding = stated.source == entry.deciding.receipt.kid
        if any(stated.source in log.receipt_keys and (log.last_size == math.inf or is_deciding) for log in logs):
            lists.append(stated)
    return lists


def revokers_of(proof: Proof, lists: list[Operator], trust: Trust) -> list[str]:
    keys = [key for operator in lists for key in operator.keys]
    return trust.revokers + (keys if proof.kid in keys else [])  # the notary is one party


def check_authority(entry: Entry, lists: list[Operator], trust: Trust) -> list[Check]:
    """See "The check". It is made only for a statement that somebody owns."""
    proof, owner = entry.proof, owner_of(entry.proof)
    if owner is None:
        return []
    if entry.log is None:
        return [Check("authority", "incomplete", "the entry is in no trusted log")]
    if owner == "guard":
        match = re.match(r"guard:([a-z0-9][a-z0-9_-]{0,39})(/|\Z)", proof.sub)
        allowed = [iss for name, iss in trust.guards if match and name == match[1]]
        may = match is not None and (proof.iss in allowed or not allowed)
        whose = "the trust file's" if allowed else "its own"
        return [check("authority", may, "untrusted", f"the signer speaks for {whose} {proof.sub}")]
    is_notary = proof.kid in entry.log.receipt_keys or any(proof.kid in operator.keys for operator in lists)
    known = is_notary if is_notary or lists else None
    return [check("authority", known, "untrusted", "the signer is the notary, who alone may say this")]


def capacity_of(proof: Proof, content: bytes | None) -> str:
    """See "Capacity", for a statement by the notary: "author", "copy" or "unknown"."""
    kinds = {subject.partition(":")[0] for subject in proof.also if ":" in subject}
    if "copy" in kinds:
        return "copy"
    if "author" in kinds or not proof.sub.startswith("register:") or proof.content_type != "application/pdf":
        return "author"
    if content is None or sha256(content) != proof.digest:
        return "unknown"
    return "copy" if b"/AttestrySalt <" in content else "author"


def who_stands_behind(entry: Entry, lists: list[Operator], capacity: str | None, trust: Trust) -> str | None:
    """See "Who stands behind it"."""
    has_passed = all(entry.result(name) == PASS for name in ("signature", "log", "issuer"))
    if not has_passed or entry.result("authority") not in (PASS, None) or entry.log is None:
        return None
    proof, agency = entry.proof, next((operator.name for operator in lists if operator.name), None)
    if capacity:
        name = agency or entry.log.origin
        return {
            "author": f"Issued by {name}",
            "copy": f"{name}'s copy of instrument {proof.sub.partition('/')[2]}. {name} did not write it",
            "unknown": f"Signed by {name}, as its author or as the maker of a copy",
        }[capacity]
    letters = ["".join(filter(str.isalnum, skeleton(name))) for name in (proof.iss, agency or "")]
    if proof.iss.startswith(KEY_URI) or (agency and not trust.names_issuers and letters[0] == letters[1]):
        return f"Signed by somebody known only by the key {proof.kid}"
    return f'Signed by "{proof.iss}"'


@dataclass
class Report:
    checks: list[Check]
    signer: str | None = None
    proof: Proof | None = None
    endings: list[Proof] = field(default_factory=list)  # the later statements that count
    capacity: str | None = None  # if the notary signed
    seals: list[Report] = field(default_factory=list)  # of a PDF: its other seals
    documents: dict[str, Report] = field(default_factory=dict)  # of an archive, by their paths
    attachments: list[Report] = field(default_factory=list)  # of an archive that has a proof of its own
    skipped: dict[str, str] = field(default_factory=dict)  # of an archive: the code of each other member
    cannot_tell: str | None = None
    standing: dict[str, str] = field(default_factory=lambda: unknown("unproven"))  # `main` decides it
    current_as_of: int | None = None  # the time of its status proof
    is_row: bool = False

    @property
    def verdict(self) -> str:
        verdict = worst(self.checks)
        return "revoked" if verdict == "verified" and self.proof and self.proof.relation == "revokes" else verdict


def judge_bytes(data: bytes, content: bytes, trust: Trust, now: int) -> Report:
    return judge_proof(data, sha256(content), trust, now, content)


def judge_proof(data: bytes, digest: bytes | None, trust: Trust, now: int, content: bytes | None = None) -> Report:
    """See "The checks of a proof", for the content with this SHA-256."""
    if re.match(r"\s*(0o|c2sp\.org/tlog-proof|[\w-]+:)", as_text(data), re.ASCII):
        raise CannotTell("proofs that were saved as text")
    try:
        entry = Entry(data, trust)
    except ValueError as error:
        if is_status_of_record(data):
            raise CannotTell("status proofs of a register's records") from error
        return Report(check_unreadable(data, digest, trust) or [Check("format", "invalid", str(error))])
    proof, checks, lists = entry.proof, entry.checks, notary_lists(entry, trust)
    matches = None if digest is None else digest == proof.digest
    checks.insert(1, check("content", matches, "altered", f"the content's SHA-256 is {proof.digest.hex()}"))
    later, endings = check_later(entry, revokers_of(proof, lists, trust), trust)
    if not endings and (proof.status is not None or trust.max_status_age is not None):
        try:
            status = None if proof.status is None else Status(proof.status, entry, trust)
        except ValueError as error:
            checks.append(Check("status", "invalid", str(error)))
        except TooNew as error:
            checks.append(too_new("status", error))
        else:
            lists += [Operator("status", None, status.keys)] if status and status.is_trusted else []  # the third list
            checks.append(check_status(status, [proof.iss, *revokers_of(proof, lists, trust)], trust, now))
    checks += check_authority(entry, lists, trust) + later
    capacity = capacity_of(proof, content) if any(proof.kid in operator.keys for operator in lists) else None
    signer = who_stands_behind(entry, lists, capacity, trust)
    if signer and mark_of(proof, "void") and worst(checks) in ("verified", "incomplete"):
        checks.append(Check("void", "revoked", "a court has struck the instrument"))
    is_current = any(c[:2] == ("status", PASS) for c in checks)
    return Report(checks, signer, proof, endings, capacity, current_as_of=status.as_of if is_current else None)


def mark_of(proof: Proof, name: str) -> list[str]:
    """The parts of the subject in "attestry/also" that begins with this name, without the closing hash."""
    return next((subject.split(":")[1:-1] for subject in proof.also if subject.startswith(name + ":")), [])


def ended(reason: str) -> dict[str, str]:
    reasons = ("revoked", "replaced", "expired", "void", "released", "vacated", "suspended")
    return {"state": "ended", "reason": reason if reason in reasons else "closed"}


def unknown(cause: str) -> dict[str, str]:
    return {"state": "unknown", "cause": cause}


def standing_of(report: Report, trust: Trust, now: int) -> dict[str, str]:
    """See standing.md. No notary is asked, so only a recent status proof shows that a paper is in force."""
    proof, verdict = report.proof, report.verdict
    if proof is None or verdict not in ("verified", "revoked", "superseded"):
        return unknown("unproven")
    if verdict != "verified":
        withdrawn = next((r for r in [report, *report.seals] if r.endings and r.verdict == verdict), report)
        ending = min(withdrawn.endings, key=lambda later: later.relation != "revokes", default=None)
        if ending is None:
            return ended("void" if withdrawn.proof and mark_of(withdrawn.proof, "void") else "revoked")
        if ending.content_type == "application/vnd.attestry.register-outdated":
            return ended(next(iter(mark_of(ending, "force")), "expired" if ending.relation == "revokes" else "replaced"))
        return ended("revoked" if ending.relation == "revokes" else "replaced")
    force, until = mark_of(proof, "force"), mark_of(proof, "until")
    if len(until) == 2 and until[1].isdecimal() and now > int(until[1]):
        return {**ended("expired"), "lastDay": until[0]}
    if force and force[0] != "pending":
        return ended(force[0])
    sources = [standing_of(seal, trust, now) for seal in report.seals if seal.verdict == "verified"]
    for source in sources:
        if source["state"] == "ended":
            return source
    if force:
        return unknown("pending")
    if any(standing_of(attachment, trust, now)["state"] == "ended" for attachment in report.attachments):
        return unknown("attachment")
    if report.current_as_of is None:
        return unknown("row" if report.is_row else "not_asked")
    if now - report.current_as_of > (86400 if trust.max_status_age is None else trust.max_status_age):
        return unknown("stale")
    if report.capacity in ("copy", "unknown") or (proof.is_hidden and proof.content_type == "application/pdf"):
        return unknown("register")
    is_source_open = any(c.name == "source" for c in report.checks) or any(s["state"] != "in_force" for s in sources)
    return unknown("source") if is_source_open else {"state": "in_force"}


def exit_code_of(report: Report) -> int:
    """See "The answer" in standing.md. This program asks no notary, so it follows the rule for an offline check."""
    if report.documents:
        codes = [exit_code_of(document) for document in report.documents.values()]
        return 1 if 1 in codes else max(codes)
    if report.verdict not in ("verified", "incomplete") or report.standing["state"] == "ended":
        return 1
    return 3 if report.verdict == "incomplete" or report.standing.get("cause") in ("pending", "attachment") else 0


def with_sources(report: Report, trust: Trust) -> Report:
    """See "A copy". Only a notary knows what became of a source that is not a seal in the file."""
    genuine = [r for r in [report, *report.seals] if r.verdict not in VERDICTS[:3]]
    result = UNKNOWN if trust.max_status_age is None else "incomplete"
    if any(r.proof and r.capacity and re.fullmatch("Certificate of entry [0-9]{1,15}", r.proof.sub) for r in genuine):
        report.checks.append(Check("source", result, "it is the certificate of an entry, which may be revoked"))
    for copy in (r.proof for r in genuine if r.proof and r.capacity == "copy"):
        origins = [receipt.origin for receipt in copy.receipts]
        seals = [(r, seal.proof) for seal in genuine if seal.proof for r in seal.proof.receipts if r.origin in origins]
        inside = tuple(f"source:{receipt.index}:{proof.digest.hex()}:" for receipt, proof in seals)
        if any(subject.startswith("source:") and not subject.startswith(inside) for subject in copy.also):
            report.checks.append(Check("source", result, "it is a copy of a sealed document, which may be revoked"))
    return report


def as_text(data: bytes) -> str:
    return data.decode(json.detect_encoding(data), "replace")


def is_status_of_record(data: bytes) -> bool:
    try:
        return typed(read_cbor(data), list, 3)[1] is None
    except ValueError:
        return False


# ---- 7. The kinds of content ----

SPACE = rb"[\0\t\n\f\r ]"
REGULAR = rb"[^\0\t\n\f\r ()<>\[\]{}/%]"
GAP = re.compile(rb"(?:" + SPACE + rb"|%[^\r\n]*)*")  # white space and comments
SIMPLE = re.compile(rb"\d+%s+\d+%s+R(?!%s)|/%s*|%s+|<[^<>]*>" % (SPACE, SPACE, REGULAR, REGULAR, REGULAR))
NOT_KEPT = b"/Size /Prev /XRefStm /Type /Index /W /Length /Filter /DecodeParms /F /FFilter /FDecodeParms /DL".split()


def skip(pattern: re.Pattern[bytes], data: bytes, at: int) -> int:
    match = pattern.match(data, at)
    if match is None:
        raise ValueError("the PDF's trailer cannot be read")
    return match.end()


def read_pdf_object(data: bytes, at: int, depth: int = 0) -> tuple[int, list[tuple[int, int]]]:
    """ISO 32000-1, 7.3: where the object ends and, of a dictionary or array, where each thing in it begins and ends."""
    require(depth < 64, "the PDF's trailer is nested too deeply")
    for opening, closing in ((b"<<", b">>"), (b"[", b"]")):
        if data.startswith(opening, at):
            at, inner = skip(GAP, data, at + len(opening)), []
            while not data.startswith(closing, at):
                inner.append((at, read_pdf_object(data, at, depth + 1)[0]))
                at = skip(GAP, data, inner[-1][1])
            return at + len(closing), inner
    if data.startswith(b"(", at):
        level = 0
        for mark in re.compile(rb"\\.|[()]", re.DOTALL).finditer(data, at):
            level += {b"(": 1, b")": -1}.get(mark[0], 0)
            if level == 0:
                return mark.end(), []
    return skip(SIMPLE, data, at), []


def find_header(content: bytes) -> int:
    """sealed-pdf.md: where a PDF's header is, or -1."""
    return -1 if content.startswith(b"PK\x03\x04") else content[:1024].find(b"%PDF-")


def write_seal(file: bytes, proof: bytes) -> bytes:
    """sealed-pdf.md: the one seal that follows from an original and its proof."""
    original = file[max(0, find_header(file)) :]
    tail = original[-(2**20) :]
    end = re.compile(rb"startxref%s+(\d+)%s+%%%%EOF(.*)" % (SPACE, SPACE), re.DOTALL).match(tail, tail.rfind(b"startxref"))
    if end is None or re.search(rb"obj|xref|trailer", end[2]) or int(end[1]) >= len(original):
        raise ValueError("the original does not end as a PDF does")
    section = re.compile(rb"%s*(?:(xref)[\0\t\n\f\r 0-9fn]*trailer|\d+%s+\d+%s+obj)" % (SPACE, SPACE, SPACE))
    found = section.match(original, int(end[1]))
    if found is None:
        raise ValueError("the original has no cross-references")
    text = original[skip(GAP, original, found.end()) :][:65536]
    spans = read_pdf_object(text, 0)[1]
    require(text.startswith(b"<<") and len(spans) % 2 == 0, "the original's trailer is no dictionary")
    entries = [(text[a:b], text[c:d], text[a:d]) for (a, b), (c, d) in zip(spans[::2], spans[1::2])]
    values = {key: value for key, value, _ in entries}
    require(all(key.startswith(b"/") and b"#" not in key for key in values), "a key of the trailer is not allowed")
    require(b"/Root" in values and values.get(b"/Size", b"").isdigit(), "the trailer lacks /Root or /Size")
    kept = b"".join(whole + b"\n" for key, _, whole in entries if key not in NOT_KEPT)
    size, previous, start = int(values[b"/Size"]), int(end[1]), len(original) + 1
    if found[1]:
        seal = b"\nxref\n0 1\n0000000000 65535 f \ntrailer\n<<\n%s/Size %d\n/Prev %d\n>>\n" % (kept, size, previous)
    else:
        require(values.get(b"/Type") == b"/XRef" and start < 2**32, "the original has no cross-references")
        seal = b"\n%d 0 obj\n<<\n%s/Size %d\n/Prev %d\n/Type /XRef\n" % (size, kept, size + 1, previous)
        seal += b"/Index [%d 1]\n/W [1 4 2]\n/Length 7\n>>\n" % size
        seal += b"stream\n" + struct.pack(">BIH", 1, start, 0) + b"\nendstream\nendobj\n"
    seal += comments(proof)
    return seal + b"%%Attestry-Seal 1 %d %d\nstartxref\n%d\n%%%%EOF\n" % (len(file), len(proof), start)


def comments(proof: bytes) -> bytes:
    return b"".join(b"%" + proof[at : at + 100].hex().encode() + b"\n" for at in range(0, len(proof), 100))


class Seal:
    def __init__(self, pdf: bytes, end: re.Match[bytes]) -> None:
        self.length, count = int(end[2]), int(end[3])
        self.ends_file, self.fits = end.end() == len(pdf), False
        self.is_too_new = self.ends_file and end[1] != b"1"
        follows = re.compile(rb"\n(xref|\d+ 0 obj)\n").match
        starts = [at for at in (0, max(0, find_header(pdf))) if follows(pdf, at + self.length)]
        self.original = pdf[starts[0] : starts[0] + self.length] if starts else None
        lines = pdf[max(0, end.start() - 2 * count - 2 * math.ceil(count / 100)) : end.start()]
        self.proof = b""  # which is malformed, and stays if the lines are damaged
        try:
            proof = typed(bytes.fromhex(lines.replace(b"%", b"").decode()), bytes, count)
            require(comments(proof) == lines, "the seal's lines are damaged")
            self.proof = proof
            self.fits = pdf[self.length : end.end()] == write_seal(pdf[: self.length], proof)
        except ValueError:
            pass  # it does not fit

    def is_upgrade_notice(self) -> bool:
        """versions.md: a seal without a receipt, which is no source of a certified copy."""
        subject = "(check this file with Attestry 0.4.0 or later)"
        if subject.encode() not in self.proof or not is_readable(Proof, self.proof):
            return False
        proof = Proof(self.proof)
        return proof.sub == subject and not proof.receipts


NO_PROOF = Check("format", "incomplete", "there is no proof, and this program asks no notary")


def judge_pdf(pdf: bytes, given: bytes | None, trust: Trust, now: int) -> Report:
    """See "Sealed PDF", steps 1 to 4. Offline, "The ranking of claims" has only rows 1, 3 and 10: a proof, then a seal."""
    ends = re.finditer(rb"%Attestry-Seal ([1-9]\d{0,2}) (\d{1,15}) (\d{1,15})\nstartxref\n\d+\n%%EOF\n", pdf)
    seals = [Seal(pdf, end) for end in ends]
    own = next((seal for seal in reversed(seals) if seal.fits or seal.ends_file), None)
    original = pdf[: own.length] if own and own.ends_file and (own.fits or own.is_too_new) else pdf
    if given is not None:
        report = judge_bytes(given, pdf, trust, now)
        if report.proof and report.proof.digest == sha256(original):
            report = judge_bytes(given, original, trust, now)
    elif own:
        report = judge_bytes(own.proof, original, trust, now)
        seals.remove(own)
        if report.proof:
            report.proof.is_listed = False  # a sealed PDF travels alone, so it needs no manifest
    else:
        report = Report([NO_PROOF])
    if own and own.is_too_new and not (report.proof and report.proof.digest == sha256(pdf)):
        report.checks.append(too_new("format", "seal"))
    if report.verdict in VERDICTS[:3]:  # altered or worse
        return report

    seals = [seal for seal in seals if not seal.is_upgrade_notice()]
    others = [(seal, judge_bytes(seal.proof, seal.original, trust, now)) for seal in seals if seal.original is not None]
    report.seals = [other for _, other in others]
    sound = [r.proof for r in [report, *report.seals] if r.proof and r.verdict not in VERDICTS[:3]]
    proved = [leaf for proof in sound for leaf in proof.leaves]
    for seal, other in others:
        is_amended = other.verdict == "superseded" and all(ending.leaves[0] in proved for ending in other.endings)
        is_twin = seal.ends_file and other.proof and report.proof and other.proof.iss == report.proof.iss
        counts = other.verdict in ("revoked", "superseded") and not is_amended
        counts = counts or other.verdict == "incomplete" and not is_twin
        detail = f"the seal of the first {seal.length} bytes is {'amended' if is_amended else other.verdict}"
        result = other.verdict if counts else PASS if other.verdict == "verified" else UNKNOWN
        report.checks.append(Check("seals", result, detail))
    if len(others) + (1 if own and given is None else 0) > 16:
        report.checks.append(Check("seals", "incomplete", "the file has more than 16 seals"))
    return report


def is_of_version_1(document: dict[str, Any], kind: str, names: str) -> bool:
    """versions.md: whether a guard's document has the known format, and marks only known members as critical."""
    critical = document.get("critical", [])
    is_understood = isinstance(critical, list) and all(name in names.split() for name in critical)
    return is_understood and document.get("format") == f"attestry-guard-{kind}/1"


def judge_row(content: bytes, trust: Trust, now: int) -> Report:
    """See "Row", and guard.md."""
    try:
        row = read_json(content)
        is_later = re.fullmatch("attestry-row/([2-9]|[1-9][0-9]+)", typed(row.get("format"), str)) is not None
        require(is_later or row["format"] == "attestry-row/1", "an unknown format")

        def known(value: object, names: str) -> dict[str, Any]:  # only a later format may have further members
            return members({k: v for k, v in typed(value, dict).items() if k in names.split() or not is_later}, names)

        row = known(row, "format guard scan time table values evidence")
        evidence = known(row["evidence"], "cells salts path table scan proof")
        data = {name: read_base64(text, url=True) for name, text in evidence.items() if name != "cells"}
        cells = [read_base64(cell, url=True) for cell in typed(evidence["cells"], list)]
        require(not data["path"] or len(data["path"]) >= 64 and len(data["path"]) % 33 == 31, "the path is cut short")
        scan, table = read_json(data["scan"]), read_json(data["table"])
        is_understood = (
            not is_later
            and is_of_version_1(scan, "scan", "guard number kind previous time settings catalogue tables stream report")
            and scan.get("kind") in ("scan", "stream")
            and is_of_version_1(table, "table", "name key keyless columns rows root")
        )
        shown = [typed(row["guard"], str), typed(row["scan"], int), typed(row["time"], str), typed(row["table"], str)]
        signed = [typed(scan.get("guard"), str), typed(scan.get("number"), int), typed(scan.get("time"), str)]
        signed.append(typed(table.get("name"), str))
        texts = typed(row["values"], dict)
        values = {name: b"\0" if v is None else b"\x01" + typed(v, str).encode() for name, v in texts.items()}
        columns = [typed(column.get("name"), str) for column in list_of(table.get("columns"), dict)]
        require(len(set(columns)) == len(columns), "two columns have one name")
        key, tables = list_of(table.get("key"), str, 1), list_of(scan.get("tables"), str)
        root = typed(bytes.fromhex(typed(table.get("root"), str)), bytes, 32)
    except ValueError as error:
        return Report([Check("format", "invalid", f"the row's proof is malformed: {error}")])
    report = judge_proof(data["proof"], sha256(data["scan"]), trust, now)
    report.is_row, report.current_as_of = True, None
    if report.proof:
        value = b"".join(sha256(b"\x02" + c + values[name]) if name in values else c for name, c in zip(columns, cells))
        holds = (  # the five conditions
            (report.proof.sub, report.proof.content_type) == (f"guard:{scan['guard']}", SCAN_TYPE)
            and (shown == signed and sha256(data["table"]).hex() in tables)
            and set(key) <= set(values) <= set(columns)
            and list(map(len, [*cells, data["salts"]])) == [16 if name in values else 32 for name in columns] + [32]
            and map_proves(root, data["path"][:32], value + data["salts"], data["path"])
        )
        report.checks.append(check("content", holds, "altered", f"the scan saw these values in {row['table']}"))
        if not is_understood:
            is_proven = holds and report.proof.digest == sha256(data["scan"])
            unproven = Check("format", "invalid", "the row's proof has an unknown form, and its hashes do not hold")
            report.checks.append(too_new("format", "row's proof") if is_proven else unproven)
    return report


def is_row(text: str) -> bool:
    try:
        pairs = json.loads(text, object_pairs_hook=list) if text.startswith("{") else []
    except ValueError:
        return False
    return any(name == "format" and str(value).startswith("attestry-row/") for name, value in pairs)


def judge(name: str, content: bytes, proof: bytes | None, trust: Trust, now: int) -> Report:
    """See "The kind of content"."""
    is_container = proof is None and name.lower().endswith(CONTAINERS)
    if find_header(content) >= 0:
        report = with_sources(judge_pdf(content, proof, trust, now), trust)
        if not is_container or NO_PROOF not in report.checks:
            return report
    text = as_text(content).lstrip()
    if re.match(r"[\w-]+\.[\w-]+\.[\w-]*~", text):
        raise CannotTell("credentials (SD-JWT)")
    beside = None if proof is None else with_sources(judge_bytes(proof, content, trust, now), trust)
    if is_row(text):
        reports = [judge_row(content, trust, now), *([beside] if beside else [])]
        return min(reports, key=lambda report: VERDICTS.index(report.verdict))
    if is_container:
        return judge_archive(name, content, trust, now)
    if beside and beside.proof and beside.proof.content_type == "text/vnd.attestry.manifest":
        raise CannotTell("a folder's manifest")
    return beside or Report([NO_PROOF])


def cannot_tell(what: object) -> Report:
    return Report([Check("coverage", "incomplete", f"this program does not cover {what}")], cannot_tell=str(what))


# ---- 8. ZIP archives (archives.md; the sections are those of PKWARE's APPNOTE 6.3.10) ----

CONTAINERS = (".eml", ".msg", ".zip", ".asice", ".sce")
CODE_PAGES = [437, 850, 852, 857, 866, 874, 932, 936, 949, 950, *range(1250, 1259)]
WIDE = 0xFFFFFFFF  # stands for a number in a ZIP64 field
DESCRIPTOR = b"PK\x07\x08"


def unpack_at(form: str, data: bytes, at: int) -> tuple[Any, ...]:
    require(0 <= at <= len(data) - struct.calcsize("<" + form), "a record is cut short")
    return struct.unpack_from("<" + form, data, at)


class Header:
    """A member's local header (4.3.7), or its header in the central directory (4.3.12)."""

    def __init__(self, archive: bytes, at: int, is_central: bool) -> None:
        require(archive.startswith(b"PK\x01\x02" if is_central else b"PK\x03\x04", at), "a header is missing")
        shared = unpack_at("2H4x3I2H", archive, at + (8 if is_central else 6))
        self.flags, self.method, self.crc, self.packed, self.length, name_length, extra_length = shared
        only_central = unpack_at("2H2x2I", archive, at + 32) if is_central else (0, 0, 0, 0)
        comment_length, disk, self.attributes, self.offset = only_central
        start = at + (46 if is_central else 30)
        self.name, extra = unpack_at(f"{name_length}s{extra_length}s", archive, start)
        self.end = start + name_length + extra_length + comment_length
        self.fields: dict[int, bytes] = {}
        while len(extra) >= 4:
            label, size = unpack_at("2H", extra, 0)
            require(label == 0 or label not in self.fields, "a header repeats a field")
            self.fields[label], extra = unpack_at(f"{size}s", extra, 4)[0], extra[4 + size :]
        require(not (disk or self.flags & 0x2061 or 0x6C78 in self.fields) and self.method in (0, 8), "an unsupported form")
        self.wide = list(unpack_at(f"{min(3, len(self.fields.get(1, b'')) // 8)}Q", self.fields.get(1, b""), 0))
        if is_central:  # 4.5.3
            left = list(self.wide)
            numbers = [left.pop(0) if n == WIDE and left else n for n in (self.length, self.packed, self.offset)]
            require(not left or self.wide == numbers[: len(self.wide)], "a member has two lengths")
            self.length, self.packed, self.offset = numbers


def read_directory(archive: bytes) -> tuple[list[Header], int]:
    """See "Records", rule 2: the central headers, and where they begin."""
    ends = [found.start() for found in re.compile(b"PK\x05\x06").finditer(archive, max(0, len(archive) - 22 - 0xFFFF))]
    last = [at for at in ends if at + 22 + int.from_bytes(archive[at + 20 : at + 22], "little") == len(archive)]
    require(last and last[0] == ends[-1], "it does not end with exactly one end record")
    end, numbers = last[0], unpack_at("4H2I", archive, last[0] + 4)
    if end >= 20 and archive.startswith(b"PK\x06\x07", end - 20):  # ZIP64: 4.3.14 and 4.3.15
        end -= 76
        signature, size, *wide, disk, offset, disks = unpack_at("4sQ4x2I4Q4xIQI", archive, end)
        require((signature, size, disk, offset) == (b"PK\x06\x06", 44, 0, end) and disks < 2, "a ZIP64 record is wrong")
        require(all(n in pair for n, pair in zip(numbers, zip(wide, [0xFFFF] * 4 + [WIDE] * 2))), "its end records differ")
        numbers = tuple(wide)
    disk, first_disk, count_on_disk, count, size, start = numbers
    require(disk == first_disk == 0 and count_on_disk == count and start + size == end, "its end record is not true")
    headers, at = [], start
    while at < end:
        headers.append(Header(archive, at, is_central=True))
        at = headers[-1].end
    require(at == end and len(headers) == count, "its end record is not true")
    return headers, start


def read_data(archive: bytes, local: Header, central: Header, end: int) -> bytes:
    """See "Records", rules 1 and 3 to 5: the packed data of a member that must reach exactly to `end`."""
    is_streamed = central.flags & 8
    unknown = [0] if is_streamed else []
    agree = (local.name, local.method, local.flags & 0x808) == (central.name, central.method, central.flags & 0x808)
    agree &= local.crc in [central.crc, *unknown]
    for i, (stated, true) in enumerate([(local.length, central.length), (local.packed, central.packed)]):
        agree &= stated in [true, *unknown] or (stated == WIDE and bool(is_streamed or local.wide[i:]))
        agree &= all(wide in [true, *unknown] for wide in local.wide[i : i + 1])
    require(agree, "the two headers of a member differ")
    data, rest = archive[local.end : local.end + central.packed], archive[local.end + central.packed : end]
    forms = ["<IQQ", "<III"] if max(central.packed, central.length) <= WIDE else ["<IQQ"]
    bodies = [struct.pack(form, central.crc, central.packed, central.length) for form in forms]
    descriptors = bodies + [DESCRIPTOR + body for body in bodies]
    require(local.end + central.packed <= end, "two members overlap")
    require(rest in (descriptors if is_streamed else [b""]), "bytes belong to no member")
    crc, done = 0, 0
    for at in (found.start() for found in re.finditer(DESCRIPTOR, data[:-8] if is_streamed and not local.method else b"")):
        crc, done = zlib.crc32(data[done:at], crc), at
        inner_crc, inner_length = unpack_at("2I", data, at + 4)
        require(inner_crc != crc and inner_length != at, "a member has two ends")
    return data


def inflate(data: bytes, header: Header) -> bytes:
    if header.method == 8:
        stream = zlib.decompressobj(-15)
        try:
            data = stream.decompress(data, header.length + 1)
        except zlib.error as error:
            raise ValueError("a member cannot be unpacked") from error
        require(stream.eof and not stream.unused_data, "a member's data does not end with its stream")
    require((len(data), zlib.crc32(data)) == (header.length, header.crc), "a member is damaged")
    return data


def with_slashes(name: str) -> str:
    return name.replace("\\", "/").removeprefix("./")


def names_agree(written: str, meant: str) -> bool:
    """See "Names". Characters are compared as UTF-16 units."""

    def units(name: str) -> list[str]:
        encoded = unicodedata.normalize("NFC", with_slashes(name)).encode("utf-16-be")
        return [chr(number(unit)) for unit in pieces(encoded, 2)]

    def stands_for(a: str, b: str) -> bool:
        is_latin = a.isascii() and a.isalpha() and unicodedata.name(b, "").startswith("LATIN")
        return a == b or (not b.isascii() and (a in "_?'\"-" or is_latin))

    return len(units(written)) == len(units(meant)) and all(map(stands_for, units(written), units(meant)))


def read_names(local: Header, central: Header) -> list[str]:
    """See "Names", rules 1 to 5: the member's path, and then its other names."""
    raw, is_marked = central.name, central.flags & 0x800
    name = raw.decode() if is_marked or is_readable(bytes.decode, raw) else raw.decode("cp437")
    unicode_names = {header.fields.get(0x7075, b"")[5:].decode() for header in (local, central)} - {""}
    require(len(unicode_names) < 2, "the two headers of a member differ")
    for meant in unicode_names:
        readings = [name] + ([] if is_marked else [raw.decode(f"cp{page}", "replace") for page in CODE_PAGES])
        require(any(names_agree(reading, meant) for reading in readings), "a member has two names")
    names = [*unicode_names, name] + ([] if is_marked else [raw.decode("cp437")])
    path = with_slashes(names[0])
    require(not re.search("[\0-\x1f\x7f-\x9f\ufeff]", re.sub(r"(^|/)(\._)?Icon\r\Z", "", path)), "a name has a control")
    is_plain = not re.match("[A-Za-z]:", path) and all(part.strip(". ") for part in path.removesuffix("/").split("/"))
    require(is_plain or names[0] in ("./", "/"), "a name is no plain path")
    return list(map(with_slashes, names))


def place_of(path: str) -> tuple[str, ...]:
    folded = re.sub('[:*?"<>|]', "_", unicodedata.normalize("NFD", path).upper().lower())
    return tuple(part.rstrip(". \r") for part in folded.split("/"))


def read_zip(archive: bytes, budget: dict[str, int]) -> dict[str, bytes]:
    """The files of an archive that can be read in only one way, by their paths."""
    headers, start = read_directory(archive)
    headers.sort(key=lambda header: header.offset)
    bounds = [header.offset for header in headers] + [start]
    require(bounds[0] == 0, "bytes belong to no member")
    files, places = {}, []
    for central, end in zip(headers, bounds[1:]):
        local = Header(archive, central.offset, is_central=False)
        data, names = read_data(archive, local, central, end), read_names(local, central)
        modes = [unpack_at("H", h.fields[0x756E], 4)[0] for h in (local, central) if 0x756E in h.fields]
        kinds, is_file = [mode >> 12 for mode in [central.attributes >> 16, *modes]], names[0][-1:] not in ("", "/")
        require(0o12 not in kinds and not central.attributes & 8, "a member is a link or a label")
        if not is_file or 0o04 in kinds or central.attributes & 0x10:
            require(central.length == 0 and central.packed <= 8, "a folder has content")
        places += [(place, is_file) for place in set(map(place_of, names))]
        if is_file:
            spend(budget, "bytes", central.length)
            files[unicodedata.normalize("NFC", names[0])] = inflate(data, central)
    places.sort()  # so what has a file's place, or lies below it, follows that file
    for (place, is_file), (following, _) in zip(places, places[1:]):
        require(not is_file or following[: len(place)] != place, "two members can be unpacked to one place")
    return files


def spend(budget: dict[str, int], what: str, amount: int) -> None:
    budget[what] -= amount
    require(budget[what] >= 0, f"it has too many {what}")


def is_system_file(path: str, data: bytes) -> bool:
    """manifest.md: a companion other than a proof."""
    name, text = path.rpartition("/")[2], as_text(data) if len(data) <= 4096 else ""
    fits = (
        (name.lower() == ".ds_store" and data.startswith(b"\0\0\0\x01Bud1"))
        or (name.startswith("._") and data.startswith(b"\0\x05\x16\x07"))
        or (name.lower() in ("thumbs.db", "ehthumbs.db") and data.startswith(b"\xd0\xcf\x11\xe0"))
        or (name.lower() == "desktop.ini" and re.match(r"\s*\[[A-Za-z0-9_.]+\]", text))
        or (name.startswith("~$") and len(data) in (162, 165))
        or (name.startswith(".~lock.") and name.endswith("#") and text.count(",") >= 4 and text.endswith(";"))
    )
    return bool(fits) and len(data) <= 8 * 2**20 and b"%PDF-" not in data[:1028]


def open_archive(name: str, archive: bytes, trust: Trust, now: int, budget: dict[str, int], level: int) -> Report:
    """See "Members". A refusal, at any level, raises ValueError."""
    if not name.lower().endswith(".zip"):
        raise CannotTell("mails and signed containers")
    require(level <= 3 and len(archive) <= 2**28, "it is too large, or nested too deeply")
    files, report = read_zip(archive, budget), Report([NO_PROOF])
    for path, data in files.items():
        if re.search(r"(^|/)(attestry-manifest|bagit)\.txt\Z|^META-INF/ASiCManifest001\.xml\Z", path):
            raise CannotTell("an archive with a manifest")
        if path == "mimetype" and data.startswith(b"application/vnd.etsi.asic-"):
            raise CannotTell("signed containers")
    report.skipped = {path: "system_file" for path, data in files.items() if is_system_file(path, data)}
    files = {path: data for path, data in files.items() if path not in report.skipped}
    spend(budget, "files", len(files))

    def is_proof_name(path: str) -> bool:
        return re.search(r"\.proof(\.[0-9]+)?\Z", path) is not None

    for path, data in files.items():
        owner, proof = path.removesuffix(".proof"), None if is_proof_name(path) else files.get(path + ".proof")
        if owner not in files:
            report.documents[owner] = Report([Check("content", "not_found", "only its proof is there")])
        elif owner != path and not is_proof_name(owner):
            continue  # it is a document's proof
        elif is_proof_name(path) and is_readable(Proof, data):
            report.skipped[path] = "unused_proof"
        elif proof is None and path.lower().endswith(CONTAINERS):
            inner = open_archive(path, data, trust, now, budget, level + 1)
            report.documents.update({f"{path}/{p}": r for p, r in inner.documents.items()} or {path: Report([NO_PROOF])})
            report.skipped.update({f"{path}/{p}": code for p, code in inner.skipped.items() if inner.documents})
        else:
            try:
                report.documents[path] = judge("", data, proof, trust, now)
            except CannotTell as error:
                report.documents[path] = cannot_tell(error)
    return report


def judge_archive(name: str, archive: bytes, trust: Trust, now: int) -> Report:
    try:
        report = open_archive(name, archive, trust, now, {"files": 1000, "bytes": 2**28}, 1)
    except ValueError as error:
        return Report([NO_PROOF, Check("archive", "incomplete", f"it is refused, and was not looked into: {error}")])
    if any(document.proof and document.proof.is_listed for document in report.documents.values()):
        missing = Check("manifest", "not_found", "the proofs say that a manifest lists these files, and it is missing")
        report.documents["attestry-manifest.txt"] = Report([missing])
    return report


# ---- 9. An exported folder (export.md) ----

EXPORT_TYPE = "application/vnd.attestry.export+json"
STEP_TYPE = "application/vnd.attestry.register-step+cbor"
ERASURE_TYPE = "application/vnd.attestry.register-erasure+cbor"
CUSTODY_TYPE = "application/vnd.attestry.custody+cbor"
EXPORT_PATH = r"(tables|registers|vault)(/[A-Za-z0-9][A-Za-z0-9.-]*)+"


def hash_piece(path: Path, start: int, size: int, head: bytes) -> bytes:
    digest = hashlib.sha256(head)
    with path.open("rb") as file:
        file.seek(start)
        while size > 0 and (chunk := file.read(min(size, 2**20))):
            digest.update(chunk)
            size -= len(chunk)
    return digest.digest()


def bytes_in(value: Any) -> Iterable[bytes]:
    """Every byte string in a CBOR value."""
    if isinstance(value, bytes):
        yield value
    for item in value.values() if isinstance(value, dict) else value if isinstance(value, list) else []:
        yield from bytes_in(item)


class ExportCheck:
    """Gathers a failed check for each file that is not as the notary signed it, or whose own proofs do not hold."""

    def __init__(self, folder: Path, trust: Trust, now: int) -> None:
        self.folder, self.trust, self.now = folder, trust, now
        self.failures: list[Check] = []

    def fail(self, path: str, verdict: str, detail: str) -> None:
        self.failures.append(Check("file", verdict, f"{path}: {detail}"))

    def prove(self, path: str, what: str, proof: bytes, digest: bytes, content_type: str | None = None) -> None:
        """An archive also keeps what was revoked or superseded, so neither counts as a failure."""
        report = judge_proof(proof, digest, self.trust, self.now)
        for c in report.checks:
            if c.result in VERDICTS and c.result not in ("revoked", "superseded"):
                return self.fail(path, c.result, f"{what}: {c.detail}")
        require(report.proof and content_type in (None, report.proof.content_type), f"{what} has another's proof")

    def prove_item(self, path: str, what: str, item: dict[str, Any], member: str, content_type: str) -> bytes:
        data = read_base64(item[member])
        self.prove(path, what, read_base64(item["proof"]), sha256(data), content_type)
        return data

    def check_record(self, path: str, file: dict[str, Any], is_complete: bool) -> None:
        record, hashes = file["record"], set()
        for item in file["versions"]:
            data = self.prove_item(path, f"version {item['version']}", item, "step", STEP_TYPE)
            step = read_cbor(read_cbor(data)["step"])
            numbers = [step["record"], *(change.get("record") for change in step["change"])]
            require(step["register"] == record["register"] and record["number"] in numbers, "a step is another record's")
            hashes.update(bytes_in(step["change"]))
        for item in file["erasures"]:
            self.prove_item(path, "an erasure", item, "erasure", ERASURE_TYPE)
        versions = [item["version"] for item in file["versions"]]
        require(not is_complete or versions == list(range(1, record["version"] + 1)), "a version is missing")
        for value in file["values"]:
            salt, digest, is_party = bytes.fromhex(value["salt"]), bytes.fromhex(value["digest"]), value["field"] == "(party)"
            computed = sha256(cbor([salt, "party" if is_party else value["field"], value["value"]]))
            # The name of a party with a key has no salt. It rests on the summary alone.
            require(not salt or digest == (bytes(4) + computed[:28] if is_party else computed), "a value was changed")
            require(not is_complete or digest in hashes, "a value is in none of its steps")

    def check_content(self, path: str, is_complete: bool) -> None:
        """The proofs that a file holds. They show when each thing was first registered."""
        if path.startswith("registers/") and path.endswith(".proof"):
            rules = (self.folder / path.removesuffix(".proof")).read_bytes()
            self.prove(path, "the rule file", (self.folder / path).read_bytes(), sha256(rules))
        elif re.match("registers/[^/]+/records/", path):
            self.check_record(path, read_json((self.folder / path).read_bytes()), is_complete)
        elif path.startswith("vault/cases/") or path.endswith(".about.json"):
            about = read_json((self.folder / path).read_bytes())
            if "proof" in about:
                self.prove(path, "the stored file", read_base64(about["proof"]), bytes.fromhex(about["hash"]))
            for item in about["custody"]:
                self.prove_item(path, "a custody event", item, "event", CUSTODY_TYPE)

    def check_files(self, is_complete: bool) -> None:
        sizes: dict[str, int] = {}
        with (self.folder / "inventory.jsonl").open("rb") as lines:
            for entry in map(read_json, lines):
                path, start = entry["path"], sizes.get(entry["path"], 0)
                require(re.fullmatch(EXPORT_PATH, path), "the inventory has a path outside the folder")
                sizes[path] = start + entry["size"]
                try:
                    digest = hash_piece(self.folder / path, start, entry["size"], base64.b64decode(entry.get("head", "")))
                    require(digest.hex() == entry["sha256"], "it was changed")
                    self.check_content(path, is_complete)
                except FileNotFoundError:
                    self.fail(path, "altered", "it is missing")
                except (ValueError, KeyError) as error:
                    self.fail(path, "altered", str(error))
        for name in ("tables", "registers", "vault"):
            for parent, _, files in os.walk(self.folder / name):
                for file in (Path(parent, name) for name in files):
                    path = file.relative_to(self.folder).as_posix()
                    if path not in sizes and (file.stat().st_size > 2**23 or not is_system_file(path, file.read_bytes())):
                        self.fail(path, "altered", "it was added")
                    elif path in sizes and file.stat().st_size > sizes[path]:
                        self.fail(path, "altered", "something was added to it")


def judge_export(folder: Path, trust: Trust, now: int) -> Report:
    if not (folder / "export.json").exists():
        return Report([Check("export", "not_found", "the folder has no export.json: it is no export, or an unfinished one")])
    text = (folder / "export.json").read_bytes()
    report = judge_bytes((folder / "export.json.proof").read_bytes(), text, trust, now)
    if report.verdict not in ("verified", "incomplete") or report.proof is None:
        return report
    if report.proof.content_type != EXPORT_TYPE:  # only the notary may sign this type
        return Report([Check("export", "untrusted", "export.json is not signed as the summary of an export")])
    summary, chain = read_json(text), ""
    if summary.get("format") != "attestry-export/1":
        return Report([too_new("export", "export")])
    with (folder / "inventory.jsonl").open("rb") as lines:
        for line in lines:
            chain = sha256(chain.encode() + b"\n" + line).hex()
    report.checks.append(check("inventory", chain == summary["inventory"], "altered", "the notary signed the inventory"))
    if chain == summary["inventory"]:
        files = ExportCheck(folder, trust, now)
        files.check_files(is_complete=summary["problems"] == 0)
        counts = ", ".join(f"{name}: {summary[name]}" for name in ("records", "versions", "files", "cases"))
        report.checks += files.failures or [Check("files", PASS, f"all are as of {summary['finishedAt']} ({counts})")]
    claim = "the notary could export everything (see tables/problems.csv)"
    report.checks.append(check("complete", summary["problems"] == 0, "incomplete", claim))
    return report


# ---- 10. The command ----


def to_json(name: str, report: Report) -> dict[str, Any]:
    result = {"file": name, "isReliable": exit_code_of(report) == 0, "verdict": report.verdict}
    result |= {"standing": report.standing, "signer": report.signer, "cannotTell": report.cannot_tell}
    documents = [to_json(path, document) for path, document in report.documents.items()]
    return {**result, "checks": [c._asdict() for c in report.checks], "documents": documents, "skipped": report.skipped}


def show(name: str, report: Report, as_json: bool) -> None:
    if as_json:
        print(json.dumps(to_json(name, report), indent=2))
        return
    words = report.signer or "Nobody is shown to stand behind it"
    if report.cannot_tell:
        words = "This program cannot tell; use `attestry verify`"
    elif report.documents:
        words = "Each document in it has its own verdict. Nothing shows who sent them, or that they are all"
    elif report.verdict == "altered" and any(c.name == "inventory" for c in report.checks):
        words = "The folder is not as the notary exported it"
    elif report.verdict == "altered" and report.signer:
        words = f"The proof is of other content, which is this: {words}"
    lines = [f"{name}: {report.verdict}. {words}."]
    if report.standing["state"] == "ended":
        lines.append(f"It is NOT IN FORCE: it is {report.standing['reason']}.")
    elif report.standing.get("cause") == "pending":
        lines.append("It is NOT IN FORCE YET.")
    elif report.standing.get("cause") == "attachment":
        lines.append("A document inside it is NOT IN FORCE.")
    elif report.verdict == "verified" and report.standing["state"] == "unknown":
        lines.append("TODAY'S STATUS WAS SKIPPED: this program asks no server, so it may have been revoked or replaced.")
    lines += [f"  {c.result:<11}{c.name:<11}{c.detail}" for c in report.checks]
    for line in lines + [f"  {'skipped':<11}{path} ({code})" for path, code in report.skipped.items()]:
        encoding = sys.stdout.encoding or "ascii"  # a file's text must neither steer the terminal nor stop the output
        printable = "".join(c if c.isprintable() else "?" for c in line)
        print(printable.encode(encoding, "backslashreplace").decode(encoding))
    for path, document in report.documents.items():
        show(f"{name}/{path}", document, as_json)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description="Verifies a file against its Attestry proof, without a network.")
    parser.add_argument("file", metavar="FILE", help="the document, a sealed PDF, the proof of a row, a ZIP archive, or an exported folder")
    parser.add_argument("--trust", required=True, help="the agency's trust file")
    parser.add_argument("--proof", help="the proof file; by default FILE.proof, if there is one")
    parser.add_argument("--now", metavar="SECONDS", type=int, default=int(time.time()), help="the time, since 1970")
    parser.add_argument("--in-force", action="store_true", help="exit with 0 only if it is shown to hold today")
    parser.add_argument("--json", action="store_true", help="print the result for programs")
    options = parser.parse_args(arguments)
    try:
        is_folder, proof_file = Path(options.file).is_dir(), Path(options.proof or options.file + ".proof")
        content = b"" if is_folder else Path(options.file).read_bytes()
        proof = proof_file.read_bytes() if options.proof or proof_file.exists() else None
        try:
            trust = Trust(Path(options.trust).read_bytes())
        except ValueError as error:
            parser.error(f"{options.trust} is no valid trust file: {ascii(str(error))[1:-1]}")
        if is_folder:
            report = judge_export(Path(options.file), trust, options.now)
        else:
            report = judge(options.file, content, proof, trust, options.now)
            if proof is not None and report.verdict == "verified" and options.file.lower().endswith(CONTAINERS):
                # An archive with a proof of its own keeps its verdict, but a document inside it may have ended.
                report.attachments = list(judge_archive(options.file, content, trust, options.now).documents.values())
        for each in [report, *report.documents.values()]:
            each.standing = standing_of(each, trust, options.now)
    except OSError as error:
        parser.error(f"cannot read {error.filename}: {error.strerror}")
    except CannotTell as error:
        report = cannot_tell(error)
    except (MemoryError, RecursionError):
        report = cannot_tell("files that are so large or so deeply nested")
    show(options.file, report, options.json)
    is_in_force = all(r.standing["state"] == "in_force" for r in report.documents.values() or [report])
    return exit_code_of(report) or (3 if options.in_force and not is_in_force else 0)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
