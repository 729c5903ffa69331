team: payments
owner: payments@example.com
database:
  restore: {archive: payments-shop-db-20261103t091200-17, time: "2026-12-01T10:00:00Z"}
