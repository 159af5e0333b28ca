"""The responses of the contract operations."""

from __future__ import annotations

import json
import unittest

import agwp
from support import SERVER, a_queue

ERROR = {"field": "payload/order", "message": "is required"}
BODY = {"content": {"application/json": {"schema": {"type": "object", "required": ["order"], "properties": {"order": {"type": "string"}}}}}}
DOCUMENT = {
    "openapi": "3.1.0",
    "info": {"title": "Orders", "version": "1"},
    "paths": {"/": {"post": {"requestBody": BODY, "responses": {"200": {"description": "Done"}}}}},
}


class ContractsTest(unittest.TestCase):
    def test_a_violation_ignores_unknown_fields_of_its_errors_and_converts_to_json(self) -> None:
        violation = agwp.ContractViolation.from_dict({"job_id": "j1", "errors": [{**ERROR, "rule": "required"}]})

        self.assertEqual([agwp.FieldError(**ERROR)], violation.errors)
        self.assertEqual({"job_id": "j1", "errors": [ERROR]}, violation.to_dict())
        self.assertEqual(violation.to_dict(), json.loads(violation.to_json()))

    @unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
    def test_a_check_names_the_job_and_its_field(self) -> None:
        queue = a_queue()
        with agwp.Client(SERVER) as client:
            job = client.enqueue_job(queue=queue, payload={})
            (violation,) = client.check_queue_contract(queue, document=DOCUMENT).violations

        self.assertEqual((job.job_id, ["payload/order"]), (violation.job_id, [error.field for error in violation.errors]))


if __name__ == "__main__":
    unittest.main()
