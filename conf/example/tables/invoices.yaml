# yaml-language-server: $schema=../../schemas/table.json
source: custom-stripe
types: [invoice.finalized, invoice.paid]
key: id
columns:
  id: {path: data.object.id, type: String}
  status: {path: data.object.status, type: String}
  amount_due: {path: data.object.amount_due, type: Int64}
