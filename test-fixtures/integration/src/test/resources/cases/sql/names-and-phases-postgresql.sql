-- dialect: postgresql
-- tables: billing.invoice_line:fence:STRICT,balance:fence:REENTRANT:step
-- claimTables: billing.run:token:phase:open|working:held_until

-- expect: MissingEpochPredicate
UPDATE billing.invoice_line SET paid = true WHERE invoice_id = $1;

UPDATE archive.invoice_line SET paid = true WHERE invoice_id = $1;

-- expect: MissingEpochPredicate
UPDATE invoice_line SET paid = true, fence = $2 WHERE invoice_id = $1;

-- expect: MissingEpochPredicate
UPDATE "billing"."invoice_line" AS "L" SET paid = true WHERE "L"."invoice_id" = $1;

UPDATE "billing"."invoice_line" AS "L" SET paid = true, "fence" = $2 WHERE "L"."invoice_id" = $1 AND $2 > "L"."fence";

UPDATE balance SET amount = amount + $1, fence = $2, step = $3 WHERE account = $4 AND (fence, step) < ($2, $3);

UPDATE balance SET amount = amount + $1, fence = $2, step = $3
 WHERE account = $4 AND (fence < $2 OR (fence = $2 AND step < $3));

UPDATE balance SET amount = amount + $1, fence = $2 WHERE account = $4 AND fence <= $2;

-- The order of the members is the wrong one: the step decides first.
-- expect: MissingEpochPredicate
UPDATE balance SET amount = amount + $1, fence = $2, step = $3 WHERE account = $4 AND (step, fence) < ($3, $2);

-- expect: MissingEpochPredicate
UPDATE ONLY public.balance * SET amount = 0;

UPDATE billing.run SET phase = 'working', token = token + 1, held_until = now() + '5 min'
 WHERE id = $1 AND (phase NOT IN ('open', 'working') OR held_until < now())
RETURNING token;

-- 'open' is a claimed phase here.
-- expect: UnfencedClaim
UPDATE billing.run SET phase = 'open' WHERE id = $1 AND phase = 'new';

UPDATE billing.run SET phase = 'closed' WHERE id = $1 AND token = $2;

-- expect: UnfencedAcknowledgement
UPDATE billing.run SET phase = 'closed' WHERE id = $1 AND phase = 'open';

UPDATE billing.run SET phase = 'new' WHERE phase IN ('open', 'working') AND held_until <= statement_timestamp();

UPDATE other.run SET phase = 'open';

INSERT INTO billing.run (id, phase) VALUES ($1, 'new') ON CONFLICT (id) DO UPDATE SET phase = 'new' WHERE run.phase = 'closed';

-- A job that is made anew while somebody holds it.
-- expect: UnfencedAcknowledgement
INSERT INTO billing.run (id, phase) VALUES ($1, 'new') ON CONFLICT (id) DO UPDATE SET phase = 'new';

-- expect: UnfencedAcknowledgement
TRUNCATE billing.run;
