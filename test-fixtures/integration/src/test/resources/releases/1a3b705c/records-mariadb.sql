-- What the observing guards recorded of two updates of ledger and one delete from inventory.
INSERT INTO fencing_observed_write (lane, table_name, operation, writer_hash, db_user, client, shared, writes, last_utc)
    VALUES (4, 'inventory', 'DELETE', 753, 'root', '', false, 1, '2026-12-27 10:22:39.331000');
INSERT INTO fencing_observed_write (lane, table_name, operation, writer_hash, db_user, client, shared, writes, last_utc)
    VALUES (4, 'ledger', 'UPDATE', 753, 'root', '', false, 2, '2026-12-27 10:22:39.330000');
