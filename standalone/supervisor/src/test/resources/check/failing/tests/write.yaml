{events: [], query: DROP TABLE hookline.normalized_events, rows: []}
