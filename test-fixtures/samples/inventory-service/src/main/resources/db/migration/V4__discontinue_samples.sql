-- fencing:allow inventory because it runs at deployment, while no worker is up
DELETE FROM inventory WHERE sku LIKE 'SAMPLE-%';
