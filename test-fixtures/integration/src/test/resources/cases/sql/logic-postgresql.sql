-- dialect: postgresql
-- tables: seat:wv:STRICT,tally:wv:REENTRANT
-- claimTables: jobs:lease_epoch:status

DELETE FROM seat WHERE NOT (wv >= :t OR taken);

-- expect: MissingEpochPredicate
DELETE FROM seat WHERE NOT (wv >= :t AND taken);

DELETE FROM seat WHERE (wv < :t) IS TRUE AND row_no = 4;

-- expect: MissingEpochPredicate
DELETE FROM seat WHERE (wv < :t) IS NOT TRUE;

-- expect: MissingEpochPredicate
DELETE FROM seat WHERE (wv < :t) IS NOT FALSE;

DELETE FROM tally WHERE wv NOT BETWEEN :t + 1 AND 9223372036854775807 AND wv <= :t;

DELETE FROM tally WHERE wv = :t;

-- expect: MissingEpochPredicate
DELETE FROM tally WHERE :t BETWEEN 0 AND wv;

DELETE FROM tally WHERE :t BETWEEN wv AND 9223372036854775807;

-- expect: MissingEpochPredicate
DELETE FROM seat WHERE CASE WHEN taken THEN wv < :t ELSE true END;

-- expect: MissingEpochPredicate
DELETE FROM seat WHERE wv < :t OR true;

DELETE FROM seat WHERE wv < :t AND true;

-- Nobody has written such a row.
UPDATE seat SET taken = false, wv = 0 WHERE wv IS NULL;

UPDATE seat SET wv = :t WHERE COALESCE(wv, 0) < :t AND row_no = 3;

UPDATE seat SET taken = true, wv = :t WHERE COALESCE(wv, -1) < CAST(:t AS bigint);

-- expect: EpochNotFromClaim
UPDATE seat SET taken = true, wv = :t WHERE wv < COALESCE(:t, 9223372036854775807);

-- expect: EpochNotFromClaim
UPDATE seat SET taken = true, wv = nextval('writer_seq') WHERE row_no = 2 AND wv < nextval('writer_seq');

-- expect: EpochNotFromClaim
UPDATE seat SET taken = true, wv = :t - 1 WHERE row_no = 2 AND wv < :t;

-- expect: EpochNotFromClaim
UPDATE seat SET taken = true, wv = wv + 1 WHERE row_no = 2 AND wv < :t;

-- expect: EpochNotFromClaim
UPDATE seat SET taken = true, wv = 7 WHERE row_no = 2 AND wv < :t;

-- expect: EpochNotFromClaim
UPDATE seat s SET taken = true, wv = j.lease_epoch FROM jobs j WHERE j.id = :job AND s.wv < j.lease_epoch;

-- The arbiter says that the claim still stands, and the row is given its token.
UPDATE seat s SET taken = true, wv = :t FROM jobs j WHERE j.id = :job AND j.lease_epoch = :t AND s.wv < :t;

UPDATE seat SET (taken, wv) = (SELECT bool_or(b.paid), :t FROM booking b WHERE b.seat_id = seat.id) WHERE wv < :t;

-- expect: EpochNotAdvanced
UPDATE seat SET (taken, note) = (SELECT bool_or(b.paid), max(b.note) FROM booking b WHERE b.seat_id = seat.id) WHERE wv < :t;

-- expect: MissingEpochPredicate
UPDATE seat SET taken = (wv < :t), wv = :t WHERE row_no = 2;

DELETE FROM seat USING jobs WHERE jobs.id = :job AND jobs.status = 'done' AND seat.wv < :t AND seat.job = jobs.id;

-- expect: MissingEpochPredicate
DELETE FROM seat USING jobs WHERE jobs.id = :job AND lease_epoch < :t AND seat.job = jobs.id;

INSERT INTO seat (row_no, wv)
SELECT :row, :t WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :t FOR SHARE);

-- expect in a script: UnfencedInsert
INSERT INTO seat (row_no, wv)
SELECT r, lease_epoch FROM generate_series(1, 5) r, jobs WHERE jobs.id = :job AND lease_epoch = :t;
