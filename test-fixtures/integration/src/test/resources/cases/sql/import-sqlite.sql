-- dialect: sqlite
-- tables: inventory:writer_epoch:STRICT

-- expect: UnfencedWrite
.import --csv stock.csv inventory

-- expect: UnfencedWrite
.import stock.csv "inventory"

.import --csv --skip 1 inventory inventory_history

-- An upsert like this is PostgreSQL's as well.
INSERT INTO stock_import (sku, quantity) VALUES ('A-100', 1)
ON CONFLICT (sku) DO UPDATE SET quantity = excluded.quantity;
