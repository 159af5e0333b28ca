package: orders
output: orders/orders.go
generate: {models: true}
compatibility: {always-prefix-enum-values: true}
output-options:
  name-normalizer: ToCamelCaseWithInitialisms
  type-mapping:
    integer: {default: {type: int64}}
    number: {default: {type: float64}}
    string: {formats: {duration: {type: agwp.Duration}}}
additional-imports: [{alias: agwp, package: agwp.dev/go}]
