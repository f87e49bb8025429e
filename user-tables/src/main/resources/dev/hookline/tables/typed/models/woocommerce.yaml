# WooCommerce sends "deleted" when an order, a product or a coupon goes into the trash.

order: {prefix: order., types: [created, updated], deletedBy: [deleted], restoredBy: [restored]}
product: {prefix: product., types: [created, updated], deletedBy: [deleted], restoredBy: [restored]}
coupon: {prefix: coupon., types: [created, updated], deletedBy: [deleted], restoredBy: [restored]}
customer: {prefix: customer., types: [created, updated], deletedBy: [deleted]}
