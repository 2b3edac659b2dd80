CREATE UNIQUE INDEX task_ids ON tasks (id);

CREATE UNIQUE INDEX waiting_orders ON orders (id) WHERE status = 'pending';

ALTER TABLE parts ALTER COLUMN lease_epoch SET NOT NULL;
