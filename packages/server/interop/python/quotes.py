"""quotes.py FILE: dcap-qvl verifies each quote of a JSON list, and prints its TCB status or the error."""

import json
import sys

import dcap_qvl


def judge(case):
    quote = bytes.fromhex(case["quote"])
    collateral = dcap_qvl.QuoteCollateralV3.from_json(json.dumps(case["collateral"]))
    try:
        if case["root"] is None:
            report = dcap_qvl.verify(quote, collateral, case["at"])
        else:
            report = dcap_qvl.verify_with_root_ca(quote, collateral, bytes.fromhex(case["root"]), case["at"])
        return {"status": report.status}
    except ValueError as error:
        return {"refused": str(error)}


with open(sys.argv[1], encoding="utf-8") as file:
    print(json.dumps([judge(case) for case in json.load(file)]))
