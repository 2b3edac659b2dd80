-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

INSERT INTO inventory (sku) SELECT 'e' || n FROM generate_series(1, 100) AS n;

INSERT INTO inventory (sku, quantity) SELECT v.sku, v.quantity FROM (VALUES ('a', 1), ('b', 2)) AS v (sku, quantity);

INSERT INTO inventory (sku, quantity) SELECT sku, 0 FROM unnest(ARRAY['a', 'b']) AS sku ON CONFLICT DO NOTHING;

INSERT INTO inventory (sku, quantity) SELECT r ->> 'sku', 0 FROM jsonb_array_elements('[{"sku": "a"}]') AS r;

WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10)
INSERT INTO inventory (sku) SELECT 'r' || i FROM n;

INSERT INTO inventory (sku, quantity, writer_epoch) SELECT 'e' || n, 0, 0 FROM generate_series(1, 100) AS n;

-- expect: EpochNotAdvanced
INSERT INTO inventory (sku) SELECT p.sku FROM product p, generate_series(1, 100) AS n;

-- A function of one's own may read any table.
-- expect: EpochNotAdvanced
INSERT INTO inventory (sku) SELECT sku FROM old_stock();

-- expect: EpochNotFromClaim
INSERT INTO inventory (sku, writer_epoch) SELECT 'e' || n, 7 FROM generate_series(1, 100) AS n;

-- expect: EpochNotAdvanced
INSERT INTO inventory (sku) SELECT p.sku FROM generate_series(1, 100) AS n CROSS JOIN product p;

-- expect: EpochNotAdvanced
INSERT INTO inventory (sku) SELECT s.sku FROM (SELECT sku FROM product) AS s;

INSERT INTO inventory (sku, writer_epoch) SELECT v.sku, v.writer_epoch FROM (VALUES ('a', 0)) AS v (sku, writer_epoch);

-- Whoever exports rows as JSON exports their history.
-- expect: EpochNotAdvanced
INSERT INTO inventory (sku) SELECT r ->> 'sku' FROM jsonb_array_elements(:rows) AS r;
