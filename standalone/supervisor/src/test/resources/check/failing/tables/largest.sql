-- every: 1h
SELECT 'hookline.dev' AS site, max(amount) AS amount FROM hookline_own.invoices_current
