"""vault_example.py PAGE PROGRAM FOLDER: checks that the decrypter PROGRAM opens the example in the vault's format PAGE,
and the objects in FOLDER."""

import re
import runpy
import subprocess
import sys
import tempfile
from pathlib import Path


def row(page, name):
    return re.search(rf"^\| {name} \| `([^`]+)`", page, re.MULTILINE).group(1)


def check_example(page, program, work):
    keyring, file, out = work / "vault.keyring", work / "object", work / "out"
    keyring.write_text(re.search(r"^```keyring\n(.*?)^```", page, re.MULTILINE | re.DOTALL).group(1))
    own_name, own_bytes = row(page, "name of the object"), bytes.fromhex(row(page, "object"))

    def decrypt(passphrase="open sesame", name=own_name, sealed=own_bytes):
        file.write_bytes(sealed)
        argv = [sys.executable, program, keyring, name, row(page, "wrapped key"), file, out]
        return subprocess.run(argv, input=passphrase + "\n", capture_output=True, text=True)

    for wrong, complaint in [
        ({"passphrase": "open barley"}, "passphrase is wrong"),
        ({"name": own_name[::-1]}, "belongs to another object"),
        ({"sealed": own_bytes[:-1]}, "Segment 0 is damaged"),
    ]:
        ran = decrypt(**wrong)
        assert ran.returncode == 1 and complaint in ran.stderr and not out.exists(), ran
    ran = decrypt(passphrase="\uff4fpen sesame")  # NFKC turns the full-width letter into "o".
    assert ran.returncode == 0 and out.read_text() == row(page, "content") + "\n", ran


def main(page, program, folder):
    with tempfile.TemporaryDirectory() as work:
        check_example(Path(page).read_text().partition("## Example")[2], program, Path(work))
    open_object = runpy.run_path(program)["open_object"]
    objects = list(Path(folder).glob("*.object"))
    assert objects
    for path in objects:
        with path.open("rb") as file:
            content = b"".join(open_object(file, path.with_suffix(".key").read_bytes(), path.stem.encode()))
        assert content == path.with_suffix(".plain").read_bytes(), path
    print(f"the example of the format's page, and {len(objects)} objects")


main(*sys.argv[1:])
