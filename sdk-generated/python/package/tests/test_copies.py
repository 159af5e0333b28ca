"""What a call gives or raises, once it is copied, sent to another process or printed."""

from __future__ import annotations

import copy
import pickle
import unittest

import agwp
from support import JOB, Stub, answer


class CopiesTest(unittest.TestCase):
    def test_an_error_reaches_another_process_as_it_is(self) -> None:
        lost = agwp.LostClaim("too late", code="failed_precondition", reason="job_ended", status=409, field_errors=[agwp.FieldError("a", "b")])
        for error in (lost, agwp.NoAnswer("silence"), agwp.UnfencedServer()):
            with self.subTest(type(error).__name__):
                arrived = pickle.loads(pickle.dumps(error))
                self.assertEqual((type(error), str(error), vars(error)), (type(arrived), str(arrived), vars(arrived)))

    def test_the_copy_of_a_page_goes_on_to_the_next(self) -> None:
        last = answer(200, {"jobs": [JOB]})
        with Stub(answer(200, {"jobs": [JOB], "next_page_token": "more"}), last, last) as server, agwp.Client(server.url) as client:
            page = client.list_jobs()
            self.assertEqual([2, 2], [len(list(copy.copy(page))), len(list(copy.deepcopy(page)))])

    def test_a_password_in_the_url_is_in_no_error(self) -> None:
        with self.assertRaises(agwp.NoAnswer) as silent, agwp.Client("http://me:secret@127.0.0.1:1", tries_max=1) as client:
            client.get_job("j1")
        with self.assertRaises(ValueError) as refused:
            agwp.Client("ftp://me:secret@127.0.0.1")
        self.assertNotIn("secret", f"{silent.exception} {refused.exception}")


if __name__ == "__main__":
    unittest.main()
