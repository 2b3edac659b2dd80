-- What the observing guards recorded of two updates of ledger and one delete from inventory.
INSERT INTO fencing_observed_write (lane, table_name, operation, writer_hash, db_user, client, shared, writes, last_utc)
    VALUES (0, 'inventory', 'DELETE', 975, 'postgres', 'PostgreSQL JDBC Driver at 127.0.0.1', false, 1, '2026-12-27 10:22:23.676');
INSERT INTO fencing_observed_write (lane, table_name, operation, writer_hash, db_user, client, shared, writes, last_utc)
    VALUES (0, 'ledger', 'UPDATE', 975, 'postgres', 'PostgreSQL JDBC Driver at 127.0.0.1', false, 2, '2026-12-27 10:22:23.668');
