-- What the observing guards recorded of two updates of ledger and one delete from inventory.
INSERT INTO fencing_observed_write (lane, table_name, operation, writer_hash, db_user, client, shared, writes, last_utc)
    VALUES (4, 'inventory', 'DELETE', 0, '', 'unknown', false, 1, '2026-12-27 10:23:00.788');
INSERT INTO fencing_observed_write (lane, table_name, operation, writer_hash, db_user, client, shared, writes, last_utc)
    VALUES (4, 'ledger', 'UPDATE', 0, '', 'unknown', false, 2, '2026-12-27 10:23:00.765');
