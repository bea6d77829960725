"""Runs scim2-tester against the SCIM URL in the argument, with the token in SCIM_TOKEN. It creates and deletes people and teams."""

import os
import sys

from httpx2 import Client
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import Status, check_server

headers = {"Authorization": f"Bearer {os.environ['SCIM_TOKEN']}"}
with Client(base_url=sys.argv[1], headers=headers, timeout=60, trust_env=False) as web:
    results = check_server(SyncSCIMClient(web), seed=1)

# A skipped check, or a deviation from a recommendation, counts as a fault.
faults = [result for result in results if result.status not in (Status.SUCCESS, Status.COMPLIANT)]
for fault in faults:
    print(f"{fault.status.name} {fault.resource_type} {fault.title}: {fault.reason}")
print(f"{len(results)} checks, {len(faults)} faults")
unchecked = {"User", "Group"} - {result.resource_type for result in results}
sys.exit(1 if faults or unchecked else 0)
