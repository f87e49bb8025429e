{events: [{source: stripe, body: "not JSON"}], query: SELECT 1, rows: [[1]]}
