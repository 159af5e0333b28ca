# How a message that a client read and wrote again differs from what it read: every difference there is, reviewed. All others come back to the
# byte; in Protobuf that is all of them, in every language. WireFixturesTest applies what is named here and nothing else, and fails when a
# named one does not show in each message that is listed. `answers` are all messages that may have more fields one day (additionalProperties in
# the contract), `requests` are the others, and `all` are both: a new message is no new line here.

- name: layout
  languages: [go, java, python, typescript]
  format: json
  messages: [all]
  reason: >
    The fixtures are indented for people; clients write one line. Python's has spaces after ':' and ',', and escapes what is not ASCII. The
    members, their order and their values are compared all the same.

- name: microseconds
  languages: [python]
  format: json
  messages: [all]
  reason: >
    Pydantic writes a time with six digits where it has any: 10:00:00.123000Z. The same moment; the server reads both.

- name: free_form_objects_last
  languages: [go]
  format: json
  messages: [all]
  reason: >
    payload, result and a step's value are written last, with their members sorted: encoding/json sorts maps, and the template adds them so that
    an empty object is kept. The order of members means nothing in JSON.

- name: no_such_message
  languages: [go, typescript]
  format: json
  messages: [Error]
  reason: >
    Error is an answer in Protobuf alone; in JSON an error is a Problem. These SDKs speak JSON and do not have the message.

- name: no_such_message
  languages: [python]
  format: json
  messages: [Error, FieldError, JobResult, JobResults]
  reason: >
    Since 1.7.0 a refusal is read straight into an exception, also within an answer for many, and is never written. The matrix holds what is read.

- name: unknown_fields_kept
  languages: [java, python]
  format: json
  messages: [answers]
  reason: >
    An older client does not drop the fields of an answer that it does not know: it keeps them beside the others and writes them last.

- name: unknown_fields_refused
  languages: [python]
  format: json
  messages: [requests]
  reason: >
    A request with a field that the client does not know is a mistake of its user and is refused. No client has to read a request.
