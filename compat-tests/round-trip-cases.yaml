# Typed payloads that every SDK must deliver as sent, or reject when it enqueues them. drivers.md defines the fields of the job type Sample.
#
#   field, value  what the producer sets; the handler must return the same value
#   json          the field as another producer writes it, which must arrive too
#   rejected_by   the SDKs whose strict job type rejects the value, or `all`
#   except        the SDKs whose language has no such value
- {name: a decimal keeps its scale, field: amount, value: '25000000.00', json: '25000000.00', except: [typescript]}
- {name: a decimal keeps its digits, field: amount, value: '12345678901234567.89', json: '12345678901234567.89', except: [typescript]}
- {name: a decimal next to a double, field: amount, value: '0.10000000000000001', json: '0.10000000000000001', except: [typescript]}
- {name: a double that fast parsers round, field: ratio, value: '943.3224744510813', json: '943.3224744510813'}
- {name: a double that is a large integer, field: ratio, value: '1e18', json: '1000000000000000000'}
- {name: the smallest double, field: ratio, value: '5e-324', json: '5e-324'}
- {name: the largest double, field: ratio, value: '1.7976931348623157e308', json: '1.7976931348623157e308'}
- {name: infinity in an optional field, field: ratio, value: Infinity, rejected_by: all}
- {name: a small 64-bit integer, field: id, value: '7', json: '7'}
- {name: an integer that a double rounds, field: id, value: '9007199254740993', json: '9007199254740993'}
- {name: the smallest 64-bit integer, field: id, value: '-9223372036854775808', json: '-9223372036854775808'}
- {name: a small integer in an untyped map, field: untyped, value: '7', json: '{"n": 7}'}
- {name: a large integer in an untyped map, field: untyped, value: '9007199254740993', json: '{"n": 9007199254740993}'}
- {name: a string with escapes, field: text, value: "<\"é\\\n\U0001F600>", json: '"<\"é\\\n\ud83d\ude00>"'}
- {name: a string that looks like a time, field: text, value: '2027-01-02T03:04:05.678Z', json: '"2027-01-02T03:04:05.678Z"'}
- {name: an instant, field: time, value: '1798859045678', json: '"2027-01-02T03:04:05.678Z"'}
- {name: bytes, field: bytes, value: raw}
- {name: the second of two variants with equal fields, field: union, value: news, rejected_by: all}
- {name: a subclass with a field of its own, field: subclass, value: news, rejected_by: all, except: [go, rust, typescript]}
- {name: a field that is excluded from JSON, field: excluded, value: secret, rejected_by: all, except: [typescript]}
