#!/usr/bin/env python3
"""Decrypts one object of a vault without Attestry, as docs/format/vault.md says. It needs the package `cryptography`.

    python3 decrypt.py KEYRING NAME WRAPPED_KEY OBJECT OUT

KEYRING is the file keys/vault.keyring. The program asks for its passphrase, or reads it from standard input. If the
notary generated the passphrase, it is in keys/vault.passphrase. NAME is the object's name, OBJECT its file below
objects/, and OUT a new file for the content. WRAPPED_KEY is in hexadecimal:

    sqlite3 vault.db "SELECT hex(wrapped_key) FROM vault_object WHERE id = 'NAME'"

If the notary uses PostgreSQL, the first command below prints WRAPPED_KEY, and the second writes the file OBJECT.
ADDRESS is the database's address. The role for audits is enough.

    psql ADDRESS -XAtc "SELECT encode(wrapped_key, 'hex') FROM attestry.vault_object WHERE id = 'NAME'"
    psql ADDRESS -XAt -v FETCH_COUNT=16 -c "SELECT encode(bytes, 'hex') FROM attestry.segment WHERE id =
        (SELECT coalesce(place, id) FROM attestry.vault_object WHERE id = 'NAME') ORDER BY idx" | xxd -r -p > OBJECT

Keys in a PKCS #11 device or in Azure Key Vault are not supported. No custody event records this reading.
"""

from __future__ import annotations

import argparse
import base64
import getpass
import hashlib
import itertools
import os
import sys
import unicodedata
from pathlib import Path
from typing import BinaryIO, Iterator

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

HEADER, SEGMENT = 40, 1 << 20


def open_box(key: bytes, box: bytes, associated: bytes) -> bytes:
    return AESGCM(key).decrypt(box[:12], box[12:], associated)


def passphrase_key(words: list[bytes], passphrase: bytes) -> bytes:
    """`words` are those of the keyring's line `scrypt N R P SALT` or `pbkdf2 ITERATIONS SALT`."""
    numbers, salt = [int(word) for word in words[1:-1]], base64.b64decode(words[-1])
    if words[0] == b"pbkdf2":
        return hashlib.pbkdf2_hmac("sha256", passphrase, salt, numbers[0])
    n, r, p = numbers
    return hashlib.scrypt(passphrase, salt=salt, n=n, r=r, p=p, maxmem=1 << 29, dklen=32)


def open_keyring(text: bytes, passphrase: str) -> dict[bytes, bytes]:
    """The key-encryption keys, by their ids."""
    body, _, digest = text.rpartition(b"sha256 ")
    if not text.startswith(b"attestry vault keyring 1\n") or digest.strip() != hashlib.sha256(body).hexdigest().encode():
        raise ValueError("KEYRING is damaged, or is no keyring. Use keys/vault.keyring, or its copy in a backup.")
    head, _, sealed = body.rpartition(b"sealed ")
    _, *listed, derivation = [line.split() for line in head.splitlines()]
    forms = {passphrase, *(unicodedata.normalize(form, passphrase) for form in ("NFKC", "NFC", "NFD"))}
    for form in forms:
        try:
            keys = open_box(passphrase_key(derivation, form.encode()), base64.b64decode(sealed), head)
        except InvalidTag:
            continue
        return {words[1]: keys[32 * at : 32 * at + 32] for at, words in enumerate(listed)}
    raise ValueError("The passphrase is wrong.")


def unwrap(wrapped: bytes, keys: dict[bytes, bytes], name: bytes) -> bytes:
    """The object's data key."""
    for key_id, key in keys.items():
        start = bytes([0x82, 0x60 + len(key_id)]) + key_id + bytes([0x58, 60])  # CBOR: [a short text, 60 bytes]
        if wrapped.startswith(start):
            try:
                return open_box(key, wrapped[len(start) :], b"attestry/vault-key " + name)
            except InvalidTag:
                raise ValueError("WRAPPED_KEY is damaged, or belongs to another object. Check NAME.") from None
    raise ValueError("No key of this keyring wraps WRAPPED_KEY. Use the vault's newest keyring.")


def open_object(file: BinaryIO, data_key: bytes, name: bytes) -> Iterator[bytes]:
    """The content, segment by segment."""
    header = file.read(HEADER)
    if len(header) != HEADER or header[0] != HEADER:
        raise ValueError("OBJECT is not an object of a vault. See --help for how to get it.")
    salt, prefix = header[1:33], header[33:]
    cipher = AESGCM(HKDF(SHA256(), 32, salt, name).derive(data_key))
    segment = file.read(SEGMENT - HEADER)
    for index in itertools.count():
        following = file.read(SEGMENT)
        try:
            yield cipher.decrypt(prefix + index.to_bytes(4, "big") + bytes([not following]), segment, None)
        except InvalidTag:
            raise ValueError(f"Segment {index} is damaged, or OBJECT is another object. Try a backup's copy.") from None
        if not following:
            return
        segment = following


def decrypt(given: argparse.Namespace) -> None:
    keyring, name = given.KEYRING.read_bytes(), given.NAME.encode()
    passphrase = getpass.getpass("Passphrase: ") if sys.stdin.isatty() else sys.stdin.readline().rstrip("\r\n")
    data_key = unwrap(given.WRAPPED_KEY, open_keyring(keyring, passphrase), name)
    os.umask(0o077)
    with given.OBJECT.open("rb") as file:
        out = given.OUT.open("xb")
        try:
            with out:
                out.writelines(open_object(file, data_key, name))
        except BaseException:
            given.OUT.unlink()  # A part of the content must not pass for the whole.
            raise


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for word, kind in {"KEYRING": Path, "NAME": str, "WRAPPED_KEY": bytes.fromhex, "OBJECT": Path, "OUT": Path}.items():
        parser.add_argument(word, type=kind)
    try:
        decrypt(parser.parse_args())
    except (OSError, ValueError) as error:
        sys.exit(str(error))
