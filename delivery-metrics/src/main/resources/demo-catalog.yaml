# The services, people and teams of the simulated company. The demo applies this file if acme has no catalog.
organisation: acme
working_hours: {days: [mon, tue, wed, thu, fri], from: "08:00", to: "18:00", timezone: UTC}
services:
  web: {team: shop, repository: acme/storefront, paths: [apps/web/], environment: production-web, project: SHOP}
  cart: {team: shop, repository: acme/storefront, paths: [apps/cart/, libs/pricing/], environment: production-cart, project: SHOP}
  checkout: {team: shop, repository: acme/storefront, paths: [apps/checkout/, libs/pricing/], environment: production-checkout, project: SHOP}
  payments: {team: finance, repository: acme/payments, project: PAY}
  invoices: {team: finance, repository: acme/invoices, project: INV}
  fraud: {team: finance, repository: acme/fraud, project: RISK}
  search: {team: discovery, repository: acme/search, project: FIND}
  products: {team: discovery, repository: acme/products, project: PIM}
  recommendations: {team: discovery, repository: acme/recommendations}
  shipping: {team: logistics, repository: acme/shipping, project: SHIP}
  warehouse: {team: logistics, repository: acme/warehouse, project: WMS}
  notifications: {team: logistics, repository: acme/notifications}
teams:
  shop: [maya, jonas, aisha, diego, hannah, kenji]
  finance: [priya, tomas, lena, omar, felix]
  discovery: [sofia, wei, noah, amara]
  logistics: [ingrid, mateo, yusuf, chloe, ravi]
people:
  maya: [github:maya, jira:maya]
  jonas: [github:jonas, jira:jonas]
  aisha: [github:aisha, jira:aisha]
  diego: [github:diego, jira:diego]
  hannah: [github:hannah, jira:hannah]
  kenji: [github:kenji, jira:kenji]
  priya: [github:priya, jira:priya]
  tomas: [github:tomas, jira:tomas]
  lena: [github:lena, jira:lena]
  omar: [github:omar, jira:omar]
  felix: [github:felix, jira:felix]
  sofia: [github:sofia, jira:sofia]
  wei: [github:wei, jira:wei]
  noah: [github:noah, jira:noah]
  amara: [github:amara, jira:amara]
  ingrid: [github:ingrid, jira:ingrid]
  mateo: [github:mateo, jira:mateo]
  yusuf: [github:yusuf, jira:yusuf]
  chloe: [github:chloe, jira:chloe]
  ravi: [github:ravi, jira:ravi]
