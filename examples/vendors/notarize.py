"""python notarize.py FILE RECORD: notarizes the file, keeps its proof, and asks whether to rely on it.

It reads ATTESTRY_SERVER and ATTESTRY_TOKEN.
"""

import base64
import hashlib
import json
import os
import sys
from pathlib import Path
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import Request, urlopen


def post(path: str, body: dict, headers: dict) -> dict:
    url = os.environ["ATTESTRY_SERVER"] + path
    request = Request(url, json.dumps(body).encode(), {"Content-Type": "application/json", **headers})
    try:
        with urlopen(request, timeout=60) as response:
            return json.load(response)
    except HTTPError as error:  # after a 429 or a 503, send the same request again later
        sys.exit(f"refused: {error.read().decode()}")


file, record = sys.argv[1:]
content = Path(file).read_bytes()
sha256 = hashlib.sha256(content).hexdigest()
key = f"{sha256}-{quote(record)}"  # a header cannot hold every character
headers = {"Authorization": f"Bearer {os.environ['ATTESTRY_TOKEN']}", "Idempotency-Key": key}
notarized = post("/v1/notarize", {"sha256": sha256, "subject": record}, headers)
Path(f"{file}.proof").write_bytes(base64.b64decode(notarized["proof"]))
print(f"entry {notarized['entry']}")

# A PDF may hold a proof that was revoked, so the server must see the PDF itself.
if content.startswith(b"%PDF"):
    answer = post("/v1/verify/pdf", {"pdf": base64.b64encode(content).decode(), "proof": notarized["proof"]}, {})
else:
    answer = post("/v1/verify", {"sha256": sha256, "proof": notarized["proof"], "hasNoProofInside": True}, {})
print(f"reliable: {answer['isReliable']}")
sys.exit(not answer["isReliable"])
