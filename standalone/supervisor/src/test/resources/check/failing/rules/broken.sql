-- rule: broken
-- to: team
-- expire: 1d
-- text: {subject} is large
SELECT id AS subject, 'large' AS cause FROM hookline_own.invoices_current WHERE org = {org:String} AND nothing > 100
