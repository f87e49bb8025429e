{events: [], query: SELECT number FROM numbers(2) ORDER BY number, rows: [[1], [0]]}
