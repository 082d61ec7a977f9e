"""credentials.py FOLDER: c2pa signs a picture and a video, changes a byte of each, and prints its objections."""

import json
import os
import struct
import sys

import c2pa

PICTURE = bytes.fromhex(
    "ffd8ffe000104a46494600010200000100010000fffe00104c61766335392e33372e31303000ffdb004300083e3e493e4955"
    "5555555555645d6468686864646464686868707070838383707070686870707c7c83838f938f8787838793939b9b9bbabab2"
    "b2d9d9e0ffffffffc4004a000100000000000000000000000000000000010100000000000000000000000000000000100100"
    "000000000000000000000000000000110100000000000000000000000000000000ffc0001108001000100301220002110003"
    "1100ffda000c03010002110311003f00000fffd9"
)


def box(kind, *parts):
    return struct.pack(">I4s", 8 + sum(map(len, parts)), kind) + b"".join(parts)


def video():
    return box(b"ftyp", b"isom\0\0\0\0isommp42") + box(b"moov", box(b"free")) + box(b"mdat", bytes(range(256)) * 40)


def read(name):
    with open(os.path.join(sys.argv[1], name), "rb") as file:
        return file.read()


def write(name, content):
    with open(os.path.join(sys.argv[1], name), "wb") as file:
        file.write(content)
    return os.path.join(sys.argv[1], name)


def objections(path):
    """Returns the failure codes (C2PA 2.2 §15.2.2), except the one for an untrusted certificate."""
    report = json.loads(c2pa.Reader(path).json())
    failures = report.get("validation_results", {}).get("activeManifest", {}).get("failure", [])
    return [one["code"] for one in failures if one["code"] != "signingCredential.untrusted"]


created = {
    "action": "c2pa.created",
    "digitalSourceType": "http://cv.iptc.org/newscodes/digitalsourcetype/digitalCapture",
}
signer = c2pa.C2paSignerInfo(alg=b"es256", sign_cert=read("chain.pem"), private_key=read("key.pem"), ta_url=None)
found = {}
for name, kind, content in [("one.jpg", "image/jpeg", PICTURE), ("one.mp4", "video/mp4", video())]:
    manifest = {
        "claim_generator_info": [{"name": "Test camera", "version": "1"}],
        "format": kind,
        "assertions": [{"label": "c2pa.actions", "data": {"actions": [created]}}],
    }
    signed = os.path.join(sys.argv[1], f"signed-{name}")
    c2pa.Builder(json.dumps(manifest)).sign_file(write(name, content), signed, c2pa.Signer.from_info(signer))
    changed = bytearray(read(f"signed-{name}"))
    changed[-20] ^= 1
    for path in (signed, write(f"changed-{name}", changed)):
        found[os.path.basename(path)] = objections(path)
print(json.dumps(found))
