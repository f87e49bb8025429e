model: stripe.invoice
