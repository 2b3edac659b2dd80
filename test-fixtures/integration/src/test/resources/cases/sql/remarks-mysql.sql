-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

# Old way: update inventory set quantity = 0
INSERT INTO orders (id, at) VALUES (1, NOW());

#UPDATE inventory SET quantity = 0;
# Nobody does this any more:  DELETE FROM inventory;
UPDATE orders SET state = 'x' WHERE id = 1;

# fencing:allow inventory because all workers are stopped
UPDATE inventory SET quantity = 0;

# It is the claim's business.
-- expect: MissingEpochPredicate
UPDATE inventory SET quantity = 0;
