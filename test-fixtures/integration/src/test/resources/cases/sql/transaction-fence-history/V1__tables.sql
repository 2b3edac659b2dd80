-- dialect: postgresql
-- tables: ledger:-:TRANSACTION,entries:-:TRANSACTION

CREATE TABLE owners (id bigint PRIMARY KEY);
CREATE TABLE ledger (id bigint PRIMARY KEY, owner bigint, total bigint);
CREATE TABLE entries (ledger bigint REFERENCES ledger (id) ON DELETE CASCADE);
CREATE VIEW totals AS SELECT id, total FROM ledger;
INSERT INTO ledger (id, total) VALUES (1, 0);
