kafka: {bootstrapServers: "${HOOKLINE_KAFKA}"}
organisations:
  shop:
    secrets: {custom-clicks: [an-invented-secret-of-enough-length]}
    sources:
      custom-clicks: {signature: token, each: events, id: id, type: type, redact: [ip]}
