-- expect: MissingEpochPredicate
DELETE FROM inventory WHERE sku = 'A-2';
