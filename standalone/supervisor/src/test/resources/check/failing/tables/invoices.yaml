source: custom-stripe
key: id
deletedBy: invoice.deleted
columns:
  id: {path: data.object.id, type: String}
  amount: {path: data.object.amount, type: Int64}
