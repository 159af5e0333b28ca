# JSON values that every SDK must decode to the same value, or reject. drivers.md defines the job types, whose payload is {"value": ...}.
#
# Each type has these lists, whose entries are the JSON text of a value. `absent` stands for a payload with a misspelt field instead.
#
#   arrives   groups of spellings, under the text that the handler must return. An SDK must also write the value in one of these spellings,
#             so whatever one SDK writes, every SDK reads
#   rejected  the job is dead with invalid_payload, and neither its error nor its log contains a value with `secret` or `4242`
#   either    the handler returns the text, or the value is rejected: languages differ, but none may change the value
integer:
  arrives:
    '0': ['0']
    '-7': ['-7']
    '9007199254740991': ['9007199254740991']
  rejected: [absent, 'null', 'true', '"4242"', '"secret"', '4242.5', '[4242]', '{"n": 4242}']
  either:
    '7': ['7.0', '7e0']
    '9007199254740993': ['9007199254740993']
    '9223372036854775808': ['9223372036854775808']
double:
  arrives:
    '0.1': ['0.1', '1e-1']
    '2': ['2', '2.0']
  rejected: [absent, 'null', 'true', '"4242.5"', '"NaN"']
boolean:
  arrives:
    'true': ['true']
    'false': ['false']
  rejected: [absent, 'null', '0', '1', '4242', '"true"', '"secret"']
string:
  arrives:
    '': ['""']
    'größe': ['"größe"', '"gr\u00f6\u00dfe"']
    '2027-03-27T09:00:00Z': ['"2027-03-27T09:00:00Z"']
  rejected: [absent, 'null', 'true', '4242', '4242.5', '["secret"]']
enum:
  arrives:
    green: ['"green"']
  rejected: [absent, 'null', '0', '1', '"1"', '"secret"', '""']
time:
  arrives:
    '1806138000000':
      - '"2027-03-27T09:00:00Z"'
      - '"2027-03-27T09:00:00.000Z"'
      - '"2027-03-27t09:00:00z"'
      - '"2027-03-27T09:00:00+00:00"'
      - '"2027-03-27T09:00:00-00:00"'
      - '"2027-03-27T14:30:00+05:30"'
      - '"2027-03-26T23:00:00-10:00"'
    '1806138000500': ['"2027-03-27T09:00:00.5Z"', '"2027-03-27T09:00:00.500Z"', '"2027-03-27T09:00:00.500000Z"']
    '1806138000123':
      - '"2027-03-27T09:00:00.123456789Z"'
      - '"2027-03-27T09:00:00.123456Z"'
      - '"2027-03-27T09:00:00.123000Z"'
      - '"2027-03-27T09:00:00.123Z"'
  rejected: [absent, 'null', '1804242000', '1804242000000', '"1804242000"', '"2027-03-27T09:00:00"', '"2027-02-30T09:00:00Z"', '"secret"', '""']
duration:
  arrives:
    '0': ['"PT0S"']
    '500': ['"PT0.5S"', '"PT0.500S"']
    '5000': ['"PT5S"']
    '90000': ['"PT90S"', '"PT1M30S"']
    '93600000': ['"PT26H"', '"P1DT2H"', '"PT93600S"']
  rejected: [absent, 'null', '4242', '4242000000000', '"4242"', '"secret"', '""']
  either:
    '-5000': ['"-PT5S"', '"PT-5S"']
decimal:
  arrives:
    '9.90': ['"9.90"']
    '12345678901234567.89': ['"12345678901234567.89"']
  rejected: [absent, 'null', 'true']
  either:
    '9.90': ['9.90']
    '12345678901234567.89': ['12345678901234567.89']
bytes:
  arrives:
    '': ['""']
    '68656c6c6f': ['"aGVsbG8="']
    'fbff00': ['"+/8A"']
  rejected: ['4242', '"secret!"']
  either:
    '': [absent, 'null']
    '0102': ['[1, 2]']
list:
  arrives:
    '': ['[]']
    '1,2': ['[1, 2]']
  rejected: ['[1, null]', '[1, "4242"]', '[true]', '4242', '"secret"']
  either:
    '': [absent, 'null']
nested:
  arrives:
    '7': ['{"n": 7}', '{"n": 7, "added": true}']
  rejected: [absent, 'null', '{}', '{"m": 4242}', '{"n": null}', '{"n": "secret"}']
optional:
  arrives:
    'absent': [absent, 'null']
    'given': ['"given"']
  rejected: ['4242', 'false']
