-- every: 1h
SELECT nothing FROM hookline_own.invoices
