page:
  prefix: page.
  types:
    [created, content_updated, properties_updated, moved, locked, unlocked, transcription_block.transcript_deleted]
  deletedBy: [deleted]
  restoredBy: [undeleted]
database:
  prefix: database.
  types: [created, content_updated, schema_updated, moved]
  deletedBy: [deleted]
  restoredBy: [undeleted]
data_source:
  prefix: data_source.
  types: [created, content_updated, schema_updated, moved]
  deletedBy: [deleted]
  restoredBy: [undeleted]
comment: {prefix: comment., types: [created, updated], deletedBy: [deleted]}
