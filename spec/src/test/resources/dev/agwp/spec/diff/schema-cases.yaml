# Cases for the comparison of schemas, in the format that rule-cases.yaml describes.
