signature: header:Billing-Signature
timestamp: sent
id: id
type: type
redact: [card]
hash: [email]
