model: stripe.customer
