DELETE FROM inventory;
DELETE FROM shelf;
DELETE FROM ledger;
DELETE FROM retired;
