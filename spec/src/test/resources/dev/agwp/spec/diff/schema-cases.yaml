# Changes to schemas, in the format of rule-cases.yaml. Each compatible change is followed by a similar one that breaks.

# Formats that are only hints
password format added to a request: {request: "type: string«¦, format: password»", rules: [description-changed]}
password format removed from a response: {response: "type: string«, format: password¦»", rules: [description-changed]}
hint replaces a request format: {request: "type: string, format: «email¦password»", rules: [request-format-widened]}
format replaces a request hint: {request: "type: string, format: «password¦uuid»", rules: [request-format-changed]}
hint replaces a response format: {response: "type: string, format: «uuid¦password»", rules: [response-format-changed]}
