"""client.py FILE RECORD: uses the client that OpenAPI Generator writes for Python, and saves the file's proof."""

import base64
import hashlib
import os
import sys
from pathlib import Path

import openapi_client as api

file, record = sys.argv[1:]
client = api.ApiClient(api.Configuration(host=os.environ["ATTESTRY_SERVER"], access_token=os.environ["ATTESTRY_TOKEN"]))
programs, entries = api.ProgramsApi(client), api.EntriesApi(client)
sha256, draft = hashlib.sha256(Path(file).read_bytes()).hexdigest(), os.urandom(32).hex()


def verdict_on(hash: str) -> str:
    return programs.verify(api.VerifyRequest(sha256=hash)).verdict


first = programs.notarize(api.NotarizeRequest(sha256=draft, subject=record), idempotency_key=draft)
final = programs.supersede(api.SupersedeRequest(entry=first.entry, sha256=sha256, reason="final"))
Path(f"{file}.proof").write_bytes(base64.b64decode(final.proof))
assert (verdict_on(draft), verdict_on(sha256)) == ("superseded", "verified")
assert [entry.in_force for entry in entries.find_entries(hash=draft).entries] == [False]
programs.revoke(api.RevokeRequest(entry=first.entry, reason="error"))
assert verdict_on(draft) == "revoked"
batch = programs.notarize_batch(api.NotarizeBatchRequest(files=[api.NotarizeRequest(sha256=draft, subject="guard:x")]))
assert batch.results[0].error.code == "POLICY_AUTHORITY"
assert entries.get_proof(final.entry)[0] == 0xD2
assert api.StatusApi(client).get_status().tree_size > final.entry
assert api.RegistersApi(client).get_registers().registers
assert api.IssuersApi(client).get_issuers().issuers
try:
    entries.get_entry(2**40)
    sys.exit("an entry that does not exist was found")
except api.ApiException as error:
    assert error.data.code == "NOT_FOUND"
print(f"entry {final.entry}")
