"""client.py FOLDER: registers, finds and uploads FOLDER/deed with FOLDER/generated, and saves its proof."""

import os
import sys
from hashlib import sha256
from io import BytesIO
from pathlib import Path

folder = Path(sys.argv[1])
sys.path.insert(0, str(folder))

from generated import AuthenticatedClient
from generated.api.entries import find_entries, get_entry, get_proof
from generated.api.scrapi import register_statement
from generated.api.vault import append_to_upload, commit_upload, create_upload, get_content
from generated.types import File

client = AuthenticatedClient(os.environ["NOTARY_URL"], token=os.environ["NOTARY_TOKEN"])
content = (folder / "deed").read_bytes()
statement = (folder / "statement.cose").read_bytes()

registered = register_statement.sync_detailed(client=client, body=File(BytesIO(statement)))
assert registered.status_code == 201, registered
(entry,) = find_entries.sync(client=client, hash_=sha256(content).hexdigest()).entries
(folder / "deed.proof").write_bytes(get_proof.sync(entry.index, client=client).payload.read())

upload = create_upload.sync_detailed(client=client, upload_length=len(content)).headers["location"].split("/")[-1]
for offset in (0, 1000):
    part = File(BytesIO(content[offset : offset + 1000]))
    added = append_to_upload.sync_detailed(upload, client=client, upload_offset=offset, body=part)
    assert added.status_code == 204, added
stored = commit_upload.sync(upload, client=client, body=File(BytesIO(statement)))
assert get_content.sync(stored.id, client=client).payload.read() == content
assert get_entry.sync(10**9, client=client).code == "NOT_FOUND"
print(f"entry {entry.index}, {stored.size} bytes")
