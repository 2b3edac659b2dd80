UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch;
UPDATE jobs SET status = 'failed' WHERE id = :id AND lease_epoch = :epoch;
