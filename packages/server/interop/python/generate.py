"""generate.py ARGUMENTS: openapi-python-client, with the settings beside this file."""

import sys
from pathlib import Path

from openapi_python_client.cli import app

app(["generate", "--meta", "none", "--config", str(Path(__file__).with_name("openapi.yaml")), *sys.argv[1:]])
