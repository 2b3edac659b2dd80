SET LOCAL fencing.non_job = 'on';
-- fencing:allow inventory because no job writes the name, and the epochs stay as they are
UPDATE inventory SET name = sku WHERE name IS NULL;
