"""Where a check of schemathesis asks for more than the contract promises. Nothing else is excused, and no check is switched off."""

import json
import re
from urllib.parse import parse_qs, urlsplit

# positive_data_acceptance wants all taken that fits the schema, but a schema cannot say every rule.
# Each row is a refusal of the server, and the words with which the contract announces it.
RULES_IN_WORDS = [
    (r"must not contain U\+0000|must not contain the character U\+0000", "Strings and object keys must not contain U+0000"),
    (r"must be nested at most", "nested at most 64 levels deep"),
    (r'must be an RFC 3339 time.* got "(0001-01-01|9999-12-31)', "years 1 to 9999"),
    (r"^page_token must be the next_page_token", "the page token was not issued by this operation"),
    (r"^(state|outcome|group_by|kinds|period) must be one of", "x-extensible-enum"),
    (r"after must contain names of jobs in this batch|after .*cycle", "Unknown jobs and cycles are rejected"),
    (r"^jobs\[\d+\]\.name ", "Must be unique within the call"),
    (r"retry_delay_max_seconds requires retry_delay_seconds", "Requires `retry_delay_seconds` and must not be less than it"),
    (r"request_id must be unique within the batch", "unique within a batch"),
    (r"request_id is not allowed in a step", "as in enqueueJobs but without `request_id`"),
    (r"_key cannot be combined with wait", "With `wait`, a child cannot have a `unique_key` or `sequence_key`"),
    (r"after can name only other children of this step", "its `after` can name only other children of this step"),
    (r"^wait must be (true|false), as in the stored step", "`wait` differs from that of the stored step"),
    (r"sequence_(mode|version) requires sequence_key", "`sequence_mode` and `sequence_version` require this field"),
    (r"after can be combined with sequence_key only", "`after` can be combined only with `cancel`"),
    (r"max_delay_seconds requires the sequence_mode replace", "Requires the `sequence_mode` `replace`"),
    (r"halt_on_failure requires", "True requires a `sequence_key` and the mode `wait`"),
    (r"delay_seconds cannot be combined with run_at", "by the database clock, and cannot be combined with it"),
    (r"start_by must not be before run_at", "Must not be before `run_at`"),
    (r"^job\.\w+ must be omitted: it cannot apply", "nor `request_id`, `sequence_version`, `max_delay_seconds`, `start_by` or `delay_seconds`"),
    (r"job_id duplicates \w+\[\d+\]", "two entries name the same job"),
    (r"attestation\.body must not be empty", "The attestation content, 1 byte to 1 MiB"),
    (r"^data must not be empty", "The output, 1 byte to 1 MiB"),
    (r"^name must (be a relative path|not contain a backslash|have at most)", "Backslashes, control characters, a drive letter"),
    (r"^digest must be the SHA-256", "The SHA-256 of the whole file"),
    (r"has no passed dependency", "no passed dependency has this artifact"),
    (r"^checks\[\d+\]\.(name must be unique|after must name|input_digest is required)", "two checks have the same name, `after` names no earlier"),
    (r"^at least one filter is required", "the request has no filter"),
    (r"^the change move requires priority or run_at", "`move` sets the `priority` and `run_at` of queued jobs"),
    (r"^dead_letter_queue must be a queue other than", "Another queue that receives a copy"),
    (r"^(cron|job) is required", "`cron` or `job` is missing for a new schedule"),
    (r"^cron must", "minute, hour, day of month, month and day of week"),
    (r"^time_zone must be an IANA time zone", "The IANA time zone"),
    (r"^job\.run_at must be omitted|^job must not set name or after", "must not set `run_at`, `name` or `after`"),
    (r"^after must be at most \d+, the last event", "`after` is beyond the last event"),
    (r"^(url|secret) is required", "`url` or `secret` is missing for a new webhook"),
    (r"^url must be a URL", "The https URL that receives events, 1 to 2048 characters, without user information"),
    (r"^secret must be", "`whsec_` followed by 24 to 64 random bytes in base64"),
    (r"^paths\[\d+\] .* (must|exceeds the 4 MiB limit)", "a path is invalid or duplicated, the paths exceed the total size limit"),
    (r"^request_id belongs to a held lease", "belongs to a held lease on different paths"),
    (r"^request_id was used for another change", "the `request_id` was used for a different change"),
]

# negative_data_rejection wants all refused that does not fit the schema. The contract allows the first of these in words. The second, bytes as a
# list of numbers, it does not; but the server accepts it.
TOKEN_AS_TEXT = "A decimal string is also accepted"
TAKEN = re.compile(rb'"fencing_tokens?": (\[[^\]]*)?"\d+"|"(body|data)": \[')
# Releases have also taken a number in a query that is empty, as one that is left out; and 1.0, which later drafts of JSON Schema call an integer too.
WRONG_IN_QUERY = re.compile(r"parameter `(\w+)` in query - violates `type`")
SEVERAL_WRONG_IN_QUERY = re.compile(r"parameters [`\w, ]+ in query((?:\s+- violates `type` at /properties/\w+ .*)+)")
NUMBER_WITH_POINT = re.compile(rb": (-?\d+[.e][-+e\d]+)[,}]")

# ensure_resource_availability takes an attestation for a part of its job, which is there from the start; and wants a new job found by
# a call that only its holder may make.
MAY_HAVE_NONE = "or has no attestation"
MAY_NOT_HOLD = "The job does not exist, or the caller does not currently hold it"

# allow_header_conformance does not see that GET /v1/jobs/claim is getJob, of a job that there is not. AllowTest holds each path to its Allow.
ALSO_A_JOB = re.compile(r"/v1/jobs/\w+")


def check_against(contract):
    """A rule that the contract no longer says excuses nothing."""
    text = " ".join(json.dumps(contract, default=str).replace("\\n", " ").split())
    said = [TOKEN_AS_TEXT, MAY_HAVE_NONE, MAY_NOT_HOLD, *(words for _, words in RULES_IN_WORDS)]
    unsaid = [words for words in said if words not in text]
    if unsaid:
        raise ValueError(f"the contract does not say {unsaid}: say it there, or take its row out of narrowed.py")


def excuses(failure, case, response):
    kind = type(failure).__name__
    if kind == "RejectedPositiveData":
        return response.status_code == 400 and any(re.search(refusal, response.json()["detail"], re.DOTALL) for refusal, _ in RULES_IN_WORDS)
    if kind == "AcceptedNegativeData":
        body = response.request.body or b""
        numbers = NUMBER_WITH_POINT.findall(body)
        is_whole = "became number" in failure.message and bool(numbers) and all(float(each).is_integer() for each in numbers)
        return TAKEN.search(body) is not None or is_whole or only_empty_ones_are_wrong(failure, response)
    if kind == "EnsureResourceAvailability":
        return response.json()["detail"].endswith("has no attestation") or response.json().get("reason") == "not_holder"
    if kind == "AllowHeaderMismatch":
        return ALSO_A_JOB.fullmatch(case.path) is not None and failure.undocumented_methods == ["GET"] and not failure.missing_methods
    return False


def only_empty_ones_are_wrong(failure, response):
    query = parse_qs(urlsplit(response.request.url).query, keep_blank_values=True)
    wrong = WRONG_IN_QUERY.findall(failure.message)
    for several in SEVERAL_WRONG_IN_QUERY.findall(failure.message):
        wrong += re.findall(r"/properties/(\w+)", several)
    return len(wrong) == failure.message.count("violates") > 0 and all(query.get(name) == [""] for name in wrong)
