events: []
query: SELECT n, toDecimal64(1.5, 2), ['a', 'no'], map('k', 1), NULL, true, 18446744073709551615 FROM values('n String', '1', '2')
rows:
  - [2, 1.50, [a, no], {k: 1}, null, true, 18446744073709551615]
  - ["1", 1.5, [a, no], {k: 1}, null, true, 18446744073709551615]
