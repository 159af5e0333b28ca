tests: [retention.*]
